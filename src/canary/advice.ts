import { formatDuration } from '../probe/deadline.ts'
import { describeSetting, fill } from '../report/format.ts'
import { nameNode } from '../report/names.ts'
import { quote } from '../report/text.ts'
import { FAILURES, type Failure, type FailureEntry } from './failures.ts'
import type { CanaryInputs } from './inputs.ts'

/** Explains why a step failed, such as "create the queue", and says what to do first. */
export function explainFailure(name: string, failure: Failure, inputs: CanaryInputs): string {
  const { sign, first }: FailureEntry = FAILURES[failure.cause]
  const facts = collectFacts(failure, inputs)
  const text = `Could not ${name}: ${describeFailure(failure, inputs)}. ${fill(first, facts)}`
  // Words of elastickv that were recognized are not in the text yet.
  return sign ? `${text}\n\nThe answer to ${facts.call} was ${facts.evidence}.` : text
}

/** Says in half a sentence who failed, and what was seen. */
export function describeFailure(failure: Failure, inputs: CanaryInputs): string {
  const who = failure.node ? nameNode(failure.node) : 'the canary'
  return `${who} ${fill(FAILURES[failure.cause].seen, collectFacts(failure, inputs))}`
}

/** What the words about a failure may mention. */
const collectFacts = (
  { call = '', evidence }: Failure,
  { queue, partitions, timeoutMs }: CanaryInputs,
) => ({
  call: quote(call),
  evidence: quote(evidence),
  queue: quote(queue),
  partitions: `${partitions}`,
  longerTimeout: describeSetting('timeout', formatDuration(3 * timeoutMs)),
})
