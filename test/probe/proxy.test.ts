import { once } from 'node:events'
import http from 'node:http'
import https from 'node:https'
import net, { type AddressInfo } from 'node:net'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { pollCluster } from '../../src/poll.ts'
import { loadProxySender } from '../../src/probe/proxy.ts'
import { createCertificate } from '../builders/certificate.ts'
import { startCluster } from '../fakes/cluster.ts'
import { inputsFor } from '../helpers/poll.ts'

beforeEach(() => {
  for (const name of ['http_proxy', 'https_proxy', 'no_proxy', 'HTTP_PROXY', 'HTTPS_PROXY'])
    vi.stubEnv(name, undefined)
})
afterEach(() => vi.unstubAllEnvs())

/** Starts a proxy, and returns its address. */
async function startProxy(listener: http.RequestListener): Promise<string> {
  // It takes the connection for https, but never answers.
  const proxy = http.createServer(listener).on('connect', () => undefined)
  await once(proxy.listen(0, '127.0.0.1').unref(), 'listening')
  return `localhost:${(proxy.address() as AddressInfo).port}`
}

/** Asks nodes by the proxy rules of this process. Returns the state and the failure of each. */
async function askNodes(peers: string, timeoutMs = 60_000) {
  const inputs = { ...inputsFor(peers, {}), timeoutMs }
  const { nodes } = await pollCluster(inputs, await loadProxySender())
  return nodes.map(({ health, failure }) =>
    failure ? `${health.status} ${failure.code} ${failure.evidence}` : health.status,
  )
}

test('nodes are asked through a proxy, but not all of them', async () => {
  const { port } = await startCluster(['ready'])
  const proxy = await startProxy(({ url, headers }, response) => {
    // A proxy may look at either.
    const isRight = url === `http://${headers.host}/sqs_health`
    const isJson = headers.accept === 'application/json' && headers['user-agent']
    response.end(isRight && isJson ? '{"capabilities":["htfifo"]}' : 'no')
  })
  vi.stubEnv('HTTP_PROXY', proxy)
  vi.stubEnv('no_proxy', '127.0.0.2')
  const states = await askNodes(`0.0.0.0:1, 0.0.0.0:2, 127.0.0.2:${port}`)
  expect(states).toEqual(['advertises', 'advertises', 'advertises'])
})

test.each<[string, http.RequestListener, string]>([
  [
    'sends to a login page',
    (_, to) => to.writeHead(302, { location: '/login' }).end(),
    'http-error proxy-error HTTP 302 /login',
  ],
  [
    'has a page of its own',
    (_, response) => response.end('Please log in'),
    'malformed proxy-error HTTP 200 Please log in',
  ],
])('a proxy that %s is the failure', async (_, listener, state) => {
  vi.stubEnv('http_proxy', `http://${await startProxy(listener)}`)
  expect(await askNodes('0.0.0.0')).toEqual([state])
})

test('a certificate is the failure of the node, also behind a proxy', async () => {
  const node = https.createServer(createCertificate()).listen(0, '127.0.0.1').unref()
  await once(node, 'listening')
  const proxy = http.createServer().on('connect', (_, socket) => {
    const tunnel = net.connect((node.address() as AddressInfo).port, '127.0.0.1')
    socket.write('HTTP/1.1 200 OK\r\n\r\n')
    socket.pipe(tunnel).pipe(socket)
  })
  await once(proxy.listen(0, '127.0.0.1').unref(), 'listening')
  vi.stubEnv('https_proxy', `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`)
  expect(await askNodes('https://0.0.0.0')).toEqual([
    expect.stringMatching(/^unreachable bad-certificate /),
  ])
})

test('a proxy that is down, that hangs or that speaks no http is the failure', async () => {
  vi.stubEnv('http_proxy', 'http://127.0.0.1:1')
  expect(await askNodes('0.0.0.0')).toEqual([
    'unreachable proxy-error connect ECONNREFUSED 127.0.0.1:1',
  ])
  vi.stubEnv('https_proxy', `http://${await startProxy(() => undefined)}`)
  expect(await askNodes('https://0.0.0.0', 500)).toEqual(['timeout proxy-error no answer in time'])
  vi.stubEnv('http_proxy', 'socks5://127.0.0.1:1')
  expect(await askNodes('0.0.0.0')).toEqual([
    'unreachable proxy-error socks5:// is not supported, only http:// and https://',
  ])
})
