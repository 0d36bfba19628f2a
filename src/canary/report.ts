import type { Verdict } from '../model.ts'
import { ICONS } from '../output/job-summary.ts'
import { summarize } from '../report/messages/headline.ts'
import { describeMembership, describeScope, warnAboutPeers } from '../report/messages/membership.ts'
import { CANCELED, HOW_TO_RERUN } from '../report/messages/run-errors.ts'
import type { Report, Row, Timeline, Tone } from '../report/report.ts'
import { upperFirst } from '../report/text/english.ts'
import { codeSpan } from '../report/text/markdown.ts'
import { nameNodes } from '../report/text/names.ts'
import { formatDuration } from '../report/text/numbers.ts'
import { type CanaryContext, describeStepFailure, STEP_REMEDIATIONS } from './failure-messages.ts'
import {
  type CanaryInputs,
  type CanaryResult,
  isProven,
  type Step,
  type StepName,
} from './model.ts'
import { createMessages } from './operations.ts'

/** Each reads well after "Could not". */
const STEP_TITLES: Record<StepName, string> = {
  cleanup: 'run the initial cleanup',
  create: 'create the queue',
  find: 'find the queue on every node',
  send: 'send messages',
  receive: 'receive messages',
  delete: 'delete the queue',
}

const toRow = (tone: Tone, title: string, detail: string): Row => ({
  tone,
  cells: { Step: title, Status: tone === 'success' ? 'Passed' : 'Failed', Detail: detail },
})

/** The first row: the gate that precedes the steps. */
export const toGateRow = (gate: Verdict, { capability }: CanaryInputs): Row =>
  toRow('success', 'Check the nodes', summarize(gate, capability))

/** A step's row in the table. */
export function toStepRow({ name, failure }: Step, gate: Verdict, inputs: CanaryInputs): Row {
  const title = upperFirst(STEP_TITLES[name])
  if (failure) return toRow('failure', title, describeStepFailure(failure, inputs))

  const queue = codeSpan(inputs.queue)
  const messageCount = createMessages(inputs.partitions).length
  const details: Record<StepName, string> = {
    cleanup: `No ${queue} remains`,
    create: `${queue} with ${inputs.partitions} partitions, through ${nameNodes(gate.nodes.slice(0, 1))}`,
    find: nameNodes(gate.nodes),
    send: `${messageCount} messages, each sent twice, rotating through the nodes`,
    receive: `${messageCount} messages, each exactly once and in group order`,
    delete: `No ${queue} remains`,
  }
  return toRow('success', title, details[name])
}

/** A row as a line of the log. */
export const toLogEntry = ({ tone, cells }: Row): string =>
  `${ICONS[tone]} ${cells.Step}: ${cells.Detail}`

/** Builds the report of a run that got past the gate. */
export function describeResult(
  result: CanaryResult,
  gate: Verdict,
  context: CanaryContext,
  timeline?: Timeline,
): Report {
  const { inputs } = context
  const rows = [
    toGateRow(gate, inputs),
    ...result.steps.map((step) => toStepRow(step, gate, inputs)),
  ]
  const common: Partial<Report> = {
    table: { rows, failingRows: [], isLogged: true },
    warnings: warnAboutPeers(gate, context),
    inputWarnings: inputs.warnings,
    timeline,
    footer: [`timeout ${formatDuration(inputs.timeoutMs)}`, describeMembership(gate)],
  }
  if (isProven(result)) {
    const condition = `If the nodes use \`--sqsFifoPartitionMap\`, this holds for your own queues only if the map is the same on every node and puts them on the same Raft groups as ${codeSpan(inputs.queue)}.`
    return {
      ...common,
      tone: 'success',
      headline: 'Passed: this cluster serves partitioned FIFO queues',
      notes: [`${describeScope(gate, context)} ${condition}`.trim()],
      advice: [],
    }
  }

  // Only the first failure gets advice. A deletion that also fails usually has the same cause.
  const first = result.steps.find(({ failure }) => failure)
  const failure = first?.failure ?? { code: 'canceled' }
  const advice = [
    `${describeStepFailure(failure, inputs)}. ${STEP_REMEDIATIONS[failure.code](context, first?.name)}`,
  ]
  const leftovers = describeLeftovers(result, inputs)
  if (result.isCanceled || !first) return { ...common, ...CANCELED, advice, closing: leftovers }
  return {
    ...common,
    tone: 'failure',
    headline: `Failed: the canary could not ${STEP_TITLES[first.name]}`,
    advice,
    closing: `${leftovers} ${HOW_TO_RERUN}`,
  }
}

const describeLeftovers = (result: CanaryResult, { queue }: CanaryInputs): string =>
  ({
    'not-created': 'The canary did not create a queue.',
    deleted: 'The canary left no queue behind.',
    'may-remain': `The canary may have left ${codeSpan(queue)} behind. The next run deletes it.`,
  })[result.queue]
