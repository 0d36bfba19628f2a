import type { Inputs, Verdict } from '../model.ts'
import type { Report } from '../report/report.ts'
import { toJsonDocument, toReportOutput } from './json.ts'

/** Everything that a run leaves behind. */
export interface Result {
  report: Report
  /** Whether the step passes. */
  hasPassed?: boolean
  /** The step outputs that hold evidence. */
  outputs?: Record<string, string>
  /** The step output that becomes `true`, after everything else that could fail. */
  successOutput?: string
  /** Returns what `--json` prints, if there is more to print than the report. */
  toJson?: () => string
}

/** The gate's result. Without a verdict, it was canceled during its first poll. */
export const toGateResult = (report: Report, inputs: Inputs, verdict?: Verdict): Result => ({
  report,
  hasPassed: verdict !== undefined && verdict.outcome !== 'failed',
  outputs: verdict ? { report: toReportOutput(verdict) } : {},
  ...(verdict?.outcome === 'passed' && { successOutput: 'all-advertise' }),
  toJson: () => toJsonDocument(report, verdict, inputs),
})
