import type { NodeFailureCode } from '../failure-kinds.ts'
import { type Evaluation, isReady, type LookupResult, type QueueState } from '../model.ts'
import { findDistinct } from './identity.ts'

/** Lower wins. Nodes of one cluster agree, but `peers` may mix two, so `missing` outranks `partitioned`. */
const PRECEDENCE: Record<QueueState, number> = {
  missing: 0,
  'not-partitioned': 1,
  partitioned: 2,
  unauthorized: 3,
  'unexpected-response': 4,
  unavailable: 5,
  'no-response': 6,
  'not-queried': 7,
}

/** Keeps the answer that takes precedence for each queue, in order of first appearance. */
export function mergeAnswers(answers: LookupResult[]): LookupResult[] {
  const best = new Map<string, LookupResult>()
  for (const answer of answers) {
    const other = best.get(answer.name)
    if (!other || rankOf(answer) < rankOf(other)) best.set(answer.name, answer)
  }
  return [...best.values()]
}

/** A rate limit is temporary, so it must not hide another node's permanent rejection. */
const rankOf = (answer: LookupResult): number =>
  PRECEDENCE[isThrottled(answer) ? 'unavailable' : answer.state]

/** Returns the unconfirmed queues that a node failed on transiently, unless a retry can't help. */
export function findRetryable(
  queues: LookupResult[],
  answers: LookupResult[],
  evaluation: Evaluation,
): string[] {
  const isSettled = queues.some(({ state }) => FINAL_STATES.includes(state))
  if (isSettled || !hasMajority(evaluation)) return []
  const transient = new Set(answers.filter(isTransient).map(({ name }) => name))
  return queues
    .filter(({ name, state }) => state !== 'partitioned' && transient.has(name))
    .map(({ name }) => name)
}

/** The states that fail the gate, and that no retry and no other node would change. */
const FINAL_STATES: QueueState[] = ['missing', 'not-partitioned', 'unauthorized']

const isTransient = ({ failure }: LookupResult): boolean =>
  failure !== undefined && TRANSIENT_CODES.includes(failure.code)

/** A 5xx, a timeout or a reset, as when the leader has just died or frozen. */
const TRANSIENT_CODES: NodeFailureCode[] = [
  'server-error',
  'response-timeout',
  'tls-timeout',
  'connect-failed',
  'reset',
  'proxy-upstream-error',
]

/** Whether more than half of the nodes are up, which an election needs. */
export function hasMajority(evaluation: Evaluation): boolean {
  const nodes = findDistinct(evaluation.nodes)
  const up = nodes.filter((node) => isReady(node) || node.membership.members.length > 0)
  return up.length > nodes.length / 2
}

/** Whether a proxy rate-limited the lookup, which says nothing about its configuration. */
export const isThrottled = ({ failure }: LookupResult): boolean => failure?.statusCode === 429

/** Whether elastickv or a proxy rejected the lookup for a reason that retrying won't fix. */
export const isRejected = (queue: LookupResult): boolean =>
  queue.state === 'unauthorized' || (queue.state === 'unexpected-response' && !isThrottled(queue))
