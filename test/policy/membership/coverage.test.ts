import { expect, test } from 'vitest'
import { DOWN, discovered, listed, OLD, reporting, verdictOf } from '../../builders/nodes.ts'

const at = (resolvedAddress, ...addresses) =>
  addresses.map((address) => listed(address, { resolvedAddress }))

test.each([
  ['several nodes', [listed('kv1'), listed('kv2')], 'none'],
  ['a single node', [listed('kv1')], 'single-node'],
  ['one node under two names', at('10.0.0.1', 'kv1', 'kv'), 'single-node'],
  ['a single node on the loopback', at('127.0.1.1', 'kv1'), 'none'],
  ['a single node on the IPv6 loopback', at('::1', 'kv1'), 'none'],
  ['a single node with 127 in its address', at('10.127.0.1', 'kv1'), 'single-node'],
  ['a single node whose address starts with ::1', at('::1234', 'kv1'), 'single-node'],
  ['a single node whose address ends with ::1', at('fd00::1', 'kv1'), 'single-node'],
  ['nodes behind one reverse proxy', at('10.0.0.9', 'http://lb:81/1', 'http://lb:81/2'), 'none'],
  ['nodes that an ingress routes by name', at('10.0.0.9', 'http://kv1', 'http://kv2'), 'none'],
  [
    'nodes that an ingress routes by SNI',
    at('10.0.0.9', 'https://kv1:81', 'https://kv2:81'),
    'none',
  ],
])('if no Raft port answers and the list has %s, the cluster failure is $2', (_, nodes, code) => {
  const { outcome, clusterFailure } = verdictOf(nodes)
  expect([outcome, clusterFailure?.code ?? 'none']).toEqual([
    code === 'none' ? 'passed' : 'failed',
    code,
  ])
  expect(verdictOf(nodes, { mode: 'off' }).outcome).toBe('passed')
})

test.each([
  ['each is listed with its port', [listed('kv1:1'), listed('kv1:2')], ['kv1', 'kv1'], 'passed'],
  ['one is not listed', [listed('kv1:1')], ['kv1', 'kv1'], 'failed'],
  [
    'a removed node makes up the count',
    [listed('kv1:1'), listed('removed')],
    ['kv1', 'kv1'],
    'failed',
  ],
  [
    'an extra port on another host makes up the count',
    [listed('kv1:1'), listed('kv2:1'), listed('kv2:2')],
    ['kv1', 'kv1', 'kv2'],
    'failed',
  ],
  [
    'a node with two addresses makes up the count',
    [listed('kv1'), listed('10.0.0.2'), listed('10.0.0.3')],
    ['n1@kv1', 'n2@kv1', 'n3@10.0.0.2', 'n3@10.0.0.3'],
    'failed',
  ],
  [
    'the nodes disagree on the host of a third',
    [listed('kv1:1'), listed('kv1:2'), listed('kv2')],
    ['n3@kv1', 'n3@kv2', 'n1@kv1', 'n2@kv1'],
    'passed',
  ],
  ['one is listed under two names', at('10.0.0.1', 'kv1:1', 'kv:1'), ['kv1', 'kv1'], 'failed'],
  [
    'the cluster has another name for the host',
    [
      ...at('10.0.0.1', 'kv1:1', 'kv1:2'),
      discovered('alias', { ...DOWN, resolvedAddress: '10.0.0.1' }),
    ],
    ['alias', 'alias'],
    'passed',
  ],
])('if two members share a host and %s, the outcome is $3', (_, nodes, hosts, outcome) => {
  expect(verdictOf(reporting(hosts, nodes)).outcome).toBe(outcome)
})

test('an unprobed member is reported even if no node is ready, but a lone address is not', () => {
  expect(verdictOf(reporting(['kv1', 'kv1'], [listed('kv1', OLD)])).clusterFailure.code).toBe(
    'unprobed-members',
  )
  expect(verdictOf([listed('kv1', OLD)]).clusterFailure).toBeUndefined()
})
