import { setTimeout as sleep } from 'node:timers/promises'
import type { ClusterNode } from '../model.ts'
import { createClient, type QueueClient } from './client.ts'
import { type CanaryInputs, StepError } from './model.ts'

/** Marks a queue as a canary's. Every release uses this tag, and none touches a queue without it. */
export const CANARY_TAG = 'htfifo-canary'

/** Replaces `timeout` in cleanup calls, because the runner kills a canceled step after 10 s. */
export const CLEANUP_TIMEOUT_MS = 3_000

/** Deletes the canary's queue through all nodes, and retries until the cluster no longer lists it. */
export async function deleteQueue(
  nodes: ClusterNode[],
  inputs: CanaryInputs,
  retryMs: number,
): Promise<void> {
  const endsAt = performance.now() + retryMs
  // No abort signal, because a canceled run must clean up too.
  const clients = nodes.map((node) =>
    createClient(node, { ...inputs, timeoutMs: CLEANUP_TIMEOUT_MS }),
  )
  for (;;) {
    const results = await Promise.allSettled(clients.map(deleteIfListed))
    const isListed = results.flatMap((result) =>
      result.status === 'fulfilled' ? result.value : [],
    )
    const errors = results.flatMap((result) =>
      result.status === 'rejected' ? [result.reason as StepError] : [],
    )
    // Done once a node answers and none lists the queue. Nodes that can't list queues are ignored.
    const deletionError = errors.find(({ failure }) => failure.call !== 'ListQueues')
    if (!deletionError && isListed.length > 0 && !isListed.includes(true)) return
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

/** Deletes the queue if the node lists it and a canary created it. Returns whether it is still listed. */
async function deleteIfListed(client: QueueClient): Promise<boolean> {
  const { node, sqs, url } = client
  if (!(await listsQueue(client))) return false
  try {
    const { Tags = {} } = await sqs.listQueueTags({ QueueUrl: url })
    if (!(CANARY_TAG in Tags)) throw new StepError({ code: 'foreign-queue', node })
    await sqs.deleteQueue({ QueueUrl: url })
  } catch (error) {
    // "Queue does not exist" means that the call through another node was faster.
    if (!(error instanceof StepError && error.failure.code === 'queue-changed')) throw error
  }
  return listsQueue(client)
}

async function listsQueue({ sqs, name }: QueueClient): Promise<boolean> {
  // The prefix matches only this queue, because nothing can follow ".fifo".
  const { QueueUrls = [] } = await sqs.listQueues({ QueueNamePrefix: name })
  return QueueUrls.length > 0
}
