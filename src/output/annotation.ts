import * as core from '@actions/core'
import type { Invocation } from '../model.ts'
import { TRUNCATION_NOTICE } from '../report/messages/run-errors.ts'
import type { Report } from '../report/report.ts'
import { toLogLine, toPlainText } from '../report/text/markdown.ts'

/** The runner cuts a longer annotation, in the log too. */
const MAX_LENGTH = 4_096

/** Annotates the step with a report's headline and a body. Returns whether all of the body fit. */
export function annotate({ tone, headline }: Report, body: string, { isCli }: Invocation): boolean {
  const text = toPlainText(body, { keepBackticks: !isCli }).split('\n').map(toLogLine).join('\n')
  const fits = text.length <= MAX_LENGTH
  const write = tone === 'failure' ? core.error : core.warning
  write(fits ? text : truncate(text), { title: toLogLine(toPlainText(headline)) })
  return fits
}

/** Cuts between items if it can, so that no step loses its safety condition or one of its branches. */
function truncate(text: string): string {
  const ending = `\n\n${TRUNCATION_NOTICE}`
  const start = text.slice(0, MAX_LENGTH - ending.length)
  const wholeItems = /^.*(?=\n[^ -])/s.exec(start)?.[0]
  return (wholeItems ?? start).trimEnd() + ending
}
