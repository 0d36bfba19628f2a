import { expect, test } from 'vitest'
import { DOWN, discovered, failing, listed, membersAt, OLD, verdictOf } from '../builders/nodes.ts'

const withCode = (code, changes) => ({ ...failing('unreachable', code), ...changes })
const members = membersAt('10.0.0.1')
const proxy = 'http://proxy:3128'
const GATEWAY_ERROR = withCode('proxy-upstream-error', { proxy })

/** The diagnosis of the first node. */
const diagnose = (...nodes) =>
  verdictOf(nodes).nodes.find(({ url }) => url === nodes[0].url).failure.code

test.each([
  ['an old node', [listed('10.0.0.1', OLD)], 'too-old'],
  ['an old node alone on the runner', [listed('127.0.0.1', OLD)], 'too-old-image'],
  [
    'an old node on the runner, with others',
    [listed('127.0.0.1', OLD), listed('10.0.0.1')],
    'too-old',
  ],
  [
    'an old container that reports others',
    [listed('127.0.0.1', { ...OLD, members: membersAt('c1', 'c2') })],
    'too-old',
  ],
  ['a listed name that does not resolve', [listed('kv1', withCode('dns-error'))], 'dns-error'],
  [
    'a member name that does not resolve',
    [
      discovered('c2', withCode('dns-error')),
      listed('10.0.0.1', { members: membersAt('10.0.0.1', 'c2') }),
    ],
    'member-dns-error',
  ],
  [
    'a closed SQS port beside an open Raft port',
    [listed('10.0.0.1', { ...DOWN, members })],
    'sqs-port-closed',
  ],
  [
    'a reset beside an open Raft port',
    [listed('10.0.0.1', withCode('reset', { members }))],
    'reset',
  ],
  ['a tunnel that is not open', [listed('127.0.0.1', { ...DOWN, name: 'kv3' })], 'tunnel-refused'],
  [
    'a tunnel to a closed port',
    [listed('127.0.0.1', withCode('reset', { name: 'kv3' }))],
    'tunnel-reset',
  ],
  ['an unlabeled loopback address', [listed('127.0.0.1', DOWN)], 'refused'],
  ['a labeled node that resets', [listed('10.0.0.1', withCode('reset', { name: 'kv3' }))], 'reset'],
  ['one of two nodes refusing', [listed('10.0.0.1', DOWN), listed('10.0.0.2')], 'refused'],
  ['all nodes refusing', [listed('10.0.0.1', DOWN), listed('10.0.0.2', DOWN)], 'all-refused'],
  [
    'a 503 from a proxy that reaches others',
    [listed('kv1', GATEWAY_ERROR), listed('kv2', { proxy })],
    'down-behind-proxy',
  ],
  [
    'a 503 from a proxy that the ready nodes bypass',
    [listed('kv1', GATEWAY_ERROR), listed('kv2')],
    'proxy-upstream-error',
  ],
  [
    'a 503 from a proxy for every node',
    [listed('kv1', GATEWAY_ERROR), listed('kv2', GATEWAY_ERROR)],
    'proxy-upstream-error',
  ],
  [
    'a 403 from a proxy that reaches others',
    [listed('kv1', withCode('proxy-error', { proxy })), listed('kv2', { proxy })],
    'proxy-error',
  ],
])('%s is diagnosed as $2', (_, nodes, code) => {
  expect(diagnose(...nodes)).toBe(code)
})

test.each([
  ['refuses', listed('10.0.0.2', DOWN), 'not-a-member'],
  ['resets', listed('10.0.0.2', withCode('reset')), 'not-a-member'],
  ['hangs', listed('10.0.0.2', withCode('response-timeout')), 'not-a-member'],
  ['drops packets', listed('10.0.0.2', withCode('connect-failed')), 'not-a-member'],
  ['is old', listed('10.0.0.2', OLD), 'too-old'],
  ['has a bad certificate', listed('10.0.0.2', withCode('bad-certificate')), 'bad-certificate'],
  [
    'is a reverse proxy',
    listed('https://proxy', { ...DOWN, resolvedAddress: '10.0.0.2' }),
    'refused',
  ],
  ['has an unresolved name', listed('kv2', withCode('connect-failed')), 'connect-failed'],
])('a listed node that is not a member and %s is diagnosed as $2', (_, node, code) => {
  expect(diagnose(node, listed('10.0.0.1', { members }))).toBe(code)
  // If no listed node is among the members, the membership says nothing about this one.
  expect(diagnose(node, listed('10.0.0.3', { members }), discovered('10.0.0.1'))).not.toBe(
    'not-a-member',
  )
})
