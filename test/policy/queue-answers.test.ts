import { expect, test } from 'vitest'
import { findRetryable, mergeAnswers } from '../../src/policy/queue-answers.ts'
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
    expect(mergeAnswers(states.map((state) => ({ name: 'a.fifo', state })))).toEqual([
      { name: 'a.fifo', state: winner },
    ])
})

const PARTITIONED = { state: 'partitioned' }
const failed = (state, code) => ({ state, failure: { code } })
const NO_LEADER = failed('unavailable', 'server-error')
const FORBIDDEN = failed('unexpected-response', 'login-required')

/** Takes each queue's answers, and returns the queues to retry. */
function retry(answersByQueue, nodes) {
  const answers = answersByQueue.flatMap((some, n) =>
    some.map((one) => ({ name: `q${n}`, ...one })),
  )
  return findRetryable(mergeAnswers(answers), answers, verdictOf(nodes))
}

test.each([
  [[[PARTITIONED, NO_LEADER], [NO_LEADER]], ['q1']],
  [[[failed('no-response', 'response-timeout')]], ['q0']],
  [[[failed('no-response', 'connect-failed')]], ['q0']],
  [[[failed('no-response', 'reset')]], ['q0']],
  [[[failed('no-response', 'proxy-upstream-error')]], ['q0']],
  [[[FORBIDDEN, NO_LEADER]], ['q0']],
  [[[FORBIDDEN]], []],
  [[[failed('no-response', 'refused')]], []],
  [[[{ state: 'missing' }, NO_LEADER], [NO_LEADER]], []],
  [[[{ state: 'not-partitioned' }, NO_LEADER]], []],
  [[[failed('unauthorized', 'login-required'), NO_LEADER]], []],
])('after the answers %j, the queues to retry are %j', (answers, names) => {
  expect(retry(answers, [listed('kv1'), listed('kv2'), listed('kv3', DOWN)])).toEqual(names)
})

test.each([
  [3, 2, ['q0']],
  [2, 2, []],
  [1, 2, []],
])('with %i up and %i down, the queues to retry are %j', (up, down, names) => {
  const nodes = Array.from({ length: up + down }, (_, n) => listed(`kv${n}`, n < up ? {} : DOWN))
  expect(retry([[NO_LEADER]], nodes)).toEqual(names)
})

test('a node whose Raft port still answers counts toward the quorum', () => {
  const nodes = [listed('kv1'), listed('kv2', { ...DOWN, members: membersAt('kv1', 'kv2') })]
  expect(retry([[NO_LEADER]], nodes)).toEqual(['q0'])
})

test('an alias of the node that is down does not cost the majority', () => {
  const names = ['kv3', 'alias'].map((name) =>
    listed(name, { ...DOWN, resolvedAddress: '10.0.0.3' }),
  )
  expect(retry([[NO_LEADER]], [listed('kv1'), listed('kv2'), ...names])).toEqual(['q0'])
})
