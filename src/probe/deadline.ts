import type { Failure } from '../model.ts'

let pausedMs = 0

/** The probe clock, on which timeouts and latencies are measured. */
export const now = (): number => performance.now() - pausedMs

/** Pauses the probe clock while loading or initializing a module, so that no node is charged for it. */
export function withClockPaused<T>(load: () => T): T {
  const startedAt = performance.now()
  const result = load()
  pausedMs += performance.now() - startedAt
  return result
}

/** Calls back after a delay on the probe clock. Returns a function that cancels the timer. */
export function startTimer(delayMs: number, callback: () => void): () => void {
  const endsAt = now() + delayMs
  const check = () => {
    if (now() >= endsAt) callback()
    else timer = setTimeout(check, endsAt - now())
  }
  let timer = setTimeout(check, delayMs)
  return () => clearTimeout(timer)
}

/** A timeout, and the signal that aborts when it expires. */
export interface Deadline {
  timeoutMs: number
  signal: AbortSignal
}

/** Runs work with a deadline that starts now. The work must end when the signal aborts. */
export async function withDeadline<T>(
  timeoutMs: number,
  work: (deadline: Deadline) => Promise<T>,
): Promise<T> {
  const controller = new AbortController()
  const cancel = startTimer(timeoutMs, () => controller.abort())
  try {
    return await work({ timeoutMs, signal: controller.signal })
  } finally {
    cancel()
  }
}

/** Tells a connect timeout from a response timeout. */
export const toTimeoutFailure = (hasConnected: boolean, timeoutMs: number): Failure => ({
  code: hasConnected ? 'response-timeout' : 'connect-failed',
  timeoutMs,
})
