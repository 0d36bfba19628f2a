import { expect, test } from 'vitest'
import { FAILURE_KINDS } from '../../src/failure-kinds.ts'
import { sortFailing } from '../../src/report/advice-order.ts'
import { REMEDIATIONS } from '../../src/report/messages/node-remediations.ts'

const CODES = Object.keys(REMEDIATIONS)
const codesOf = (kind) => CODES.filter((code) => FAILURE_KINDS[code] === kind)
const UPGRADES = ['too-old', 'too-old-image', 'missing-capability']

test.each([
  ['"restart nothing" comes before everything else', ['membership-mismatch'], CODES],
  [
    'nodes are brought back before any is upgraded',
    ['unhealthy', 'down-after-not-ready', ...codesOf('outage')],
    UPGRADES,
  ],
  ['"don\'t start it" comes before other outages', ['not-a-member'], codesOf('outage')],
  ['message loss comes before configuration', ['too-old'], codesOf('configuration')],
])('%s', (_, earlierCodes, laterCodes) => {
  for (const earlier of earlierCodes)
    for (const later of laterCodes) {
      const [first] = sortFailing([later, earlier].map((code) => ({ failure: { code } })))
      expect(first.failure.code, `before ${later}`).toBe(earlier)
    }
})
