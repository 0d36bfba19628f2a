import { isReady, type RequiredNode, type Verdict } from '../model.ts'
import { groupByCause } from './advice.ts'
import { MEMBERSHIP_MESSAGES, MESSAGES, type MembershipMessage, type Message } from './messages.ts'

/** Says in a line how the nodes are, such as "1 of 3 nodes ready for partitioned FIFO queues, 1 too old, 1 down". */
export function writeHeadline(verdict: Verdict, capability: string): string {
  const { nodes, discovery, clusterFailure } = verdict
  const readyCount = nodes.filter(isReady).length
  const total = `${nodes.length} ${discovery !== 'members' ? 'listed node' : 'node'}${nodes.length === 1 ? '' : 's'}`
  // Nodes that could not be asked may well be ready, so this does not say that none is.
  if (readyCount === 0) return `Of ${total}: ${countStates(nodes)}`
  const purpose = capability === 'htfifo' ? 'partitioned FIFO queues' : capability
  const summary = `${readyCount} of ${total} ready for ${purpose}`
  if (readyCount < nodes.length) return `${summary}, ${countStates(nodes)}`

  // All nodes are ready, but one may be in a separate cluster, or the cluster may have more.
  const [code] = groupByCause(nodes)[0] ?? []
  const { but }: Partial<Message & MembershipMessage> =
    (code && MESSAGES[code]) ?? (clusterFailure && MEMBERSHIP_MESSAGES[clusterFailure.code]) ?? {}
  return but ? `${summary}, but ${but}` : summary
}

/** The state of a node in a few words. */
export const findState = ({ failure }: RequiredNode): string =>
  failure ? MESSAGES[failure.code].state : 'ready'

/** Counts the nodes in each state, but not those that are ready. */
function countStates(nodes: RequiredNode[]): string {
  const others = nodes.filter((node) => !isReady(node))
  const states = new Set(groupByCause(others).map(([code]) => MESSAGES[code].state))
  return [...states]
    .map((state) => `${others.filter((node) => findState(node) === state).length} ${state}`)
    .join(', ')
}
