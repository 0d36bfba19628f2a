import { setTimeout as sleep } from 'node:timers/promises'
import type { Verdict } from '../model.ts'
import { writeHeadline } from '../report/headline.ts'
import { log } from '../report/log.ts'
import { describeFailure } from './advice.ts'
import { deleteQueue } from './cleanup.ts'
import { createClient, type QueueClient } from './client.ts'
import { FAILURES, type Failure, StepError } from './failures.ts'
import type { CanaryInputs } from './inputs.ts'
import {
  createQueue,
  findQueue,
  nameMessages,
  receiveMessages,
  sendMessages,
  waitForLeader,
} from './operations.ts'
import { type Outcome, type Step, toRow } from './report.ts'

/** How long the canary keeps trying while the cluster may be electing a leader. */
export interface Limits {
  /** Until when it waits for a leader before it creates a queue, as a time of `performance.now()`. */
  leaderDeadline: number
  /** How long it tries to delete a queue. */
  deletionMs: number
}

/**
 * Takes one step after the other until one fails. After the attempt to create the queue, whatever happens,
 * the queue is deleted.
 */
export async function runSteps(
  gate: Verdict,
  inputs: CanaryInputs,
  { leaderDeadline, deletionMs }: Limits,
  signal: AbortSignal,
): Promise<Outcome> {
  const steps: Step[] = []
  function show(step: Step) {
    steps.push(step)
    log(toRow(step).join(': '))
  }
  /** Takes a step, whose name reads well after "Could not". Returns why it failed, if it did. */
  async function take(name: string, work: () => Promise<string>): Promise<Failure | undefined> {
    try {
      show({ name, result: await work() })
      return
    } catch (error) {
      const failure = toFailure(error)
      show({ name, result: describeFailure(failure, inputs), failure })
      return failure
    }
  }

  const { nodes } = gate
  const { partitions } = inputs
  const clients = nodes.map((node) => createClient(node, inputs, signal))
  const [first] = clients as [QueueClient]
  const messages = nameMessages(partitions)

  show({ name: 'check the nodes', result: writeHeadline(gate, inputs.capability) })
  await waitForLeader(first, leaderDeadline)
  const cleanupFailure = await take('clean up after earlier runs', () =>
    deleteQueue(nodes, inputs, deletionMs),
  )
  if (cleanupFailure) return { steps, queueIs: 'not created' }

  const trials: [string, () => Promise<string>][] = [
    ['create the queue', () => createQueue(first, partitions)],
    ['find the queue through every node', () => findQueue(clients, partitions)],
    ['send messages', () => sendMessages(clients, messages)],
    ['receive each message once and in order', () => receiveMessages(clients, messages)],
  ]
  let failure: Failure | undefined
  for (const [name, work] of trials) {
    failure = await take(name, work)
    if (failure) break
  }

  // A cancelled call ends at once, and the cluster may still create the queue.
  if (signal.aborted) await sleep(1_000)
  const deletionFailure = await take('delete the queue', () =>
    deleteQueue(nodes, inputs, deletionMs),
  )
  // If the run was cancelled during the last call, it is not proven. The signal may be a moment late.
  await sleep(10)
  if (signal.aborted && !failure && !deletionFailure) {
    const cancelled: Failure = { cause: 'cancelled', evidence: '' }
    show({ name: 'finish', result: describeFailure(cancelled, inputs), failure: cancelled })
  }

  const mayBeLeft = deletionFailure || (failure && mayStillCreateQueue(failure))
  return { steps, queueIs: mayBeLeft ? 'perhaps there' : 'deleted' }
}

/** Whether the queue may still appear although its creation has failed: the call was sent, and not refused. */
const mayStillCreateQueue = ({ call, cause }: Failure): boolean =>
  call === 'CreateQueue' && 'isUncertain' in FAILURES[cause]

/** Returns why a step failed. Only a mistake in the canary itself throws anything but a `StepError`. */
const toFailure = (error: unknown): Failure =>
  error instanceof StepError ? error.failure : { cause: 'other', evidence: `${error}` }
