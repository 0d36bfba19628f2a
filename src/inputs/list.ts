import { InvalidValue, quote, type Warn } from './reader.ts'

/**
 * Splits a list that is separated by commas, semicolons, spaces or newlines, or written as a JSON
 * array or YAML-style lines. A visible gap is never ignored, because it is usually an unset variable.
 */
export function parseList(text: string, warn: Warn): string[] {
  // Checked first, so that no other error can echo a password.
  if (text.includes('@'))
    throw new InvalidValue('found an "@". URLs with a user name or password are not supported')
  if (text.includes('#'))
    throw new InvalidValue(
      'found a "#", but comments do not work inside the value. Move the comment above the input, or label nodes with name=, as in zone-a=kv01',
    )
  const lines = unquote(unwrapArray(text))
    .trim()
    .split(/\r*\n|\r/)
  return readItems(lines.flatMap(tokenize), warn)
}

const IPV6_ADDRESS = /^\[[\da-f]*:[\da-f]*:[\da-f:.]*\]/i

/** Turns `["a","b"]`, or a YAML flow sequence such as `[a, b]`, into a comma-separated list. */
function unwrapArray(text: string): string {
  if (!text.startsWith('[') || IPV6_ADDRESS.test(text)) return text
  if (!text.endsWith(']')) throw new InvalidValue('found an array that does not end with "]"')

  const items = parseJsonArray(text)
  const list = items ? items.map(formatJsonItem).join(',') : text.slice(1, -1)
  if (/(^|[\s,])null($|[\s,])/.test(list))
    throw new InvalidValue('found null in the array. Is a value unset?')
  return list
}

function parseJsonArray(text: string): unknown[] | undefined {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

function formatJsonItem(item: unknown): string {
  if (typeof item === 'string') return item.trim() || '""'
  if (typeof item === 'number' || item === null) return `${item}`
  throw new InvalidValue(`found ${quote(JSON.stringify(item))} in the array, expected a string`)
}

/** Removes quotes around items. Empty quotes become a gap between two commas. */
const unquote = (text: string): string =>
  text.replace(
    /(?<=^|[\s,;=])(["'])(.*?)\1(?=$|[\s,;=])/g,
    (_match, _quote, content: string) => content.trim() || ',,',
  )

const GAP = Symbol('a dash without an item')
const EMPTY_LINE = Symbol('an empty line')
type Token = string | typeof GAP | typeof EMPTY_LINE

const isSeparator = (token: Token | undefined): boolean => token === ',' || token === ';'
const isItem = (token: Token | undefined): token is string =>
  typeof token === 'string' && !isSeparator(token)

/** Splits a line into items and separators, and removes YAML's dashes. */
function tokenize(line: string): Token[] {
  const words: string[] = line.match(/[,;]|[^\s,;]+/g) ?? []
  if (words.length === 0) return [EMPTY_LINE]
  // YAML can fold a list into "- a - b". Without the first dash, it may be meant as a range.
  if (words[0] !== '-' && words.includes('-'))
    throw new InvalidValue('found a "-" between items. Ranges are not supported, so list each item')
  return words.flatMap((word, index): Token[] => {
    if (word !== '-') return [word]
    const next = words[index + 1]
    return isItem(next) && next !== '-' ? [] : [GAP]
  })
}

function readItems(tokens: Token[], warn: Warn): string[] {
  const items: string[] = []
  const describePlace = (index: number) => {
    const [before, after] = [items.at(-1), tokens.slice(index).find(isItem)]
    if (before && after) return `between ${quote(before)} and ${quote(after)}`
    return before ? `after ${quote(before)}` : after ? `before ${quote(after)}` : 'in the list'
  }

  let previous: Token | undefined
  let hasWarned = false
  for (const [index, token] of tokens.entries()) {
    if (token === EMPTY_LINE) {
      if (items.length > 0 && !hasWarned)
        warn(
          `found an empty line ${describePlace(index)}. If a variable is unset, an item is missing`,
        )
      hasWarned = true
      continue
    }
    if (token === GAP || (isSeparator(token) && !isItem(previous)))
      throw new InvalidValue(`found an empty item ${describePlace(index)}. Is a variable unset?`)
    if (isItem(token)) {
      items.push(token)
      hasWarned = false
    }
    previous = token
  }
  if (isSeparator(previous))
    throw new InvalidValue(
      `found an empty item ${describePlace(tokens.length)}. Either a variable is unset, or the list has a trailing separator to remove`,
    )
  return items
}

/** Rejects a list that is longer than the gate supports. */
export function expectAtMost(limit: number, items: string[], plural: string): void {
  if (items.length > limit)
    throw new InvalidValue(
      `found ${items.length.toLocaleString('en-US')} ${plural}, but the limit is ${limit.toLocaleString('en-US')}`,
    )
}

/** Rejects a repeated item, which may be a typo that hides another one. */
export function expectUnique(items: string[]): void {
  const seen = new Set<string>()
  for (const item of items) {
    if (seen.has(item)) throw new InvalidValue(`found ${quote(item)} twice. List each item once`)
    seen.add(item)
  }
}
