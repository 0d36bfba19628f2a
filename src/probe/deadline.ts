import { ProbeError } from './errors.ts'

/** How long something may take, and the signal that ends it after that. */
export interface Deadline {
  timeoutMs: number
  signal: AbortSignal
}

/** Begins a time limit now. */
export function startDeadline(timeoutMs: number): Deadline {
  const end = new AbortController()
  setTimeout(() => end.abort(), timeoutMs).unref()
  return { timeoutMs, signal: end.signal }
}

/** Says what did not happen before the time was over. */
export const toTimeoutError = (isConnected: boolean, timeoutMs: number): ProbeError =>
  isConnected
    ? new ProbeError({ code: 'response-timeout', evidence: formatDuration(timeoutMs) })
    : new ProbeError({
        code: 'connect-failed',
        evidence: `no connection within ${formatDuration(timeoutMs)}`,
      })

/** Writes a time as people do: `3s` or `500ms`. */
export const formatDuration = (ms: number): string =>
  ms % 1_000 === 0 ? `${ms / 1_000}s` : `${ms}ms`
