import { expect, test, vi } from 'vitest'
import { pollCluster } from '../src/poll.ts'
import { sendDirectly } from '../src/probe/http.ts'
import { startProgress } from '../src/report/report.ts'
import { startCluster } from './fakes/cluster.ts'
import { inputsFor } from './helpers/poll.ts'

test('while it waits, the gate says at once what to do, and then once a minute what is missing', async ({
  onTestFinished,
}) => {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
  const clock = vi.spyOn(performance, 'now')
  onTestFinished(() => {
    write.mockRestore()
    clock.mockRestore()
  })
  const cluster = await startCluster(['old'])
  let now = 0
  clock.mockImplementation(() => now)
  const rounds: number[] = []
  // Each round takes 40 s, and the fourth is the last.
  cluster.before = (call) => {
    if (call !== 'sqs_health') return
    now += 40_000
    rounds.push(write.mock.calls.length)
    return
  }
  const inputs = { ...inputsFor('127.0.0.2', cluster), waitMs: 150_000 }
  expect((await pollCluster(inputs, sendDirectly, startProgress(inputs))).outcome).toBe('failed')
  // The first round and the third are followed by a message.
  const [first = 0, second = 0, third = 0, fourth = 0] = rounds
  expect([first === 0, second > first, third === second, fourth > third]).toEqual(
    Array(4).fill(true),
  )
  expect(write.mock.calls).toHaveLength(fourth)
  // What to do stands there at once, but not again.
  const log = write.mock.calls.map(([text]) => `${text}`)
  const advice = log.flatMap((text, index) => (text.includes('do not deploy') ? index : []))
  expect(advice).toEqual([expect.any(Number)])
  expect(advice[0]).toBeLessThan(second)
})
