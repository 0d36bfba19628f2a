import { beforeEach, expect } from 'vitest'
import { advise } from '../../src/report/advice-list.ts'
import { contextOf } from '../builders/inputs.ts'
import { startCluster } from '../fakes/cluster.ts'
import { multiHostTest as test } from '../helpers/multi-host.ts'
import { poll, statusesOf } from '../helpers/poll.ts'
import { useVirtualClock } from '../helpers/virtual-clock.ts'

let clock = { now: 0 }
beforeEach(() => {
  clock = useVirtualClock()
})

const PEERS = '127.0.0.2, 127.0.0.3'

/** Returns the verdicts of two polls, with a change to the cluster between them. */
async function pollTwice(cluster, change) {
  const verdicts = []
  const done = new Error('two polls are enough')
  const onRetry = (verdict) => {
    if (verdicts.push(verdict) === 2) throw done
    change()
  }
  await poll({ ...cluster.inputs, peers: PEERS, wait: '10m' }, { bestEffort: true, onRetry }).then(
    (verdict) => verdicts.push(verdict),
    (error) => expect(error).toBe(done),
  )
  return verdicts
}

test('results of different polls never add up to a pass', async () => {
  const cluster = await startCluster(['ready', 'down'])
  const verdicts = await pollTwice(cluster, () =>
    Object.assign(cluster.states, { n1: 'down', n2: 'ready' }),
  )
  expect(verdicts.map(({ outcome }) => outcome)).toEqual(['failed', 'failed'])
})

test('a member stays required when the node that reported it goes quiet', async () => {
  const cluster = await startCluster(['ready', 'ready', 'old'])
  // n2 is stale, and has never heard of n3.
  cluster.members = (node, all) => (node === 'n2' ? all.slice(0, 2) : all)
  const [, second] = await pollTwice(cluster, () => {
    cluster.members = (node, all) => (node === 'n2' ? all.slice(0, 2) : [])
  })
  expect(statusesOf(second)).toEqual(['n1 advertises', 'n2 advertises', 'n3 legacy'])
  expect(second.outcome).toBe('failed')
})

test('a removed member stops counting, even though it still reports itself', async () => {
  const cluster = await startCluster(['ready', 'ready', 'old'])
  const verdicts = await pollTwice(cluster, () => {
    cluster.members = (node, all) => (node === 'n3' ? all : all.slice(0, 2))
  })
  expect(verdicts.map(({ outcome }) => outcome)).toEqual(['failed', 'passed'])
})

test('a node that was too old and went down is reported as such', async () => {
  const cluster = await startCluster(['ready', 'old'])
  const [, second] = await pollTwice(cluster, () => Object.assign(cluster.states, { n2: 'down' }))
  expect(second.nodes[1].failure).toMatchObject({
    code: 'down-after-not-ready',
    cause: { code: 'reset' },
  })
})

test('the wait ends when an address goes from ready to too old', async () => {
  const cluster = await startCluster(['ready', 'old'])
  const changes = [{ n1: 'old', n2: 'ready' }, { n1: 'ready' }]
  const onRetry = () => Object.assign(cluster.states, changes.shift())
  const verdict = await poll({ ...cluster.inputs, peers: PEERS, wait: '10m' }, { onRetry })
  expect([verdict.outcome, ...advise(verdict, contextOf())]).toEqual([
    'failed',
    expect.stringContaining('is too old'),
    expect.stringMatching(/127\.0\.0\.2.*then without it.*rolled back.*load balancer.*own address/),
  ])
})

test.each([
  ['3100ms', 3_000, [0, 3_100]],
  ['2s', 3_000, [0]],
  ['2500ms', 0, [0, 1_000, 2_000, 2_500]],
])('with `wait: %s` and polls of %i ms, they start at %j', async (wait, pollMs, expected) => {
  const cluster = await startCluster(['old'])
  const starts = []
  cluster.before = (call) => {
    if (call !== 'sqs_health') return
    starts.push(clock.now)
    clock.now += pollMs
  }
  await poll({ ...cluster.inputs, wait })
  expect(starts).toEqual(expected)
})
