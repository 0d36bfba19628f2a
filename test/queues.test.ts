import type { IncomingMessage, ServerResponse } from 'node:http'
import { json } from 'node:stream/consumers'
import { expect, test } from 'vitest'
import { pollCluster } from '../src/poll.ts'
import { sendDirectly } from '../src/probe/http.ts'
import { parseQueueState } from '../src/probe/queues.ts'
import { FakeCluster, startCluster } from './fakes/cluster.ts'
import { runAction } from './fakes/runner.ts'
import { inputsFor, tryRaft } from './helpers/poll.ts'

/** A cluster in which only n1 knows the queues, because it is the leader. */
class QueueCluster extends FakeCluster {
  partitionCounts: Record<string, string> = { 'orders.fifo': '4', 'bills.fifo': '2' }
  questions = 0

  override async serve(
    request: IncomingMessage,
    response: ServerResponse,
    node: string,
    health: string,
  ) {
    if (request.method !== 'POST') return super.serve(request, response, node, health)
    this.questions++
    const { QueueUrl, AttributeNames } = (await json(request)) as {
      QueueUrl: string
      AttributeNames: string[]
    }
    const PartitionCount = this.partitionCounts[QueueUrl.split('/').at(-1) ?? '']
    const isCall = request.headers['x-amz-target'] === 'AmazonSQS.GetQueueAttributes'
    if (node !== 'n1' || !isCall || !AttributeNames.includes('PartitionCount'))
      response.writeHead(503).end('{"message":"leader address not found"}')
    else if (PartitionCount) response.end(JSON.stringify({ Attributes: { PartitionCount } }))
    else response.writeHead(400).end('{"message":"queue does not exist"}')
  }
}

/** Where no node is. */
const DOWN = '127.0.0.8'

/** Asks nodes, and perhaps for queues. Returns whether the step succeeds, and how often somebody was asked for a queue. */
async function run(generations: ('ready' | 'old')[], peers: string, queues: string[], waitMs = 0) {
  const cluster = await startCluster(generations, {}, new QueueCluster())
  const inputs = { ...inputsFor(peers, { port: cluster.port }), queues, waitMs }
  const verdict = await pollCluster(inputs, sendDirectly)
  return [verdict.outcome !== 'failed', cluster.questions]
}

test('a node that is down does no harm once the cluster has all queues', async () => {
  const peers = `127.0.0.2, 127.0.0.3, ${DOWN}`
  expect(await run(['ready', 'ready'], peers, ['orders.fifo', 'bills.fifo'])).toEqual([true, 4])
  expect(await run(['ready', 'ready'], peers, ['orders.fifo', 'payments.fifo'])).toEqual([false, 4])
  expect(await run(['ready', 'ready'], peers, [])).toEqual([false, 0])
  expect(await run(['ready'], DOWN, ['orders.fifo'])).toEqual([false, 0])
})

test('if the cluster has all queues, nobody waits for a node that is down', async () => {
  // Otherwise, this would take ten minutes.
  const result = await run(['ready'], `127.0.0.2, ${DOWN}`, ['orders.fifo'], 600_000)
  expect(result).toEqual([true, 1])
})

test('an old node fails the step, whatever queues there are', async () => {
  const peers = `127.0.0.2, 127.0.0.3, ${DOWN}`
  expect(await run(['ready', 'old'], peers, ['orders.fifo'])).toEqual([false, 0])
})

test('an old node that falls silent still fails the step', async () => {
  const cluster = await startCluster(['ready', 'old'], {}, new QueueCluster())
  let rounds = 0
  // In the second round, the old node is restarting.
  cluster.before = (call, node) =>
    call === 'sqs_health' && node === 'n2' && ++rounds > 1 && 'no healthy upstream'
  const inputs = { ...inputsFor('127.0.0.2, 127.0.0.3', { port: cluster.port }), waitMs: 1_500 }
  const verdict = await pollCluster({ ...inputs, queues: ['orders.fifo'] }, sendDirectly)
  expect([verdict.outcome !== 'failed', rounds > 1]).toEqual([false, true])
})

test('a member that nobody asked fails the step, also while another node is down', async () => {
  const cluster = await startCluster(['ready'], {}, new QueueCluster())
  cluster.members = (_, all) => [...all, { id: 'n2', host: '127.0.0.2' }]
  const inputs = { ...inputsFor(`127.0.0.2, ${DOWN}`, cluster), ...tryRaft(cluster) }
  const verdict = await pollCluster({ ...inputs, queues: ['orders.fifo'] }, sendDirectly)
  expect([verdict.outcome !== 'failed', verdict.clusterFailure?.code]).toEqual([
    false,
    'unprobed-members',
  ])
})

test('if all nodes are ready, nobody is asked for queues', async () => {
  const result = await run(['ready', 'ready'], '127.0.0.2, 127.0.0.3', ['new.fifo'])
  expect(result).toEqual([true, 0])
})

test('a step that only the queues let pass does not say that all nodes are ready', async () => {
  const { inputs } = await startCluster(['ready'], {}, new QueueCluster())
  const peers = `127.0.0.2, ${DOWN}`
  const run = await runAction('.', { ...inputs, peers, queues: 'orders.fifo', 'raft-port': 'none' })
  expect([run.exitCode, run.outputs['all-advertise']], run.log).toEqual([0, 'false'])
  expect(run.log).toMatch(/^::warning /m)
})

test.each([
  [200, '{"Attributes":{"PartitionCount":"2"}}', 'partitioned'],
  [200, '{"Attributes":{"PartitionCount":"1"}}', 'not partitioned'],
  [200, '{"Attributes":{}}', 'not partitioned'],
  [200, '{}', 'not partitioned'],
  [400, '{"message":"queue does not exist"}', 'missing'],
  [400, '{"message":"Rate exceeded"}', 'unknown'],
  [403, '{"message":"missing Authorization header"}', 'forbidden'],
  [503, '{"message":"no raft leader currently available"}', 'unknown'],
])('HTTP %i %s means that a queue is %s', (statusCode, text, state) => {
  expect(parseQueueState({ statusCode, body: Buffer.from(text), isProxied: false })).toBe(state)
})
