import { HTFIFO, type Inputs, lacksCapability, type Observation } from './model.ts'
import { findDistinct, hostOf, isLoopback, mayBeRouted } from './policy/identity.ts'
import { decide, evaluate } from './policy/verdict.ts'
import type { Network } from './probe/http.ts'
import { probeHealth } from './probe/node.ts'

const EXTRA_PROBES = 8

/** A Raft cluster has three to seven nodes. With many more, the extra probes would slow every run. */
const MAX_RECHECKED_NODES = 9

/**
 * If a poll would be a plain pass, probes its listed addresses again, within one more `timeout`.
 * An address may be a load balancer, whose first connection missed an old node by chance.
 */
export async function recheckBeforePass(
  probed: Observation[],
  inputs: Inputs,
  network: Network,
): Promise<Observation[]> {
  const listed = findDistinct(probed.filter(({ isListed }) => isListed))
  if (listed.length > MAX_RECHECKED_NODES) return probed
  if (decide(evaluate(probed, inputs.raft.mode)).outcome !== 'passed') return probed

  // The extra probes could use up a reverse proxy's rate limit, and so fail the next run.
  const targets = listed.filter((node) => !mayBeRouted(node) && !sharesRemoteHost(node, listed))
  return Promise.all(
    probed.map((node) => (targets.includes(node) ? recheck(node, inputs, network) : node)),
  )
}

/**
 * A host with one port per node is probably a reverse proxy. The loopback doesn't count, because
 * each of its ports may be a tunnel to a load balancer.
 */
const sharesRemoteHost = (node: Observation, nodes: Observation[]): boolean =>
  !isLoopback(node) && nodes.some((other) => other !== node && hostOf(other) === hostOf(node))

/** Only an answer that lacks the capability replaces a node's result. Errors are only logged. */
async function recheck(node: Observation, inputs: Inputs, network: Network): Promise<Observation> {
  const probes = Array.from({ length: EXTRA_PROBES }, () => probeHealth(node, inputs, network))
  const lacking = (await Promise.all(probes)).filter(lacksCapability)
  // With another `capability`, an answer that also lacks `htfifo` is the more urgent one.
  const worst = lacking.find(({ capabilities }) => !capabilities.includes(HTFIFO)) ?? lacking[0]
  return worst ? { ...node, health: worst, lastAnswer: worst, hasRegressed: true } : node
}
