import {
  type Health,
  hasAnswered,
  isReady,
  lacksCapability,
  type Member,
  type Observation,
  type ProbeResult,
} from '../model.ts'
import { endpointOf } from './identity.ts'

/** What a run remembers between polls, so that a node stays required after it stops responding. */
export interface History {
  /** Each node's latest member list, by URL. It counts only in polls that probe that node. */
  memberLists: ReadonlyMap<string, Member[]>
  /** Each node's last health response from elastickv itself, by `keysOf`. */
  answers: ReadonlyMap<string, Health>
  /** The URLs that were ready in the previous poll. */
  readyUrls: ReadonlySet<string>
}

/** The history before the first poll. */
export const NO_HISTORY: History = {
  memberLists: new Map(),
  answers: new Map(),
  readyUrls: new Set(),
}

/** Adds to a probe result what earlier polls learned about the node. */
export function recall(history: History, result: ProbeResult): Observation {
  const { memberLists, answers, readyUrls } = history
  const { url, health, membership } = result
  const candidates = hasAnswered(result)
    ? [health]
    : keysOf(result).flatMap((key) => answers.get(key) ?? [])
  return {
    ...result,
    latestMembers:
      membership.members.length > 0 ? membership.members : (memberLists.get(url.href) ?? []),
    lastAnswer: candidates.find(({ failure }) => failure) ?? candidates[0],
    hasRegressed: readyUrls.has(url.href) && lacksCapability(health),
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

  const ready = probed.filter(isReady)
  const notReady = required.filter((node) => hasAnswered(node) && !isReady(node))
  const answers = new Map(history.answers)
  // If one node answered differently under two names, "not ready" overwrites "ready".
  for (const node of [...ready, ...notReady])
    for (const key of keysOf(node)) answers.set(key, node.health)
  return { memberLists, answers, readyUrls: new Set(ready.map(({ url }) => url.href)) }
}

/** Recognizes a node by its URL or by its address, because either can change between polls. */
const keysOf = (node: ProbeResult): string[] => [node.url.href, endpointOf(node)]

/** A node that reported not ready is presumed to stay so until it is seen ready. */
export const reportsNotReady = ({ lastAnswer }: Observation): boolean =>
  lastAnswer?.failure !== undefined
