import type { RequiredNode } from '../model.ts'
import { REMEDIATIONS } from './messages/node-remediations.ts'

const ORDER = Object.keys(REMEDIATIONS)

/** Returns the failing nodes, in the order in which to deal with them. */
export function sortFailing(nodes: RequiredNode[]): RequiredNode[] {
  const rankOf = ({ failure }: RequiredNode) => ORDER.indexOf(failure?.code ?? '')
  return nodes.filter(({ failure }) => failure).toSorted((a, b) => rankOf(a) - rankOf(b))
}
