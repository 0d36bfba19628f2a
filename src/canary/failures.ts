import type { ClusterNode } from '../model.ts'

/** Why a step of the canary failed. */
export interface Failure {
  cause: Cause
  /** The node that was called. Missing if no single node is to blame, as when a message is lost. */
  node?: ClusterNode
  /** The call that failed, such as `CreateQueue`. Missing if none was sent. */
  call?: string
  /** What was seen, such as the words of elastickv. */
  evidence: string
}

export type Cause = keyof typeof FAILURES

/** An error that ends a step of the canary. */
export class StepError extends Error {
  failure: Failure

  constructor(failure: Failure) {
    super(failure.evidence)
    this.failure = failure
  }
}

/** A cause of failure: how it is recognized, and what people read of it. */
export interface FailureEntry {
  /** How the words of elastickv are recognized. They are long, so people read them at the end. */
  sign?: RegExp
  /** The only call in which these words mean this. */
  call?: string
  /** What was seen. Continues a sentence that begins with the node, or else with "the canary". */
  seen: string
  /** The first step. It is certain and harmless, or a line to paste. */
  first: string
  /** Set if the cluster may have done what was asked, or may still do it. */
  isUncertain?: true
}

const FAULT_OF_GROUPS =
  'Partitioned queues of your own may have the same fault right now: compare which Raft groups the `--sqsFifoPartitionMap` flag of the nodes gives to them. What to do next: {runbook}#a-queue-loses-or-repeats-messages'

/**
 * All causes for which a step can fail.
 *
 * `explain.ts` replaces each word in braces, such as {queue}, by what it knows of the run.
 */
export const FAILURES = {
  'no-leader': {
    sign: /no raft leader|leader proxy/,
    seen: 'did not reach the node that leads the cluster',
    first:
      'The cluster is probably electing a new leader. Wait a minute, and rerun this job. What to do next: {runbook}#elastickv-refuses-to-create-the-queue',
    isUncertain: true,
  },
  'unknown-leader': {
    sign: /leader address not found/,
    seen: 'does not find the node that leads the cluster in its `--raftSqsMap` flag',
    first:
      'Nothing can be sent or received through this node right now: let your services use another one. Then compare that flag on all nodes. What to do next: {runbook}#elastickv-refuses-to-create-the-queue',
  },
  'peer-not-ready': {
    sign: /every cluster peer/,
    seen: 'refused, because a node in its `--raftSqsMap` flag does not answer, or is too old',
    first:
      'Search the logs of all nodes for `htfifo capability gate rejected`. That line has the address of the node. What to do next: {runbook}#elastickv-refuses-to-create-the-queue',
  },
  'not-mapped': {
    sign: /every requested partition/,
    seen: 'refused, because the `--sqsFifoPartitionMap` flag of the node that leads the cluster lacks partitions of {queue}',
    first:
      'See whether that flag has an entry for {queue} on every node. If the number after its colon is not {partitions}, set the `partitions` input to that number. What to do next: {runbook}#elastickv-refuses-to-create-the-queue',
  },
  old: {
    sign: /data plane/,
    seen: 'refused in the words of an elastickv from before 5 May 2026, which loses the messages of partitioned queues',
    first:
      'If the cluster has no queue with a `PartitionCount` yet, upgrade one node at a time, and only while all other nodes are up. If it has one, or if you are not sure, first read {runbook}#a-node-is-too-old',
  },
  key: {
    sign: /access key|request signature/,
    seen: 'did not accept the access key',
    first:
      // biome-ignore lint/suspicious/noTemplateCurlyInString: People paste it into a workflow.
      'Store a key from the file of the `--sqsCredentialsFile` flag in two secrets of your repository, and pass them to the canary: `access-key-id: ${{ secrets.SQS_ACCESS_KEY_ID }}` and `secret-access-key: ${{ secrets.SQS_SECRET_ACCESS_KEY }}`.',
  },
  region: {
    sign: /region does not match/,
    seen: 'belongs to another region than the one in the `region` input',
    first: 'Set that input to the value of the `--sqsRegion` flag of the nodes.',
  },
  disturbed: {
    sign: /queue does not exist|queue already exists|receipt handle/,
    seen: 'has no {queue}, or a different one',
    first:
      'Another canary has probably used that queue at the same time. Add `concurrency: htfifo-canary` to the job, so that one waits for the other. If there was no other canary, check whether `peers` mixes two clusters.',
  },
  'receive-error': {
    sign: /internal error/,
    call: 'ReceiveMessage',
    seen: 'could not read the messages of {queue}',
    first: FAULT_OF_GROUPS,
  },
  'wrong-messages': {
    seen: 'did not get back what it had sent: {evidence}',
    first: FAULT_OF_GROUPS,
  },
  'foreign-queue': {
    seen: 'has a queue {queue} that no canary made',
    first:
      'The canary has not touched it. Set the `queue` input to a name that no queue has, such as `htfifo-canary-2.fifo`.',
  },
  late: {
    seen: 'did not answer {call} within {evidence}',
    first:
      'Read the log of elastickv on that machine. If the node is only slow or far away, give it more time: {longerTimeout}. What to do next: {runbook}#a-node-is-down',
    isUncertain: true,
  },
  unanswered: {
    seen: 'did not answer {call}: {evidence}',
    first:
      'Check whether elastickv is running on that machine, and read its log. What to do next: {runbook}#a-node-is-down',
    isUncertain: true,
  },
  cancelled: {
    seen: 'was cancelled',
    first: 'Rerun this job if you still want the result.',
    isUncertain: true,
  },
  other: {
    seen: 'failed with the error {evidence}',
    first: 'Rerun this job. If it fails again, read the log of the node that leads the cluster.',
  },
} satisfies Record<string, FailureEntry>

/** Finds out what elastickv means by its answer to a call. */
export function findCause(call: string, words: string): Cause {
  const causes = Object.entries<FailureEntry>(FAILURES) as [Cause, FailureEntry][]
  const known = causes.find(
    ([, failure]) => failure.sign?.test(words) && (failure.call ?? call) === call,
  )
  return known?.[0] ?? 'other'
}
