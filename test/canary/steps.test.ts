import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { Failure } from '../../src/canary/failures.ts'
import { readCanaryInputs } from '../../src/canary/inputs.ts'
import { nameMessages } from '../../src/canary/operations.ts'
import { type Limits, runSteps } from '../../src/canary/steps.ts'
import { InputReader } from '../../src/inputs/reader.ts'
import { pollCluster } from '../../src/poll.ts'
import { sendDirectly } from '../../src/probe/http.ts'
import { startCluster } from '../fakes/cluster.ts'
import { FakeSqsCluster } from '../fakes/sqs-cluster.ts'

// The steps write to the log.
beforeAll(() => vi.spyOn(process.stdout, 'write').mockReturnValue(true))
afterAll(() => vi.restoreAllMocks())

/** Starts three nodes that serve, apart from the given changes. */
const start = async (changes: Partial<FakeSqsCluster> = {}) =>
  Object.assign(await startCluster(['ready', 'ready', 'ready'], {}, new FakeSqsCluster()), changes)

/** Runs the canary, and returns why its steps failed, and what is left. */
async function tryCluster(
  cluster: FakeSqsCluster,
  limits: Partial<Limits> = {},
  signal = new AbortController().signal,
) {
  // No machine is too slow for this time limit.
  const given: Record<string, unknown> = { ...cluster.inputs, timeout: '20s', partitions: 2 }
  const inputs = readCanaryInputs(new InputReader((name) => `${given[name] ?? ''}`))
  const gate = await pollCluster(inputs, sendDirectly)
  const allLimits = { leaderDeadline: 0, deletionMs: 10_000, ...limits }
  const { steps, queueIs } = await runSteps(gate, inputs, allLimits, signal)
  return { failures: steps.flatMap(({ failure }) => failure ?? []), queueIs }
}

const queueWith = (Tags: object) => ({
  name: 'htfifo-canary.fifo',
  Attributes: {},
  Tags,
  messages: [],
})

// This one takes longest, so it comes first.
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
  expect(await tryCluster(cluster)).toEqual({ failures: [], queueIs: 'deleted' })
  expect(cluster.queue).toBeUndefined()
})

const ORDER = 'sent A1,A2,A3,B1,B2,B3, received '

test.concurrent.each<[string, Partial<FakeSqsCluster>, Partial<Failure>]>([
  [
    'the queue is created, and an error comes back',
    {
      before(call, _, input) {
        if (call !== 'CreateQueue' || !input) return
        this.answer?.(call, input)
        return 'no'
      },
    },
    { cause: 'other', call: 'CreateQueue', evidence: 'no' },
  ],
  [
    'one node has another number of partitions',
    {
      before(call, node) {
        if (`${call} ${node}` === 'GetQueueAttributes n3' && this.queue)
          this.queue.Attributes = { PartitionCount: '1' }
      },
    },
    { cause: 'disturbed', call: 'GetQueueAttributes', evidence: 'PartitionCount: 1' },
  ],
  [
    'one call is refused',
    {
      before(call, node) {
        if (`${call} ${node}` !== 'SendMessage n3') return
        this.before = () => undefined // A second attempt would hide it.
        return 'no'
      },
    },
    {
      cause: 'other',
      node: expect.objectContaining({ raftId: 'n3' }),
      call: 'SendMessage',
      evidence: 'no',
    },
  ],
  [
    'a message is lost',
    { deliver: (all) => all.filter((one) => one !== 'B3') },
    { cause: 'wrong-messages', evidence: `${ORDER}A1,A2,A3,B1,B2` },
  ],
  [
    'messages come in the wrong order',
    { deliver: (all) => all.toReversed() },
    { cause: 'wrong-messages', evidence: `${ORDER}A3,A2,A1,B3,B2,B1` },
  ],
  [
    'what is sent twice arrives twice',
    { isNew: () => true },
    { cause: 'wrong-messages', evidence: `${ORDER}A1,A1,A2,A2,A3,A3,B1,B1,B2,B2,B3,B3` },
  ],
  [
    'a message comes again for ever',
    { deliver: (all) => (all.length > 0 ? all : ['B3']) },
    { cause: 'wrong-messages', evidence: `${ORDER}A1,A2,A3,B1,B2,B3,B3,B3,B3,B3,B3,B3,B3` },
  ],
])('not proven if %s, and the queue is deleted', async (_, changes, failure) => {
  const cluster = await start(changes)
  const { failures, queueIs } = await tryCluster(cluster)
  expect(failures).toEqual([expect.objectContaining(failure)])
  expect([queueIs, cluster.queue]).toEqual(['deleted', undefined])
})

test.concurrent.each([
  ['CreateQueue', 'perhaps there'],
  ['SendMessage', 'deleted'],
])('the queue is deleted if the run is cancelled in %s', async (due, left) => {
  const end = new AbortController()
  const { promise: isDone, resolve: finish } = Promise.withResolvers<void>()
  const cluster = await start({
    before(call, _, input) {
      if (call !== due || !input) return
      end.abort()
      // The cluster does the work a moment later, but never answers: only the signal can end the call.
      setTimeout(() => {
        this.answer?.(call, input)
        finish()
      }, 100)
      return new Promise(() => undefined)
    },
  })
  const { failures, queueIs } = await tryCluster(cluster, {}, end.signal)
  await isDone
  expect(failures).toEqual([{ cause: 'cancelled', call: due, evidence: '' }])
  expect([queueIs, cluster.queue]).toEqual([left, undefined])
})

test.concurrent('creates no queue if the run is cancelled before', async () => {
  const end = new AbortController()
  const calls = new Set<string>()
  const cluster = await start({
    before(call, _, input) {
      calls.add(call)
      // Only the search for a leader asks for all queues.
      if (call !== 'ListQueues' || input?.QueueNamePrefix) return
      end.abort()
      return 'no raft leader currently available'
    },
  })
  const limits = { leaderDeadline: Number.POSITIVE_INFINITY }
  const { failures, queueIs } = await tryCluster(cluster, limits, end.signal)
  expect(failures).toEqual([{ cause: 'cancelled', evidence: '' }])
  expect(queueIs).toBe('deleted')
  expect(calls).not.toContain('CreateQueue')
})

test.concurrent('a cluster has until the end of the wait to elect a leader', async () => {
  const refusals = ['leader proxy error: EOF', 'no raft leader currently available']
  let isTooEarly = false
  const cluster = await start({
    before(call, _, input) {
      // Only the search for a leader asks for all queues.
      if (input?.QueueNamePrefix) isTooEarly ||= refusals.length > 0
      else if (call === 'ListQueues') return refusals.pop()
      return
    },
  })
  const { failures } = await tryCluster(cluster, { leaderDeadline: Number.POSITIVE_INFINITY })
  expect([failures, isTooEarly]).toEqual([[], false])
})

test.concurrent('proven with a queue like those that need the gate', async () => {
  const groups = new Set<string>()
  let queue: FakeSqsCluster['queue']
  const cluster = await start({
    before(call, _, input) {
      if (call !== 'SendMessage' || !input) return
      groups.add(input.MessageGroupId)
      queue = this.queue
    },
  })
  expect(await tryCluster(cluster)).toEqual({ failures: [], queueIs: 'deleted' })
  expect([...groups]).toEqual(['A', 'B'])
  expect(queue).toMatchObject({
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

test.concurrent('proven if a slow node finds messages only when it may wait', async () => {
  const cluster = await start({
    before(call, _, input) {
      if (call === 'ReceiveMessage') this.deliver = (all) => (input?.WaitTimeSeconds ? all : [])
    },
  })
  expect(await tryCluster(cluster)).toEqual({ failures: [], queueIs: 'deleted' })
})

test.concurrent('deletes what an earlier canary left, also during an election', async () => {
  const refusals = Array(3).fill('no raft leader currently available')
  const cluster = await start({
    queue: queueWith({ 'htfifo-canary': 'true' }),
    before: (call) => call === 'ListQueues' && refusals.pop(),
  })
  expect(await tryCluster(cluster)).toEqual({ failures: [], queueIs: 'deleted' })
})

test.concurrent('never touches a queue that no canary made', async () => {
  const queue = queueWith({ team: 'orders' })
  const calls = new Set<string>()
  const cluster = await start({ queue, before: (call) => void calls.add(call) })
  const { failures, queueIs } = await tryCluster(cluster, { deletionMs: 0 })
  expect(failures).toMatchObject([{ cause: 'foreign-queue' }])
  expect(queueIs).toBe('not created')
  expect([...calls].sort()).toEqual(['Configuration', 'ListQueueTags', 'ListQueues', 'sqs_health'])
})

test.concurrent('says so if the queue may be left behind, although one node does not list it', async () => {
  const cluster = await start({
    before: (call) => call === 'DeleteQueue' && 'no',
    async serve(request, response, node, health) {
      if (node === 'n1' && request.headers['x-amz-target'] === 'AmazonSQS.ListQueues')
        response.end('{}')
      else await FakeSqsCluster.prototype.serve.call(this, request, response, node, health)
    },
  })
  const { failures, queueIs } = await tryCluster(cluster, { deletionMs: 0 })
  expect(failures).toMatchObject([{ cause: 'other', call: 'DeleteQueue', evidence: 'no' }])
  expect(queueIs).toBe('perhaps there')
})

test.concurrent('says so if the cluster still lists the queue after its deletion', async () => {
  const cluster = await start({
    answer(call, input) {
      return call === 'DeleteQueue' ? {} : FakeSqsCluster.prototype.answer.call(this, call, input)
    },
  })
  const { failures, queueIs } = await tryCluster(cluster, { deletionMs: 100 })
  expect(failures).toMatchObject([{ cause: 'other', call: 'DeleteQueue' }])
  expect(queueIs).toBe('perhaps there')
})

test.concurrent('creates nothing if no node lists its queues', async () => {
  const cluster = await start({ before: (call) => call === 'ListQueues' && 'unknown access key' })
  const { failures, queueIs } = await tryCluster(cluster, { deletionMs: 0 })
  expect(failures).toMatchObject([{ cause: 'key', call: 'ListQueues' }])
  expect(queueIs).toBe('not created')
})

test('32 partitions have three messages each', () => {
  const counts = Array(32).fill(0)
  for (const message of nameMessages(32)) counts[fnv1a(message.charAt(0)) % 32]++
  expect(counts).toEqual(Array(32).fill(3))
})

/** How elastickv finds the partition of a message group. */
const fnv1a = (text: string) =>
  Buffer.from(text).reduce((hash, byte) => Math.imul(hash ^ byte, 0x01000193) >>> 0, 0x811c9dc5)
