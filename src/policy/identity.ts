import { isBehindReverseProxy, type Member, type Observation, type ProbeResult } from '../model.ts'

/** Identifies a node's host. All names that resolve to the same address get the same value. */
export const hostOf = ({ resolvedAddress, url }: ProbeResult): string =>
  resolvedAddress ?? url.hostname

/**
 * Identifies a node: two names with the same address and port are one node. The exceptions are a
 * reverse proxy and port 80 (an ingress), which can route by host name or path.
 */
export const endpointOf = (node: ProbeResult): string =>
  isBehindReverseProxy(node) || node.url.port === ''
    ? node.url.href
    : `${hostOf(node)}:${node.url.port}`

/** Whether a node's address is the runner itself: a test container or an SSH tunnel. */
export const isLoopback = ({ resolvedAddress = '' }: ProbeResult): boolean =>
  /^(127\.|::1$)/.test(resolvedAddress)

/** The members that a poll's nodes reported, merged and matched to the probed hosts. */
export interface Cluster {
  /** Each pair of Raft ID and host, once. */
  members: Member[]
  /** The hosts of each Raft ID: usually one, but nodes can disagree. */
  hostsById: Map<string, Set<string>>
  /** The hosts of all members. */
  hosts: Set<string>
  /** Translates a member's host name into what `hostOf` returns for that host. */
  resolve: (member: Member) => string
}

/** Merges the latest member lists of a poll's nodes, in linear time. */
export function mergeMembers(probed: Observation[]): Cluster {
  const namesById = new Map<string, Set<string>>()
  for (const node of probed)
    for (const { id, host } of node.latestMembers) addTo(namesById, id, host)
  const members = [...namesById].flatMap(([id, names]) => [...names].map((host) => ({ id, host })))

  const hostsByName = new Map(probed.map((node) => [node.url.hostname, hostOf(node)]))
  const resolve = ({ host }: Member) => hostsByName.get(host) ?? host
  const hostsById = new Map<string, Set<string>>()
  for (const member of members) addTo(hostsById, member.id, resolve(member))
  return { members, hostsById, hosts: new Set(members.map(resolve)), resolve }
}

/** Maps each host name that has exactly one member to that member's Raft ID. */
export function findRaftIds(members: Member[]): Map<string, string | undefined> {
  const ids = new Map<string, string | undefined>()
  for (const { id, host } of members) ids.set(host, ids.has(host) ? undefined : id)
  return ids
}

function addTo(sets: Map<string, Set<string>>, key: string, value: string): void {
  if (!sets.get(key)?.add(value)) sets.set(key, new Set([value]))
}
