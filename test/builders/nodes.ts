import { isIP } from 'node:net'
import type { Failure, Health, Member, ProbeResult, RaftMode } from '../../src/model.ts'
import { decide, evaluate } from '../../src/policy/verdict.ts'

/** The verdict of a single poll. */
export const verdictOf = (
  { nodes, members }: { nodes: ProbeResult[]; members: Member[] },
  mode: RaftMode,
) => decide(evaluate(nodes, members, mode))

/** How a node differs from one that is ready, and says nothing of its cluster. */
export interface Changes {
  machine?: string
  health?: Partial<Health>
  members?: Member[]
  /** Why it names no members. */
  failure?: Failure
}

/** A node of the list that is ready, unless the test says otherwise. Its machine has the name of its host. */
export function listed(address: string, changes: Changes = {}, isListed = true): ProbeResult {
  const { machine, health, members = [], failure } = changes
  const url = new URL(address.includes('//') ? address : `http://${address}`)
  if (!address.includes(':')) url.port = '9324'
  return {
    name: '',
    url,
    isListed,
    resolvedAddress: machine ?? (isIP(url.hostname) ? url.hostname : undefined),
    health: { status: 'advertises', capabilities: health ? [] : ['htfifo'], ...health },
    membership: { members, ...(failure && { failure }) },
    latencyMs: 1,
  }
}

/** A node that only the cluster named. */
export const found = (address: string, changes?: Changes) => listed(address, changes, false)
