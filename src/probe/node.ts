import type { ClusterNode, Inputs, ProbeResult } from '../model.ts'
import { withDeadline } from './deadline.ts'
import { resolveAddress } from './dns.ts'
import { createHealthRequest, parseHealth } from './health.ts'
import { type Exchange, exchange, type Network } from './http.ts'
import { combineGroups, queryMembers } from './raft.ts'
import type { ProvenPath } from './raft-socket.ts'

/** Unless `raft-port` is set. A listener answers in milliseconds, and a lost packet is resent after 1 s. */
const BEST_EFFORT_RAFT_TIMEOUT_MS = 1_500

/** Probes a node's health endpoint and Raft ports concurrently, within `timeout`. */
export function probeNode(
  node: ClusterNode,
  inputs: Inputs,
  network: Network,
): Promise<ProbeResult> {
  const { capability, raft, timeoutMs } = inputs
  const { hostname } = node.url
  const connection = network.connect(node)

  return withDeadline(timeoutMs, async (deadline) => {
    const healthProbe = exchange(connection, createHealthRequest(node), deadline)
    const limits =
      raft.mode === 'strict'
        ? { timeoutMs }
        : {
            timeoutMs: Math.min(timeoutMs, BEST_EFFORT_RAFT_TIMEOUT_MS),
            provenPath: healthProbe.then(findProvenPath),
          }
    const [resolvedAddress, health, groups] = await Promise.all([
      resolveAddress(hostname, deadline.signal),
      healthProbe.finally(connection.close),
      Promise.all(raft.ports.map((port) => queryMembers({ hostname, port, ...limits }, deadline))),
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

/** A response through the runner's proxy has no address, and proves nothing about the direct path. */
const findProvenPath = ({ response, durationMs }: Exchange): ProvenPath | undefined =>
  response?.remoteAddress ? { address: response.remoteAddress, latencyMs: durationMs } : undefined
