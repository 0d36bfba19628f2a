import { kindOf } from '../failure-kinds.ts'
import type { Context, RequiredNode, Verdict } from '../model.ts'
import { findQueuesAtRisk } from '../policy/queues.ts'
import { sortFailing } from './advice-order.ts'
import { groupBy } from './group-by.ts'
import { CLUSTER_MESSAGES, describeClusterFailure } from './messages/cluster-failures.ts'
import { detailOf, statusOf } from './messages/node-descriptions.ts'
import { REMEDIATIONS } from './messages/node-remediations.ts'
import { explainQueues } from './messages/queues.ts'
import { upperFirst } from './text/english.ts'
import { nameNodes } from './text/names.ts'
import { formatDuration } from './text/numbers.ts'
import { input } from './text/references.ts'

/** Says what to do, in order. Each item names the nodes, what was observed, and one safe first step. */
export function advise(verdict: Verdict, context: Context): string[] {
  const queuesAtRisk = findQueuesAtRisk(verdict.queues, verdict)
  const byCode = groupBy(sortFailing(verdict.nodes), ({ failure }) => failure?.code)
  return [
    ...[...byCode].flatMap(([code, nodes]) =>
      code ? `${describeGroup(nodes)} ${REMEDIATIONS[code](context, nodes, queuesAtRisk)}` : [],
    ),
    ...adviseOnCluster(verdict, context),
    ...explainQueues(verdict, context),
    ...suggestWait(verdict, context),
  ]
}

/** Nodes with the same code can differ in detail, such as the HTTP status. */
function describeGroup(nodes: RequiredNode[]): string {
  const groups = [...groupBy(nodes, (node) => statusOf(node).label + detailOf(node)).values()]
  const sentences = groups.slice(0, 3).map((group) => {
    const [first] = group
    return `**${nameNodes(group)} ${statusOf(first).predicate(group.length)}.** ${detailOf(first)}.`
  })
  if (groups.length > 3) sentences.push('The table shows more nodes with this failure.')
  return sentences.join(' ')
}

function adviseOnCluster({ clusterFailure }: Verdict, context: Context): string[] {
  if (!clusterFailure) return []
  const { problem, remediation } = CLUSTER_MESSAGES[clusterFailure.code]
  return [
    `**${upperFirst(problem())}.** ${describeClusterFailure(clusterFailure)}. ${remediation(context)}`,
  ]
}

/** In most actions that wait, `timeout` is the total time, so a long one suggests a mix-up. */
function suggestWait({ outcome, nodes }: Verdict, context: Context): string[] {
  const { timeoutMs, waitMs } = context.inputs
  const hasOutage = nodes.some(({ failure }) => kindOf(failure) === 'outage')
  if (outcome !== 'failed' || !hasOutage || timeoutMs < 60_000 || waitMs > 0) return []
  return [
    `**The gate polled only once.** ${input(context, 'timeout')} limits a single probe. To keep polling while a node restarts, set ${input(context, 'wait', formatDuration(timeoutMs))}.`,
  ]
}
