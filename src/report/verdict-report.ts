import type { Context, Verdict } from '../model.ts'
import { advise } from './advice-list.ts'
import { sortFailing } from './advice-order.ts'
import { summarize, writeHeadline } from './messages/headline.ts'
import { describeMembership, describeScope, warnAboutPeers } from './messages/membership.ts'
import { describeQueues, warnAboutQueues } from './messages/queue-states.ts'
import { CANCELED, CANCELED_AFTER_POLL, HOW_TO_RERUN } from './messages/run-errors.ts'
import { toRow } from './node-table.ts'
import type { Report, Timeline, Tone } from './report.ts'
import { formatDuration } from './text/numbers.ts'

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
    notes: [describeScope(verdict, context), describeQueues(verdict)].filter(Boolean),
    warnings: [...warnAboutPeers(verdict, context), ...warnAboutQueues(verdict, context)],
    table: {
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

/** Builds the report of a canceled run, from the last poll whose probes had finished. */
export function describeCancellation(
  lastPoll: Verdict | undefined,
  context: Context,
  timeline?: Timeline,
): Report {
  if (!lastPoll) return { ...CANCELED, inputWarnings: context.inputs.warnings }
  return {
    ...describeVerdict(lastPoll, context, timeline),
    headline: `${CANCELED.headline}. Last poll: ${summarize(lastPoll, context.inputs.capability)}`,
    closing: CANCELED_AFTER_POLL,
  }
}
