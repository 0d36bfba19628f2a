import { expect, test } from 'vitest'
import { FAILURE_KINDS } from '../../src/failure-kinds.ts'
import {
  DOWN,
  discovered,
  failing,
  listed,
  membersAt,
  OLD,
  reporting,
  verdictOf,
} from '../builders/nodes.ts'

test.each([
  ['every member is listed', [listed('kv1'), listed('kv2')], ['kv1', 'kv2'], 'passed'],
  ['a listed node is old', [listed('kv1'), listed('kv2', OLD)], ['kv1', 'kv2'], 'failed'],
  ['a listed node is down', [listed('kv1'), listed('kv2', DOWN)], ['kv1', 'kv2'], 'failed'],
  ['an unlisted member is ready', [listed('kv1'), discovered('kv2')], ['kv1', 'kv2'], 'passed'],
  ['an unlisted member is old', [listed('kv1'), discovered('kv2', OLD)], ['kv1', 'kv2'], 'failed'],
  [
    'an unlisted member is down, although the list is long enough',
    [listed('kv1'), listed('removed'), discovered('kv2', DOWN)],
    ['kv1', 'kv2'],
    'failed',
  ],
  ['a member has an invalid host', [listed('kv1')], ['kv1', 'a b'], 'failed'],
  [
    'a removed node is still listed, and down',
    [listed('kv1'), listed('kv2', DOWN)],
    ['kv1'],
    'failed',
  ],
  ['a removed node is still listed, and ready', [listed('kv1'), listed('kv2')], ['kv1'], 'passed'],
  ['no node was probed', [], [], 'failed'],
])('if %s, the outcome is $3', (_, nodes, hosts, outcome) => {
  expect(verdictOf(reporting(hosts, nodes)).outcome).toBe(outcome)
})

const EXISTING = [{ name: 'orders.fifo', state: 'partitioned' }]

// The diagnosis refines a failure by the node's address, and must never turn it into an outage.
test.each([
  ['on the usual port', 'kv2'],
  ['on port 80', 'http://kv2'],
  ['behind a reverse proxy', 'https://proxy/kv2'],
  ['behind a tunnel', '127.0.0.1:9002'],
])('for a node %s, `queues` excuses exactly these failures', (_, address) => {
  function isExcused(code) {
    const node = listed(address, { name: 'kv2', ...failing('unreachable', code) })
    return verdictOf([listed('kv1'), node], { queues: EXISTING }).outcome !== 'failed'
  }
  expect(Object.keys(FAILURE_KINDS).filter(isExcused).sort()).toEqual(
    [
      'all-refused',
      'connect-failed',
      'down-behind-proxy',
      'not-a-member',
      'port-80-unreachable',
      'refused',
      'reset',
      'response-timeout',
      'server-error',
      'sqs-port-closed',
      'tls-timeout',
      'tunnel-refused',
      'tunnel-reset',
    ].sort(),
  )
})

test.each([
  [['partitioned', 'partitioned'], 'passed-with-warning'],
  [[], 'failed'],
  ...[
    'missing',
    'not-partitioned',
    'unauthorized',
    'unavailable',
    'unexpected-response',
    'no-response',
    'not-queried',
  ].map((state) => [['partitioned', state], 'failed']),
])('with a node down and queues that are %j, the outcome is %s', (states, outcome) => {
  const queues = states.map((state, n) => ({ name: `q${n}.fifo`, state }))
  expect(verdictOf([listed('kv1'), listed('kv2', DOWN)], { queues }).outcome).toBe(outcome)
})

const BOTH = membersAt('kv1', 'kv2')

test.each([
  ['another node is old', [listed('kv1'), listed('kv2', DOWN), listed('kv3', OLD)], 'best-effort'],
  [
    'a member was not probed',
    reporting(['kv1', 'kv1', 'kv2'], [listed('kv1'), listed('kv2', DOWN)]),
    'best-effort',
  ],
  ['a required Raft port is closed', [listed('kv1'), listed('kv2', DOWN)], 'strict'],
  [
    'the node that is down was rebuilt alone',
    [listed('kv1', { members: BOTH }), listed('kv2', { ...DOWN, members: membersAt('n2@kv2') })],
    'best-effort',
  ],
])('`queues` does not excuse an outage if %s', (_, nodes, mode) => {
  expect(verdictOf(nodes, { mode, queues: EXISTING }).outcome).toBe('failed')
})

test.each([
  ['is closed too', DOWN],
  ['still answers', { ...DOWN, members: BOTH }],
])('`queues` excuses a node that refuses SQS connections if its Raft port %s', (_, changes) => {
  const nodes = [listed('kv1', { members: BOTH }), listed('kv2', changes)]
  for (const mode of ['best-effort', 'strict'])
    expect(verdictOf(nodes, { mode, queues: EXISTING }).outcome).toBe('passed-with-warning')
})
