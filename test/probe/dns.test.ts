import dns from 'node:dns'
import { syncBuiltinESMExports } from 'node:module'
import net from 'node:net'
import { afterAll, beforeEach, expect, vi } from 'vitest'
import { findDistinct } from '../../src/policy/identity.ts'
import { configureDns, resolveAddress } from '../../src/probe/dns.ts'
import { type FakeCluster, startCluster } from '../fakes/cluster.ts'
import { multiHostTest as test } from '../helpers/multi-host.ts'
import { poll, statusesOf } from '../helpers/poll.ts'

const lookup = vi.spyOn(dns, 'lookup')
let cluster: FakeCluster
let port: number

beforeEach(async () => {
  lookup.mockReset()
  cluster = await startCluster(['ready', 'ready'])
  port = cluster.port
  lookup.mockClear() // Listening looks addresses up too.
})

const V4 = { address: '127.0.0.2', family: 4 }
const OTHER_V4 = { address: '127.0.0.3', family: 4 }
const V6 = { address: '::1', family: 6 }
const OTHER_V6 = { address: 'fd00::1', family: 6 }

/** Makes every name resolve to these addresses, or fail without any. */
function resolveTo(...addresses) {
  const error = Object.assign(new Error(), { code: 'ENOTFOUND' })
  lookup.mockImplementation((name, _options, callback) => {
    const result = net.isIPv4(name) ? [{ address: name, family: 4 }] : addresses
    setImmediate(() => (result.length > 0 ? callback(null, result) : callback(error)))
  })
  syncBuiltinESMExports()
}

/** Gives each name its A record and two AAAA records, which ADDRCONFIG hides on a runner with IPv6 disabled. */
function resolveWithIpv6Disabled(aRecords) {
  lookup.mockImplementation((name, { hints }, callback) => {
    const v4 = { address: aRecords[name] ?? name, family: 4 }
    const isIpv4Only = net.isIPv4(name) || hints & dns.ADDRCONFIG
    setImmediate(() => callback(null, isIpv4Only ? [v4] : [v4, V6, OTHER_V6]))
  })
  syncBuiltinESMExports()
}

afterAll(() => {
  lookup.mockRestore()
  syncBuiltinESMExports()
})

const failureOf = async (peers) => (await poll({ peers })).nodes[0].failure

test('a name may have one address of each family', async () => {
  resolveTo(V4, V4, V6)
  expect(await failureOf(`kv:${port}`)).toBeUndefined()
  expect(lookup).toHaveBeenCalled()
  for (const [, options] of lookup.mock.calls)
    expect(options).toMatchObject({ all: true, order: 'ipv4first' })
})

test('a name that does not resolve is a DNS error', async () => {
  resolveTo()
  expect((await failureOf(`kv:${port}`)).code).toBe('dns-error')
})

test('a lookup that outlasts the timeout is a DNS error, not an outage', async () => {
  lookup.mockImplementation(() => undefined)
  syncBuiltinESMExports()
  const [{ health }] = (await poll({ peers: 'kv', timeout: '50ms' })).nodes
  expect(health).toMatchObject({ status: 'timeout', failure: { code: 'dns-error' } })
})

test('a name shared by several nodes fails, and hides none of them', async () => {
  resolveTo(V4, OTHER_V4)
  const verdict = await poll({ ...cluster.inputs, peers: 'all=kvs' }, { bestEffort: true })
  expect(statusesOf(verdict)).toEqual(['all unreachable', 'n1 advertises', 'n2 advertises'])
  expect(verdict.nodes[0].failure).toEqual({
    code: 'multiple-addresses',
    addresses: ['127.0.0.2', '127.0.0.3'],
  })
})

test('a reverse proxy may have several addresses', async () => {
  resolveTo(V4, OTHER_V4)
  // The fake node serves neither a path nor TLS, but both requests reach it.
  expect((await failureOf(`http://proxy:${port}/kv1`)).code).toBe('route-missing')
  expect((await failureOf(`https://proxy:${port}`)).code).toBe('expects-http')
})

test('a node that the cluster knows by another name is matched by address', async () => {
  resolveTo(V4)
  cluster.members = () => [{ id: 'n1', host: 'name-in-the-cluster' }]
  const verdict = await poll(
    { ...cluster.inputs, peers: 'kv1=name-in-the-list' },
    { bestEffort: true },
  )
  expect(statusesOf(verdict)).toEqual(['kv1 advertises'])
})

test('with IPv6 disabled, a dual-stack node is matched to its member', async () => {
  resolveWithIpv6Disabled({ kv1: V4.address, kv2: OTHER_V4.address })
  const verdict = await poll({ ...cluster.inputs, peers: 'a=kv1, b=kv2' }, { bestEffort: true })
  expect(statusesOf(verdict)).toEqual(['a advertises', 'b advertises'])
})

test('with IPv6 disabled, dual-stack names with the same A record are one node', async () => {
  resolveWithIpv6Disabled({ kv1: V4.address, kv2: OTHER_V4.address, kv3: OTHER_V4.address })
  const { nodes } = await poll({ peers: 'kv1, kv2, kv3', 'default-port': port })
  expect(findDistinct(nodes).map(({ url }) => url.hostname)).toEqual(['kv1', 'kv2'])
})

test('an IPv6 literal resolves, and a hanging lookup is abandoned', async () => {
  const controller = new AbortController()
  resolveTo(V6)
  expect(await resolveAddress('[::1]', controller.signal)).toBe('::1')
  expect(lookup.mock.lastCall[0]).toBe('::1')
  lookup.mockImplementation(() => undefined)
  const address = resolveAddress('kv1', controller.signal)
  controller.abort()
  expect(await address).toBeUndefined()
})

test('the resolver is tuned for the node count and timeout, unless the user has tuned it', async () => {
  const names = ['UV_THREADPOOL_SIZE', 'RES_OPTIONS']
  const settings = () => names.map((name) => process.env[name])
  for (const name of names) vi.stubEnv(name, undefined)
  resolveTo(V4)
  await failureOf(`kv:${port}`)
  expect(settings()).toEqual(['32', 'timeout:1 attempts:59'])

  for (const name of names) vi.stubEnv(name, undefined)
  configureDns(10, 2_500)
  expect(settings()).toEqual(['60', 'timeout:1 attempts:3'])
  expect(net.getDefaultAutoSelectFamilyAttemptTimeout()).toBe(1_251)
  configureDns(20, 5_500)
  expect(settings()).toEqual(['60', 'timeout:1 attempts:3'])
  vi.unstubAllEnvs()
})
