/** Selects an icon, a color and an annotation level. */
export type Tone = 'success' | 'warning' | 'failure'

/** Everything that a run tells people, independent of where it is shown. All text is Markdown. */
export interface Report {
  tone: Tone
  headline: string
  /** Neutral remarks, directly under the headline. */
  notes?: string[]
  /** What is wrong, but doesn't fail the step. */
  warnings?: string[]
  table?: Table
  /** What to do, in order. */
  advice: string[]
  /** Follows the advice. */
  closing?: string
  /** Remarks about valid but suspicious inputs. */
  inputWarnings?: string[]
  timeline?: Timeline | undefined
  /** The run's circumstances, for the footer. */
  footer?: string[]
}

/** A table. Its rows all have the same columns. */
export interface Table {
  rows: Row[]
  /** The rows that need attention, most urgent first. */
  failingRows: Row[]
  /** Set if the rows went to the log as they happened. */
  isLogged?: true
}

/** A row, and the tone of its status. */
export interface Row {
  tone: Tone
  /** By column title, from left to right. */
  cells: { Status: string } & Record<string, string>
}

/** The state changes during `wait`. */
export interface Timeline {
  elapsedMs: number
  entries: string[]
}
