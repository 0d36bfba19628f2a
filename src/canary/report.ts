import type { Verdict } from '../model.ts'
import { describeRetry } from '../report/report.ts'
import { showResult } from '../report/summary.ts'
import { quote, toTable } from '../report/text.ts'
import { explainFailure } from './advice.ts'
import type { Failure } from './failures.ts'
import type { CanaryInputs } from './inputs.ts'

/** A step of the canary, and what came of it. */
export interface Step {
  /** Reads well after "Could not", such as "create the queue". */
  name: string
  /** What it showed, or what went wrong, in Markdown. */
  result: string
  /** Why it failed. Missing if it succeeded. */
  failure?: Failure
}

/** All that came of a run. */
export interface Outcome {
  steps: Step[]
  /** What is known of the canary's queue at the end. */
  queueIs: 'not created' | 'deleted' | 'perhaps there'
}

/** The cluster is proven if no step failed. */
export const isProven = ({ steps }: Outcome): boolean => steps.every(({ failure }) => !failure)

/** What people read of a step in the log and in the table. */
export const toRow = ({ name, result, failure }: Step): [string, string] => [
  `${failure ? '❌' : '✅'} ${name.charAt(0).toUpperCase()}${name.slice(1)}`,
  result,
]

/** Shows people whether the cluster is proven, and on what that rests, or else what to do. */
export function reportOutcome(outcome: Outcome, gate: Verdict, inputs: CanaryInputs): void {
  const table = toTable(['Step', 'Result'], outcome.steps.map(toRow))
  if (isProven(outcome)) {
    const headline = 'Proven: this cluster serves partitioned FIFO queues'
    showResult({ mark: '✅', headline, note: describeConditions(gate, inputs), table })
  } else {
    const headline = 'Not proven: this cluster may not serve partitioned FIFO queues'
    showResult({ mark: '❌', headline, advice: advise(outcome, inputs), table })
  }
}

/** Says what has to be true for the queues of the user to work, too. */
function describeConditions({ discovery }: Verdict, { queue }: CanaryInputs): string {
  const sameMap = `If your nodes have the \`--sqsFifoPartitionMap\` flag, this holds for your own queues as long as the flag is the same on every node, and puts them on the same Raft groups as ${quote(queue)}.`
  const wholeList =
    'Only the nodes in `peers` were asked: make sure that it lists the whole cluster.'
  return discovery !== 'members' ? `${sameMap} ${wholeList}` : sameMap
}

/** Says what to do about the first step that failed, and what is left in the cluster. */
function advise({ steps, queueIs }: Outcome, inputs: CanaryInputs): string {
  const rest = describeRest(queueIs, inputs.queue)
  // If the deletion fails as well, it probably has the same cause. Otherwise, the next run says more.
  const failed = steps.find(({ failure }) => failure)
  if (!failed?.failure) return rest
  const explanation = explainFailure(failed.name, failed.failure, inputs)
  return `${explanation}\n\n${rest} ${describeRetry()}`.trim()
}

/** Says whether anything is left in the cluster. */
export function describeRest(queueIs: Outcome['queueIs'], queue: string): string {
  switch (queueIs) {
    case 'not created':
      return 'The canary has not created a queue.'
    case 'deleted':
      return 'The canary has left no queue behind.'
    case 'perhaps there':
      return `The canary may have left its queue ${quote(queue)} behind. The next run deletes it first.`
  }
}
