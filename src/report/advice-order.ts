import { FAILURE_KINDS, type FailureKind } from '../failure-kinds.ts'
import type { RequiredNode } from '../model.ts'

const codesOf = (kind: FailureKind): string[] =>
  Object.entries(FAILURE_KINDS).flatMap(([code, other]) => (other === kind ? code : []))

/** The order in which to act. It is a safety rule: following the advice from the top does no harm. */
const ORDER = [
  // What any restart can make worse.
  'membership-mismatch',
  'unhealthy',
  // Outages, because no other node may restart until they are over. First, those with a caveat.
  'down-after-not-ready',
  'not-a-member',
  ...codesOf('outage'),
  // Upgrades.
  'too-old',
  'too-old-image',
  // The gate's own configuration.
  ...codesOf('configuration'),
  'missing-capability',
  'raft-unavailable',
]

const rankOf = ({ failure }: RequiredNode): number => ORDER.indexOf(failure?.code ?? '')

/** Returns the failing nodes, in the order in which to deal with them. */
export const sortFailing = (nodes: RequiredNode[]): RequiredNode[] =>
  nodes.filter(({ failure }) => failure).toSorted((a, b) => rankOf(a) - rankOf(b))

/** Whether a node's failure must be resolved before any node is upgraded. */
export const precedesUpgrades = (node: RequiredNode): boolean =>
  rankOf(node) < ORDER.indexOf('too-old')
