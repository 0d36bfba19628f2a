import { kindOf } from '../../failure-kinds.ts'
import type { Context, Verdict } from '../../model.ts'
import { input } from '../text/inputs-and-links.ts'
import { nameNodes } from '../text/names.ts'
import { formatDuration } from '../text/numbers.ts'

/** Says why an address that was ready and then lacked the capability ends the run. */
export function explainRegression({ nodes }: Verdict, context: Context): string[] {
  const regressed = nodes.filter(({ hasRegressed }) => hasRegressed)
  if (regressed.length === 0) return []
  return [
    `**${nameNodes(regressed)} answered first with the capability, and then without it.** Either a node was just rolled back, or the address is a load balancer, such as a Swarm ingress port or a NodePort. Waiting or rerunning could then pass by chance, so check that ${input(context, 'peers')} has each node's own address.`,
  ]
}

/** In most actions that wait, `timeout` is the total time, so a long one suggests a mix-up. */
export function suggestWait({ outcome, nodes }: Verdict, context: Context): string[] {
  const { timeoutMs, waitMs } = context.inputs
  const hasOutage = nodes.some(({ failure }) => kindOf(failure) === 'outage')
  if (outcome !== 'failed' || !hasOutage || timeoutMs < 60_000 || waitMs > 0) return []
  return [
    `**The gate polled only once.** ${input(context, 'timeout')} limits a single probe. To keep polling while a node restarts, set ${input(context, 'wait', formatDuration(timeoutMs))}.`,
  ]
}
