import { addressOf } from '../inputs/peers.ts'
import { isReady, type Verdict } from '../model.ts'
import { describeFailure, describeWarning, findWarning } from './advice.ts'

/** Writes the output `report`: the nodes as JSON in which a shell finds nothing to run. */
export function toJson(verdict: Verdict): string {
  const { nodes, clusterFailure } = verdict
  // While a node is down, the others are shown as they are.
  const warning = nodes.every(isReady) ? findWarning(verdict) : undefined
  const rows = nodes.map((node) => {
    const { name, raftId, url, health, failure, latencyMs } = node
    // A node that is ready gets this status if something is wrong with its cluster, or not certain.
    const isRaftError = isReady(node) && (failure !== undefined || (warning && clusterFailure))
    return {
      name: name || raftId || addressOf(url),
      url,
      status: isRaftError ? 'raft-error' : health.status,
      capabilities: health.capabilities,
      detail: failure ? describeFailure(failure) : warning ? describeWarning(warning) : '',
      latencyMs,
    }
  })
  return JSON.stringify(rows, (_, value) =>
    typeof value === 'string' ? value.replace(/[^\w.,:/=@+[\]-]+/g, ' ').trim() : value,
  )
}
