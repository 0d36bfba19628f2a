import type { RequiredNode } from '../model.ts'
import { REMEDIATIONS } from './messages/node-remediations.ts'

const ORDER = Object.keys(REMEDIATIONS)

const rankOf = ({ failure }: RequiredNode): number => ORDER.indexOf(failure?.code ?? '')

/** Returns the failing nodes, in the order in which to deal with them. */
export const sortFailing = (nodes: RequiredNode[]): RequiredNode[] =>
  nodes.filter(({ failure }) => failure).toSorted((a, b) => rankOf(a) - rankOf(b))
