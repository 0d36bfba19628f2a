import { appendFileSync } from 'node:fs'
import * as core from '@actions/core'
import { InputError, type Invocation, OutputError, type RequestTrace } from '../model.ts'
import { describeRequest } from '../report/messages/debug.ts'
import { describeError } from '../report/messages/run-errors.ts'
import type { Report } from '../report/report.ts'
import { toLogLine, toNumberedList } from '../report/text/markdown.ts'
import { annotate } from './annotation.ts'
import { renderSummary } from './job-summary.ts'
import { toJsonDocument } from './json.ts'
import { Log } from './log.ts'
import type { Result } from './result.ts'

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
    // A reader may close its pipe early, as `head` does. That must not change the result.
    process.stderr.on('error', () => undefined)
    process.stdout.on('error', ({ code, message }: NodeJS.ErrnoException) => {
      if (code !== 'EPIPE' && code !== 'ECONNRESET')
        process.stderr.write(`Could not write to stdout: ${message}\n`)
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
    try {
      // The toolkit doesn't create the file, and calls one that it may not access "missing".
      appendFileSync(file, '')
      core.setOutput(name, value)
    } catch (error) {
      throw new OutputError((error as Error).message)
    }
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

  /** Writes a result everywhere. If this throws, neither the summary nor an output claims a pass. */
  publish(result: Result): void {
    this.#publish(result, () => {
      // With `--json`, the document replaces the log.
      if (!this.#invocation.isJson) this.#writeLog(result.report, this.log)
    })
  }

  /** Publishes an error that ended the run, and the stack trace of a crash. The CLI uses stderr. */
  publishError(error: unknown): void {
    this.log.setStatusLine('')
    const log = this.#invocation.isCli ? new Log(process.stderr) : this.log
    const isExpected = error instanceof InputError || error instanceof OutputError
    if (error instanceof Error && !isExpected) log.writeVerbatim(`${error.stack}`)
    const report = describeError(error, this.#invocation)
    this.#publish({ report }, () => this.#writeLog(report, log))
  }

  /** Resolves once the output has left the process. Exiting earlier would cut a pipe at 64 KiB. */
  async flush(): Promise<void> {
    for (const stream of [process.stdout, process.stderr])
      await new Promise((resolve) => stream.write('', resolve))
  }

  #publish(result: Result, writeLog: () => void): void {
    const { report, outputs = {}, successOutput, toJson = () => toJsonDocument(report) } = result
    const summary = renderSummary(report, new Date())
    for (const [name, value] of Object.entries(outputs)) this.setOutput(name, value)
    writeLog()
    if (this.#invocation.isJson) process.stdout.write(`${toJson()}\n`)
    if (successOutput) this.setOutput(successOutput, true)
    this.#writeSummary(summary)
  }

  /** Never throws, because the log has the same result. */
  #writeSummary(summary: string): void {
    // core.summary.write() is async, so a crash would lose the summary.
    const file = process.env.GITHUB_STEP_SUMMARY
    try {
      if (file) appendFileSync(file, summary)
    } catch (error) {
      this.log.writeVerbatim(`Could not write the job summary: ${error}`)
    }
  }

  #writeLog(report: Report, log: Log): void {
    const { tone, headline, notes = [], warnings = [], table, advice, closing } = report
    if (table && !table.isLogged) {
      log.writeTable(table)
      log.write('')
    }
    log.write(headline, tone) // The log doesn't show an annotation's title.
    for (const note of notes) log.write(note)

    // What fails the step comes first.
    const steps = toNumberedList(advice)
    const paragraphs = tone === 'failure' ? [steps, ...warnings] : [...warnings, steps]
    const body = [...paragraphs, closing].filter(Boolean).join('\n\n')
    if (!body) return
    if (this.#canUseCommands) {
      const isComplete = annotate(report, body, this.#invocation)
      if (isComplete) return // The runner shows annotations in the log.
    }
    log.write(`\n${body}`)
  }
}
