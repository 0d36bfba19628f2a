import { kindOf } from '../failure-kinds.ts'
import { type Failure, isReady, type Member, type Observation, type ProbeResult } from '../model.ts'
import { endpointOf } from './identity.ts'

/** What a run remembers between polls, so that a node stays required after it stops responding. */
export interface History {
  /** Each node's latest member list, by URL. It counts only in polls that probe that node. */
  memberLists: ReadonlyMap<string, Member[]>
  /** Required nodes that reported not ready and have not been ready since, by `keysOf`. */
  notReady: ReadonlyMap<string, Failure>
}

/** The history before the first poll. */
export const NO_HISTORY: History = { memberLists: new Map(), notReady: new Map() }

/** Adds to a probe result what earlier polls learned about the node. */
export function recall({ memberLists, notReady }: History, result: ProbeResult): Observation {
  const { members } = result.membership
  const candidates = isReady(result) ? [] : keysOf(result).map((key) => notReady.get(key))
  return {
    ...result,
    latestMembers: members.length > 0 ? members : (memberLists.get(result.url.href) ?? []),
    earlierNotReady: candidates.find(Boolean),
  }
}

/** Returns the history after a poll. */
export function remember(
  history: History,
  probed: Observation[],
  required: Observation[],
): History {
  const memberLists = new Map(history.memberLists)
  for (const { url, latestMembers } of probed) memberLists.set(url.href, latestMembers)

  const notReady = new Map(history.notReady)
  for (const key of probed.filter(isReady).flatMap(keysOf)) notReady.delete(key)
  for (const node of required) {
    const { failure } = node.health
    if (failure && kindOf(failure) === 'not-ready')
      for (const key of keysOf(node)) notReady.set(key, failure)
  }
  return { memberLists, notReady }
}

/** Between polls, a name can move to another address, and an address can get another name. */
const keysOf = (node: ProbeResult): string[] => [node.url.href, endpointOf(node)]

/** A node that reported not ready is presumed to stay so until it is seen ready. */
export const reportsNotReady = ({ health, earlierNotReady }: Observation): boolean =>
  kindOf(health.failure) === 'not-ready' || earlierNotReady !== undefined
