import { syncBuiltinESMExports } from 'node:module'
import timers from 'node:timers/promises'
import { onTestFinished, vi } from 'vitest'

/** Until the test ends, time passes only when the gate pauses, at once, or the test advances it. */
export function useVirtualClock() {
  const clock = { now: 0 }
  const spies = [
    vi.spyOn(performance, 'now').mockImplementation(() => clock.now),
    vi.spyOn(timers, 'setTimeout').mockImplementation(async (ms) => {
      clock.now += ms
    }),
  ]
  syncBuiltinESMExports()
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore()
    syncBuiltinESMExports()
  })
  return clock
}
