import { setTimeout as sleep } from 'node:timers/promises'
import {
  type Evaluation,
  type Inputs,
  isReady,
  MAX_WAVES,
  type Observation,
  type Queue,
  type Verdict,
} from './model.ts'
import { planNextWave } from './policy/discovery.ts'
import { type History, NO_HISTORY, recall, remember } from './policy/history.ts'
import { findRetryable, mergeAnswers } from './policy/queues.ts'
import { decide, evaluate, hasOnlyOutages, isWorthRetrying } from './policy/verdict.ts'
import { configureDns } from './probe/dns.ts'
import type { Network } from './probe/http.ts'
import { probeNode } from './probe/node.ts'
import { lookUpQueues } from './probe/queues.ts'

const POLL_INTERVAL_MS = 1_000

/** A leader election takes about 3 s, during which every queue lookup fails. */
const ELECTION_GRACE_MS = 5_000
const LOOKUP_INTERVAL_MS = 250

/** Polls the cluster until the gate passes or `wait` runs out, and returns the last poll's verdict. */
export async function pollCluster(
  inputs: Inputs,
  network: Network,
  onPoll?: (verdict: Verdict, willRetry: boolean) => void,
): Promise<Verdict> {
  configureDns(inputs.peers.length, inputs.timeoutMs)
  const endsAt = performance.now() + inputs.waitMs
  let history = NO_HISTORY
  let isFinalPoll = false
  for (;;) {
    const probed = await probeCluster(inputs, network, history)
    const evaluation = evaluate(probed, inputs.raft.mode)
    history = remember(history, probed, evaluation.nodes)
    const queues = hasOnlyOutages(evaluation)
      ? await confirmQueues(evaluation, inputs, network)
      : []
    const verdict = decide(evaluation, queues)

    const leftMs = endsAt - performance.now()
    const willRetry = isWorthRetrying(verdict) && leftMs > 0 && !isFinalPoll
    onPoll?.(verdict, willRetry)
    if (!willRetry) return verdict
    // The final poll starts when `wait` ends. Timers can fire early, so the clock can't tell later.
    isFinalPoll = leftMs <= POLL_INTERVAL_MS
    await sleep(Math.min(leftMs, POLL_INTERVAL_MS))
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

/** Looks up `queues` on every ready node, because without `--raftSqsMap` only the leader answers. */
async function confirmQueues(
  evaluation: Evaluation,
  inputs: Inputs,
  network: Network,
): Promise<Queue[]> {
  const endsAt = performance.now() + ELECTION_GRACE_MS
  let queues = inputs.queues.map((name): Queue => ({ name, state: 'not-queried' }))
  let names = inputs.queues
  let nodes = evaluation.nodes.filter(isReady)
  for (;;) {
    const answers = await Promise.all(
      nodes.map((node) => lookUpQueues(node, names, inputs, network)),
    )
    queues = mergeAnswers([...queues, ...answers.flat()])
    names = findRetryable(queues, evaluation)
    nodes = nodes.filter((_, index) =>
      answers[index]?.every(({ state }) => state !== 'no-response'),
    )
    if (names.length === 0 || nodes.length === 0 || performance.now() >= endsAt) return queues
    await sleep(LOOKUP_INTERVAL_MS)
  }
}
