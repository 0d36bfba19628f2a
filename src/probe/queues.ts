import type { ClusterNode, QueueState } from '../model.ts'
import { type Deadline, startDeadline } from './deadline.ts'
import type { HttpResponse, SendRequest } from './http.ts'

/** Asks nodes whether their cluster has these partitioned queues. */
export function lookUpQueues(
  names: string[],
  nodes: ClusterNode[],
  send: SendRequest,
  timeoutMs: number,
): Promise<QueueState[][]> {
  const deadline = startDeadline(timeoutMs)
  return Promise.all(
    names.map((name) => Promise.all(nodes.map((node) => lookUpQueue(name, node, send, deadline)))),
  )
}

async function lookUpQueue(
  name: string,
  node: ClusterNode,
  send: SendRequest,
  deadline: Deadline,
): Promise<QueueState> {
  const headers = {
    'content-type': 'application/x-amz-json-1.0',
    'user-agent': 'htfifo-gate',
    'x-amz-target': 'AmazonSQS.GetQueueAttributes',
  }
  const body = JSON.stringify({
    QueueUrl: new URL(name, node.url),
    AttributeNames: ['PartitionCount'],
  })
  try {
    return parseQueueState(await send(node, { path: '', headers, body }, deadline))
  } catch {
    return 'unknown' // There was no answer, or none in JSON.
  }
}

/** Finds out what a response says of a queue. */
export function parseQueueState({ statusCode, body }: HttpResponse): QueueState {
  const { Attributes, message } = JSON.parse(`${body}`)
  if (statusCode === 200) return Attributes?.PartitionCount > 1 ? 'partitioned' : 'not partitioned'
  if (statusCode === 403) return 'forbidden'
  return message === 'queue does not exist' ? 'missing' : 'unknown'
}
