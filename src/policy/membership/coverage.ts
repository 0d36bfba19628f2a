import type { ClusterFailureCode } from '../../failure-kinds.ts'
import {
  type DiscoveryStatus,
  type Failure,
  isReady,
  type Member,
  type ProbeResult,
  type RaftMode,
} from '../../model.ts'
import { findDistinct, hostOf, isLoopback } from '../identity.ts'
import type { ClusterMembers } from './members.ts'

/** Returns a failure if anything indicates that the cluster has nodes other than the required ones. */
export function checkCoverage(
  required: ProbeResult[],
  cluster: ClusterMembers,
  discovery: DiscoveryStatus,
  mode: RaftMode,
): Failure<ClusterFailureCode> | undefined {
  const nodes = findDistinct(required)

  if (discovery === 'members') {
    const members = findUnmatchedMembers(nodes, cluster)
    if (members.length > 0) return { code: 'unprobed-members', members }
  }
  if (discovery === 'count-only' && nodes.length < cluster.hostsById.size)
    return { code: 'unprobed-members', members: cluster.members }

  // A lone address may be a load balancer. On the loopback, it is usually an image under test.
  const isLoneAddress =
    nodes.length === 1 && required.some((node) => isReady(node) && !isLoopback(node))
  if (discovery === 'unavailable' && mode === 'best-effort' && isLoneAddress)
    return { code: 'single-node' }
  return undefined
}

/**
 * Pairs each member with a distinct node on its host, and returns the members left over. If kv01
 * runs two members, probing kv01:9324, kv02:9324 and kv02:9325 leaves one, although the counts match.
 */
function findUnmatchedMembers(
  nodes: ProbeResult[],
  { members, hostsById }: ClusterMembers,
): Member[] {
  const freeNodes = new Map<string, number>()
  const adjust = (host: string, change: number) =>
    freeNodes.set(host, (freeNodes.get(host) ?? 0) + change)
  for (const node of nodes) adjust(hostOf(node), 1)

  // Members with one candidate host go first, so that a member with two can't take their node.
  const candidates = [...hostsById].toSorted(([, a], [, b]) => a.size - b.size)
  const unmatched = new Set<string>()
  for (const [id, hosts] of candidates) {
    const host = [...hosts].find((host) => freeNodes.get(host))
    if (host === undefined) unmatched.add(id)
    else adjust(host, -1)
  }
  return members.filter(({ id }) => unmatched.has(id))
}
