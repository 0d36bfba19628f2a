import { setTimeout as sleep } from 'node:timers/promises'
import {
  type ClusterNode,
  type Evaluation,
  type Inputs,
  isDefinite,
  isReady,
  type LookupResult,
  type Verdict,
} from './model.ts'
import { findRetryable, mergeAnswers } from './policy/queue-answers.ts'
import { addQueueStates, NO_LOOKUPS, recordLookup } from './policy/queue-history.ts'
import { isExcusable } from './policy/verdict.ts'
import { withDeadline } from './probe/deadline.ts'
import type { Network } from './probe/http.ts'
import { lookUpQueues } from './probe/queue-lookup.ts'

/** A leader election takes about 3 s, during which every queue lookup fails. */
const ELECTION_GRACE_MS = 5_000
const LOOKUP_INTERVAL_MS = 250

/** Decides when to look up `queues` during a run. Only what `confirm` returns can affect a verdict. */
export class QueueCheck {
  readonly #inputs: Inputs
  readonly #network: Network
  #history = NO_LOOKUPS

  constructor(inputs: Inputs, network: Network) {
    this.#inputs = inputs
    this.#network = network
  }

  /** Returns fresh answers if the verdict depends on them, and otherwise none. */
  async confirm(evaluation: Evaluation): Promise<LookupResult[]> {
    if (!isExcusable(evaluation)) return []
    this.#record(await lookUpWithRetries(evaluation, this.#inputs, this.#network))
    return this.#history.latest
  }

  /** Adds fresh answers to the final verdict, for the report. */
  async show(verdict: Verdict): Promise<Verdict> {
    if (!isExcusable(verdict)) await this.#preview(verdict, this.#inputs.timeoutMs)
    return addQueueStates(verdict, this.#history)
  }

  /** Adds the latest answers to an interim verdict. Looks them up only if there are none yet. */
  async showWhileWaiting(verdict: Verdict, leftMs: number): Promise<Verdict> {
    const hasAnswers = this.#history.latest.some(({ state }) => state !== 'not-queried')
    if (!isExcusable(verdict) && !hasAnswers)
      await this.#preview(verdict, Math.min(this.#inputs.timeoutMs, leftMs))
    return addQueueStates(verdict, this.#history)
  }

  /** Returns what a run shows if it is canceled before this poll's lookup ends. */
  showUndecided(evaluation: Evaluation): Verdict {
    const poll = addQueueStates({ ...evaluation, outcome: 'failed', queues: [] }, this.#history)
    // The reason why an earlier lookup failed may no longer apply.
    return { ...evaluation, outcome: 'failed', queues: poll.queues.filter(isDefinite) }
  }

  async #preview(evaluation: Evaluation, timeoutMs: number): Promise<void> {
    this.#record(await lookUpOnce(evaluation, { ...this.#inputs, timeoutMs }, this.#network))
  }

  #record(answers: LookupResult[]): void {
    this.#history = recordLookup(this.#history, this.#inputs.queues, answers)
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

      // Only a failure leads to a second round, so the window starts at the node's first one.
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
