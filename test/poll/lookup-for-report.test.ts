import { expect, test } from 'vitest'
import { describeVerdict } from '../../src/report/verdict-report.ts'
import { contextOf } from '../builders/inputs.ts'
import { listed, verdictOf } from '../builders/nodes.ts'
import { NO_LEADER, startLookupCluster } from '../fakes/lookup-cluster.ts'
import { poll } from '../helpers/poll.ts'
import { useVirtualClock } from '../helpers/virtual-clock.ts'

// The lookup when it can't affect the verdict.

const host = '127.0.0.1'
const ORDINARY = [200, { Attributes: {} }]
const FORBIDDEN = [403, '<html>Forbidden</html>']
const WRONG_KEY = [403, { __type: 'InvalidClientTokenId', message: 'unknown access key' }]
const THROTTLED = [429, 'slow down']

/** Polls a cluster whose nodes give these responses to every lookup, or else the real answer. */
async function check(states, responses, values = {}) {
  const cluster = await startLookupCluster(states, { host })
  cluster.intercept = (node) => responses[node]
  const verdict = await poll({ ...cluster.inputs, queues: 'orders.fifo', ...values })
  return { ...verdict, ...describeVerdict(verdict, contextOf()), lookups: cluster.lookups }
}

test('one line tells the queues that exist from a typo', async () => {
  const queues = 'orders.fifo, bills.fifo, odrers.fifo, single.fifo'
  expect(await check(['ready', 'ready'], {}, { queues })).toMatchObject({
    outcome: 'passed',
    notes: [expect.stringMatching(/orders.*bills.* exist .*odrers.*n't exist.*single.*n't part/)],
    advice: [],
  })
})

test.each([
  [
    'single.fifo',
    [
      expect.stringMatching(
        /^\*\*`single.fifo` is not.*hotfix.*stranded.*#a-queue-is-not-partitioned/,
      ),
    ],
  ],
  ['new.fifo', []],
])(
  'a pass warns about a queue without partitions, but not a new one: %s',
  async (queue, warnings) => {
    const result = await check(['ready', 'ready'], {}, { queues: `orders.fifo, ${queue}` })
    expect(result).toMatchObject({ outcome: 'passed', warnings })
  },
)

test.each([
  [{ n1: WRONG_KEY, n2: NO_LEADER }, /hotfix.*unknown access key.*access-key-id/],
  [{ n1: NO_LEADER, n2: FORBIDDEN }, /hotfix.*HTTP 403.*POST \//],
  [{ n1: THROTTLED, n2: FORBIDDEN }, /hotfix.*HTTP 403/],
  [{ n1: FORBIDDEN }, /^$/],
  [{ n1: NO_LEADER, n2: NO_LEADER }, /^$/],
  [{ n1: THROTTLED, n2: THROTTLED }, /^$/],
])(
  'ready nodes that answer %j pass without a retry, and their warnings match %s',
  async (responses, warning) => {
    const { outcome, lookups, warnings, advice } = await check(['ready', 'ready'], responses)
    expect([outcome, lookups.length, advice]).toEqual(['passed', 2, []])
    expect(warnings.join()).toMatch(warning)
  },
)

test('a lookup that fails on ready nodes says why', async () => {
  const { notes } = await check(['ready', 'ready'], { n1: NO_LEADER, n2: NO_LEADER })
  expect(notes).toEqual([expect.stringMatching(/couldn't be checked.*HTTP 503 no raft leader/)])
})

test('a rejection is no warning if another node answered before it ran out of time', () => {
  const queues = [
    { name: 'a.fifo', state: 'partitioned' },
    { name: 'b.fifo', state: 'unexpected-response' },
  ]
  const verdict = verdictOf([listed('kv1'), listed('kv2')], { queues })
  expect(describeVerdict(verdict, contextOf()).warnings).toEqual([])
})

test.concurrent('a lookup that hangs does not cost `wait` its final poll', async () => {
  const cluster = await startLookupCluster(['ready', 'old'], { host })
  cluster.intercept = () => {
    cluster.states.n2 = 'ready'
    cluster.intercept = () => undefined
    return new Promise(() => undefined)
  }
  const values = { queues: 'orders.fifo', timeout: '10m', wait: '2s' }
  expect((await poll({ ...cluster.inputs, ...values })).outcome).toBe('passed')
})

test.concurrent('the lookup ends after one timeout, and the rest is unchecked', async () => {
  const cluster = await startLookupCluster(['ready'], { host })
  // Each answer is in time, but 1,000 of them are not.
  cluster.intercept = () => new Promise((resolve) => setTimeout(resolve, 100))
  const names = Array.from({ length: 1_000 }, (_, n) => `q${n}.fifo`)
  const verdict = await poll({ ...cluster.inputs, queues: names.join(), timeout: '1s' })
  expect([verdict.outcome, verdict.queues.at(-1).state]).toEqual(['passed', 'not-queried'])
  expect(describeVerdict(verdict, contextOf())).toMatchObject({
    notes: [expect.stringContaining("couldn't be checked")],
    warnings: [],
  })
})

test.each([
  ['both ready nodes report', {}],
  ['only the second reports', { n1: ORDINARY }],
  ['only the first reports', { n2: ORDINARY }],
])('if %s a partitioned queue, the advice names it first', async (_, responses) => {
  const { outcome, advice } = await check(['ready', 'ready', 'old', 'down'], responses)
  expect([outcome, ...advice]).toEqual([
    'failed',
    expect.stringMatching(/too old.*orders\.fifo.*lost now.*don't upgrade yet/),
    expect.stringContaining('is down'),
  ])
  expect(advice[0]).not.toContain('one node at a time')
})

test.each([
  ['an ordinary queue', ORDINARY],
  ['no queue', [400, { message: 'queue does not exist' }]],
  ['an error', WRONG_KEY],
])('beside an old node, %s is no all-clear', async (_, n1) => {
  const { notes, advice } = await check(['ready', 'old'], { n1 })
  expect(notes).toEqual([expect.stringMatching(/orders\.fifo` is not confirmed/)])
  expect(advice).toEqual([expect.stringMatching(/one node at a time.*lost now/s)])
})

test('a queue at risk is named even if no node has the `capability`', async () => {
  const { advice } = await check(['ready', 'old'], {}, { capability: 'next' })
  expect(advice[0]).toMatch(/too old.*orders\.fifo.*lost now/)
})

test('with `wait`, every poll looks the queues up on its ready nodes', async () => {
  useVirtualClock()
  const cluster = await startLookupCluster(['old', 'old'], { host })
  const changes = [{ n1: 'ready' }, {}, { n2: 'ready' }]
  const counts = []
  const onRetry = () => {
    counts.push(cluster.lookups.length)
    Object.assign(cluster.states, changes.shift())
  }
  await poll({ ...cluster.inputs, queues: 'orders.fifo', wait: '10m' }, { onRetry })
  expect([...counts, cluster.lookups.length]).toEqual([0, 1, 2, 4])
})

test('a queue stays at risk when an old leader later hides its partitions', async () => {
  useVirtualClock()
  const cluster = await startLookupCluster(['ready', 'old'], { host })
  cluster.intercept = () => (cluster.lookups.length > 1 ? ORDINARY : undefined)
  const { queues } = await poll({ ...cluster.inputs, queues: 'orders.fifo', wait: '1s' })
  expect(queues).toMatchObject([{ state: 'partitioned' }])
})

test('a queue at risk is named even if an election hides it from the first and last polls', async () => {
  useVirtualClock()
  const cluster = await startLookupCluster(['ready', 'old'], { host })
  cluster.intercept = () => (cluster.lookups.length === 2 ? undefined : NO_LEADER)
  const { queues } = await poll({ ...cluster.inputs, queues: 'orders.fifo', wait: '2s' })
  expect([cluster.lookups.length, ...queues]).toMatchObject([3, { state: 'partitioned' }])
})
