import { setTimeout as sleep } from 'node:timers/promises'
import {
  type ClusterNode,
  type Evaluation,
  type Inputs,
  isReady,
  type LookupResult,
  type Verdict,
} from './model.ts'
import { findOldNodes } from './policy/message-loss.ts'
import { findRetryable, mergeAnswers } from './policy/queue-answers.ts'
import { isExcusable } from './policy/verdict.ts'
import { withDeadline } from './probe/deadline.ts'
import type { Network } from './probe/http.ts'
import { lookUpQueues } from './probe/queue-lookup.ts'

/** A leader election takes about 3 s, during which every queue lookup fails. */
const ELECTION_GRACE_MS = 5_000
const LOOKUP_INTERVAL_MS = 250

/** Looks up `queues` in every poll: for the verdict if that depends on them, or else for the report. */
export class QueueCheck {
  readonly #inputs: Inputs
  readonly #network: Network
  /** The queues that any node has reported as partitioned, in any poll. Never decides a verdict. */
  readonly #partitioned = new Map<string, LookupResult>()

  constructor(inputs: Inputs, network: Network) {
    this.#inputs = inputs
    this.#network = network
  }

  /** Returns fresh results if the verdict depends on them, and otherwise none. */
  async lookUpForVerdict(evaluation: Evaluation): Promise<LookupResult[]> {
    if (!isExcusable(evaluation)) return []
    return this.#record(await lookUpWithRetries(evaluation, this.#inputs, this.#network))
  }

  /** Adds the queues' states to a verdict. If it has none yet, looks them up within `limitMs`. */
  async lookUpForReport(verdict: Verdict, limitMs = Infinity): Promise<Verdict> {
    if (verdict.outcome === 'passed-with-warning') return verdict
    const inputs = { ...this.#inputs, timeoutMs: Math.min(this.#inputs.timeoutMs, limitMs) }
    const queues = isExcusable(verdict)
      ? verdict.queues // `lookUpForVerdict` has just looked them up.
      : this.#record(await lookUpOnce(verdict, inputs, this.#network))
    return this.addQueuesAtRisk({ ...verdict, queues })
  }

  /**
   * If a node is too old, shows a queue as partitioned if any lookup so far has found it so. The
   * latest result may be wrong, because an old leader reports a partitioned queue as an ordinary one.
   */
  addQueuesAtRisk(verdict: Verdict): Verdict {
    if (verdict.outcome !== 'failed' || findOldNodes(verdict).length === 0) return verdict
    const queues = new Map(verdict.queues.map((queue) => [queue.name, queue]))
    for (const [name, queue] of this.#partitioned) queues.set(name, queue)
    return { ...verdict, queues: [...queues.values()] }
  }

  /** Remembers the partitioned queues, and merges all nodes' answers into one result per queue. */
  #record(answers: LookupResult[]): LookupResult[] {
    for (const answer of answers)
      if (answer.state === 'partitioned') this.#partitioned.set(answer.name, answer)
    const unchecked = this.#inputs.queues.map((name) => ({ name, state: 'not-queried' as const }))
    return mergeAnswers([...unchecked, ...answers])
  }
}

// Every ready node is queried, because without `--raftSqsMap` only the leader answers.

/** Looks up `queues`, and retries through a leader election. Returns every answer. */
async function lookUpWithRetries(
  evaluation: Evaluation,
  inputs: Inputs,
  network: Network,
): Promise<LookupResult[]> {
  const rounds: LookupResult[][] = []
  let merged: LookupResult[] = []

  // Each node is retried on its own, so that one that hangs doesn't use up the others' time.
  async function query(node: ClusterNode): Promise<void> {
    let endsAt: number | undefined
    for (let names = inputs.queues; names.length > 0; ) {
      const answers = await lookUpQueues(node, names, inputs, network)
      rounds.push(answers)
      merged = mergeAnswers([...merged, ...answers])

      // The time for retries starts after the first round, however long that took to fail.
      endsAt ??= performance.now() + ELECTION_GRACE_MS
      const findNext = () => findRetryable(merged, answers, evaluation)
      const hasProgressed = answers.some(({ state }) => state === 'partitioned')
      if (!hasProgressed && findNext().length > 0) await sleep(LOOKUP_INTERVAL_MS)
      // Another node may have answered during the pause.
      names = performance.now() < endsAt ? findNext() : []
    }
  }
  await Promise.all(evaluation.nodes.filter(isReady).map(query))
  return rounds.flat()
}

/** Looks up `queues` within one `timeout` in total. Returns every answer. */
async function lookUpOnce(
  evaluation: Evaluation,
  inputs: Inputs,
  network: Network,
): Promise<LookupResult[]> {
  // A node that lacks only another capability can still name the queues at risk.
  const nodes = evaluation.nodes.filter(
    (node) => isReady(node) || node.health.failure?.code === 'missing-capability',
  )
  const answers = await withDeadline(inputs.timeoutMs, (deadline) =>
    Promise.all(nodes.map((node) => lookUpQueues(node, inputs.queues, inputs, network, deadline))),
  )
  return answers.flat()
}
