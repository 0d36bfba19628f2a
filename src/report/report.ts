import { InputError, type Invocation, type RequiredNode, VERSION, type Verdict } from '../model.ts'
import { advise, sortFailing } from './advice.ts'
import { describeMembership, describeScope } from './cluster-messages.ts'
import type { Context } from './context.ts'
import { detailOf, statusOf } from './failures.ts'
import { writeHeadline } from './headline.ts'
import { nameNode } from './names.ts'
import { warnAboutQueues } from './queue-messages.ts'
import { code, formatDuration } from './text.ts'

/** Selects an icon, a color and an annotation level. */
export type Tone = 'success' | 'warning' | 'failure'

/** Everything that a run tells people, independent of where it is shown. All text is Markdown. */
export interface Report {
  tone: Tone
  headline: string
  /** A neutral remark, directly under the headline. */
  note?: string
  /** Why the step passes although something is wrong. */
  warning?: string
  table?: Table
  /** What to do, in order. */
  advice: string[]
  /** Follows the advice. */
  closing?: string
  /** Remarks about valid but suspicious inputs. */
  inputWarnings?: string[]
  timeline?: Timeline | undefined
  /** The run's circumstances, for the footer. */
  footer?: string[]
}

/** A table whose second column is a status. */
export interface Table {
  header: string[]
  rows: Row[]
  /** The rows that need attention, most urgent first. */
  failingRows: Row[]
  /** Set if the rows went to the log as they happened. */
  isLogged?: true
}

/** A row, and the tone of its status. */
export interface Row {
  tone: Tone
  cells: string[]
}

/** The state changes during `wait`. */
export interface Timeline {
  elapsedMs: number
  entries: string[]
}

const TONES: Record<Verdict['outcome'], Tone> = {
  passed: 'success',
  'passed-with-warning': 'warning',
  failed: 'failure',
}

/** Builds the report of a finished poll. */
export function describeVerdict(verdict: Verdict, context: Context, timeline?: Timeline): Report {
  const { outcome, nodes } = verdict
  const { capability, timeoutMs, waitMs, warnings } = context.inputs
  const tone = TONES[outcome]
  return {
    tone,
    headline: writeHeadline(verdict, capability),
    note: describeScope(verdict, context),
    warning: outcome === 'passed-with-warning' ? warnAboutQueues(verdict, context) : '',
    table: {
      header: ['Node', 'Status', 'Capabilities', 'Latency', 'Detail'],
      rows: nodes.map((node) => toRow(node, tone)),
      failingRows: sortFailing(nodes).map((node) => toRow(node, tone)),
    },
    advice: advise(verdict, context),
    closing: outcome === 'failed' && !context.isCli ? HOW_TO_RERUN : '',
    inputWarnings: warnings,
    timeline,
    footer: [
      `timeout ${formatDuration(timeoutMs)}`,
      ...(waitMs > 0 ? [`wait ${formatDuration(waitMs)}`] : []),
      describeMembership(verdict),
    ],
  }
}

/** GitHub reruns a job with its original workflow file, which surprises people. */
export const HOW_TO_RERUN =
  'After a fix, rerun this job. If you edited the workflow, start a new run instead, because a rerun uses the old file.'

function toRow(node: RequiredNode, failureTone: Tone): Row {
  const { health, failure, latencyMs, isListed } = node
  const hasResponded = health.status !== 'timeout' && health.status !== 'unreachable'
  const hasList = hasResponded && health.status !== 'malformed' && health.status !== 'http-error'
  const capabilities =
    health.capabilities.length > 0 ? code(health.capabilities.join(', '), 50) : 'none'
  return {
    tone: failure ? failureTone : 'success',
    cells: [
      nameNode(node) + (isListed ? '' : ' (discovered)'),
      statusOf(node).label,
      hasList ? capabilities : '',
      hasResponded ? `${latencyMs} ms` : '',
      detailOf(node),
    ],
  }
}

/** Builds the report of invalid inputs or of a crash. */
export function describeError(error: unknown, { isCli }: Invocation): Report {
  if (error instanceof InputError)
    return {
      tone: 'failure',
      headline: 'Failed: invalid input, so no node was probed',
      advice: error.errors.map((line) => code(line)),
      closing: isCli ? 'Run `htfifo-gate --help` for usage.' : HOW_TO_RERUN,
    }
  return {
    tone: 'failure',
    headline: 'Failed: htfifo-gate crashed',
    advice: [
      `${code(`${error}`, 300)} is a bug in htfifo-gate ${VERSION}, and says nothing about your nodes. Please report it, with the stack trace from the log.`,
    ],
  }
}
