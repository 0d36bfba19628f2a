import { expect, test } from 'vitest'
import { findRetryable, mergeAnswers } from '../../src/policy/queues.ts'
import { DOWN, listed, membersAt, verdictOf } from '../builders/nodes.ts'

test.each([
  ['missing', 'partitioned'],
  ['not-partitioned', 'partitioned'],
  ['partitioned', 'unauthorized'],
  ['partitioned', 'unavailable'],
  ['partitioned', 'unexpected-response'],
  ['partitioned', 'no-response'],
  ['unauthorized', 'unavailable'],
  ['unexpected-response', 'unavailable'],
  ['no-response', 'not-queried'],
])('%s outranks %s, in either order', (winner, loser) => {
  for (const states of [
    [winner, loser],
    [loser, winner],
  ])
    expect(
      mergeAnswers(
        states.map((state) => ({ name: 'a.fifo', state })),
        verdictOf([listed('kv1')]),
      ),
    ).toEqual([{ name: 'a.fifo', state: winner }])
})

test.each([
  [['partitioned', 'unavailable'], 2, 1, ['q1']],
  [['unavailable'], 3, 2, ['q0']],
  [['unavailable'], 2, 2, []],
  [['unavailable'], 1, 2, []],
  [['missing', 'unavailable'], 2, 1, []],
  [['not-partitioned', 'no-response'], 2, 1, []],
  [['unauthorized'], 2, 1, []],
  [['no-response'], 2, 1, ['q0']],
])('for queues that are %j, with %i nodes up and %i down, retry %j', (states, up, down, names) => {
  const nodes = Array.from({ length: up + down }, (_, n) => listed(`kv${n}`, n < up ? {} : DOWN))
  const queues = states.map((state, n) => ({ name: `q${n}`, state }))
  expect(findRetryable(queues, verdictOf(nodes))).toEqual(names)
})

test('a node whose Raft port still answers counts toward the quorum', () => {
  const nodes = [listed('kv1'), listed('kv2', { ...DOWN, members: membersAt('kv1', 'kv2') })]
  expect(findRetryable([{ name: 'q0', state: 'unavailable' }], verdictOf(nodes))).toEqual(['q0'])
})
