import type { DiscoveryStatus, Observation } from '../model.ts'
import { reportsNotReady } from './history.ts'
import { hostOf } from './identity.ts'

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
