import { onTestFinished } from 'vitest'
import { toReportOutput } from '../../src/output/json.ts'
import { pollCluster } from '../../src/poll.ts'
import { connectDirectly } from '../../src/probe/direct.ts'
import { inputsOf } from '../builders/inputs.ts'
import { TIMEOUT } from '../fakes/cluster.ts'
import { startFirewall } from '../fakes/firewall.ts'

const ignore = () => undefined

/**
 * Polls in this process, with a timeout that no busy machine exceeds. Discovery is off unless
 * `raft-port` is set. `bestEffort` queries that port as if it were the default one.
 */
export function poll(
  values,
  { bestEffort = false, connect = connectDirectly, onRetry = ignore } = {},
) {
  const inputs = inputsOf({ timeout: TIMEOUT, 'raft-port': 'none', ...values })
  if (bestEffort) inputs.raft = { ...inputs.raft, mode: 'best-effort' }
  return pollCluster(inputs, { connect }, { onProbed: ignore, onRetry })
}

/** Each node's name and status, as in the `report` output. */
export const statusesOf = (verdict) =>
  JSON.parse(toReportOutput(verdict)).map(({ name, status }) => `${name} ${status}`)

/** Returns a port on 127.0.0.9 that drops connection attempts until the test ends. */
export async function firewalledPort() {
  const { port, stop } = await startFirewall(['127.0.0.9'])
  onTestFinished(stop)
  return port
}
