import dns from 'node:dns'
import { syncBuiltinESMExports } from 'node:module'
import net from 'node:net'
import { afterAll, expect, test, vi } from 'vitest'
import { pollCluster } from '../../src/poll.ts'
import { configureDns, resolveAddress } from '../../src/probe/dns.ts'
import { sendDirectly } from '../../src/probe/http.ts'
import { startCluster } from '../fakes/cluster.ts'
import { ask, inputsFor, tryRaft } from '../helpers/poll.ts'

const cluster = await startCluster(['ready', 'ready'])
const { port } = cluster
const V4 = { address: '127.0.0.2', family: 4 }
const OTHER_V4 = { address: '127.0.0.3', family: 4 }
const V6 = { address: '::1', family: 6 }

const lookup = vi.spyOn(dns, 'lookup')
type Callback = (error: Error | null, addresses?: dns.LookupAddress[]) => void

/** From here on, every name has these addresses. Without any, no name is known. */
function resolveTo(...addresses: dns.LookupAddress[]) {
  const error = Object.assign(new Error(), { code: 'ENOTFOUND' })
  lookup.mockImplementation((...args: unknown[]) => {
    const callback = args.at(-1) as Callback
    setImmediate(() => (addresses.length > 0 ? callback(null, addresses) : callback(error)))
  })
  syncBuiltinESMExports()
}

afterAll(() => {
  lookup.mockRestore()
  syncBuiltinESMExports()
})

/** Asks a single node, whatever its name is. */
async function askOne(url: string) {
  const [node] = (await pollCluster(inputsFor(url, {}), sendDirectly)).nodes
  return node?.failure?.code ?? 'ready'
}

test('a name may have an address of each family', async () => {
  resolveTo(V4, V4, V6)
  expect(await askOne(`http://kv:${port}`)).toBe('ready')
  expect(lookup.mock.calls).toHaveLength(2) // One for its health, and one for its machine.
  for (const [, options] of lookup.mock.calls)
    expect(options).toMatchObject({ all: true, order: 'ipv4first' })
})

test('a name that is not known', async () => {
  resolveTo()
  expect(await askOne(`http://kv:${port}`)).toBe('dns-error')
})

test('a name of several nodes hides none of them', async () => {
  resolveTo(V4, OTHER_V4)
  const findings = await ask('all=kvs', cluster, tryRaft(cluster))
  expect(findings).toEqual(['all unreachable', 'n1 advertises', 'n2 advertises'])
  const [node] = (await pollCluster(inputsFor('kvs', {}), sendDirectly)).nodes
  expect(node?.failure?.evidence).toBe('127.0.0.2, 127.0.0.3')
})

test('a front may have several addresses', async () => {
  resolveTo(V4, OTHER_V4)
  // The simulated node has no path, and speaks no https, but both are reached.
  expect(await askOne(`http://front:${port}/kv1`)).toBe('invalid-response')
  expect(await askOne(`https://front:${port}`)).toBe('expects-http')
})

test('a node that the cluster knows by another name is recognized by its address', async () => {
  resolveTo(V4)
  cluster.members = () => [{ id: 'n1', host: 'name-in-the-cluster' }]
  expect(await ask('kv1=name-in-the-list', cluster, tryRaft(cluster))).toEqual(['kv1 advertises'])
})

test('a machine is found by its IPv6 address, and a lookup that hangs is given up', async () => {
  const end = new AbortController()
  resolveTo(V6)
  expect(await resolveAddress('[::1]', end.signal)).toBe('::1')
  lookup.mockImplementation(() => undefined)
  const machine = resolveAddress('kv1', end.signal)
  end.abort()
  expect(await machine).toBeUndefined()
})

test('a silent name server is asked each second, and holds up no other node', async () => {
  const names = ['UV_THREADPOOL_SIZE', 'RES_OPTIONS']
  for (const name of names) vi.stubEnv(name, undefined)
  resolveTo(V4)
  await askOne(`http://kv:${port}`)
  expect(names.map((name) => process.env[name])).toEqual(['32', 'timeout:1 attempts:10'])
  for (const name of names) vi.stubEnv(name, undefined)
  configureDns(10, 2_500)
  expect(names.map((name) => process.env[name])).toEqual(['60', 'timeout:1 attempts:3'])
  expect(net.getDefaultAutoSelectFamilyAttemptTimeout()).toBe(1_251)
  // Whoever has set them knows better.
  configureDns(20, 5_500)
  expect(names.map((name) => process.env[name])).toEqual(['60', 'timeout:1 attempts:3'])
  vi.unstubAllEnvs()
})
