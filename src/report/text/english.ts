/** Joins items as in "a, b and c", and counts those past the limit. */
export function joinItems(items: string[], limit = 5): string {
  const shown =
    items.length > limit ? [...items.slice(0, limit), `${items.length - limit} more`] : items
  return shown.length > 1 ? `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}` : shown.join('')
}

/** Lowercases the first letter, unless it starts an acronym. */
export const lowerFirst = (text: string): string =>
  text.replace(/^[A-Z](?![A-Z])/, (letter) => letter.toLowerCase())

/** Capitalizes the first letter. */
export const upperFirst = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

/** A status, inflected for each place where it appears. */
export interface Status {
  /** For tables and the log: "Too old". */
  label: string
  /** For the headline: "2 too old". */
  count: (count: number) => string
  /** To follow node names: "are too old". */
  predicate: (count: number) => string
}

/** Inflects a status that is an adjective, such as "Too old". */
export const adjective = (label: string): Status => ({
  label,
  count: (count) => `${count} ${lowerFirst(label)}`,
  predicate: (count) => `${count === 1 ? 'is' : 'are'} ${lowerFirst(label)}`,
})

/** Inflects a status that is a noun, such as "HTTP error". */
export const noun = (label: string, predicate: string): Status => ({
  label,
  count: (count) => `${count} ${lowerFirst(label)}${count === 1 ? '' : 's'}`,
  predicate: () => predicate,
})
