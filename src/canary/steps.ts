import { setTimeout as sleep } from 'node:timers/promises'
import type { ClusterNode } from '../model.ts'
import { configureAddressFallback } from '../probe/dns.ts'
import { CLEANUP_TIMEOUT_MS, deleteQueue } from './cleanup.ts'
import { createClient, type QueueClient } from './client.ts'
import { mayStillCreateQueue } from './errors.ts'
import {
  type CanaryInputs,
  type CanaryResult,
  type Step,
  StepError,
  type StepFailure,
  type StepName,
} from './model.ts'
import {
  createMessages,
  createQueue,
  findQueue,
  receiveMessages,
  sendMessages,
  waitForLeader,
} from './operations.ts'

/** How a run is timed, canceled and observed. */
export interface RunOptions {
  /** The `performance.now()` until which to wait for every node to know the leader. */
  leaderDeadline: number
  /** How long to retry deleting the queue. */
  deletionRetryMs: number
  signal: AbortSignal
  onStep?: (step: Step) => void
}

/** Runs the steps until one fails. Once creation was attempted, the queue is deleted no matter what. */
export async function runSteps(
  nodes: ClusterNode[],
  inputs: CanaryInputs,
  { leaderDeadline, deletionRetryMs, signal, onStep }: RunOptions,
): Promise<CanaryResult> {
  const steps: Step[] = []
  async function run(name: StepName, work: () => Promise<void>): Promise<StepFailure | undefined> {
    const step: Step = await work().then(
      () => ({ name }),
      (error: unknown) => ({ name, failure: toFailure(error) }),
    )
    steps.push(step)
    onStep?.(step)
    return step.failure
  }

  // Even the call with the shortest timeout must have time to try both addresses of a node.
  configureAddressFallback(Math.min(inputs.timeoutMs, CLEANUP_TIMEOUT_MS))

  const { partitions } = inputs
  const clients = nodes.map((node) => createClient(node, inputs, signal))
  const [first] = clients as [QueueClient]
  const messages = createMessages(partitions)
  const cleanUp = () => deleteQueue(nodes, inputs, deletionRetryMs)

  for (const client of clients) await waitForLeader(client, leaderDeadline)
  if (await run('cleanup', cleanUp))
    return { steps, queue: 'not-created', isCanceled: signal.aborted }

  const failure =
    (await run('create', () => createQueue(first, partitions))) ??
    (await run('find', () => findQueue(clients, partitions))) ??
    (await run('send', () => sendMessages(clients, messages))) ??
    (await run('receive', () => receiveMessages(clients, messages)))

  // A canceled call returns at once, but the cluster may still be creating the queue.
  if (signal.aborted) await sleep(1_000)
  const deletionFailure = await run('delete', cleanUp)

  // A run that was canceled during its last call proves nothing. Give the signal time to arrive.
  await sleep(10)
  const mayRemain = deletionFailure || (failure && mayStillCreateQueue(failure))
  return { steps, queue: mayRemain ? 'may-remain' : 'deleted', isCanceled: signal.aborted }
}

/** Anything but a `StepError` is a bug in the canary. It must not skip the deletion either. */
const toFailure = (error: unknown): StepFailure =>
  error instanceof StepError ? error.failure : { code: 'other', evidence: `${error}` }
