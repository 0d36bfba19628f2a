import { InputError, type Invocation, VERSION } from '../../model.ts'
import type { Report } from '../report.ts'
import { code } from '../text/markdown.ts'

/** GitHub reruns a job with its original workflow file, which surprises people. */
export const HOW_TO_RERUN =
  'After a fix, rerun this job. If you edited the workflow, start a new run instead, because a rerun uses the old file.'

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
