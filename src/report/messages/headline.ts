import { HTFIFO, isReady, type RequiredNode, type Verdict } from '../../model.ts'
import { findDistinct } from '../../policy/identity.ts'
import { sortFailing } from '../advice-order.ts'
import { groupBy } from '../group-by.ts'
import { CLUSTER_MESSAGES } from './cluster-failures.ts'
import { describeStates, statusOf } from './node-descriptions.ts'

/** States the result in one line, such as "Failed: 2 of 3 nodes ready for … (1 down)". */
export function writeHeadline(verdict: Verdict, capability: string): string {
  if (verdict.outcome !== 'passed-with-warning')
    return `${verdict.outcome === 'passed' ? 'Passed' : 'Failed'}: ${summarize(verdict, capability)}`

  const outages = describeStates(sortFailing(findDistinct(verdict.nodes)), 2)
  return `Passed with a warning: ${outages}, but ${verdict.queues.length === 1 ? 'the queue already exists' : 'the queues already exist'} (${countReady(verdict)})`
}

/** Sums up a poll, such as "1 of 3 nodes ready for partitioned FIFO queues (1 down, 1 too old)". */
export function summarize(verdict: Verdict, capability: string): string {
  const nodes = findDistinct(verdict.nodes)
  const purpose = capability === HTFIFO ? 'partitioned FIFO queues' : `\`${capability}\``
  const counts = groupByStatus(nodes.filter((node) => !isReady(node))).map((group) =>
    statusOf(group[0]).count(group.length),
  )
  const problem = describeMembershipProblem(verdict)
  // "3 of 3 nodes ready" would read like a pass.
  if (problem && counts.length === 0) return problem
  return [
    `${countReady(verdict)} for ${purpose}`,
    counts.length > 0 ? ` (${counts.join(', ')})` : '',
    problem ? `, and ${problem}` : '',
  ].join('')
}

function describeMembershipProblem({ nodes, clusterFailure }: Verdict): string | undefined {
  const codes = nodes.map(({ failure }) => failure?.code)
  if (codes.includes('membership-mismatch')) return 'the nodes disagree on cluster membership'
  if (codes.includes('raft-unavailable')) return 'a required Raft port returned no member list'
  return clusterFailure && CLUSTER_MESSAGES[clusterFailure.code].problem()
}

function countReady(verdict: Verdict): string {
  const nodes = findDistinct(verdict.nodes)
  const readyCount = nodes.filter(isReady).length
  const noun = `${verdict.discovery === 'members' ? '' : 'listed '}node${nodes.length === 1 ? '' : 's'}`
  // A node that could not be reached may well be ready, so don't claim that none is.
  return `${readyCount} of ${nodes.length} ${noun} ${readyCount === 0 ? 'confirmed ready' : 'ready'}`
}

const groupByStatus = (nodes: RequiredNode[]) => [
  ...groupBy(sortFailing(nodes), (node) => statusOf(node).label).values(),
]
