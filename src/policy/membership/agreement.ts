import { type Failure, isReady, type Observation, type RaftMode } from '../../model.ts'
import { hostOf } from '../identity.ts'
import type { ClusterMembers } from './members.ts'

/**
 * Returns a check that a node belongs to the same cluster as the others. In strict mode, it must
 * report every member. Otherwise, it fails only if it was rebuilt as a single-node cluster.
 */
export function createAgreementCheck(
  probed: Observation[],
  cluster: ClusterMembers,
  mode: RaftMode,
  hasSeparateClusters: boolean,
): (node: Observation) => Failure | undefined {
  const claimedHosts = findHostsClaimedByOthers(probed, cluster)

  return (node) => {
    const members = mode === 'strict' ? node.membership.members : node.latestMembers
    if (members.length === 0)
      return mode === 'strict' && isReady(node) ? node.membership.failure : undefined

    const idCount = new Set(members.map(({ id }) => id)).size
    const host = hostOf(node)
    const reportsOnlyItself =
      idCount === 1 && members.every((member) => cluster.resolve(member) === host)
    const disagrees =
      mode === 'strict'
        ? idCount < cluster.hostsById.size || hasSeparateClusters
        : reportsOnlyItself && claimedHosts.has(host)
    return disagrees ? { code: 'membership-mismatch', members } : undefined
  }
}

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
