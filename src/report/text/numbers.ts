/** Formats a duration the way the inputs accept it: `500ms`, `3s` or `5m`. */
export function formatDuration(ms: number): string {
  if (ms % 1_000 !== 0) return `${ms}ms`
  return ms > 0 && ms % 60_000 === 0 ? `${ms / 60_000}m` : `${ms / 1_000}s`
}

/** Formats a measured time in whole seconds. */
export const formatSeconds = (ms: number): string => `${Math.round(ms / 1_000)} s`

/** Formats a whole number with thousands separators. */
export const formatCount = (count: number): string => count.toLocaleString('en-US')
