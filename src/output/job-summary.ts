import { VERSION } from '../model.ts'
import type { Report, Row, Table, Timeline, Tone } from '../report/report.ts'
import { codeSpan, toNumberedList } from '../report/text/markdown.ts'
import { formatSeconds } from '../report/text/numbers.ts'

/** The icon for each tone. */
export const ICONS: Record<Tone, string> = { success: '✅', warning: '⚠️', failure: '❌' }

/** A longer table would push the advice off the first screen. */
const MAX_OPEN_ROWS = 10
const MAX_FAILING_ROWS = 5

/** Renders the job summary: the result, the evidence, what to do, and the run's circumstances. */
export function renderSummary(report: Report, date: Date): string {
  const { tone, headline, table, advice, closing, timeline } = report
  const { notes = [], warnings = [], inputWarnings = [], footer = [] } = report
  const isLong = table && table.rows.length > MAX_OPEN_ROWS && advice.length > 0
  const time = `${date.toISOString().slice(0, 16).replace('T', ' ')} UTC`
  const blocks = [
    `## ${ICONS[tone]} ${headline}`,
    ...warnings.map((text) => (tone === 'warning' ? text : `${ICONS.warning} ${text}`)),
    ...notes,
    ...inputWarnings.map((line) => `${ICONS.warning} ${codeSpan(line)}`),
    table && (isLong ? renderFailingRows(table) : renderTable(table.rows)),
    advice.length > 0 && `### What to do${advice.length > 1 ? ', in this order' : ''}`,
    toNumberedList(advice),
    closing,
    isLong && collapse('Full table', renderTable(table.rows)),
    timeline && renderTimeline(timeline),
    `<sub>${[time, ...footer, `htfifo-gate ${VERSION}`].join(' · ')}</sub>`,
  ]
  return `${blocks.filter(Boolean).join('\n\n')}\n`
}

function renderFailingRows({ failingRows }: Table): string {
  if (failingRows.length === 0) return ''
  const hiddenCount = failingRows.length - MAX_FAILING_ROWS
  const table = renderTable(failingRows.slice(0, MAX_FAILING_ROWS))
  return hiddenCount > 0 ? `${table}\n\nAnd ${hiddenCount} more in the full table below.` : table
}

function renderTable(rows: Row[]): string {
  const header = Object.keys(rows[0]?.cells ?? {})
  const body = rows.map(({ tone, cells }) =>
    Object.values({ ...cells, Status: `${ICONS[tone]} ${cells.Status}` }),
  )
  return [header, header.map(() => '---'), ...body]
    .map((cells) => `| ${cells.map(escapeCell).join(' | ')} |`)
    .join('\n')
}

/** A backslash before a pipe could cancel the escape, so a space separates the two. */
const escapeCell = (cell: string): string => cell.replaceAll('\\|', '\\ |').replaceAll('|', '\\|')

const renderTimeline = ({ elapsedMs, entries }: Timeline): string =>
  collapse(`Waited ${formatSeconds(elapsedMs)}`, entries.map((entry) => `- ${entry}`).join('\n'))

const collapse = (title: string, content: string): string =>
  `<details><summary>${title}</summary>\n\n${content}\n\n</details>`
