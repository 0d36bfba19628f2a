import type { NodeFailureCode } from '../failure-kinds.ts'
import { type Evaluation, isReady, type Queue, type QueueState } from '../model.ts'

/** Lower wins. Nodes of one cluster agree, but `peers` may mix two, so `missing` outranks `partitioned`. */
const PRECEDENCE: Record<QueueState, number> = {
  missing: 0,
  'not-partitioned': 1,
  partitioned: 2,
  unauthorized: 3,
  unavailable: 4,
  'unexpected-response': 5,
  'no-response': 6,
  'not-queried': 7,
}

/** Keeps the answer that takes precedence for each queue, in order of first appearance. */
export function mergeAnswers(answers: Queue[]): Queue[] {
  const best = new Map<string, Queue>()
  for (const answer of answers) {
    const other = best.get(answer.name)
    if (!other || PRECEDENCE[answer.state] < PRECEDENCE[other.state]) best.set(answer.name, answer)
  }
  return [...best.values()]
}

/** Returns the queues to look up again: the unanswered ones, unless no answer could help the verdict. */
export function findRetryable(queues: Queue[], evaluation: Evaluation): string[] {
  const unconfirmed = queues.filter(({ state }) => state !== 'partitioned')
  const isFinal = unconfirmed.some(({ state }) => FINAL_STATES.includes(state))
  return !isFinal && hasMajority(evaluation) ? unconfirmed.map(({ name }) => name) : []
}

const FINAL_STATES: QueueState[] = ['missing', 'not-partitioned', 'unauthorized']

/** Whether a lookup got a 5xx, a timeout or a reset, as when the leader has just died or frozen. */
export const isTransient = ({ failure }: Queue): boolean =>
  failure !== undefined && TRANSIENT_CODES.includes(failure.code)

const TRANSIENT_CODES: NodeFailureCode[] = [
  'server-error',
  'response-timeout',
  'connect-failed',
  'reset',
  'proxy-upstream-error',
]

/** Whether more than half of the nodes are up, which an election needs. */
export const hasMajority = ({ nodes }: Evaluation): boolean =>
  nodes.filter((node) => isReady(node) || node.membership.members.length > 0).length >
  nodes.length / 2

/** Whether a proxy rate-limited the lookup, which says nothing about its configuration. */
export const isThrottled = ({ failure }: Queue): boolean => failure?.statusCode === 429
