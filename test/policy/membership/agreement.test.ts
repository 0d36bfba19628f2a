import { expect, test } from 'vitest'
import { listed, membersAt, OLD, verdictOf } from '../../builders/nodes.ts'

const BOTH = membersAt('kv1', 'kv2')

test.each([
  ['reports all members', { members: BOTH }, 'none', 'none'],
  ['reports no members', {}, 'raft-unavailable', 'none'],
  ['omits itself', { members: membersAt('kv1') }, 'membership-mismatch', 'none'],
  [
    'was rebuilt alone',
    { members: membersAt('n2@kv2') },
    'membership-mismatch',
    'membership-mismatch',
  ],
  ['is too old', OLD, 'too-old', 'too-old'],
  [
    'is too old and was rebuilt alone',
    { ...OLD, members: membersAt('n2@kv2') },
    'membership-mismatch',
    'membership-mismatch',
  ],
  ['reads a wildcard address as its own', { members: membersAt('kv2', 'kv2') }, 'none', 'none'],
])(
  'if a node %s, its failure is $2 in strict mode, and otherwise $3',
  (_, changes, strictCode, bestEffortCode) => {
    const nodes = [listed('kv1', { members: BOTH }), listed('kv2', changes)]
    const codes = (mode) =>
      verdictOf(nodes, { mode }).nodes.map(({ failure }) => failure?.code ?? 'none')
    expect(codes('strict')).toEqual(['none', strictCode])
    expect(codes('best-effort')).toEqual(['none', bestEffortCode])
  },
)

test('two single-node clusters with the same Raft ID are not mistaken for a rebuilt node', () => {
  const nodes = ['kv1', 'kv2'].map((host) => listed(host, { members: membersAt(host) }))
  expect(verdictOf(nodes).outcome).toBe('passed')
})

test('a mismatch keeps the failure that it outranks', () => {
  const nodes = [
    listed('kv1', { members: BOTH }),
    listed('kv2', { ...OLD, members: membersAt('n2@kv2') }),
  ]
  expect(verdictOf(nodes).nodes[1].failure.cause.code).toBe('too-old')
})
