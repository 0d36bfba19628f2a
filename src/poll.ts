import { type Inputs, MAX_WAVES, type Observation, type Verdict } from './model.ts'
import { type History, NO_HISTORY, recall, remember } from './policy/history.ts'
import { planNextWave } from './policy/membership/discovery.ts'
import { decide, evaluate, isWorthRetrying } from './policy/verdict.ts'
import { configureDns } from './probe/dns.ts'
import type { Network } from './probe/http.ts'
import { probeNode } from './probe/node.ts'
import { QueueCheck } from './queue-check.ts'
import { recheckBeforePass } from './recheck.ts'
import { Wait } from './wait.ts'

/** Follows the polls of a run. */
export interface PollListener {
  /** Takes each poll once its probes have finished, in case the run is canceled. It counts as failed. */
  onProbed(poll: Verdict): void
  /** Takes each poll after which the run keeps waiting. */
  onRetry(poll: Verdict): void
}

/** Polls the cluster until the gate passes or `wait` runs out, and returns the last poll's verdict. */
export async function pollCluster(
  inputs: Inputs,
  network: Network,
  { onProbed, onRetry }: PollListener,
): Promise<Verdict> {
  configureDns(inputs.peers.length, inputs.timeoutMs)
  const wait = new Wait(inputs.waitMs)
  const queues = new QueueCheck(inputs, network)
  let history = NO_HISTORY
  for (;;) {
    const probed = await probeCluster(inputs, network, history)
    const evaluation = evaluate(probed, inputs.raft.mode)
    history = remember(history, probed, evaluation.nodes)
    onProbed(queues.addQueuesAtRisk({ ...evaluation, outcome: 'failed', queues: [] }))

    const verdict = decide(evaluation, await queues.lookUpForVerdict(evaluation))
    if (!isWorthRetrying(verdict) || wait.isOver) return queues.lookUpForReport(verdict)
    onRetry(await queues.lookUpForReport(verdict, wait.leftMs))
    await wait.untilNextPoll()
  }
}

/** Probes the listed nodes, then the members they report. If all are ready, rechecks the former. */
async function probeCluster(
  inputs: Inputs,
  network: Network,
  history: History,
): Promise<Observation[]> {
  const probed: Observation[] = []
  let wave = inputs.peers
  for (let count = 0; count < MAX_WAVES && wave.length > 0; count++) {
    const results = await Promise.all(wave.map((node) => probeNode(node, inputs, network)))
    // Adds what earlier polls learned, so that a node can't escape the gate by going down.
    probed.push(...results.map((result) => recall(history, result)))
    wave = planNextWave(probed, inputs)
  }
  return recheckBeforePass(probed, inputs, network)
}
