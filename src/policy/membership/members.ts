import type { Member, Observation } from '../../model.ts'
import { hostOf } from '../identity.ts'

/** The members that a poll's nodes reported, merged and matched to the probed hosts. */
export interface ClusterMembers {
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
export function mergeMembers(probed: Observation[]): ClusterMembers {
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
  const set = sets.get(key)
  if (set) set.add(value)
  else sets.set(key, new Set([value]))
}
