import http from 'node:http'
import https from 'node:https'
import net from 'node:net'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { loadTransport } from '../../src/probe/transport.ts'
import { createCertificate } from '../builders/certificate.ts'
import { startCluster } from '../fakes/cluster.ts'
import { listen } from '../fakes/listen.ts'
import { poll } from '../helpers/poll.ts'

// The proxy rules exempt 127.0.0.1, but not 0.0.0.0, which also means this host.

beforeEach(() => {
  for (const name of ['http_proxy', 'https_proxy', 'no_proxy'])
    for (const variable of [name, name.toUpperCase()]) vi.stubEnv(variable, undefined)
})
afterEach(() => vi.unstubAllEnvs())

/** Starts a proxy for both http and https. By default, it never answers CONNECT. */
async function useProxy(onRequest, onConnect = () => undefined) {
  const server = http.createServer(onRequest).on('connect', onConnect)
  const address = `127.0.0.1:${await listen(server)}`
  vi.stubEnv('HTTP_PROXY', address)
  vi.stubEnv('https_proxy', `http://${address}`)
  return server
}

const pollThroughProxy = async (values) => poll(values, { connect: await loadTransport() })

async function probe(peers, timeout = '1m') {
  const { nodes } = await pollThroughProxy({ peers, timeout })
  return nodes.map(({ health, failure }) =>
    [health.status, failure?.code, failure?.statusCode ?? failure?.error].filter(Boolean).join(' '),
  )
}

const READY = '{"capabilities":["htfifo"]}'

test('nodes are probed through the proxy, unless no_proxy exempts them', async () => {
  const { port } = await startCluster(['old'], { host: '127.0.0.1' })
  await useProxy(({ url, headers }, response) => {
    const hasTarget = url === `http://${headers.host}/sqs_health`
    response.end(
      hasTarget && headers.accept === 'application/json' && headers['user-agent'] ? READY : 'no',
    )
  })
  vi.stubEnv('no_proxy', '0.0.0.0:2')
  expect(await probe(`0.0.0.0:1, 0.0.0.0:2, 127.0.0.1:${port}`)).toEqual([
    'advertises',
    expect.stringMatching(/^unreachable refused/),
    'legacy too-old',
  ])
})

test.each([
  [
    'redirects to a login page',
    (_, response) => response.writeHead(302, { location: '/login' }).end(),
    'http-error proxy-error 302',
  ],
  ['serves its own page', (_, response) => response.end('Please log in'), 'malformed invalid-body'],
  [
    'returns 503 for every node',
    (_, response) => response.writeHead(503).end(),
    'http-error proxy-upstream-error 503',
  ],
])('a proxy that %s gives the result $2', async (_, listener, result) => {
  await useProxy(listener)
  expect(await probe('0.0.0.0')).toEqual([result])
})

const rejectConnect = (status) => (_, socket) => socket.end(`HTTP/1.1 ${status} No\r\n\r\n`)

test.each([
  ['http://0.0.0.0:2', 502, 'passed-with-warning'],
  ['http://0.0.0.0:2', 500, 'passed-with-warning'],
  ['http://0.0.0.0:2', 403, 'failed'],
  ['https://0.0.0.0:2', 503, 'passed-with-warning'],
  ['https://0.0.0.0:2', 500, 'passed-with-warning'],
  ['https://0.0.0.0:2', 403, 'failed'],
])(
  'with `queues`, if a proxy passes one node through and answers %s with %i, the outcome is %s',
  async (url, status, outcome) => {
    await useProxy(({ method, headers }, response) => {
      if (headers.host === '0.0.0.0:2') response.writeHead(status).end()
      else response.end(method === 'POST' ? '{"Attributes":{"PartitionCount":"4"}}' : READY)
    }, rejectConnect(status))
    const queues = Array.from({ length: 10 }, (_, n) => `q${n}.fifo`).join()
    expect((await pollThroughProxy({ peers: `0.0.0.0:1, ${url}`, queues })).outcome).toBe(outcome)
  },
)

test("a certificate error behind the proxy is the node's", async () => {
  const port = await listen(https.createServer(createCertificate()))
  await useProxy(undefined, (_, socket) => {
    socket.write('HTTP/1.1 200 OK\r\n\r\n')
    socket.pipe(net.connect(port, '127.0.0.1')).pipe(socket)
  })
  expect(await probe('https://0.0.0.0')).toEqual([
    expect.stringMatching(/^unreachable bad-certificate /),
  ])
})

test('a TLS alert from an https:// proxy is a proxy error', async () => {
  const server = net.createServer((socket) =>
    socket.once('data', () => socket.end(Buffer.of(21, 3, 3, 0, 2, 2, 40))),
  )
  vi.stubEnv('http_proxy', `https://localhost:${await listen(server)}`)
  expect(await probe('0.0.0.0')).toEqual([
    expect.stringMatching(/^unreachable proxy-error .*alert/),
  ])
})

test('a proxy that hangs times out', async () => {
  await useProxy(() => undefined)
  expect(await probe('0.0.0.0, https://0.0.0.0', '300ms')).toEqual(
    Array(2).fill('timeout proxy-upstream-error'),
  )
})

test.each([
  ['http://127.0.0.1:1', 'connect ECONNREFUSED 127.0.0.1:1'],
  ['socks5://127.0.0.1:1', 'socks5:// is not supported, only http:// and https://'],
  ['me:secret@[', 'Invalid URL'],
])('the proxy %s is unusable', async (proxy, error) => {
  vi.stubEnv('http_proxy', proxy)
  expect(await probe('0.0.0.0')).toEqual([`unreachable proxy-error ${error}`])
})
