import { setTimeout as sleep } from 'node:timers/promises'
import { type Inputs, isReady, type Member, type ProbeResult, type Verdict } from './model.ts'
import { findUnprobedNodes } from './policy/discovery.ts'
import { mergeAnswers } from './policy/queues.ts'
import { reportsNotReady } from './policy/required-nodes.ts'
import { decide, evaluate, hasOnlyOutages } from './policy/verdict.ts'
import { configureDns } from './probe/dns.ts'
import type { SendRequest } from './probe/http.ts'
import { probeNode } from './probe/node.ts'
import { lookUpQueues } from './probe/queues.ts'

const POLL_INTERVAL_MS = 1_000

/** Polls the cluster until the step passes or `wait` runs out. */
export async function pollCluster(
  inputs: Inputs,
  send: SendRequest,
  onRetry?: (verdict: Verdict, remainingMs: number) => void,
): Promise<Verdict> {
  const { peers, raft, timeoutMs, waitMs } = inputs
  configureDns(peers.length, timeoutMs)
  const endsAt = performance.now() + waitMs
  let members: Member[] = []
  let hasSeenNotReady = false
  for (;;) {
    const probed: ProbeResult[] = []
    for (let wave = peers; wave.length > 0; wave = findUnprobedNodes(probed, members, inputs)) {
      probed.push(...(await Promise.all(wave.map((node) => probeNode(node, inputs, send)))))
      const reported = probed.flatMap(({ membership }) => membership.members)
      if (reported.length > 0) members = reported
    }
    const evaluation = evaluate(probed, members, raft.mode)
    hasSeenNotReady ||= evaluation.nodes.some(reportsNotReady)
    const names = !hasSeenNotReady && hasOnlyOutages(evaluation) ? inputs.queues : []
    const answers = await lookUpQueues(names, evaluation.nodes.filter(isReady), send, timeoutMs)
    const queues = names.map((name, index) => mergeAnswers(name, answers[index] ?? []))
    const verdict = decide(evaluation, queues)

    const remainingMs = endsAt - performance.now()
    if (verdict.outcome !== 'failed' || remainingMs <= 0) return verdict
    onRetry?.(verdict, remainingMs)
    await sleep(POLL_INTERVAL_MS)
  }
}
