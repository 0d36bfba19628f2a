import { expect, test } from 'vitest'
import { isWorthRetrying } from '../../src/policy/verdict.ts'
import {
  DOWN,
  discovered,
  failing,
  LACKS_NEXT,
  listed,
  membersAt,
  OLD,
  reporting,
  UNHEALTHY,
  verdictAfter,
} from '../builders/nodes.ts'

/** The outcome of the last of several polls, in a release whose queues all exist. */
const outcomeAfter = (...polls) =>
  verdictAfter(polls, { queues: [{ name: 'orders.fifo', state: 'partitioned' }] }).outcome

const three = (second, third) => [listed('kv1'), listed('kv2', second), listed('kv3', third)]

test.each([
  ['was too old and is down', [three(OLD), three(DOWN)], 'failed'],
  ['was too old and stays down', [three(OLD), three(DOWN), three(DOWN)], 'failed'],
  ['was unhealthy and is down', [three(UNHEALTHY), three(DOWN)], 'failed'],
  ['was too old and is ready', [three(OLD), three(DOWN), three()], 'passed'],
  [
    'was too old, then ready, and is down',
    [three(OLD), three({}, OLD), three(DOWN)],
    'passed-with-warning',
  ],
  [
    'was unhealthy and is ready, while another is down',
    [three(UNHEALTHY, DOWN), three({}, DOWN)],
    'passed-with-warning',
  ],
  [
    'was too old and is down at a new address',
    [
      three({ ...OLD, resolvedAddress: '10.0.0.2' }),
      three({ ...DOWN, resolvedAddress: '10.0.0.7' }),
    ],
    'failed',
  ],
])('if a node %s, the outcome is $2', (_, polls, outcome) => {
  expect(outcomeAfter(...polls)).toBe(outcome)
})

test("a 502 from the runner's proxy is excused, unless the node was too old", () => {
  const proxy = 'http://proxy:3128'
  const poll = (changes) => three({ ...changes, proxy }, { proxy })
  const down = poll(failing('http-error', 'proxy-upstream-error', { statusCode: 502 }))
  expect(outcomeAfter(down)).toBe('passed-with-warning')
  expect(outcomeAfter(poll(OLD), down)).toBe('failed')
})

test('a member that was too old still blocks when it is reported under another name', () => {
  const poll = (host, changes) =>
    reporting(
      ['kv1', host],
      [listed('kv1'), discovered(host, { ...changes, resolvedAddress: '10.0.0.2' })],
    )
  expect(outcomeAfter(poll('kv2', OLD), poll('10.0.0.2', DOWN))).toBe('failed')
})

test('a member that was required only for being too old stays required while it restarts', () => {
  const poll = (changes) =>
    reporting(
      ['10.0.0.1'],
      [listed('https://proxy', { resolvedAddress: '10.0.0.1' }), discovered('10.0.0.1', changes)],
    )
  expect(outcomeAfter(poll(OLD), poll(DOWN))).toBe('failed')
  expect(outcomeAfter(poll(OLD), poll({}))).toBe('passed')
})

test('a container that was too old stays required when its name stops resolving', () => {
  const poll = (changes) => reporting(['c1'], [listed('kv1'), discovered('c1', changes)])
  expect(outcomeAfter(poll(OLD), poll(failing('unreachable', 'dns-error')))).toBe('failed')
})

test('a node that was rebuilt alone still blocks when its Raft port stops answering', () => {
  const first = listed('kv1', { members: membersAt('kv1', 'kv2') })
  const alone = listed('kv2', { members: membersAt('n2@kv2') })
  expect(outcomeAfter([first, alone], [first, listed('kv2')])).toBe('failed')
})

test('in strict mode, a member list from an earlier poll does not satisfy the check', () => {
  const polls = [reporting(['kv1'], [listed('kv1')]), [listed('kv1')]]
  const { nodes } = verdictAfter(polls, { mode: 'strict' })
  expect(nodes[0].failure.code).toBe('raft-unavailable')
})

test.each([
  ['stops waiting', 'too old', [OLD]],
  ['stops waiting', 'without another capability', [LACKS_NEXT]],
  ['keeps waiting', 'unhealthy', [UNHEALTHY]],
  ['keeps waiting', 'down, and then too old', [DOWN, OLD]],
])('the gate %s after a node is ready and then %s', (action, _, states) => {
  const polls = [{}, ...states].map((state) => three(state, DOWN))
  expect(isWorthRetrying(verdictAfter(polls))).toBe(action === 'keeps waiting')
})
