import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { Log } from '../../src/output/log.ts'
import { trackProgress } from '../../src/output/progress.ts'
import { contextOf } from '../builders/inputs.ts'
import { DOWN, discovered, listed, OLD, reporting, verdictOf } from '../builders/nodes.ts'
import { createStream } from '../fakes/stream.ts'

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance', 'setInterval', 'clearInterval'] }))
afterEach(() => void vi.useRealTimers())

/** Feeds polls to the tracker at a fixed interval. */
function follow(polls, intervalMs) {
  const stream = createStream()
  const progress = trackProgress(contextOf({ wait: '10m' }), new Log(stream))
  for (const nodes of polls.slice(0, -1)) {
    progress.onRetry(verdictOf(nodes))
    vi.advanceTimersByTime(intervalMs)
  }
  progress.onProbed(verdictOf(polls.at(-1)))
  const timeline = progress.stop()
  vi.advanceTimersByTime(120_000)
  return { log: stream.text, timeline }
}

test('the log has the advice once, every state change, and a heartbeat each minute', async () => {
  const two = (changes, hosts = ['kv1', 'kv2'], others = []) =>
    reporting(hosts, [listed('kv1'), listed('kv2', changes), ...others])
  const { log, timeline } = follow(
    [
      two(OLD),
      two(OLD),
      two(DOWN),
      two({}, ['kv1', 'kv2', 'kv3'], [discovered('kv3', DOWN)]),
      two({}, ['kv1', 'kv2', 'kv2']),
      two({}),
    ],
    25_000,
  )
  await expect(log).toMatchFileSnapshot('../snapshots/progress.txt')
  expect(timeline).toMatchObject({ elapsedMs: 125_000, entries: { length: 7 } })
})

test('a single poll logs nothing and has no timeline', () => {
  expect(follow([[listed('kv1'), listed('kv2')]], 0)).toEqual({ log: '', timeline: undefined })
})

test('the timeline keeps the last 100 changes', () => {
  const polls = Array.from({ length: 150 }, (_, n) => [
    listed('kv1'),
    listed('kv2', n % 2 ? {} : DOWN),
  ])
  const { entries } = follow(polls, 1_000).timeline
  expect([entries.length, entries[0], entries.at(-1)]).toEqual([
    101,
    expect.stringContaining('50 earlier'),
    expect.stringMatching(/^.149 s/),
  ])
})
