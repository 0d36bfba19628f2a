import { type DiscoveryStatus, isReady, type Observation, type RaftMode } from '../../model.ts'
import { reportsNotReady } from '../history.ts'
import { hostOf } from '../identity.ts'
import type { ClusterMembers } from './members.ts'

/** Decides whether the reported members can be probed from the runner, or only counted. */
export function classifyDiscovery(
  probed: Observation[],
  cluster: ClusterMembers,
  mode: RaftMode,
): DiscoveryStatus {
  if (mode === 'off') return 'off'
  if (cluster.members.length === 0) return 'unavailable'
  const areMembersRoutable = probed.some((node) =>
    node.isListed ? cluster.hosts.has(hostOf(node)) : runsElastickv(node),
  )
  return areMembersRoutable || mode === 'strict' ? 'members' : 'count-only'
}

const runsElastickv = (node: Observation): boolean =>
  isReady(node) || reportsNotReady(node) || node.latestMembers.length > 0
