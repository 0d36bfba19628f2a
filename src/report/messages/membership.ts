import { kindOf } from '../../failure-kinds.ts'
import type { Context, Evaluation, Verdict } from '../../model.ts'
import { endpointOf, findDistinct, hostOf, isLoopback } from '../../policy/identity.ts'
import { groupBy } from '../group-by.ts'
import { upperFirst } from '../text/english.ts'
import { input, runbook } from '../text/inputs-and-links.ts'
import { codeSpan } from '../text/markdown.ts'
import { nameNodes } from '../text/names.ts'

/** A neutral remark for when discovery found nodes missing from the list, or didn't verify a pass. */
export function describeScope({ outcome, nodes, discovery }: Verdict, context: Context): string {
  const peers = input(context, 'peers')
  if (discovery === 'members') {
    // A name that doesn't resolve may belong to a listed node, and has its own advice.
    const discovered = nodes.filter(
      ({ isListed, failure }) => !isListed && failure?.code !== 'member-dns-error',
    )
    const hasUnresolved = nodes.some(({ failure }) => failure?.code === 'dns-error')
    const pronoun = discovered.length === 1 ? 'it' : 'them'
    return discovered.length > 0
      ? `The cluster also reported ${nameNodes(discovered)}. Add ${pronoun} to ${peers} so the gate doesn't depend on discovery${hasUnresolved ? ', replacing any misspelled entry' : ''}.`
      : ''
  }
  if (outcome === 'failed') return ''
  const mayBeTunnel =
    discovery === 'unavailable' && findDistinct(nodes).length === 1 && nodes.every(isLoopback)
  if (mayBeTunnel)
    return 'Only the listed node was checked, so if this is an SSH tunnel, open one to each node and list them all.'
  return context.isCli
    ? 'Only the listed nodes were checked, so make sure you left none out.'
    : `Only the listed nodes were checked, so make sure ${peers} includes every node in the cluster.`
}

/** Warns if `peers` is not one cluster with one entry per node. */
export const warnAboutPeers = (evaluation: Evaluation, context: Context): string[] => [
  ...warnAboutSeparateClusters(evaluation, context),
  ...warnAboutAliases(evaluation, context),
]

function warnAboutAliases({ nodes }: Evaluation, context: Context): string[] {
  const listed = nodes.filter(({ isListed }) => isListed)
  const [aliases, ...others] = [...groupBy(listed, endpointOf).values()].filter(
    (group) => group.length > 1,
  )
  if (!aliases) return []
  const more = others.length > 0 ? ` ${nameNodes(others.flat())} share addresses too.` : ''
  return [
    `**A node may be missing.** ${nameNodes(aliases)} resolve to the same address, ${codeSpan(hostOf(aliases[0]))}, so they count as one node.${more} Check their DNS records, and their spelling in ${input(context, 'peers')}.`,
  ]
}

function warnAboutSeparateClusters(
  { nodes, separateNodes }: Evaluation,
  context: Context,
): string[] {
  const hasFailed = nodes.some(({ failure }) => failure?.code === 'membership-mismatch')
  if (!separateNodes || hasFailed) return []
  return [
    `**${upperFirst(input(context, 'peers'))} spans separate clusters.** ${nameNodes(separateNodes)} report no member in common, so messages sent through one may never reach the other. If that is intended, check each cluster separately. If not, don't create queues or restart any node yet. ${runbook(context, 'a-node-is-not-in-the-cluster')}`,
  ]
}

/** The state of the membership check, for the footer. */
export function describeMembership(evaluation: Evaluation): string {
  const { nodes, discovery, clusterFailure, separateNodes } = evaluation
  const hasMismatch = nodes.some(({ failure }) => kindOf(failure) === 'membership')
  if (clusterFailure || hasMismatch) return 'membership check failed'
  if (separateNodes) return 'separate clusters'
  return {
    members: 'membership verified',
    'count-only': 'membership verified by count only',
    unavailable: 'membership not verified',
    off: 'membership check off',
  }[discovery]
}
