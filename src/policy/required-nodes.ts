import { kindOf } from '../failure-kinds.ts'
import { type DiscoveryStatus, isReady, type Observation, type RaftMode } from '../model.ts'
import { hostOf } from './identity.ts'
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

/**
 * Returns the listed nodes, followed by the discovered ones. A member on a host that is already
 * covered is probably the same node under another address, so it is added only if it reports
 * not ready and no required node on that host does.
 */
export function findRequiredNodes(
  probed: Observation[],
  discovery: DiscoveryStatus,
): Observation[] {
  const required = probed.filter(({ isListed }) => isListed)
  if (discovery !== 'members') return required

  const coveredHosts = new Set(required.map(hostOf))
  const notReadyHosts = new Set(required.filter(reportsNotReady).map(hostOf))
  for (const node of probed.filter(({ isListed }) => !isListed)) {
    const host = hostOf(node)
    const isFirstNotReadyOnHost = reportsNotReady(node) && !notReadyHosts.has(host)
    if (isFirstNotReadyOnHost || !coveredHosts.has(host)) required.push(node)
    if (isFirstNotReadyOnHost) notReadyHosts.add(host)
    coveredHosts.add(host)
  }
  return required
}

/** A node that reported not ready is presumed to stay so until it is seen ready. */
const reportsNotReady = ({ health, earlierNotReady }: Observation): boolean =>
  kindOf(health.failure) === 'not-ready' || earlierNotReady !== undefined

const runsElastickv = (node: Observation): boolean =>
  isReady(node) || reportsNotReady(node) || node.latestMembers.length > 0
