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

const at = (address, changes) => listed(address, { resolvedAddress: '10.0.0.2', ...changes })

test('two names for one address count once, with a warning that names both', () => {
  expect(check([listed('kv1'), at('kv2'), at('kv3')])).toMatchObject({
    outcome: 'passed',
    nodes: { length: 3 },
    headline: expect.stringContaining('2 of 2'),
    warnings: [expect.stringMatching(/may be missing.*kv2.*kv3.*10\.0\.0\.2/)],
  })
})

test.each([
  ['last', {}, DOWN],
  ['first', DOWN, {}],
])('a failing name is never merged away if it is listed %s', (_, second, third) => {
  expect(check([listed('kv1'), at('kv2', second), at('kv3', third)])).toMatchObject({
    outcome: 'failed',
    headline: expect.stringMatching(/1 of 2 .*1 down/),
  })
})

test.each([
  ['ready', {}],
  ['down', DOWN],
])('a lone node still fails the membership check if its second name is %s', (_, changes) => {
  expect(check([at('kv2'), at('kv3', changes)])).toMatchObject({
    outcome: 'failed',
    clusterFailure: { code: 'single-node' },
    warnings: { length: 1 },
  })
})

test.each([
  ['https://kv1:9324', 'https://kv2:9324'],
  ['http://lb:9324/kv1', 'http://lb:9324/kv2'],
  ['http://kv1', 'http://kv2'],
  ['kv1:9324', 'kv2:9325'],
])('%s and %s are separate nodes, even at one address', (...addresses) => {
  expect(check(addresses.map((address) => at(address)))).toMatchObject({
    headline: expect.stringContaining('2 of 2'),
    warnings: [],
  })
})

test('if every node is ready and the step fails, the headline has the cause and no count', () => {
  expect(check([listed('kv1')]).headline).toMatch(/^Failed: only one node\D+$/)
  expect(check([listed('kv1'), listed('kv2')], 'strict').headline).toMatch(
    /^Failed: \D+Raft port\D+$/,
  )
})

test('only a pass says that only the listed nodes were checked', () => {
  expect(check([listed('kv1'), listed('kv2')]).notes).toEqual([expect.stringMatching(/^Only/)])
  expect(check([listed('kv1'), listed('kv2', DOWN)]).notes).toEqual([])
})

test('`queues` excuses no outage if the list spans separate clusters, and the advice says why', () => {
  const [, nodes] = SEPARATE[1]
  const queues = [{ name: 'orders.fifo', state: 'partitioned' }]
  const verdict = verdictOf(nodes.with(3, listed('kv4', DOWN)), { queues })
  expect([verdict.outcome, ...describeVerdict(verdict, contextOf()).advice]).toEqual([
    'failed',
    expect.stringContaining('is down'),
    expect.stringMatching(/`queues` can't let a hotfix through.*separate clusters/),
  ])
})
