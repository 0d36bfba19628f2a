import type { ClusterNode, Health, Inputs, ProbeResult } from '../model.ts'
import { withDeadline } from './deadline.ts'
import { resolveAddress } from './dns.ts'
import { createHealthRequest, parseHealth } from './health.ts'
import { exchange, type Network } from './http.ts'
import { probeMembership } from './raft/membership.ts'

/** Probes a node's health endpoint and Raft ports concurrently, within `timeout`. */
export function probeNode(
  node: ClusterNode,
  inputs: Inputs,
  network: Network,
): Promise<ProbeResult> {
  const connection = network.connect(node)

  return withDeadline(inputs.timeoutMs, async (deadline) => {
    const healthProbe = exchange(connection, createHealthRequest(node), deadline)
    const [resolvedAddress, health, raft] = await Promise.all([
      resolveAddress(node.url.hostname, deadline.signal),
      healthProbe.finally(connection.close),
      probeMembership(node, inputs, healthProbe, deadline),
    ])
    for (const request of [health, ...raft.requests])
      network.trace?.({ ...request, resolvedAddress })
    return {
      ...node,
      resolvedAddress,
      proxy: connection.proxy,
      health: parseHealth(health, inputs.capability),
      membership: raft.membership,
      latencyMs: health.durationMs,
    }
  })
}

/** Repeats a health probe, on a new connection and within `timeout`. Logs it unless it is ready. */
export async function probeHealth(
  node: ProbeResult,
  inputs: Inputs,
  network: Network,
): Promise<Health> {
  const connection = network.connect(node)
  const request = await withDeadline(inputs.timeoutMs, (deadline) =>
    exchange(connection, createHealthRequest(node), deadline).finally(connection.close),
  )
  const health = parseHealth(request, inputs.capability)
  if (health.failure) network.trace?.({ ...request, resolvedAddress: node.resolvedAddress })
  return health
}
