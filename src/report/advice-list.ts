import type { Context, RequiredNode, Verdict } from '../model.ts'
import { findCutOffNodes } from '../policy/diagnosis.ts'
import { sortFailing } from './advice-order.ts'
import { groupBy } from './group-by.ts'
import {
  adviseOnCutOff,
  CLUSTER_MESSAGES,
  describeClusterFailure,
} from './messages/cluster-failures.ts'
import { warnAboutMessageLoss } from './messages/message-loss.ts'
import { describeStates, detailOf } from './messages/node-descriptions.ts'
import { needsDetail, REMEDIATIONS } from './messages/node-remediations.ts'
import { explainQueues } from './messages/queue-states.ts'
import { explainRegression, suggestWait } from './messages/waiting.ts'
import { lowerFirst, upperFirst } from './text/english.ts'
import { nameNodes } from './text/names.ts'

/** Says what to do, in order. Each item names the nodes, their state, and one safe first step. */
export function advise(verdict: Verdict, context: Context): string[] {
  return [
    ...warnAboutMessageLoss(verdict, context),
    ...explainRegression(verdict, context),
    ...adviseOnNodes(verdict, context),
    ...adviseOnCluster(verdict, context),
    ...explainQueues(verdict, context),
    ...suggestWait(verdict, context),
  ]
}

/** Nodes that need the same step share an item. */
function adviseOnNodes(verdict: Verdict, context: Context): string[] {
  const cutOff = findCutOffNodes(verdict)
  const failing = sortFailing(verdict.nodes.filter((node) => !cutOff.includes(node)))
  const byStep = groupBy(failing, ({ failure }) => failure && REMEDIATIONS[failure.code])
  const items = [...byStep].flatMap(([remediation, nodes]) => {
    if (!remediation) return []
    const observations = describeObservations(nodes.filter(needsDetail))
    return [
      `**${describeStates(nodes)}.**`,
      ...observations,
      remediation(context, nodes, verdict),
    ].join(' ')
  })
  return cutOff.length > 0 ? [adviseOnCutOff(cutOff, context), ...items] : items
}

/** Nodes that need the same step can differ in detail, such as the HTTP status. */
function describeObservations(nodes: RequiredNode[]): string[] {
  const groups = [...groupBy(nodes, detailOf)]
  if (groups.length === 1) return groups.map(([detail]) => `${detail}.`)
  const sentences = groups.map(([detail, group]) => `${nameNodes(group)}: ${lowerFirst(detail)}.`)
  return groups.length > 3 ? [...sentences.slice(0, 3), 'The table has the rest.'] : sentences
}

function adviseOnCluster({ clusterFailure }: Verdict, context: Context): string[] {
  if (!clusterFailure) return []
  const { problem, remediation } = CLUSTER_MESSAGES[clusterFailure.code]
  return [
    `**${upperFirst(problem())}.** ${describeClusterFailure(clusterFailure)}. ${remediation(context)}`,
  ]
}
