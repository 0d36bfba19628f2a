import type { LookupResult, Verdict } from '../model.ts'
import { findOldNodes } from './message-loss.ts'
import { mergeAnswers } from './queue-answers.ts'

/** What the lookups of a run have found. */
export interface QueueHistory {
  /** The result of the latest lookup, with one entry per queue. */
  latest: LookupResult[]
  /** The queues that any node has called partitioned, in any poll. */
  partitioned: LookupResult[]
}

/** The history before the first lookup. */
export const NO_LOOKUPS: QueueHistory = { latest: [], partitioned: [] }

/** Returns the history after a lookup, given the answers of all nodes. */
export function recordLookup(
  history: QueueHistory,
  names: string[],
  answers: LookupResult[],
): QueueHistory {
  const unchecked = names.map((name): LookupResult => ({ name, state: 'not-queried' }))
  const partitioned = answers.filter(({ state }) => state === 'partitioned')
  return {
    latest: mergeAnswers([...unchecked, ...answers]),
    partitioned: mergeAnswers([...history.partitioned, ...partitioned]),
  }
}

/**
 * Adds the queues' states to a verdict, without changing its outcome. Beside an old node, one
 * `partitioned` answer wins: an old leader reports such a queue as ordinary, but never the reverse.
 */
export function addQueueStates(verdict: Verdict, { latest, partitioned }: QueueHistory): Verdict {
  if (verdict.outcome === 'passed-with-warning') return verdict
  const atRisk = findOldNodes(verdict).length > 0 ? partitioned : []
  const queues = latest.map((queue) => atRisk.find(({ name }) => name === queue.name) ?? queue)
  return { ...verdict, queues }
}
