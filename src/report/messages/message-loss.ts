import { type Context, hasAnswered, isReady, type RequiredNode, type Verdict } from '../../model.ts'
import { mayBeRouted } from '../../policy/identity.ts'
import { findOldNodes, findQueuesAtRisk, needsOnlyUpgrades } from '../../policy/message-loss.ts'
import { groupBy } from '../group-by.ts'
import { joinItems } from '../text/english.ts'
import { runbook } from '../text/inputs-and-links.ts'
import { nameNodes, nameQueues } from '../text/names.ts'

const MESSAGES_AT_RISK =
  "messages may be getting lost now. Follow the runbook immediately, and don't upgrade yet: an upgrade can make the loss permanent."

/** The one item about all old nodes, whatever else is wrong with them. Empty if there are none. */
export function warnAboutMessageLoss(verdict: Verdict, context: Context): string[] {
  const nodes = findOldNodes(verdict)
  if (nodes.length === 0) return []
  const mayLackAccept = nodes.some(
    (node) => node.lastAnswer?.status === 'legacy' && mayBeRouted(node),
  )
  const caveat = mayLackAccept
    ? " A current node looks like that too if a reverse proxy doesn't forward the `Accept` header."
    : ''
  return [`**${describeOldNodes(nodes)}.**${caveat} ${chooseStep(verdict, nodes, context)}`]
}

function chooseStep(verdict: Verdict, nodes: RequiredNode[], context: Context): string {
  const link = runbook(context, 'a-node-is-too-old')
  const atRisk = findQueuesAtRisk(verdict)
  if (atRisk.length > 0)
    return `${nameQueues(atRisk)} ${atRisk.length === 1 ? 'is' : 'are'} partitioned, so ${MESSAGES_AT_RISK} ${link}`
  if (nodes.every(({ failure }) => failure?.code === 'too-old-image'))
    return `Builds from before May 5, 2026 lose messages in partitioned queues. If you are testing an image, don't deploy it. If this address forwards to a live node, read the runbook before upgrading that node. ${link}`
  return adviseOnOldNode(context, needsOnlyUpgrades(verdict))
}

/** The advice if no queue is known to be at risk. The canary gives the same. */
export const adviseOnOldNode = (context: Context, mayUpgrade: boolean): string =>
  `First check whether the cluster has partitioned queues. ${runbook(context, 'a-node-is-too-old')}
- **None:** ${mayUpgrade ? 'upgrade one node at a time, only while all others are up' : "don't upgrade until the other problems are resolved"}.
- **Any, or unsure:** ${MESSAGES_AT_RISK}`

const PREDICATES = {
  ready: { one: 'lacks `htfifo`', many: 'lack `htfifo`' }, // For another `capability`.
  old: { one: 'is too old', many: 'are too old' },
  unreachable: {
    one: 'was too old when it last answered',
    many: 'were too old when they last answered',
  },
}

function describeOldNodes(nodes: RequiredNode[]): string {
  const groups = groupBy(nodes, (node) => {
    if (isReady(node)) return PREDICATES.ready
    return hasAnswered(node) ? PREDICATES.old : PREDICATES.unreachable
  })
  return joinItems(
    [...groups].map(
      ([{ one, many }, group]) => `${nameNodes(group)} ${group.length === 1 ? one : many}`,
    ),
  )
}
