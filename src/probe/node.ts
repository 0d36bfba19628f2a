import type { ClusterNode, Inputs, ProbeResult } from '../model.ts'
import { withDeadline } from './deadline.ts'
import { resolveAddress } from './dns.ts'
import { createHealthRequest, parseHealth } from './health.ts'
import { exchange, type Network } from './http.ts'
import { combineGroups, queryMembers } from './raft.ts'

/**
 * Most firewalls drop packets to the Raft port, and a passing run shouldn't wait out the whole
 * `timeout` for it. A listener answers in milliseconds, and a lost packet is resent after 1 s.
 */
const BEST_EFFORT_RAFT_TIMEOUT_MS = 1_500

/** Probes a node's health endpoint and Raft ports concurrently, within `timeout`. */
export function probeNode(
  node: ClusterNode,
  inputs: Inputs,
  network: Network,
): Promise<ProbeResult> {
  const { capability, raft, timeoutMs } = inputs
  const { hostname } = node.url
  const raftTimeoutMs =
    raft.mode === 'strict' ? timeoutMs : Math.min(timeoutMs, BEST_EFFORT_RAFT_TIMEOUT_MS)
  const connection = network.connect(node)

  return withDeadline(timeoutMs, async (deadline) => {
    const [resolvedAddress, health, groups] = await Promise.all([
      resolveAddress(hostname, deadline.signal),
      exchange(connection, createHealthRequest(node), deadline).finally(connection.close),
      Promise.all(raft.ports.map((port) => queryMembers(hostname, port, raftTimeoutMs, deadline))),
    ])
    for (const request of [health, ...groups]) network.trace?.({ ...request, resolvedAddress })
    return {
      ...node,
      resolvedAddress,
      proxy: connection.proxy,
      health: parseHealth(health, capability),
      membership: combineGroups(groups),
      latencyMs: health.durationMs,
    }
  })
}
