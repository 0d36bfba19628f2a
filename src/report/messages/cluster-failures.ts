import type { ClusterFailureCode } from '../../failure-kinds.ts'
import {
  type ClusterNode,
  type Context,
  type Failure,
  MAX_MEMBER_LIST_BYTES,
  MAX_NODES,
  MAX_WAVES,
} from '../../model.ts'
import { upperFirst } from '../text/english.ts'
import { input, networkGuide, runner } from '../text/inputs-and-links.ts'
import { nameMembers, nameNodes } from '../text/names.ts'
import { formatCount } from '../text/numbers.ts'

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
      `Add every member to ${input(context, 'peers')}. If a host runs several nodes, list each with its port, as in \`kv01:9324, kv01:9325\`.`,
  },
  'single-node': {
    problem: () => 'only one node is listed, and there may be more',
    detail: () => 'A lone address could be a load balancer in front of other nodes',
    remediation: (context) =>
      `Add the other nodes to ${input(context, 'peers')}. If the cluster really has just one, set ${input(context, 'raft-port', 'none')}.`,
  },
  'discovery-incomplete': {
    problem: () => 'discovery kept finding new members',
    detail: (members) =>
      `Still unprobed after the limit of ${MAX_WAVES - 1} rounds of discovery: ${members}`,
    remediation: (context) =>
      `Add the discovered members to ${input(context, 'peers')} so that the gate doesn't have to discover them.`,
  },
  'too-many-nodes': {
    problem: () => `the cluster exceeds the limit of ${formatCount(MAX_NODES)} nodes`,
    detail: () =>
      `The Raft ports reported over ${formatCount(MAX_NODES)} nodes, or a member list over ${MAX_MEMBER_LIST_BYTES / 2 ** 20} MiB`,
    remediation: (context) =>
      `If your cluster is smaller, another service may be answering on the Raft port. In that case, check that no node is missing from ${input(context, 'peers')}, and set ${input(context, 'raft-port', 'none')}.`,
  },
}

/** Says what was observed about the cluster, in a sentence without a period. */
export const describeClusterFailure = (
  { code, members = [] }: Failure<ClusterFailureCode>,
  limit?: number,
): string => CLUSTER_MESSAGES[code].detail(nameMembers(members, limit))

/** The one item for a run in which no node accepted or refused a connection. */
export const adviseOnCutOff = (nodes: ClusterNode[], context: Context): string =>
  `**No connection to ${nameNodes(nodes)}.** ${upperFirst(runner(context))} probably can't reach the cluster's network, so use ${context.isCli ? 'a machine in that network' : 'a self-hosted runner'}, a VPN or SSH tunnels. If it is already in that network, check that the nodes' firewall lets it reach the SQS port. If it has reached them before, the hosts may be down. ${networkGuide(context)}`
