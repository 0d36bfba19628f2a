import { expect, test } from 'vitest'
import { FAILURE_KINDS } from '../../src/failure-kinds.ts'
import { sortFailing } from '../../src/report/advice-order.ts'
import { REMEDIATIONS } from '../../src/report/messages/node-remediations.ts'

const CODES = Object.keys(REMEDIATIONS)
const codesOf = (kind) => CODES.filter((code) => FAILURE_KINDS[code] === kind)
const OLD = ['too-old', 'too-old-image']

test.each([
  ['old nodes come first', OLD, CODES.filter((code) => !OLD.includes(code))],
  [
    '"restart nothing" comes before any outage',
    ['membership-mismatch'],
    ['unhealthy', 'down-after-not-ready', ...codesOf('outage')],
  ],
  ['"don\'t start it" comes before other outages', ['not-a-member'], codesOf('outage')],
  ['outages come before configuration', codesOf('outage'), codesOf('configuration')],
])('%s', (_, earlierCodes, laterCodes) => {
  for (const earlier of earlierCodes)
    for (const later of laterCodes) {
      const [first] = sortFailing([later, earlier].map((code) => ({ failure: { code } })))
      expect(first.failure.code, `before ${later}`).toBe(earlier)
    }
})
