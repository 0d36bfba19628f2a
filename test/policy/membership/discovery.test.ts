import { expect, test } from 'vitest'
import { NO_HISTORY, recall } from '../../../src/policy/history.ts'
import { planNextWave } from '../../../src/policy/membership/discovery.ts'
import { inputsOf } from '../../builders/inputs.ts'
import { DOWN, discovered, listed, reporting, TIMED_OUT, verdictOf } from '../../builders/nodes.ts'

const hostsOf = (length, prefix = 'kv') => Array.from({ length }, (_, n) => `${prefix}${n + 1}`)

const plan = (nodes, peers = 'kv1') =>
  planNextWave(
    nodes.map((node) => recall(NO_HISTORY, node)),
    inputsOf({ peers }),
  ).map(({ url }) => url.host)

test.each([
  ['kv1:9400', 'kv9:9400'],
  ['kv1:9400, kv2:9400', 'kv9:9400'],
  ['kv1:80', 'kv9'],
  ['kv1:9400, kv2:9401', 'kv9:9324'],
  ['https://kv1:9400', 'kv9:9324'],
])('with peers %s, an unlisted member is probed at %s', (peers, address) => {
  expect(plan(reporting(['kv9'], [listed('kv1')]), peers)).toEqual([address])
})

test('discovery probes 1,000 members, but not 1,001', () => {
  const [atLimit, overLimit] = [1_000, 1_001].map((length) =>
    reporting(hostsOf(length), [listed('kv1')]),
  )
  expect(plan(atLimit)).toHaveLength(999)
  expect(plan(overLimit)).toEqual([])
  expect(verdictOf(overLimit).clusterFailure.code).toBe('too-many-nodes')
})

test('one Raft ID on more than 1,000 hosts exceeds the limit', () => {
  const nodes = reporting(hostsOf(1_001, 'n1@host'), [listed('kv1')])
  expect([plan(nodes), verdictOf(nodes).clusterFailure.code]).toEqual([[], 'too-many-nodes'])
})

test('listed and discovered nodes count toward the limit together, unless they are the same', () => {
  const addresses = Array.from({ length: 1_000 }, (_, n) => `10.0.${n >> 8}.${n & 255}`)
  const verdictWith = (resolve) =>
    verdictOf([
      ...reporting(hostsOf(1_000), [listed(addresses[0])]),
      ...addresses.slice(1).map((address) => listed(address)),
      ...hostsOf(1_000).map((host, n) => discovered(host, { resolvedAddress: resolve(n) })),
    ])
  expect(verdictWith((n) => addresses[n]).outcome).toBe('passed')
  expect(verdictWith((n) => (n === 0 ? '10.9.9.9' : addresses[n])).clusterFailure.code).toBe(
    'too-many-nodes',
  )
})

test.each([
  ['refuses on another port', listed('kv2:9400', DOWN), ['kv2:9324']],
  ['refuses on port 80', listed('http://kv2', DOWN), ['kv2:9324']],
  ['refuses on the usual port', listed('kv2', DOWN), []],
  ['times out on another port', listed('kv2:9400', TIMED_OUT), []],
  ['is ready on another port', listed('kv2:9400'), []],
])('if a listed member %s, the next wave is $2', (_, node, nextWave) => {
  expect(plan(reporting(['kv1', 'kv2'], [listed('kv1'), node]))).toEqual(nextWave)
})

test('one oversized member list fails the gate, whatever the other nodes report', () => {
  const oversized = listed('kv2', { membership: { members: [], isOversized: true } })
  const nodes = [...reporting(['kv1', 'kv2'], [listed('kv1')]), oversized]
  expect(verdictOf(nodes).clusterFailure.code).toBe('too-many-nodes')
})

test('hosts from earlier waves count toward the limit', () => {
  const hosts = hostsOf(1_001, 'n1@host')
  const earlier = hostsOf(600, 'host').map((host) => discovered(host))
  expect(plan(reporting(hosts, [listed('kv1'), ...earlier]))).toEqual([])
})
