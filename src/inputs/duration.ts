import { expectMatch, InvalidValue, quote } from './reader.ts'

const UNIT_MS: Record<string, number> = {
  ns: 1e-6,
  us: 1e-3,
  µs: 1e-3,
  μs: 1e-3,
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
}

const NUMBER = String.raw`\d+(?:\.\d*)?|\.\d+`
const TERM = String.raw`(${NUMBER})\s*(${Object.keys(UNIT_MS).join('|')})\s*`

/** The longest delay that `setTimeout` accepts, about 24 days. */
const MAX_DURATION_MS = 2 ** 31 - 1

/** Parses a Go duration such as `1m30s` into whole milliseconds, ignoring case and spaces. */
export function parseDuration(text: string): number {
  if (new RegExp(`^(${NUMBER})$`).test(text)) {
    if (Number(text) === 0) return 0
    // Other actions read a bare number as seconds or as milliseconds, so don't guess.
    throw new InvalidValue(
      `found ${quote(text)} without a unit. Use ${text}s for seconds or ${text}ms for milliseconds`,
    )
  }
  expectMatch(text, new RegExp(`^\\+?(${TERM})+$`, 'i'), 'a duration such as 500ms, 3s or 1m30s')

  let totalMs = 0
  for (const [, amount, unit = ''] of text.toLowerCase().matchAll(new RegExp(TERM, 'g')))
    totalMs += Number(amount) * (UNIT_MS[unit] ?? 0)
  return Math.min(Math.round(totalMs), MAX_DURATION_MS)
}

/** Parses a duration of at least one millisecond. */
export function parseTimeout(text: string): number {
  const timeoutMs = parseDuration(text)
  if (timeoutMs > 0) return timeoutMs
  throw new InvalidValue(`found ${quote(text)}, expected at least 1ms`)
}
