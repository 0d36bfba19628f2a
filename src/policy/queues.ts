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

/** Returns the queues to look up again, if a leader election is all that can be in the way. */
export function findRetryable(queues: Queue[], evaluation: Evaluation): string[] {
  const unconfirmed = queues.filter(({ state }) => state !== 'partitioned')
  const canRecover =
    unconfirmed.every(({ state }) => state === 'unavailable') && hasMajority(evaluation)
  return canRecover ? unconfirmed.map(({ name }) => name) : []
}

/** Whether more than half of the nodes are up, which an election needs. */
export const hasMajority = ({ nodes }: Evaluation): boolean =>
  nodes.filter((node) => isReady(node) || node.membership.members.length > 0).length >
  nodes.length / 2

/** Whether a proxy rate-limited the lookup, which says nothing about its configuration. */
export const isThrottled = ({ failure }: Queue): boolean => failure?.statusCode === 429
