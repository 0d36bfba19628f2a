/** A timeout, and the signal that aborts when it expires. */
export interface Deadline {
  timeoutMs: number
  signal: AbortSignal
}

/** Runs work with a deadline that starts now, within an outer one. The work must end when the signal aborts. */
export async function withDeadline<T>(
  timeoutMs: number,
  work: (deadline: Deadline) => Promise<T>,
  outer?: Deadline,
): Promise<T> {
  // Not `AbortSignal.timeout`: inside `AbortSignal.any`, it never fires after a garbage collection
  // on Node.js 20.
  const controller = new AbortController()
  const timer = setTimeout(() => controller.abort(), timeoutMs)
  const signal = outer ? AbortSignal.any([outer.signal, controller.signal]) : controller.signal
  try {
    return await work({ timeoutMs, signal })
  } finally {
    clearTimeout(timer)
  }
}
