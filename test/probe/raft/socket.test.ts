import dns from 'node:dns'
import http from 'node:http'
import { syncBuiltinESMExports } from 'node:module'
import net from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, expect, vi } from 'vitest'
import { connectThroughProxy } from '../../../src/probe/proxy.ts'
import { startCluster } from '../../fakes/cluster.ts'
import { listen } from '../../fakes/listen.ts'
import { multiHostTest as test } from '../../helpers/multi-host.ts'
import { firewalledPort, poll } from '../../helpers/poll.ts'

const host = '127.0.0.9'
const { connect } = net

afterEach(() => {
  vi.restoreAllMocks()
  syncBuiltinESMExports()
})

/** Probes one node in best-effort mode, and returns it. */
async function probe({ inputs }, values = {}, options = {}) {
  const { nodes } = await poll({ ...inputs, ...values }, { bestEffort: true, ...options })
  return nodes[0]
}

/** Records the attempts to connect to a Raft port, and drops the packets of some. The first is 1. */
async function dropAttempts(...numbers) {
  const port = await firewalledPort()
  const sockets = []
  vi.spyOn(net, 'connect').mockImplementation((options) => {
    sockets.push(connect(numbers.includes(sockets.length + 1) ? { ...options, port } : options))
    return sockets.at(-1)
  })
  syncBuiltinESMExports()
  return sockets
}

/** Reports a latency of 0 ms, so that the short wait is 50 ms however busy the machine is. */
const stopClock = () => vi.spyOn(performance, 'now').mockReturnValue(0)

test('a firewalled port gets two attempts and the short wait, and leaves no socket', async () => {
  const cluster = await startCluster(['ready'], { host })
  const sockets = await dropAttempts(1, 2)
  let now = 0
  vi.spyOn(performance, 'now').mockImplementation(() => now)
  cluster.before = () => {
    now += 20
  }
  const { membership } = await probe(cluster)
  expect(membership.failure.cause).toEqual({ code: 'connect-failed', timeoutMs: 2 * 20 + 50 })
  expect(sockets.map(({ destroyed }) => destroyed)).toEqual([true, true])
})

test('the short wait never exceeds 1.5 s', async () => {
  const cluster = await startCluster(['ready'], { host })
  await dropAttempts(1, 2)
  let now = 0
  vi.spyOn(performance, 'now').mockImplementation(() => now)
  cluster.before = () => {
    now += 600_000
  }
  const { membership } = await probe(cluster)
  expect(membership.failure.cause).toEqual({ code: 'connect-failed', timeoutMs: 1_500 })
})

test('a lost first attempt hides no member, and leaves no socket', async () => {
  const cluster = await startCluster(['ready'], { host })
  const sockets = await dropAttempts(1)
  expect((await probe(cluster)).membership.members).toHaveLength(1)
  expect(sockets.map(({ destroyed }) => destroyed)).toEqual([true, true])
})

test('a stalled event loop hides no member', async () => {
  const cluster = await startCluster(['ready'], { host })
  await dropAttempts(1)
  stopClock()
  const attempt = vi.mocked(net.connect).getMockImplementation()
  const stall = () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100)
  // The stall begins once the short wait has, and before the next poll for I/O.
  vi.mocked(net.connect).mockImplementation((options) =>
    attempt(options).once('connectionAttempt', () => setImmediate(stall)),
  )
  expect((await probe(cluster)).membership.members).toHaveLength(1)
})

test('a port that accepts and then answers slowly still counts', async () => {
  const cluster = await startCluster(['ready'], { host })
  await dropAttempts(1)
  stopClock()
  cluster.before = (call) => call === 'Configuration' && sleep(150)
  expect((await probe(cluster)).membership.members).toHaveLength(1)
})

test.each([1, 2])('a slow DNS lookup hides no member, even if attempt %i is lost', async (lost) => {
  const cluster = await startCluster(['ready'], { host })
  const sockets = await dropAttempts(lost)
  stopClock()
  cluster.members = () => [{ id: 'n1', host: 'kv1' }]
  let isFirst = true
  // Only the Raft port's lookup is slow.
  vi.spyOn(dns, 'lookup').mockImplementation((_name, _options, callback) => {
    const isSlow = isFirst && vi.mocked(net.connect).mock.calls.length > sockets.length
    isFirst &&= !isSlow
    setTimeout(callback, isSlow ? 150 : 0, null, [{ address: host, family: 4 }])
  })
  syncBuiltinESMExports()
  expect((await probe(cluster, { peers: 'kv1' })).membership.members).toHaveLength(1)
  const hosts = vi.mocked(net.connect).mock.calls.map(([options]) => options.host)
  expect([isFirst, hosts.filter((name) => name === 'kv1')]).toEqual([false, ['kv1']])
})

const startProxy = () =>
  listen(
    http.createServer((_, response) => response.end('{"capabilities":["htfifo"]}')),
    host,
  )

test.each([
  ['the health probe got no response', 'down', {}],
  ['`raft-port` is set', 'ready', { bestEffort: false }],
])('if %s, the port keeps its one attempt and its whole timeout', async (_, state, options) => {
  const cluster = await startCluster([state], { host })
  const sockets = await dropAttempts(1, 2)
  const { membership } = await probe(cluster, { timeout: '500ms' }, options)
  expect([membership.failure.cause.timeoutMs, sockets.length]).toEqual([500, 1])
})

test("behind the runner's proxy, the port keeps its 1.5 s", async () => {
  const proxy = new URL(`http://${host}:${await startProxy()}`)
  const undici = await import('undici')
  const values = { 'raft-port': await firewalledPort(), timeout: '20s' }
  const node = await probe({ inputs: { peers: host } }, values, {
    connect: () => connectThroughProxy(undici, proxy),
  })
  expect([node.health.status, node.membership.failure.cause.timeoutMs]).toEqual([
    'advertises',
    1_500,
  ])
})
