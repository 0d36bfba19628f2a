import type { NodeFailureCode } from '../failure-kinds.ts'
import { HTFIFO, type LookupResult, type RequiredNode, type Verdict } from '../model.ts'

/** Returns a failed run's nodes that lacked `htfifo` when they last answered, whatever else is wrong. */
export const findOldNodes = ({ outcome, nodes }: Verdict): RequiredNode[] =>
  outcome === 'failed'
    ? nodes.filter(({ lastAnswer }) => lastAnswer && !lastAnswer.capabilities.includes(HTFIFO))
    : []

/** Returns the queues in `queues` whose messages an old node can lose. */
export const findQueuesAtRisk = (verdict: Verdict): LookupResult[] =>
  findOldNodes(verdict).length > 0
    ? verdict.queues.filter(({ state }) => state === 'partitioned')
    : []

const FIXED_BY_UPGRADE: NodeFailureCode[] = ['too-old', 'too-old-image', 'missing-capability']

/**
 * Whether old versions are all that is wrong. Otherwise, restarting a node could cost the quorum,
 * lose what only one side of a split cluster holds, or hit the wrong node behind a load balancer.
 */
export const needsOnlyUpgrades = ({ nodes, clusterFailure, separateNodes }: Verdict): boolean =>
  !clusterFailure &&
  !separateNodes &&
  nodes.every(
    ({ failure, hasRegressed }) =>
      !hasRegressed && (!failure || FIXED_BY_UPGRADE.includes(failure.code)),
  )
