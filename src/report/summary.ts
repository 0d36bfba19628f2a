import { appendFileSync } from 'node:fs'
import * as core from '@actions/core'
import { isOnGitHub, log } from './log.ts'
import { toLine } from './text.ts'

/** What people learn from a run. All but the headline is Markdown. */
export interface Result {
  mark: '✅' | '⚠️' | '❌'
  headline: string
  /** What there is to do. It also becomes an annotation. */
  advice?: string
  /** What else is good to know. */
  note?: string
  /** Only the job summary shows it. The log has its rows already. */
  table?: string
}

/** Shows a result in the log, in an annotation if there is something to do, and in the job summary. */
export function showResult({ mark, headline, advice, note, table }: Result): void {
  log(headline) // Of an annotation, the log does not show the title.
  if (note) log(note)
  if (advice && isOnGitHub()) {
    const annotate = mark === '❌' ? core.error : core.warning
    annotate(advice.split('\n').map(toLine).join('\n'), { title: headline })
  } else if (advice) log(advice)

  // The toolkit's own way to write the summary is slow to load.
  const file = process.env.GITHUB_STEP_SUMMARY
  if (!file) return
  const parts = [`## ${mark} ${headline}`, advice, note, table].filter(Boolean)
  try {
    appendFileSync(file, `${parts.join('\n\n')}\n`)
  } catch (error) {
    log(`No job summary: ${(error as Error).message}`)
  }
}
