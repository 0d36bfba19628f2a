import { expect, test } from 'vitest'
import { describeVerdict } from '../../src/report/verdict-report.ts'
import { contextOf } from '../builders/inputs.ts'
import { DOWN, discovered, listed, membersAt, verdictOf } from '../builders/nodes.ts'

function check(nodes, mode) {
  const verdict = verdictOf(nodes, { mode })
  return { ...verdict, ...describeVerdict(verdict, contextOf()) }
}

/** Listed nodes kv1, kv2 and so on, which report the members at these hosts. */
const reportingEach = (...lists) =>
  lists.map((hosts, n) => listed(`kv${n + 1}`, { members: membersAt(...hosts) }))

const SEPARATE = [
  ['three nodes that were each bootstrapped alone', reportingEach(['kv1'], ['kv2'], ['kv3'])],
  [
    'two clusters with the same Raft IDs',
    reportingEach(['kv1', 'kv2'], ['kv1', 'kv2'], ['kv3', 'kv4'], ['kv3', 'kv4']),
  ],
]

test.each(SEPARATE)('%s pass with a warning, unverified', (_, nodes) => {
  const { outcome, warnings, footer } = check(nodes)
  expect([outcome, warnings]).toEqual(['passed', [expect.stringMatching(/separate clusters.*kv1/)]])
  expect(footer.join()).not.toContain('verified')
})

test.each(SEPARATE)('%s fail in strict mode', (_, nodes) => {
  expect(check(nodes, 'strict')).toMatchObject({
    outcome: 'failed',
    nodes: nodes.map(() => ({ failure: { code: 'membership-mismatch' } })),
    warnings: [],
  })
})

test.each([
  [
    'a membership change',
    reportingEach(['kv1', 'kv2'], ['kv1', 'kv2', 'kv3'], ['n2@kv2', 'n3@kv3']),
  ],
  ['an empty list', reportingEach(['kv1'], [])],
  ['a removed node', reportingEach(['kv1'], ['kv1'])],
  [
    'count-only discovery',
    [...reportingEach(['c1'], ['c2']), discovered('c1', DOWN), discovered('c2', DOWN)],
  ],
  [
    'two names for the same hosts',
    [
      listed('kv1', { resolvedAddress: '10.0.0.1', members: membersAt('kv1', 'kv2') }),
      listed('kv2', { resolvedAddress: '10.0.0.2', members: membersAt('10.0.0.1', '10.0.0.2') }),
      discovered('10.0.0.1'),
      discovered('10.0.0.2'),
    ],
  ],
])('%s is not taken for separate clusters', (_, nodes) => {
  expect(check(nodes)).toMatchObject({ outcome: 'passed', warnings: [] })
})
