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
 * Returns a function that checks a property over seeded random cases, which are generated once.
 * The property calls `given(condition)` for its precondition, which one case in fifty must meet.
 */
export function forAll(arbitrary) {
  let cases = []
  return (property) => {
    function isChecked(value) {
      try {
        property(value, given)
        return true
      } catch (error) {
        if (error === SKIP) return false
        throw error
      }
    }
    if (cases.length === 0) cases = fc.sample(arbitrary, OPTIONS)
    let checked = []
    try {
      checked = cases.filter(isChecked)
    } catch (error) {
      // The same seed finds the counterexample again, and this time fast-check shrinks it.
      fc.assert(
        fc.property(arbitrary, (value) => void isChecked(value)),
        OPTIONS,
      )
      throw error
    }
    expect(checked.length, 'cases that meet the precondition').toBeGreaterThan(cases.length / 50)
  }
}
