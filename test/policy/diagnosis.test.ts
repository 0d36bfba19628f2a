import { expect, test } from 'vitest'
import type { NodeFailureCode, ProbeResult } from '../../src/model.ts'
import { FAILURE_KINDS } from '../../src/policy/failures.ts'
import { type Changes, found, listed, verdictOf } from '../builders/nodes.ts'

const troubled = (code: NodeFailureCode, changes: Changes = {}): Changes => ({
  health: { status: 'unreachable', failure: { code, evidence: '' } },
  ...changes,
})
const DOWN = troubled('refused')
const members = [{ id: 'n1', host: '10.0.0.1' }]
const named = (address: string, changes: Changes) => ({ ...listed(address, changes), name: 'kv3' })

/** The first node is in failure. */
test.each<[string, ProbeResult[], NodeFailureCode]>([
  ['an old node', [listed('10.0.0.2', troubled('too-old')), listed('10.0.0.1')], 'too-old'],
  ['an old node that is alone', [listed('10.0.0.1', troubled('too-old'))], 'too-old'],
  [
    'an old node that is alone on the runner',
    [listed('127.0.0.1', troubled('too-old'))],
    'too-old-image',
  ],
  [
    'an old node on the runner, with others',
    [listed('127.0.0.1', troubled('too-old')), listed('10.0.0.1')],
    'too-old',
  ],
  ['a name that nobody knows', [listed('kv1', troubled('dns-error'))], 'dns-error'],
  [
    'a name that only the cluster knows',
    [found('c2', troubled('dns-error')), listed('10.0.0.1')],
    'member-dns-error',
  ],
  [
    'a port that refuses, although Raft answers',
    [listed('10.0.0.1', troubled('refused', { members })), listed('10.0.0.1:1')],
    'sqs-port-closed',
  ],
  ['a tunnel that is not open', [named('127.0.0.1', DOWN)], 'tunnel-refused'],
  [
    'a tunnel to a port where nothing listens',
    [named('127.0.0.1', troubled('reset'))],
    'tunnel-reset',
  ],
  ['a node that hangs up', [named('10.0.0.1', troubled('reset'))], 'reset'],
  [
    'a node that hangs up, although Raft answers',
    [listed('10.0.0.1', troubled('reset', { members }))],
    'reset',
  ],
  ['one node that is down', [listed('10.0.0.1', DOWN), listed('10.0.0.2')], 'refused'],
  ['the only node, which is down', [listed('10.0.0.1', DOWN)], 'refused'],
  ['nodes that are all down', [listed('10.0.0.1', DOWN), listed('10.0.0.2', DOWN)], 'all-refused'],
])('%s', (_, asked, code) => {
  const { nodes } = verdictOf({ nodes: asked, members }, 'best-effort')
  const first = nodes.find(({ url }) => url === asked[0]?.url)
  expect(first?.failure?.code).toBe(code)
})

test('only these causes may be an outage, which `queues` excuses', () => {
  const causes = Object.entries(FAILURE_KINDS).filter(([, kind]) => kind === 'outage')
  expect(causes.map(([code]) => code).sort()).toEqual(
    [
      'all-refused',
      'reset',
      'response-timeout',
      'not-a-member',
      'connect-failed',
      'refused',
      'tunnel-reset',
      'tunnel-refused',
      'server-error',
    ].sort(),
  )
})

test('an old container that knows others is not the test of an image', () => {
  const members = ['c1', 'c2'].map((host, n) => ({ id: `n${n + 1}`, host }))
  const asked = [listed('127.0.0.1', troubled('too-old', { members }))]
  const { nodes } = verdictOf({ nodes: asked, members }, 'best-effort')
  expect(nodes[0]?.failure?.code).toBe('too-old')
})

test.each<[string, ProbeResult, NodeFailureCode]>([
  ['refuses', listed('10.0.0.2', DOWN), 'not-a-member'],
  ['hangs up', listed('10.0.0.2', troubled('reset')), 'not-a-member'],
  ['hangs', listed('10.0.0.2', troubled('response-timeout')), 'not-a-member'],
  ['is not reached', listed('10.0.0.2', troubled('connect-failed')), 'not-a-member'],
  ['answers', listed('10.0.0.2', troubled('too-old')), 'too-old'],
  [
    'has a certificate that nobody accepts',
    listed('10.0.0.2', troubled('bad-certificate')),
    'bad-certificate',
  ],
  ['is a front', listed('https://front', { ...DOWN, machine: '10.0.0.2' }), 'refused'],
  [
    'has a name that nobody could look up',
    listed('kv2', troubled('connect-failed')),
    'connect-failed',
  ],
])('a node that the cluster does not name, and that %s', (_, node, code) => {
  const causeWith = (other: ProbeResult) =>
    verdictOf({ nodes: [other, node], members }, 'best-effort').nodes[1]?.failure?.code
  expect(causeWith(listed('10.0.0.1'))).toBe(code)
  // Where the cluster names no other node of the list either, that says nothing about this one.
  expect(causeWith(listed('10.0.0.3'))).not.toBe('not-a-member')
})
