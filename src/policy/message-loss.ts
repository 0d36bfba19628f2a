import { HTFIFO, type LookupResult, type RequiredNode, type Verdict } from '../model.ts'

// These rules rest on what a node answered, never on the failure code that it ended up with.

/** Returns the nodes of a failed run that lack `htfifo`, or did when they last answered. */
export const findOldNodes = ({ outcome, nodes }: Verdict): RequiredNode[] =>
  outcome === 'failed'
    ? nodes.filter(({ lastAnswer }) => lastAnswer && !lastAnswer.capabilities.includes(HTFIFO))
    : []

/** Returns the queues in `queues` whose messages an old node can lose. */
export const findQueuesAtRisk = (verdict: Verdict): LookupResult[] =>
  findOldNodes(verdict).length > 0
    ? verdict.queues.filter(({ state }) => state === 'partitioned')
    : []

/** Whether restarting a node could lose the messages that only its side of a split cluster holds. */
export const mayHaveSplit = ({ nodes, separateNodes }: Verdict): boolean =>
  separateNodes !== undefined ||
  nodes.some(({ failure }) => failure?.code === 'membership-mismatch')
