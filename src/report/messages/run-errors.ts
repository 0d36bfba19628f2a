import { InputError, type Invocation, OutputError, VERSION } from '../../model.ts'
import type { Report } from '../report.ts'
import { codeSpan } from '../text/markdown.ts'

/** GitHub reruns a job with its original workflow file, which surprises people. */
export const HOW_TO_RERUN =
  'After a fix, rerun this job. If you edited the workflow, start a new run instead, because a rerun uses the old file.'

/** Ends an annotation that is too long. */
export const TRUNCATION_NOTICE =
  'This is only the start. The log and the job summary have the rest.'

/** The report of a run that was canceled before it had anything to show. */
export const CANCELED: Report = {
  tone: 'failure',
  headline: 'Failed: the run was canceled',
  advice: ['No poll had finished, so there is no result to show.'],
}

/** Closes the report of a run that was canceled with a poll to show. */
export const CANCELED_AFTER_POLL = 'The run was canceled, so it fails whatever the nodes answered.'

/** Builds the report of an error that ended the run. */
export function describeError(error: unknown, { isCli }: Invocation): Report {
  if (error instanceof InputError)
    return {
      tone: 'failure',
      headline: 'Failed: invalid input, so no node was probed',
      advice: error.errors.map((line) => codeSpan(line)),
      closing: isCli ? 'Run `htfifo-gate --help` for usage.' : HOW_TO_RERUN,
    }
  if (error instanceof OutputError)
    return {
      tone: 'failure',
      headline: 'Failed: could not write the step outputs',
      advice: [
        `Writing to \`GITHUB_OUTPUT\` failed: ${codeSpan(error.message, 300)}. If this job runs in a container, its user must be able to write the runner's files, so set \`--user\` in the container's \`options\` to the runner's UID.`,
      ],
    }
  return {
    tone: 'failure',
    headline: 'Failed: htfifo-gate crashed',
    advice: [
      `${codeSpan(`${error}`, 300)} is a bug in htfifo-gate ${VERSION}, and says nothing about your nodes. Please report it, with the stack trace from the log.`,
    ],
  }
}
