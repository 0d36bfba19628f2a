import type { DiscoveryStatus, Observation } from '../../model.ts'
import { reportsNotReady } from '../history.ts'
import { hostOf } from '../identity.ts'

/**
 * Returns the discovered nodes that must be ready too. A member on a host that is already covered
 * is probably the same node under another address, so it is added only if it reports not ready
 * and no required node on that host does.
 */
export function findUnlistedNodes(
  probed: Observation[],
  discovery: DiscoveryStatus,
): Observation[] {
  if (discovery !== 'members') return []

  const listed = probed.filter(({ isListed }) => isListed)
  const coveredHosts = new Set(listed.map(hostOf))
  const notReadyHosts = new Set(listed.filter(reportsNotReady).map(hostOf))
  const unlisted: Observation[] = []
  for (const node of probed.filter(({ isListed }) => !isListed)) {
    const host = hostOf(node)
    const isFirstNotReadyOnHost = reportsNotReady(node) && !notReadyHosts.has(host)
    if (isFirstNotReadyOnHost || !coveredHosts.has(host)) unlisted.push(node)
    if (isFirstNotReadyOnHost) notReadyHosts.add(host)
    coveredHosts.add(host)
  }
  return unlisted
}
