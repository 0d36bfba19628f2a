import { type Failure, isReady, type Member, type Observation } from '../../model.ts'
import { hostOf } from '../identity.ts'
import type { ClusterMembers } from './members.ts'

/** Returns a failure if a node's member list shows that it is not in one cluster with the others. */
export type AgreementCheck = (node: Observation) => Failure | undefined

/** With `raft-port` set, a node must report every member of one cluster, in this poll. */
export function requireAllMembers(
  cluster: ClusterMembers,
  hasSeparateClusters: boolean,
): AgreementCheck {
  return (node) => {
    const { members, failure } = node.membership
    if (members.length === 0) return isReady(node) ? failure : undefined
    const agrees = countIds(members) >= cluster.hostsById.size && !hasSeparateClusters
    return agrees ? undefined : { code: 'membership-mismatch', members }
  }
}

/** By default, a node fails only if it reports itself as the sole member while others list it. */
export function rejectRebuiltNodes(probed: Observation[], cluster: ClusterMembers): AgreementCheck {
  const claimedHosts = findHostsClaimedByOthers(probed, cluster)
  return (node) => {
    const members = node.latestMembers
    const host = hostOf(node)
    const reportsOnlyItself =
      countIds(members) === 1 && members.every((member) => cluster.resolve(member) === host)
    const wasRebuilt = reportsOnlyItself && claimedHosts.has(host)
    return wasRebuilt ? { code: 'membership-mismatch', members } : undefined
  }
}

const countIds = (members: Member[]): number => new Set(members.map(({ id }) => id)).size

/** Finds two listed nodes that each report themselves as a member, but share no member's host. */
export function findSeparateNodes(
  probed: Observation[],
  { resolve }: ClusterMembers,
): [Observation, Observation] | undefined {
  const nodes = probed.filter(
    (node) =>
      node.isListed && node.latestMembers.some((member) => resolve(member) === hostOf(node)),
  )
  for (const node of nodes) {
    const hosts = new Set(node.latestMembers.map(resolve))
    const other = nodes.find(
      ({ latestMembers }) => !latestMembers.some((member) => hosts.has(resolve(member))),
    )
    if (other) return [node, other]
  }
  return undefined
}

/** Compares hosts rather than Raft IDs, because two clusters in one list can share IDs. */
function findHostsClaimedByOthers(probed: Observation[], cluster: ClusterMembers): Set<string> {
  const claimed = new Set<string>()
  for (const node of probed) {
    const hosts = new Set(node.latestMembers.map(cluster.resolve))
    // A removed node that is still running reports the members without itself. Ignore its list.
    const isMember = hosts.delete(hostOf(node))
    if (isMember) for (const host of hosts) claimed.add(host)
  }
  return claimed
}
