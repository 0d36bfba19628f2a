import { setTimeout as sleep } from 'node:timers/promises'
import { SQS, SQSServiceException } from '@aws-sdk/client-sqs'
import type { ClusterNode } from '../model.ts'
import { classifyError } from '../probe/errors.ts'
import { type Failure, findCause, StepError } from './failures.ts'
import type { CanaryInputs } from './inputs.ts'

/** What it takes to call the canary's queue through one node. */
export interface QueueClient {
  node: ClusterNode
  sqs: SQS
  name: string
  url: string
}

/**
 * Prepares the calls to the canary's queue through a node, but sends nothing yet. Each call is made once. It
 * throws a `StepError` if the node refuses it, if there is no answer in time, or as soon as the signal comes.
 */
export function createClient(
  node: ClusterNode,
  inputs: CanaryInputs,
  signal?: AbortSignal,
): QueueClient {
  const { queue, region, accessKeyId, secretAccessKey, timeoutMs } = inputs
  const sqs = new SQS({
    endpoint: node.url.href,
    region,
    credentials: { accessKeyId, secretAccessKey },
    maxAttempts: 1, // A second attempt would hide a fault.
    // Without these two, the runner's own settings for AWS would count.
    useDualstackEndpoint: false,
    useFipsEndpoint: false,
  })

  // This wraps each call of the SDK, to limit its time, and to find out why it failed.
  sqs.middlewareStack.add((send, { commandName = '' }) => async (input) => {
    const call = commandName.replace('Command', '') // The SDK says CreateQueueCommand, for example.
    const limitMs = timeoutMs + (EXTRA_MS[call] ?? 0)
    if (signal?.aborted) throw new StepError({ cause: 'cancelled', evidence: '' })
    try {
      const limit = sleep(limitMs, undefined, { signal, ref: false }).then(() => {
        throw new StepError({ cause: 'late', node, call, evidence: `${limitMs / 1_000} s` })
      })
      return await Promise.race([send(input), limit])
    } catch (error) {
      sqs.destroy() // Ends a call that is still under way. Later calls open a new connection.
      if (signal?.aborted) throw new StepError({ cause: 'cancelled', call, evidence: '' })
      throw error instanceof StepError ? error : new StepError(findFailure(error, call, node))
    }
  })
  return { node, sqs, name: queue, url: new URL(queue, node.url).href }
}

/** Some calls have more time than the others. */
const EXTRA_MS: Record<string, number> = {
  CreateQueue: 3_000, // Before elastickv creates a queue, it asks all of its nodes, and gives them 3 s.
  ReceiveMessage: 1_000, // The canary lets it wait for messages, for 1 s at most.
}

/** Finds out why a call failed: elastickv refused it, or nothing came back that the SDK understands. */
function findFailure(error: unknown, call: string, node: ClusterNode): Failure {
  if (error instanceof SQSServiceException) {
    const { message } = error
    return { cause: findCause(call, message), node, call, evidence: message.slice(0, 300) }
  }
  // With a status, somebody else answered, such as a load balancer. Without one, the connection failed.
  const { $metadata } = error as { $metadata?: { httpStatusCode?: number } }
  const status = $metadata?.httpStatusCode
  const evidence = status ? `HTTP ${status}` : (classifyError(error).evidence ?? '')
  return { cause: 'unanswered', node, call, evidence }
}
