import { setTimeout as sleep } from 'node:timers/promises'
import { SQS } from '@aws-sdk/client-sqs'
import type { ClusterNode } from '../model.ts'
import { classifyCallError } from './errors.ts'
import { type CanaryInputs, StepError } from './model.ts'

/** The canary's queue, as reached through one node. */
export interface QueueClient {
  node: ClusterNode
  sqs: SQS
  name: string
  url: string
}

/** Calls that get more than `timeout`. */
const EXTRA_MS: Record<string, number> = {
  CreateQueue: 3_000, // elastickv first probes its peers, for up to 3 s.
  ReceiveMessage: 1_000, // Long polling.
}

/** A cluster without authentication ignores the signature, but the SDK insists on signing. */
const PLACEHOLDER_CREDENTIALS = { accessKeyId: 'none', secretAccessKey: 'none' }

/** Creates a client whose calls are never retried, and throw a `StepError` on any error, timeout or abort. */
export function createClient(
  node: ClusterNode,
  inputs: CanaryInputs,
  signal?: AbortSignal,
): QueueClient {
  const { queue, region, credentials = PLACEHOLDER_CREDENTIALS, timeoutMs } = inputs
  const sqs = new SQS({
    endpoint: node.url.origin,
    region,
    credentials: { ...credentials },
    maxAttempts: 1, // A retry would hide a fault.
    // Override the runner's own AWS settings.
    defaultsMode: 'legacy',
    useDualstackEndpoint: false,
    useFipsEndpoint: false,
  })

  // Add a reverse proxy's path only after signing, because elastickv verifies the path `/`.
  sqs.middlewareStack.add(
    (next) => (args) => {
      Object.assign(args.request as object, { path: node.url.pathname })
      return next(args)
    },
    { step: 'deserialize' },
  )

  sqs.middlewareStack.add((next, { commandName = '' }) => async (args) => {
    const call = commandName.replace('Command', '')
    const callTimeoutMs = timeoutMs + (EXTRA_MS[call] ?? 0)
    if (signal?.aborted) throw new StepError({ code: 'canceled' })
    try {
      const timeout = sleep(callTimeoutMs, undefined, { signal, ref: false }).then(() => {
        throw new StepError({
          code: 'timeout',
          node,
          call,
          timeoutMs: callTimeoutMs,
        })
      })
      return await Promise.race([next(args), timeout])
    } catch (error) {
      sqs.destroy() // Aborts the request if it is still in flight. Later calls reconnect.
      if (signal?.aborted) throw new StepError({ code: 'canceled', call })
      throw error instanceof StepError ? error : new StepError(classifyCallError(error, call, node))
    }
  })
  return { node, sqs, name: queue, url: new URL(queue, node.url).href }
}
