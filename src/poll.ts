import { setTimeout as sleep } from 'node:timers/promises'
import { type Inputs, MAX_WAVES, type Observation, type Queue, type Verdict } from './model.ts'
import { type History, NO_HISTORY, recall, remember } from './policy/history.ts'
import { planNextWave } from './policy/membership/discovery.ts'
import { decide, evaluate, hasOnlyOutages, isWorthRetrying } from './policy/verdict.ts'
import { configureDns } from './probe/dns.ts'
import type { Network } from './probe/http.ts'
import { probeNode } from './probe/node.ts'
import { confirmQueues, previewQueues } from './queue-check.ts'

const POLL_INTERVAL_MS = 1_000

/** Polls the cluster until the gate passes or `wait` runs out, and returns the last poll's verdict. */
export async function pollCluster(
  inputs: Inputs,
  network: Network,
  onPoll?: (verdict: Verdict, willRetry: boolean) => void,
): Promise<Verdict> {
  configureDns(inputs.peers.length, inputs.timeoutMs)
  const endsAt = performance.now() + inputs.waitMs
  const timeLeftMs = () => Math.max(0, endsAt - performance.now())
  let history = NO_HISTORY
  let queues: Queue[] = []
  let isFinalPoll = false
  for (;;) {
    const probed = await probeCluster(inputs, network, history)
    const evaluation = evaluate(probed, inputs.raft.mode)
    history = remember(history, probed, evaluation.nodes)

    // A pass that relies on `queues` always rests on this poll's own lookup.
    const dependsOnQueues = hasOnlyOutages(evaluation)
    if (dependsOnQueues) queues = await confirmQueues(evaluation, inputs, network)
    const willRetry =
      isWorthRetrying(decide(evaluation, queues)) && !isFinalPoll && timeLeftMs() > 0

    // Otherwise, the queues are only shown, so they are looked up at the first chance and at the end.
    const isFirstChance = queues.every(({ state }) => state === 'not-queried')
    if (!dependsOnQueues && (isFirstChance || !willRetry)) {
      const timeoutMs = willRetry ? Math.min(inputs.timeoutMs, timeLeftMs()) : inputs.timeoutMs
      queues = await previewQueues(evaluation, queues, { ...inputs, timeoutMs }, network)
    }

    const verdict = decide(evaluation, queues)
    onPoll?.(verdict, willRetry)
    if (!willRetry) return verdict
    // The final poll starts when `wait` ends. Timers can fire early, so the clock can't tell later.
    isFinalPoll = timeLeftMs() <= POLL_INTERVAL_MS
    await sleep(Math.min(timeLeftMs(), POLL_INTERVAL_MS))
  }
}

/** Probes the listed nodes concurrently, then the members they report, and so on. */
async function probeCluster(
  inputs: Inputs,
  network: Network,
  history: History,
): Promise<Observation[]> {
  const probed: Observation[] = []
  let wave = inputs.peers
  for (let count = 0; count < MAX_WAVES && wave.length > 0; count++) {
    const results = await Promise.all(wave.map((node) => probeNode(node, inputs, network)))
    probed.push(...results.map((result) => recall(history, result)))
    wave = planNextWave(probed, inputs)
  }
  return probed
}
