import { SQS } from '@aws-sdk/client-sqs'
import { expect, test, vi } from 'vitest'
import { readCanaryInputs } from '../../src/canary/inputs.ts'
import { isProven } from '../../src/canary/model.ts'
import { createMessages } from '../../src/canary/operations.ts'
import { runSteps } from '../../src/canary/steps.ts'
import { readerOf } from '../builders/inputs.ts'
import { FakeCanaryCluster } from '../fakes/canary-cluster.ts'
import { startCluster } from '../fakes/cluster.ts'

/** Starts three working nodes, with the given overrides. */
const start = async (changes: Partial<FakeCanaryCluster> = {}) =>
  Object.assign(
    await startCluster(['ready', 'ready', 'ready'], { host: '127.0.0.1' }, new FakeCanaryCluster()),
    changes,
  )

function runCanary(cluster, options = {}) {
  const inputs = readCanaryInputs(readerOf({ ...cluster.inputs, partitions: 2 }))
  const defaults = {
    leaderDeadline: 0,
    deletionRetryMs: 10_000,
    signal: new AbortController().signal,
  }
  return runSteps(inputs.peers, inputs, { ...defaults, ...options })
}

/** Runs the steps, and returns their failures and the fate of the queue. */
async function run(cluster, options = {}) {
  const { steps, queue } = await runCanary(cluster, options)
  return { failures: steps.flatMap(({ failure }) => failure ?? []), queue }
}

const queueWith = (Tags: object) => ({
  name: 'htfifo-canary.fifo',
  Attributes: {},
  Tags,
  messages: [],
})

// The slowest test goes first.
test.concurrent('the queue is deleted through any node, even if the others fail or hang', async () => {
  let hasHung = false
  const cluster = await start({
    before(call, node) {
      if (`${call} ${node}` === 'DeleteQueue n1') return 'no raft leader currently available'
      if (`${call} ${node}` !== 'ListQueues n2') return
      if (!this.queue || hasHung) return 'no raft leader currently available'
      hasHung = true
      return new Promise(() => undefined)
    },
  })
  expect(await run(cluster)).toEqual({ failures: [], queue: 'deleted' })
  expect(cluster.queue).toBeUndefined()
})

const SENT = 'sent A1,A2,A3,B1,B2,B3, received '

test.concurrent.each<[string, Partial<FakeCanaryCluster>, object]>([
  [
    'CreateQueue creates the queue but returns an error',
    {
      before(call, _, input) {
        if (call !== 'CreateQueue' || !input) return
        this.answer?.(call, input)
        return 'no'
      },
    },
    { code: 'other', call: 'CreateQueue', evidence: 'no' },
  ],
  [
    'one node reports a different partition count',
    {
      before(call, node) {
        if (`${call} ${node}` === 'GetQueueAttributes n3' && this.queue)
          this.queue.Attributes = { PartitionCount: '1' }
      },
    },
    { code: 'queue-changed', call: 'GetQueueAttributes', evidence: 'PartitionCount: 1' },
  ],
  [
    'a single call fails',
    {
      before(call, node) {
        if (`${call} ${node}` !== 'SendMessage n3') return
        this.before = () => undefined // A retry would hide the failure.
        return 'no'
      },
    },
    {
      code: 'other',
      node: expect.objectContaining({ name: 'n3' }),
      call: 'SendMessage',
      evidence: 'no',
    },
  ],
  [
    'a message is lost',
    { deliver: (all) => all.filter((one) => one !== 'B3') },
    { code: 'wrong-messages', evidence: `${SENT}A1,A2,A3,B1,B2` },
  ],
  [
    'messages arrive out of order',
    { deliver: (all) => all.toReversed() },
    { code: 'wrong-messages', evidence: `${SENT}A3,A2,A1,B3,B2,B1` },
  ],
  [
    'deduplication does not work',
    { isNew: () => true },
    { code: 'wrong-messages', evidence: `${SENT}A1,A1,A2,A2,A3,A3,B1,B1,B2,B2,B3,B3` },
  ],
  [
    'a message is redelivered forever',
    { deliver: (all) => (all.length > 0 ? all : ['B3']) },
    { code: 'wrong-messages', evidence: `${SENT}A1,A2,A3,B1,B2,B3,B3,B3,B3,B3,B3,B3,B3` },
  ],
])('the canary fails and deletes the queue if %s', async (_, changes, failure) => {
  const cluster = await start(changes)
  const { failures, queue } = await run(cluster)
  expect(failures).toEqual([expect.objectContaining(failure)])
  expect([queue, cluster.queue]).toEqual(['deleted', undefined])
})

test.concurrent.each([
  ['CreateQueue', 'may-remain'],
  ['SendMessage', 'deleted'],
])('the queue is deleted if the run is canceled during %s', async (canceledCall, fate) => {
  const controller = new AbortController()
  const { promise: isDone, resolve: finish } = Promise.withResolvers<void>()
  const cluster = await start({
    before(call, _, input) {
      if (call !== canceledCall || !input) return
      controller.abort()
      // The call takes effect a moment later but never returns, so only the signal can end it.
      setTimeout(() => {
        this.answer?.(call, input)
        finish()
      }, 100)
      return new Promise(() => undefined)
    },
  })
  const { failures, queue } = await run(cluster, { signal: controller.signal })
  await isDone
  expect(failures).toEqual([{ code: 'canceled', call: canceledCall }])
  expect([queue, cluster.queue]).toEqual([fate, undefined])
})

test.concurrent('a signal that arrives just after the last response still cancels the run', async () => {
  const controller = new AbortController()
  // Node.js handles a signal after the socket events that became ready at the same time.
  const onStep = ({ name }) => name === 'delete' && setImmediate(() => controller.abort())
  const result = await runCanary(await start(), { signal: controller.signal, onStep })
  expect([isProven(result), result.queue]).toEqual([false, 'deleted'])
})

test.concurrent.each(['n1', 'n3'])(
  'the canary waits until %s knows the leader',
  async (restarted) => {
    let rejections = 4 // More than the cleanup would use up.
    const cluster = await start({
      before: (_, node) =>
        node === restarted && rejections-- > 0 && 'no raft leader currently available',
    })
    expect(await run(cluster, { leaderDeadline: Infinity })).toEqual({
      failures: [],
      queue: 'deleted',
    })
  },
)

test.concurrent('the canary creates no queue if the run is canceled while waiting for a leader', async () => {
  const controller = new AbortController()
  const calls = new Set<string>()
  const cluster = await start({
    before(call, _, input) {
      calls.add(call)
      // Only the wait for a leader lists queues without a prefix.
      if (call !== 'ListQueues' || input?.QueueNamePrefix) return
      controller.abort()
      return 'no raft leader currently available'
    },
  })
  const { failures, queue } = await run(cluster, {
    leaderDeadline: Infinity,
    signal: controller.signal,
  })
  expect(failures).toEqual([{ code: 'canceled' }])
  expect(queue).toBe('deleted')
  expect(calls).not.toContain('CreateQueue')
})

test.concurrent('the canary uses a tagged, partitioned FIFO queue and one group per partition', async () => {
  const groups = new Set<string>()
  let created: unknown
  const cluster = await start({
    before(call, _, input) {
      if (call !== 'SendMessage' || !input) return
      groups.add(input.MessageGroupId)
      created = this.queue
    },
  })
  expect(await run(cluster)).toEqual({ failures: [], queue: 'deleted' })
  expect([...groups]).toEqual(['A', 'B'])
  expect(created).toMatchObject({
    name: 'htfifo-canary.fifo',
    Attributes: {
      FifoQueue: 'true',
      PartitionCount: '2',
      FifoThroughputLimit: 'perMessageGroupId',
      DeduplicationScope: 'messageGroup',
      ContentBasedDeduplication: 'true',
    },
    Tags: { 'htfifo-canary': 'true' },
  })
})

test.concurrent('the canary passes if a slow node returns messages only with long polling', async () => {
  const cluster = await start({
    before(call, _, input) {
      if (call === 'ReceiveMessage') this.deliver = (all) => (input?.WaitTimeSeconds ? all : [])
    },
  })
  expect(await run(cluster)).toEqual({ failures: [], queue: 'deleted' })
})

test.concurrent('the canary deletes a queue left by an earlier canary, even during a leader election', async () => {
  const rejections = Array(3).fill('no raft leader currently available')
  const cluster = await start({
    queue: queueWith({ 'htfifo-canary': 'true' }),
    before: (call) => call === 'ListQueues' && rejections.pop(),
  })
  expect(await run(cluster)).toEqual({ failures: [], queue: 'deleted' })
})

test.concurrent.each(['ListQueueTags', 'DeleteQueue'])(
  'the queue counts as deleted if %s finds that another node was faster',
  async (lateCall) => {
    const { promise: allListed, resolve: onAllListed } = Promise.withResolvers()
    const { promise: deleted, resolve: onDeleted } = Promise.withResolvers()
    let waiting = 0
    const cluster = await start({
      before(call, node) {
        if (node === 'n1') return call === 'DeleteQueue' && allListed.then(onDeleted)
        if (call !== lateCall) return
        if (++waiting === 2) onAllListed()
        return deleted.then(() => 'queue does not exist')
      },
    })
    expect(await run(cluster, { deletionRetryMs: 0 })).toEqual({ failures: [], queue: 'deleted' })
  },
)

test.concurrent('the canary never touches a queue that no canary created', async () => {
  const calls = new Set<string>()
  const cluster = await start({
    queue: queueWith({ team: 'orders' }),
    before: (call) => void calls.add(call),
  })
  const { failures, queue } = await run(cluster, { deletionRetryMs: 0 })
  expect(failures).toMatchObject([{ code: 'foreign-queue' }])
  expect(queue).toBe('not-created')
  expect([...calls].sort()).toEqual(['ListQueueTags', 'ListQueues'])
})

test.concurrent('the queue may remain if deletion fails, even though one node does not list it', async () => {
  const cluster = await start({
    before: (call) => call === 'DeleteQueue' && 'no',
    async serve(request, response, node) {
      if (node === 'n1' && request.headers['x-amz-target'] === 'AmazonSQS.ListQueues')
        response.end('{}')
      else await FakeCanaryCluster.prototype.serve.call(this, request, response, node)
    },
  })
  const { failures, queue } = await run(cluster, { deletionRetryMs: 0 })
  expect(failures).toMatchObject([{ code: 'other', call: 'DeleteQueue', evidence: 'no' }])
  expect(queue).toBe('may-remain')
})

test.concurrent('the queue may remain if it is still listed, although it "does not exist"', async () => {
  const cluster = await start({
    before: (call) => call === 'DeleteQueue' && 'queue does not exist',
  })
  expect(await run(cluster, { deletionRetryMs: 0 })).toMatchObject({ queue: 'may-remain' })
})

test.concurrent('the queue may remain if the cluster still lists it after deletion', async () => {
  const cluster = await start({
    answer(call, input) {
      return call === 'DeleteQueue'
        ? {}
        : FakeCanaryCluster.prototype.answer.call(this, call, input)
    },
  })
  const { failures, queue } = await run(cluster, { deletionRetryMs: 100 })
  expect(failures).toMatchObject([{ code: 'other', call: 'DeleteQueue' }])
  expect(queue).toBe('may-remain')
})

test.concurrent("the canary creates nothing if no node can list queues, and reports the leader's error", async () => {
  const cluster = await start({
    before: (_, node) => (node === 'n3' ? 'unknown access key' : 'leader address not found'),
  })
  const { failures, queue } = await run(cluster, { deletionRetryMs: 0 })
  expect(failures).toMatchObject([{ code: 'unauthorized', call: 'ListQueues' }])
  expect(queue).toBe('not-created')
})

test('a bug in the canary does not skip the deletion', async ({ onTestFinished }) => {
  const bug = vi.spyOn(SQS.prototype, 'sendMessage').mockRejectedValue(new TypeError('boom'))
  onTestFinished(() => bug.mockRestore())
  const cluster = await start()
  expect(await run(cluster)).toEqual({
    failures: [{ code: 'other', evidence: 'TypeError: boom' }],
    queue: 'deleted',
  })
  expect(cluster.queue).toBeUndefined()
})

test('32 partitions have three messages each', () => {
  const counts = Array(32).fill(0)
  for (const message of createMessages(32)) counts[fnv1a(message.charAt(0)) % 32]++
  expect(counts).toEqual(Array(32).fill(3))
})

/** The hash with which elastickv assigns a message group to a partition. */
const fnv1a = (text: string) =>
  Buffer.from(text).reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193) >>> 0, 0x811c9dc5)
