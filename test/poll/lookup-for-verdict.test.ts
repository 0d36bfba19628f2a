import { beforeEach, expect, test } from 'vitest'
import { advise } from '../../src/report/advice-list.ts'
import { contextOf } from '../builders/inputs.ts'
import { NO_LEADER, startLookupCluster } from '../fakes/lookup-cluster.ts'
import { verifySignature } from '../fakes/sigv4.ts'
import { multiHostTest } from '../helpers/multi-host.ts'
import { poll } from '../helpers/poll.ts'
import { useVirtualClock } from '../helpers/virtual-clock.ts'

// On this clock, retries can't run out of time because the machine is busy.
let clock = { now: 0 }
beforeEach(() => {
  clock = useVirtualClock()
})

const host = '127.0.0.1'
const ONE_DOWN = ['ready', 'ready', 'down']

/** Returns the outcome, followed by the state of each queue. */
async function release({ peers, port }, queues, values) {
  const verdict = await poll({ peers, 'default-port': port, queues, ...values })
  return [verdict.outcome, ...verdict.queues.map(({ state }) => state)]
}

test.each([
  [ONE_DOWN, 'orders.fifo, bills.fifo', ['passed-with-warning', 'partitioned', 'partitioned'], 4],
  [ONE_DOWN, 'orders.fifo, new.fifo', ['failed', 'partitioned', 'missing'], 4],
  [ONE_DOWN, 'single.fifo', ['failed', 'not-partitioned'], 2],
  [ONE_DOWN, '', ['failed'], 0],
  [['down', 'down'], 'orders.fifo', ['failed', 'not-queried'], 0],
  [['ready', 'old', 'down'], 'orders.fifo', ['failed', 'partitioned'], 1],
  [['ready', 'ready'], 'new.fifo', ['passed', 'missing'], 2],
  [['ready', 'ready'], '', ['passed'], 0],
])(
  'the nodes %j and the queues "%s" give %j after %i lookups',
  async (states, queues, result, lookups) => {
    const cluster = await startLookupCluster(states, { host })
    expect([await release(cluster, queues), cluster.lookups.length]).toEqual([result, lookups])
  },
)

test('once all queues exist, the gate does not wait for a node that is down', async () => {
  const cluster = await startLookupCluster(ONE_DOWN, { host })
  expect(await release(cluster, 'orders.fifo', { wait: '10m' })).toContain('passed-with-warning')
})

test('an answer from the leader alone is enough, but one "missing" blocks', async () => {
  const cluster = await startLookupCluster(ONE_DOWN, { host })
  cluster.intercept = (node) =>
    node === 'n1' ? [503, { message: 'leader address not found' }] : undefined
  expect(await release(cluster, 'orders.fifo')).toEqual(['passed-with-warning', 'partitioned'])
  cluster.intercept = (node) =>
    node === 'n2' ? [400, { message: 'queue does not exist' }] : undefined
  expect(await release(cluster, 'orders.fifo')).toEqual(['failed', 'missing'])
})

test('during a leader election, only the unanswered queues are retried, even without `wait`', async () => {
  const cluster = await startLookupCluster(ONE_DOWN, { host })
  let rejections = 2
  let confirmedLookups = 0
  cluster.intercept = (_node, _request, { QueueUrl }) => {
    if (QueueUrl.endsWith('orders.fifo')) confirmedLookups++
    else if (rejections-- > 0) return NO_LEADER
  }
  expect(await release(cluster, 'orders.fifo, bills.fifo')).toContain('passed-with-warning')
  expect(confirmedLookups).toBe(2)
})

test.each([
  [1_500, 4],
  [60_000, 2],
])(
  'if each lookup fails after %i ms, a node gets %i: retries end 5 s after its first failure',
  async (lookupMs, count) => {
    const cluster = await startLookupCluster(ONE_DOWN, { host })
    cluster.intercept = (node) => {
      if (node !== 'n1') return [404, 'no route']
      clock.now += lookupMs
      return NO_LEADER
    }
    expect(await release(cluster, 'orders.fifo')).toEqual(['failed', 'unexpected-response'])
    expect(cluster.lookups.filter(({ node }) => node === 'n1')).toHaveLength(count)
  },
)

test('without a quorum, nothing is retried', async () => {
  const cluster = await startLookupCluster(['ready', 'down', 'down'], { host })
  cluster.intercept = () => NO_LEADER
  expect([await release(cluster, 'orders.fifo'), cluster.lookups.length]).toEqual([
    ['failed', 'unavailable'],
    1,
  ])
})

function addQueues(cluster, length) {
  const names = Array.from({ length }, (_, n) => `q${n}.fifo`)
  for (const name of names) cluster.partitionCounts[name] = '4'
  return names.join()
}

test('200 queues take four connections per node', async () => {
  const cluster = await startLookupCluster(ONE_DOWN, { host })
  expect(await release(cluster, addQueues(cluster, 200))).toContain('passed-with-warning')
  expect(cluster.lookups).toHaveLength(400)
  expect(new Set(cluster.lookups.map(({ socket }) => socket)).size).toBe(8)
})

test('a node that hangs does not hold up the retries on another', async () => {
  const cluster = await startLookupCluster(ONE_DOWN, { host })
  const { promise: retried, resolve: onRetry } = Promise.withResolvers()
  let rejections = 1
  cluster.intercept = (node) => {
    if (node === 'n1') return retried
    return rejections-- > 0 ? NO_LEADER : onRetry(NO_LEADER)
  }
  expect(await release(cluster, 'orders.fifo', { timeout: '10m' })).toContain('passed-with-warning')
})

test('a lookup that hangs, as behind a frozen leader, is retried', async () => {
  const cluster = await startLookupCluster(ONE_DOWN, { host })
  let hangs = 2
  cluster.intercept = () => (hangs-- > 0 ? new Promise(() => undefined) : undefined)
  expect(await release(cluster, 'orders.fifo', { timeout: '1s' })).toContain('passed-with-warning')
})

test('200 queues are confirmed although the nodes reset every reused connection', async () => {
  const cluster = await startLookupCluster(ONE_DOWN, { host })
  const used = new Set()
  cluster.intercept = (_, { socket }) =>
    void (used.has(socket) ? socket.destroy() : used.add(socket))
  expect(await release(cluster, addQueues(cluster, 200))).toContain('passed-with-warning')
})

multiHostTest('a mistyped port does not hide an old node that discovery can find', async () => {
  const cluster = await startLookupCluster(['ready', 'ready', 'old'])
  const verdict = await poll({
    ...cluster.inputs,
    peers: `${cluster.peers}:1`,
    queues: 'orders.fifo',
  })
  expect([verdict.outcome, verdict.nodes.at(-1).failure.code]).toEqual(['failed', 'too-old'])
})

test('after a 503, a node gets no more lookups in that round', async () => {
  const cluster = await startLookupCluster(['ready', 'down'], { host })
  cluster.intercept = () => NO_LEADER
  expect(await release(cluster, addQueues(cluster, 20))).toEqual([
    'failed',
    ...Array(20).fill('unavailable'),
  ])
  expect(cluster.lookups).toHaveLength(4)
})

test('after a timeout, a node gets no more lookups', async () => {
  const cluster = await startLookupCluster(['ready', 'down'], { host })
  cluster.intercept = () => new Promise(() => undefined)
  expect(await release(cluster, addQueues(cluster, 20), { timeout: '1s' })).toEqual([
    'failed',
    ...Array(20).fill('no-response'),
  ])
  expect(cluster.lookups).toHaveLength(4)
})

const KEY = { 'access-key-id': 'id', 'secret-access-key': 'secret', region: 'eu-west-1' }

async function startAuthenticatedCluster() {
  const cluster = await startLookupCluster(ONE_DOWN, { host })
  cluster.intercept = (_, request, body) =>
    verifySignature(request, body, { id: 'id', secret: 'secret', region: 'eu-west-1' })
  return cluster
}

test.each([
  [KEY, 'partitioned'],
  [{}, 'unauthorized'],
  [{ ...KEY, 'secret-access-key': 'wrong' }, 'unauthorized'],
  [{ ...KEY, region: '' }, 'unauthorized'],
])(
  'on a cluster that requires authentication, the inputs %j leave the queue %s',
  async (values, state) => {
    const cluster = await startAuthenticatedCluster()
    expect(await release(cluster, 'orders.fifo', values)).toContain(state)
    const healthProbes = cluster.requests.filter(({ method }) => method === 'GET')
    expect(healthProbes.map(({ headers }) => headers.authorization)).toEqual(
      Array(3).fill(undefined),
    )
  },
)

test('the signature is valid behind a path-stripping reverse proxy', async () => {
  const cluster = await startAuthenticatedCluster()
  const serve = cluster.serve.bind(cluster)
  cluster.serve = (request, ...rest) =>
    serve(Object.assign(request, { url: request.url.replace('/kv/', '/') }), ...rest)
  cluster.peers = cluster.peers.replace(/=([^,]+)/g, '=http://$1/kv')
  expect(await release(cluster, 'orders.fifo', KEY)).toContain('passed-with-warning')
})

test.each([
  [[403, { __type: 'RequestTimeTooSkewed', message: 'too large' }], /clocks/, /key|credentials/],
  [[429, 'slow down'], /HTTP 429/, /POST/],
  [[403, { __type: 'SignatureDoesNotMatch' }], /Host header, including its port/, /clock/],
])('the advice on a lookup that gets %j names the true reason', async (response, right, wrong) => {
  const cluster = await startLookupCluster(ONE_DOWN, { host })
  cluster.intercept = () => response
  const verdict = await poll({ ...cluster.inputs, ...KEY, queues: 'orders.fifo' })
  const advice = advise(verdict, contextOf(KEY)).at(-1)
  expect(advice).toMatch(right)
  expect(advice).not.toMatch(wrong)
})
