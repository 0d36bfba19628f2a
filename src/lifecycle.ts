import { once } from 'node:events'
import { constants } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { InputError, type Invocation } from './model.ts'
import { Publisher } from './output/publisher.ts'
import type { Result } from './output/result.ts'
import { CANCELED } from './report/messages/run-errors.ts'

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
  const interruptions = watchInterruptions()
  let getCanceledResult = (): Result => ({ report: CANCELED })
  const run: Run = {
    publisher,
    onCancel(getResult) {
      getCanceledResult = getResult
    },
    deferInterruptions: interruptions.defer,
  }

  try {
    const finished = await Promise.race([stages(run), interruptions.first])
    if (interruptions.crash) throw interruptions.crash.error
    publisher.publish(finished ?? getCanceledResult())
    if (finished?.hasPassed) process.exitCode = 0
  } catch (error) {
    publisher.publishError(error)
    if (invocation.isCli && error instanceof InputError) process.exitCode = 2
  }

  await Promise.race([publisher.flush(), interruptions.first.then(() => sleep(FLUSH_TIMEOUT_MS))])
  return interruptions.signal ? exitBySignal(interruptions.signal) : process.exit()
}

/** What can end a run early: a signal, or an error thrown from a callback. */
interface Interruptions {
  /** Resolves at the first one that isn't deferred. */
  first: Promise<undefined>
  /** The signal that canceled the run, unless it was deferred. */
  signal?: NodeJS.Signals
  crash?: { error: unknown }
  defer(): AbortSignal
}

function watchInterruptions(): Interruptions {
  const immediate = new AbortController()
  let deferred: AbortController | undefined
  const interruptions: Interruptions = {
    first: once(immediate.signal, 'abort').then(() => undefined),
    defer() {
      deferred ??= new AbortController()
      return deferred.signal
    },
  }

  const interrupt = () => (deferred ?? immediate).abort()
  const cancel = (signal: NodeJS.Signals) => {
    if (!deferred) interruptions.signal ??= signal
    interrupt()
  }
  process.on('SIGINT', cancel).on('SIGTERM', cancel)
  process.on('uncaughtException', (error) => {
    interruptions.crash ??= { error }
    interrupt()
  })
  return interruptions
}

function exitBySignal(signal: NodeJS.Signals): never {
  process.removeAllListeners(signal)
  process.kill(process.pid, signal)
  // PID 1, as in a container, ignores a signal for which it has no handler.
  return process.exit(128 + constants.signals[signal])
}
