import { once } from 'node:events'
import { constants } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { InputError, type Invocation } from './model.ts'
import { Publisher } from './output/publisher.ts'
import type { Result } from './output/result.ts'
import { CANCELED } from './report/messages/run-errors.ts'

const CANCEL_SIGNALS = ['SIGINT', 'SIGTERM']

/** How long an interrupted run waits for a slow reader of its output. */
const FLUSH_TIMEOUT_MS = 1_000

/** What the stages of a run can use. */
export interface Run {
  publisher: Publisher
  /** Sets what to publish if a signal cancels the run. */
  onCancel(getResult: () => Result): void
  /** From now on, a signal or a crash only aborts the returned signal, so the stages can clean up. */
  deferInterruptions(): AbortSignal
}

/** Runs the stages, publishes exactly one result however they end, and ends the process. */
export async function runLifecycle(
  invocation: Invocation,
  stages: (run: Run) => Promise<Result>,
): Promise<never> {
  // Fail closed: a run exits 0 only after it has published a pass.
  process.exitCode = 1

  const publisher = new Publisher(invocation)
  const { signal, crashes } = watchInterruptions()
  const interrupted = once(signal, 'abort').then(() => undefined)
  let isDeferred = false
  let getCanceledResult = (): Result => ({ report: CANCELED })
  const run: Run = {
    publisher,
    onCancel(getResult) {
      getCanceledResult = getResult
    },
    deferInterruptions() {
      isDeferred = true
      return signal
    },
  }

  try {
    const running = stages(run)
    const finished = await Promise.race([
      running,
      interrupted.then(() => (isDeferred ? running : undefined)),
    ])
    if (crashes.length > 0) throw crashes[0]
    publisher.publish(finished ?? getCanceledResult())
    if (finished?.hasPassed) process.exitCode = 0
  } catch (error) {
    publisher.publishError(error)
    if (invocation.isCli && error instanceof InputError) process.exitCode = 2
  }

  await Promise.race([publisher.flush(), interrupted.then(() => sleep(FLUSH_TIMEOUT_MS))])
  const endsBySignal = !isDeferred && CANCEL_SIGNALS.includes(signal.reason)
  return endsBySignal ? exitBySignal(signal.reason) : process.exit()
}

/**
 * Returns a signal that aborts when the run is canceled, with the name of the process signal as its
 * reason, or when a callback throws. Neither ends the process, however often it happens.
 */
function watchInterruptions(): { signal: AbortSignal; crashes: unknown[] } {
  const controller = new AbortController()
  const crashes: unknown[] = []
  for (const name of CANCEL_SIGNALS) process.on(name, () => controller.abort(name))
  process.on('uncaughtException', (error) => {
    crashes.push(error)
    controller.abort()
  })
  return { signal: controller.signal, crashes }
}

function exitBySignal(signal: NodeJS.Signals): never {
  process.removeAllListeners(signal)
  process.kill(process.pid, signal)
  // PID 1, as in a container, ignores a signal for which it has no handler.
  return process.exit(128 + constants.signals[signal])
}
