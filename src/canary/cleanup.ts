import { setTimeout as sleep } from 'node:timers/promises'
import type { ClusterNode } from '../model.ts'
import { quote } from '../report/text.ts'
import { createClient, type QueueClient } from './client.ts'
import { StepError } from './failures.ts'
import type { CanaryInputs } from './inputs.ts'

/** Marks the queues that a canary made. No other queue is ever touched. */
export const CANARY_TAG = 'htfifo-canary'

/** Deletes the canary's queue through all nodes at once, and again until the cluster no longer lists it. */
export async function deleteQueue(
  nodes: ClusterNode[],
  inputs: CanaryInputs,
  limitMs: number,
): Promise<string> {
  const endsAt = performance.now() + limitMs
  // There is no signal: a cancelled run deletes its queue, too. GitHub's runner gives it 10 s for that, so each
  // call has a limit of its own, whatever the input `timeout` says.
  const clients = nodes.map((node) => createClient(node, { ...inputs, timeoutMs: 3_000 }))
  for (;;) {
    const results = await Promise.allSettled(clients.map(deleteIfListed))
    const wereListed = results.flatMap((result) =>
      result.status === 'fulfilled' ? [result.value] : [],
    )
    const errors = results.flatMap((result) =>
      result.status === 'rejected' ? [result.reason as StepError] : [],
    )
    // Done if a node answers, and none lists the queue. A node that does not answer is ignored.
    const failedDeletion = errors.find(({ failure }) => failure.call !== 'ListQueues')
    if (!failedDeletion && wereListed.length > 0 && !wereListed.includes(true))
      return `the cluster does not list ${quote(inputs.queue)}`
    if (performance.now() >= endsAt) {
      const evidence = 'the queue was still there'
      throw (
        failedDeletion ??
        errors[0] ??
        new StepError({ cause: 'other', call: 'DeleteQueue', evidence })
      )
    }
    await sleep(50)
  }
}

/** Deletes the queue if a node lists it and a canary made it. Returns whether it was listed. */
async function deleteIfListed({ node, sqs, name, url }: QueueClient): Promise<boolean> {
  const { QueueUrls = [] } = await sqs.listQueues({ QueueNamePrefix: name })
  // No other queue begins with this name, because nothing may follow .fifo.
  if (QueueUrls.length === 0) return false
  const { Tags = {} } = await sqs.listQueueTags({ QueueUrl: url })
  if (!(CANARY_TAG in Tags)) throw new StepError({ cause: 'foreign-queue', node, evidence: name })
  await sqs.deleteQueue({ QueueUrl: url })
  return true // Only the next list shows whether it is gone.
}
