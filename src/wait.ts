import { setTimeout as sleep } from 'node:timers/promises'

const POLL_INTERVAL_MS = 1_000

/** The schedule of `wait`: a pause between polls, and a final poll that starts when it ends. */
export class Wait {
  readonly #endsAt: number
  #isFinalPoll = false

  constructor(waitMs: number) {
    this.#endsAt = performance.now() + waitMs
  }

  get leftMs(): number {
    return Math.max(0, this.#endsAt - performance.now())
  }

  /** Whether the current poll is the last one. */
  get isOver(): boolean {
    return this.#isFinalPoll || this.leftMs === 0
  }

  async untilNextPoll(): Promise<void> {
    // Decide this before the pause. If the timer fires early, the clock still shows time left.
    this.#isFinalPoll = this.leftMs <= POLL_INTERVAL_MS
    await sleep(Math.min(this.leftMs, POLL_INTERVAL_MS))
  }
}
