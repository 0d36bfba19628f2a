import { InputError } from '../inputs/reader.ts'
import type { Inputs } from '../model.ts'
import { isReady, type RequiredNode, type Verdict } from '../model.ts'
import { explainFailures, explainWarning, findWarning } from './advice.ts'
import { findState, writeHeadline } from './headline.ts'
import { isOnGitHub, log } from './log.ts'
import { nameNode } from './names.ts'
import { explainQueues } from './queue-messages.ts'
import { showResult } from './summary.ts'
import { quote, toList, toTable } from './text.ts'

/** Shows people what the gate found. */
export function reportVerdict(verdict: Verdict, inputs: Inputs): void {
  const { outcome, nodes } = verdict
  const warning = findWarning(verdict)
  const rows = nodes.map(describeState)
  for (const row of rows) log(row.join(': '))
  const headline = writeHeadline(verdict, inputs.capability)
  const table = toTable(['Node', 'State'], rows)
  if (outcome === 'passed') {
    const note = warning ? explainWarning(warning) : ''
    showResult({ mark: '✅', headline, note, table })
  } else if (verdict.outcome === 'passed-with-warning') {
    const passed = `${headline}. Passed, because the queues exist already`
    showResult({ mark: '⚠️', headline: passed, advice: advise(verdict, inputs), table })
  } else {
    const advice = `${advise(verdict, inputs)}\n\n${describeRetry()}`.trim()
    showResult({ mark: '❌', headline, advice, table })
  }
}

/** Logs progress once a minute, because some CI systems kill a silent step. */
export function startProgress(inputs: Inputs): (verdict: Verdict, remainingMs: number) => void {
  let nextLogAt = 0
  return (verdict, remainingMs) => {
    if (performance.now() < nextLogAt) return
    reportProgress(verdict, inputs, remainingMs, nextLogAt === 0)
    nextLogAt = performance.now() + 60_000
  }
}

/** Tells people which nodes the gate still waits for and, the first time, what to do. */
export function reportProgress(
  verdict: Verdict,
  inputs: Inputs,
  leftMs: number,
  isFirst: boolean,
): void {
  for (const node of verdict.nodes) if (node.failure) log(describeState(node).join(': '))
  if (isFirst) log(advise(verdict, inputs))
  const leftSeconds = Math.ceil(leftMs / 1_000)
  log(`${writeHeadline(verdict, inputs.capability)}. Trying again for ${leftSeconds} s.`)
}

/** Says what was seen, and what to do first. */
function advise(verdict: Verdict, inputs: Inputs): string {
  const { nodes, clusterFailure, queues } = verdict
  const warning = findWarning(verdict)
  const items = explainFailures(nodes, inputs)
  if (warning && clusterFailure) items.push(explainWarning(warning))
  const text = toList(items)
  if (queues.length === 0) return text
  const cause = explainQueues(queues)
  // If the step passes, people first want to know why.
  return verdict.outcome === 'passed-with-warning' ? `${cause}\n\n${text}` : `${text}\n\n${cause}`
}

/** Says how to try again after the first steps. A rerun on GitHub uses the old workflow file. */
export const describeRetry = (): string =>
  isOnGitHub()
    ? 'After a change on the nodes, rerun this job, or queue the pull request again. After a change in the workflow, start a new run.'
    : ''

/** Shows people what was wrong with the inputs, or why the check failed unexpectedly. */
export function reportProblems(error: Error): void {
  const isInput = error instanceof InputError
  const next = isInput
    ? 'Correct the workflow, and start a new run: a rerun uses the old file.'
    : 'This is a fault of the check, and not of your nodes. Please report it.'
  showResult({
    mark: '❌',
    headline: isInput ? 'The nodes were not asked: wrong input' : 'The check failed',
    advice: [...error.message.split('\n').map(quote), next].join('\n\n'),
  })
}

/** Names a node, and says in a few words how it is. */
function describeState(node: RequiredNode): [string, string] {
  const mark = node.failure ? (isReady(node) ? '⚠️' : '❌') : '✅'
  return [`${mark} ${nameNode(node)}`, findState(node)]
}
