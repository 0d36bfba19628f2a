import { setTimeout as sleep } from 'node:timers/promises'
import { type Evaluation, type Inputs, isReady, type Queue } from './model.ts'
import { findRetryable, isTransient, mergeAnswers } from './policy/queues.ts'
import type { Network } from './probe/http.ts'
import { lookUpQueues } from './probe/queues.ts'

/** A leader election takes about 3 s, during which every queue lookup fails. */
const ELECTION_GRACE_MS = 5_000
const LOOKUP_INTERVAL_MS = 250

// Every ready node is queried, because without `--raftSqsMap` only the leader answers.

/** Looks up `queues` when the verdict depends on them, and retries through a leader election. */
export async function confirmQueues(
  evaluation: Evaluation,
  inputs: Inputs,
  network: Network,
): Promise<Queue[]> {
  const endsAt = performance.now() + ELECTION_GRACE_MS
  let queues = inputs.queues.map(toUnchecked)
  let names = inputs.queues
  let nodes = evaluation.nodes.filter(isReady)
  for (;;) {
    const answers = await Promise.all(
      nodes.map((node) => lookUpQueues(node, names, inputs, network)),
    )
    queues = mergeAnswers([...queues, ...answers.flat()])
    const retryable = findRetryable(queues, evaluation)
    nodes = nodes.filter((_, index) => answers[index]?.some(isTransient))
    if (retryable.length === 0 || nodes.length === 0 || performance.now() >= endsAt) return queues

    const hasProgressed = retryable.length < names.length
    if (!hasProgressed) await sleep(LOOKUP_INTERVAL_MS)
    names = retryable
  }
}

const toUnchecked = (name: string): Queue => ({ name, state: 'not-queried' })
