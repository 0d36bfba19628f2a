import { type ClusterFailureCode, kindOf } from '../../failure-kinds.ts'
import {
  type Context,
  type Evaluation,
  type Failure,
  MAX_MEMBER_LIST_BYTES,
  MAX_NODES,
  MAX_WAVES,
} from '../../model.ts'
import { isLoopback } from '../../policy/identity.ts'
import { nameMembers, nameNodes } from '../text/names.ts'
import { formatCount } from '../text/numbers.ts'
import { input } from '../text/references.ts'

interface ClusterMessage {
  /** A lowercase clause for the headline and the advice. */
  problem: () => string
  detail: (members: string) => string
  remediation: (context: Context) => string
}

/** The text for each failure that concerns the cluster as a whole. */
export const CLUSTER_MESSAGES: Record<ClusterFailureCode, ClusterMessage> = {
  'unprobed-members': {
    problem: () => 'the cluster has more members than were probed',
    detail: (members) => `Could not match every member to a probed node: ${members}`,
    remediation: (context) =>
      `List every member in ${input(context, 'peers')}. If a host runs several nodes, list each with its port, as in \`kv01:9324, kv01:9325\`.`,
  },
  'single-node': {
    problem: () => 'the cluster may have more nodes',
    detail: () => 'Only one node is listed, and it could be a load balancer in front of others',
    remediation: (context) =>
      `List every node in ${input(context, 'peers')}. If the cluster really has just one, set ${input(context, 'raft-port', 'none')}.`,
  },
  'discovery-incomplete': {
    problem: () => 'discovery kept finding new members',
    detail: (members) =>
      `Still unprobed after the limit of ${MAX_WAVES} waves of probes: ${members}`,
    remediation: (context) =>
      `List every node in ${input(context, 'peers')} so that all are probed in the first wave.`,
  },
  'too-many-nodes': {
    problem: () => `the cluster exceeds the limit of ${formatCount(MAX_NODES)} nodes`,
    detail: () =>
      `The Raft ports reported over ${formatCount(MAX_NODES)} nodes, or a member list over ${MAX_MEMBER_LIST_BYTES / 2 ** 20} MiB`,
    remediation: (context) =>
      `If your cluster is smaller, another service may be answering on the Raft port. In that case, list every node in ${input(context, 'peers')} and set ${input(context, 'raft-port', 'none')}.`,
  },
}

/** Says what was observed about the cluster, in a sentence without a period. */
export const describeClusterFailure = (
  { code, members = [] }: Failure<ClusterFailureCode>,
  limit?: number,
): string => CLUSTER_MESSAGES[code].detail(nameMembers(members, limit))

/** A neutral remark for when discovery didn't verify the list, or found nodes missing from it. */
export function describeScope({ nodes, discovery }: Evaluation, context: Context): string {
  const peers = input(context, 'peers')
  if (discovery === 'members') {
    const discovered = nodes.filter(({ isListed }) => !isListed)
    const hasUnresolved = nodes.some(({ failure }) => failure?.code === 'dns-error')
    const pronoun = discovered.length === 1 ? 'it' : 'them'
    return discovered.length > 0
      ? `The cluster also reported ${nameNodes(discovered)}. Add ${pronoun} to ${peers} so the gate doesn't depend on discovery${hasUnresolved ? ', replacing any misspelled entry' : ''}.`
      : ''
  }
  const mayBeTunnel = discovery === 'unavailable' && nodes.length === 1 && nodes.every(isLoopback)
  return mayBeTunnel
    ? 'Only the listed node was checked, so if this is an SSH tunnel, open one to each node and list them all.'
    : `Only the listed nodes were checked, so make sure ${peers} includes every node in the cluster.`
}

/** The state of the membership check, for the footer. */
export function describeMembership({ nodes, discovery, clusterFailure }: Evaluation): string {
  const hasMismatch = nodes.some(({ failure }) => kindOf(failure) === 'membership')
  if (clusterFailure || hasMismatch) return 'membership check failed'
  return {
    members: 'membership verified',
    'count-only': 'membership verified by count only',
    unavailable: 'membership not verified',
    off: 'membership check off',
  }[discovery]
}
