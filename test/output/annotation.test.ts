import { expect, test, vi } from 'vitest'
import { annotate } from '../../src/output/annotation.ts'

test('a long annotation keeps an item whole or not at all', ({ onTestFinished }) => {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
  onTestFinished(() => write.mockRestore())
  const body = `1. ${'a'.repeat(3_900)}\n2. Check.\n   - None: upgrade.\n   - Any: ${'b'.repeat(300)}`
  expect(annotate({ tone: 'failure', headline: 'Failed' }, body, { isCli: false })).toBe(false)
  expect(write.mock.lastCall[0]).toMatch(/a%0A%0AThis is only the start/)
})
