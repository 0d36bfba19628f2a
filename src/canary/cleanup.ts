import { setTimeout as sleep } from 'node:timers/promises'
import type { ClusterNode } from '../model.ts'
import { createClient, type QueueClient } from './client.ts'
import { type CanaryInputs, StepError } from './model.ts'

/** Marks a queue as a canary's. Every release uses this tag, and none touches a queue without it. */
export const CANARY_TAG = 'htfifo-canary'

/** Deletes the canary's queue through all nodes, and retries until the cluster says that it is gone. */
export async function deleteQueue(
  nodes: ClusterNode[],
  inputs: CanaryInputs,
  retryMs: number,
): Promise<void> {
  const endsAt = performance.now() + retryMs
  // No abort signal, because a canceled run must clean up too. The runner kills it after 10 s, so
  // these calls ignore `timeout`.
  const clients = nodes.map((node) => createClient(node, { ...inputs, timeoutMs: 3_000 }))
  for (;;) {
    const results = await Promise.allSettled(clients.map(deleteIfListed))
    const states = results.flatMap((result) => (result.status === 'fulfilled' ? result.value : []))
    const errors = results.flatMap((result) =>
      result.status === 'rejected' ? [result.reason as StepError] : [],
    )
    // Nodes that can't list queues are ignored.
    const deletionError = errors.find(({ failure }) => failure.call !== 'ListQueues')
    const isGone = states.includes('gone') || (states.length > 0 && !states.includes('listed'))
    if (isGone && !deletionError) return
    if (performance.now() >= endsAt) {
      // Without --raftSqsMap, only the leader gets as far as checking the credentials.
      const listError =
        errors.find(({ failure }) => failure.code !== 'leader-not-mapped') ?? errors[0]
      const evidence = 'the queue is still listed'
      throw (
        deletionError ??
        listError ??
        new StepError({ code: 'other', call: 'DeleteQueue', evidence })
      )
    }
    await sleep(50)
  }
}

/**
 * Deletes the queue if the node lists it and a canary created it. After `listed`, only the next
 * listing proves that it is gone. `gone` means that the call through another node was faster.
 */
async function deleteIfListed(client: QueueClient): Promise<'not-listed' | 'listed' | 'gone'> {
  const { node, sqs, name, url } = client
  // The prefix matches only this queue, because nothing can follow ".fifo".
  const { QueueUrls = [] } = await sqs.listQueues({ QueueNamePrefix: name })
  if (QueueUrls.length === 0) return 'not-listed'
  try {
    const { Tags = {} } = await sqs.listQueueTags({ QueueUrl: url })
    if (!(CANARY_TAG in Tags)) throw new StepError({ code: 'foreign-queue', node })
    await sqs.deleteQueue({ QueueUrl: url })
    return 'listed'
  } catch (error) {
    if (error instanceof StepError && error.failure.code === 'queue-changed') return 'gone'
    throw error
  }
}
