import type { ClusterNode, Inputs, Membership, RequestTrace } from '../../model.ts'
import type { Deadline } from '../deadline.ts'
import type { Exchange } from '../http.ts'
import { queryMembers } from './query.ts'
import type { ProvenPath } from './socket.ts'

/** Unless `raft-port` is set. A listener answers in milliseconds, and a lost packet is resent after 1 s. */
const BEST_EFFORT_TIMEOUT_MS = 1_500

/** Queries all of a node's Raft ports. The health probe tells it when to give up on a firewalled one. */
export async function probeMembership(
  { url: { hostname } }: ClusterNode,
  { raft, timeoutMs }: Inputs,
  healthProbe: Promise<Exchange>,
  deadline: Deadline,
): Promise<{ membership: Membership; requests: RequestTrace[] }> {
  const limits =
    raft.mode === 'strict'
      ? { timeoutMs }
      : {
          timeoutMs: Math.min(timeoutMs, BEST_EFFORT_TIMEOUT_MS),
          provenPath: healthProbe.then(findProvenPath),
        }
  const groups = await Promise.all(
    raft.ports.map((port) => queryMembers({ hostname, port, ...limits }, deadline)),
  )
  return { membership: combineGroups(groups), requests: groups }
}

/** A response through the runner's proxy has no address, and proves nothing about the direct path. */
const findProvenPath = ({ response, durationMs }: Exchange): ProvenPath | undefined =>
  response?.remoteAddress ? { address: response.remoteAddress, latencyMs: durationMs } : undefined

/** A node reports its members only if every one of its groups does. */
function combineGroups(groups: Membership[]): Membership {
  if (groups.some(({ isOversized }) => isOversized)) return { members: [], isOversized: true }
  const failure = groups.find(({ failure }) => failure)?.failure
  return failure ? { members: [], failure } : { members: groups.flatMap(({ members }) => members) }
}
