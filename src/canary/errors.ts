import { SQSServiceException } from '@aws-sdk/client-sqs'
import type { ClusterNode } from '../model.ts'
import { classifyError } from '../probe/errors.ts'
import type { StepFailure, StepFailureCode } from './model.ts'

/** Matched against "Call: elastickv's message (its error type)". The first match wins. */
const PATTERNS: [RegExp, StepFailureCode][] = [
  [/no raft leader|leader proxy/, 'no-leader'],
  [/leader address not found/, 'leader-not-mapped'],
  [/every cluster peer/, 'peer-not-ready'],
  [/every requested partition/, 'queue-not-mapped'],
  [/data plane/, 'too-old'],
  [/RequestTimeTooSkewed/, 'clock-skew'],
  [/access key|request signature|Authorization header/, 'unauthorized'],
  [/region does not match/, 'wrong-region'],
  [
    /NonExistentQueue|QueueDoesNotExist|queue does not exist|queue already exists|receipt handle/,
    'queue-changed',
  ],
  [/^ReceiveMessage: .*internal error/, 'receive-error'],
]

/** Maps elastickv's error message for a call to a failure code. */
export const classifyMessage = (call: string, message: string, type = ''): StepFailureCode =>
  PATTERNS.find(([pattern]) => pattern.test(`${call}: ${message} (${type})`))?.[1] ?? 'other'

/** Maps an error from the SDK to a failure. */
export function classifyCallError(error: unknown, call: string, node: ClusterNode): StepFailure {
  if (error instanceof SQSServiceException)
    return {
      code: classifyMessage(call, error.message, error.name),
      node,
      call,
      evidence: error.message,
    }
  // With a status, something else answered, such as a load balancer. Without one, the connection failed.
  const status = (error as { $metadata?: { httpStatusCode?: number } }).$metadata?.httpStatusCode
  const evidence = status ? `HTTP ${status}` : `${classifyError(error).error}`
  return { code: 'request-failed', node, call, evidence }
}

const INCONCLUSIVE: StepFailureCode[] = ['no-leader', 'timeout', 'request-failed', 'canceled']

/** Whether the queue may still appear: `CreateQueue` was sent, and not definitely rejected. */
export const mayStillCreateQueue = ({ call, code }: StepFailure): boolean =>
  call === 'CreateQueue' && INCONCLUSIVE.includes(code)
