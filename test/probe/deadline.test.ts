import { expect, test, vi } from 'vitest'
import { startTimer, withClockPaused } from '../../src/probe/deadline.ts'

test('loading a module does not count against a timeout', ({ onTestFinished }) => {
  vi.useFakeTimers({ toFake: ['performance', 'setTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const expire = vi.fn()
  startTimer(100, expire)
  const startedAt = performance.now()
  // The load blocks the process for 30 ms.
  vi.spyOn(performance, 'now')
    .mockReturnValueOnce(startedAt)
    .mockReturnValueOnce(startedAt + 30)
  withClockPaused(() => undefined)

  vi.advanceTimersByTime(125)
  expect(expire).not.toHaveBeenCalled()
  vi.advanceTimersByTime(10)
  expect(expire).toHaveBeenCalledOnce()
})
