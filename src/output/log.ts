import { styleText } from 'node:util'
import type { Table, Tone } from '../report/report.ts'
import { toLogLine, toPlainText } from '../report/text/markdown.ts'
import { wrap } from './wrap.ts'

const COLORS = { success: 'green', warning: 'yellow', failure: 'red' } as const
const CLEAR_LINE = '\r\x1b[K'

/** Writes plain text to a stream. No line can act as a CI command or a terminal escape. */
export class Log {
  readonly #stream: NodeJS.WriteStream
  readonly #keepBackticks: boolean
  #statusLine = ''

  constructor(stream: NodeJS.WriteStream, { keepBackticks = false } = {}) {
    this.#stream = stream
    this.#keepBackticks = keepBackticks
  }

  get #isTerminal(): boolean {
    return this.#stream.isTTY === true && process.env.TERM !== 'dumb'
  }

  /** Writes Markdown as plain text, wrapped if the stream is a terminal. */
  write(markdown: string, tone?: Tone): void {
    const text = toPlainText(markdown, { keepBackticks: this.#keepBackticks })
    const width = this.#isTerminal && this.#stream.columns
    this.writeVerbatim(width ? wrap(text, width) : text, tone)
  }

  /** Writes text that is not Markdown, in color if the stream is a terminal. */
  writeVerbatim(text: string, tone?: Tone): void {
    const lines = text.split('\n').map(toLogLine).join('\n')
    const color = tone && this.#isTerminal && !process.env.NO_COLOR && COLORS[tone]
    const styled = color ? styleText(color, lines, { validateStream: false }) : lines
    this.#stream.write(`${this.#statusLine && CLEAR_LINE}${styled}\n${this.#statusLine}`)
  }

  /** Writes a line to another stream, which may share the terminal with the status line. */
  writeTo(stream: NodeJS.WriteStream, line: string): void {
    if (this.#statusLine) this.#stream.write(CLEAR_LINE)
    stream.write(`${toLogLine(line)}\n`)
    if (this.#statusLine) this.#stream.write(this.#statusLine)
  }

  /** Writes a table with aligned columns, leaving out those that are empty. */
  writeTable({ rows }: Table): void {
    const header = Object.keys(rows[0]?.cells ?? {})
    const body = rows.map(({ cells }) => Object.values(cells).map((cell) => toPlainText(cell)))
    const widths = header.map((title, column) => {
      const width = Math.max(...body.map((cells) => cells[column]?.length ?? 0))
      return width && Math.max(width, title.length) + 2
    })
    const align = (cells: string[]) =>
      widths
        .map((width, column) => (width ? cells[column]?.padEnd(width) : ''))
        .join('')
        .trimEnd()

    this.writeVerbatim(align(header.map((title) => title.toUpperCase())))
    for (const [index, cells] of body.entries()) this.writeVerbatim(align(cells), rows[index]?.tone)
  }

  /** On a terminal, keeps one line below all other output until it is replaced or cleared. */
  setStatusLine(markdown: string): void {
    // Some CI systems allocate a terminal, but their logs can't rewrite a line.
    if (!this.#isTerminal || process.env.CI || !(markdown || this.#statusLine)) return
    // A line that wraps can't be erased.
    this.#statusLine = toLogLine(toPlainText(markdown)).slice(0, (this.#stream.columns || 80) - 1)
    this.#stream.write(CLEAR_LINE + this.#statusLine)
  }
}
