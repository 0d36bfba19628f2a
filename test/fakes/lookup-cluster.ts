import { json } from 'node:stream/consumers'
import { FakeCluster, startCluster } from './cluster.ts'

export const NO_LEADER = [503, { message: 'no raft leader currently available' }]

/** A fake cluster that answers `GetQueueAttributes`. */
export class FakeLookupCluster extends FakeCluster {
  partitionCounts = { 'orders.fifo': '4', 'bills.fifo': '2', 'single.fifo': '1' }
  /** Every request to an SQS port, in order. */
  requests = []

  get lookups() {
    return this.requests.filter(({ method }) => method === 'POST')
  }

  /** Return [status, body] to replace a lookup's response, or a promise to delay it. */
  intercept(_node, _request, _body) {}

  async serve(request, response, node) {
    const { method, headers, socket } = request
    this.requests.push({ node, method, headers, socket })
    if (method !== 'POST') return super.serve(request, response, node)

    const body = await json(request)
    const [status, answer] =
      (await this.intercept(node, request, body)) ?? this.lookUp(headers, body)
    response.writeHead(status).end(typeof answer === 'string' ? answer : JSON.stringify(answer))
  }

  lookUp(headers, { QueueUrl, AttributeNames }) {
    if (headers['x-amz-target'] !== 'AmazonSQS.GetQueueAttributes') return [400, 'unknown action']
    const PartitionCount = this.partitionCounts[QueueUrl.split('/').at(-1)]
    if (!PartitionCount) return [400, { message: 'queue does not exist' }]
    return [
      200,
      { Attributes: AttributeNames.includes('PartitionCount') ? { PartitionCount } : {} },
    ]
  }
}

/** Starts a cluster with queues, and lists all of its nodes in `peers`. */
export async function startLookupCluster(states, options = {}) {
  const cluster = await startCluster(states, options, new FakeLookupCluster())
  if (!options.host) cluster.peers = states.map((_, n) => `127.0.0.${n + 2}`).join()
  return cluster
}
