import type { ClusterNode, Inputs, ProbeResult } from '../model.ts'
import { startDeadline } from './deadline.ts'
import { resolveAddress } from './dns.ts'
import { probeHealth } from './health.ts'
import type { SendRequest } from './http.ts'
import { queryMembers } from './raft.ts'

/**
 * Most firewalls drop packets to the Raft port, and a passing run shouldn't wait out the whole
 * `timeout` for it. A listener answers in milliseconds, and a lost packet is resent after 1 s.
 */
const BEST_EFFORT_RAFT_TIMEOUT_MS = 1_500

/** Probes a node's health endpoint and Raft ports concurrently, within `timeout`. */
export async function probeNode(
  node: ClusterNode,
  inputs: Inputs,
  send: SendRequest,
): Promise<ProbeResult> {
  const { capability, raft, timeoutMs } = inputs
  const deadline = startDeadline(timeoutMs)
  const startedAt = performance.now()
  const { hostname } = node.url
  const raftTimeoutMs =
    raft.mode === 'strict' ? timeoutMs : Math.min(timeoutMs, BEST_EFFORT_RAFT_TIMEOUT_MS)
  const membership = queryMembers(hostname, raft.ports, raftTimeoutMs, deadline)
  const address = resolveAddress(hostname, deadline.signal)
  const health = await probeHealth(node, capability, send, deadline)
  const latencyMs = Math.round(performance.now() - startedAt)
  return {
    ...node,
    health,
    latencyMs,
    resolvedAddress: await address,
    membership: await membership,
  }
}
