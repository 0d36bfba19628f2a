import { renderSummary } from '../../src/output/job-summary.ts'
import { describeVerdict } from '../../src/report/verdict-report.ts'
import { contextOf } from '../builders/inputs.ts'
import { verdictOf } from '../builders/nodes.ts'
import { stabilizeVersion } from './format-run.ts'

/** The job summary of one poll, at a fixed time and version. */
export const summaryOf = (nodes, { values, ...options } = {}) =>
  stabilizeVersion(
    renderSummary(
      describeVerdict(verdictOf(nodes, options), contextOf(values)),
      new Date('2026-12-25T18:20Z'),
    ),
  )
