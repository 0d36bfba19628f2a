import type { ClusterFailureCode } from '../../failure-kinds.ts'
import {
  type ClusterNode,
  type Failure,
  type Inputs,
  isBehindReverseProxy,
  MAX_NODES,
  type Observation,
} from '../../model.ts'
import { findDistinct } from '../identity.ts'
import { type ClusterMembers, mergeMembers } from './members.ts'

/** Returns the next wave to probe: one node for each member host that has not been probed yet. */
export function planNextWave(probed: Observation[], inputs: Inputs): ClusterNode[] {
  const cluster = mergeMembers(probed)
  const hosts = findUnprobedHosts(probed, cluster)
  if (exceedsNodeLimit(probed, cluster, hosts)) return []

  const port = inferSqsPort(inputs)
  const probedUrls = new Set(probed.map(({ url }) => url.href))
  return [...new Set([...hosts, ...findRefusingHosts(probed, cluster)])]
    .map((host) => ({ name: '', url: new URL(`http://${host}:${port}`), isListed: false }))
    .filter(({ url }) => !probedUrls.has(url.href))
}

/** Returns a failure if discovery stopped at the limit on nodes or on waves. */
export function checkLimits(
  probed: Observation[],
  required: Observation[],
  cluster: ClusterMembers,
): Failure<ClusterFailureCode> | undefined {
  const hosts = findUnprobedHosts(probed, cluster)
  if (findDistinct(required).length > MAX_NODES || exceedsNodeLimit(probed, cluster, hosts))
    return { code: 'too-many-nodes' }
  const members = cluster.members.filter(({ host }) => hosts.has(host))
  return members.length > 0 ? { code: 'discovery-incomplete', members } : undefined
}

function findUnprobedHosts(probed: Observation[], { members }: ClusterMembers): Set<string> {
  // A host that is invalid in a URL can't be probed. The coverage check reports its member.
  const hosts = new Set(
    members
      .map(({ host }) => host)
      .filter((host) => URL.parse(`http://${host}`)?.hostname === host),
  )
  // A reverse proxy may forward to a different node than the member on its own host.
  for (const node of probed) if (!isBehindReverseProxy(node)) hosts.delete(node.url.hostname)
  return hosts
}

/** A member whose listed port refuses may be running, too old, on the port that the others use. */
function findRefusingHosts(probed: Observation[], { members }: ClusterMembers): string[] {
  const memberHosts = new Set(members.map(({ host }) => host))
  return probed
    .filter(
      ({ url, health }) => health.failure?.code === 'refused' && memberHosts.has(url.hostname),
    )
    .map(({ url }) => url.hostname)
}

/** Counts listed and discovered nodes separately, because they may be the same under other names. */
function exceedsNodeLimit(
  probed: Observation[],
  cluster: ClusterMembers,
  unprobed: Set<string>,
): boolean {
  const discoveredCount = probed.filter(({ isListed }) => !isListed).length + unprobed.size
  return (
    Math.max(cluster.hostsById.size, discoveredCount) > MAX_NODES ||
    probed.some(({ membership }) => membership.isOversized)
  )
}

/** The port that all listed nodes share, or else `default-port`. */
function inferSqsPort({ peers, defaultPort }: Inputs): number {
  const ports = new Set(
    peers.map((node) => (isBehindReverseProxy(node) ? defaultPort : Number(node.url.port || 80))),
  )
  const [port = defaultPort] = ports
  return ports.size === 1 ? port : defaultPort
}
