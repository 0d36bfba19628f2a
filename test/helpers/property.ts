import fc from 'fast-check'
import { expect } from 'vitest'

/** Set FC_SEED to explore other cases, and FC_RUNS to try more of them. */
const { FC_SEED = 1, FC_RUNS = 1_000 } = process.env
const OPTIONS = { seed: Number(FC_SEED), numRuns: Number(FC_RUNS) }

const SKIP = Symbol('the precondition is not met')

function given(condition) {
  if (!condition) throw SKIP
}

/**
 * Returns a function that checks a property over seeded random cases, each of which is run once.
 * The property calls `given(condition)` for its precondition, which one case in fifty must meet.
 */
export function forAll(arbitrary, run = (value) => value) {
  const results = []
  return async (property) => {
    async function isChecked(result) {
      try {
        await property(result, given)
        return true
      } catch (error) {
        if (error === SKIP) return false
        throw error
      }
    }
    if (results.length === 0)
      for (const value of fc.sample(arbitrary, OPTIONS)) results.push(await run(value))
    let checked = 0
    try {
      for (const result of results) if (await isChecked(result)) checked++
    } catch (error) {
      // The same seed finds the counterexample again, and this time fast-check shrinks it.
      await fc.assert(
        fc.asyncProperty(arbitrary, async (value) => void (await isChecked(await run(value)))),
        OPTIONS,
      )
      throw error
    }
    expect(checked, 'cases that meet the precondition').toBeGreaterThan(results.length / 50)
  }
}
