import type { ClusterNode, Inputs } from '../model.ts'

/** The gate's inputs, plus the canary's queue. */
export interface CanaryInputs extends Inputs {
  queue: string
  partitions: number
}

/** Every reason for which a step can fail. */
export type StepFailureCode =
  | 'no-leader'
  | 'leader-not-mapped'
  | 'peer-not-ready'
  | 'queue-not-mapped'
  | 'too-old'
  | 'unauthorized'
  | 'wrong-region'
  | 'clock-skew'
  | 'queue-changed'
  | 'receive-error'
  | 'wrong-messages'
  | 'foreign-queue'
  | 'timeout'
  | 'request-failed'
  | 'canceled'
  | 'other'

/** Why a step failed. */
export interface StepFailure {
  code: StepFailureCode
  /** Absent if no single node is responsible, as with a lost message. */
  node?: ClusterNode
  /** The SQS call, such as `CreateQueue`. Absent if none was sent. */
  call?: string
  /** What was observed, such as elastickv's error message. Untrusted text. */
  evidence?: string
  /** Set if the call timed out. */
  timeoutMs?: number
}

/** Ends the current step. */
export class StepError extends Error {
  readonly failure: StepFailure

  constructor(failure: StepFailure) {
    super(failure.evidence)
    this.failure = failure
  }
}

/** The steps, in order. */
export type StepName = 'cleanup' | 'create' | 'find' | 'send' | 'receive' | 'delete'

/** A finished step. */
export interface Step {
  name: StepName
  /** Absent if it succeeded. */
  failure?: StepFailure
}

/** The result of a run. */
export interface CanaryResult {
  steps: Step[]
  queue: 'not-created' | 'deleted' | 'may-remain'
  isCanceled: boolean
}

/** The cluster is proven if no step failed, and the run was not canceled. */
export const isProven = ({ steps, isCanceled }: CanaryResult): boolean =>
  !isCanceled && steps.every(({ failure }) => !failure)
