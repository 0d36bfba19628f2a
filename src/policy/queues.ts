import type { Queue, QueueState } from '../model.ts'

/** Nodes of one cluster agree, but `peers` may mix two, so a definite "no" outranks a "yes". */
const PRECEDENCE: QueueState[] = ['missing', 'not partitioned', 'partitioned', 'forbidden']

/** Combines the nodes' answers about one queue. */
export const mergeAnswers = (name: string, answers: QueueState[]): Queue => ({
  name,
  state: PRECEDENCE.find((state) => answers.includes(state)) ?? 'unknown',
})
