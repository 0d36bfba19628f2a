import { appendFileSync } from 'node:fs'
import * as core from '@actions/core'
import { InputError, type Invocation, type RequestTrace } from '../model.ts'
import { describeRequest } from '../report/messages/debug.ts'
import { describeError } from '../report/messages/run.ts'
import type { Report } from '../report/report.ts'
import { toLogLine, toNumberedList, toPlainText } from '../report/text/markdown.ts'
import { renderSummary } from './job-summary.ts'
import { Log } from './log.ts'

/** Everything a run writes: the log, annotations, step outputs and the job summary. */
export class Publisher {
  /** Goes to stderr with `--json`, which reserves stdout for the document. */
  readonly log: Log
  readonly #invocation: Invocation
  readonly #isOnGitHub = Boolean(process.env.GITHUB_OUTPUT)

  constructor(invocation: Invocation) {
    this.#invocation = invocation
    this.log = new Log(invocation.isJson ? process.stderr : process.stdout, {
      keepBackticks: !invocation.isCli,
    })
  }

  /** Workflow commands go to stdout, and only GitHub's runner understands them. */
  get #canUseCommands(): boolean {
    return this.#isOnGitHub && !this.#invocation.isJson
  }

  /** Sets a step output, if this is a step. Elsewhere, the toolkit would print it to stdout. */
  setOutput(name: string, value: string | boolean): void {
    const file = process.env.GITHUB_OUTPUT
    if (!file) return
    // The toolkit doesn't create the file, and calls one that it may not access "missing".
    appendFileSync(file, '')
    core.setOutput(name, value)
  }

  /** Masks an action's input. Never in the CLI: outside GitHub, the command would print the secret. */
  maskInput(name: string): void {
    const value = this.#isOnGitHub && !this.#invocation.isCli && core.getInput(name)
    if (value) core.setSecret(value)
  }

  /** Writes a request to the debug log, if that is enabled. */
  readonly trace = (request: RequestTrace): void => {
    if (!this.#invocation.isVerbose) return
    const line = describeRequest(request)
    if (this.#canUseCommands && !this.#invocation.isCli) core.debug(toLogLine(line))
    else this.log.writeTo(process.stderr, `debug: ${line}`)
  }

  /** Warns about inputs that are valid but suspicious. */
  warn(warnings: string[]): void {
    for (const warning of warnings) {
      if (this.#canUseCommands) core.warning(toLogLine(warning))
      else this.log.writeTo(process.stderr, `Warning: ${warning}`)
    }
  }

  /** Shows a report in the log, an annotation and the job summary. With `--json`, only in the summary. */
  publish(report: Report, log = this.#invocation.isJson ? undefined : this.log): void {
    if (log) this.#writeLog(report, log)
    // core.summary.write() is async, so a crash would lose the summary.
    const file = process.env.GITHUB_STEP_SUMMARY
    try {
      if (file) appendFileSync(file, renderSummary(report, new Date()))
    } catch (error) {
      this.log.writeVerbatim(`Could not write the job summary: ${error}`)
    }
  }

  /** Shows invalid inputs, or a crash with its stack trace. The CLI uses stderr. */
  publishError(error: unknown): Report {
    const log = this.#invocation.isCli ? new Log(process.stderr) : this.log
    if (error instanceof Error && !(error instanceof InputError))
      log.writeVerbatim(`${error.stack}`)
    const report = describeError(error, this.#invocation)
    this.publish(report, log)
    return report
  }

  #writeLog({ tone, headline, note, warning, table, advice, closing }: Report, log: Log): void {
    if (table && !table.isLogged) {
      log.writeTable(table)
      log.write('')
    }
    log.write(headline, tone) // The log doesn't show an annotation's title.
    if (note) log.write(note)

    const body = [warning, toNumberedList(advice), closing].filter(Boolean).join('\n\n')
    if (!body) return
    if (this.#canUseCommands) {
      const annotate = tone === 'failure' ? core.error : core.warning
      const message = toPlainText(body, { keepBackticks: !this.#invocation.isCli })
        .split('\n')
        .map(toLogLine)
        .join('\n')
      annotate(message, { title: toLogLine(toPlainText(headline)) })
    } else log.write(`\n${body}`)
  }
}
