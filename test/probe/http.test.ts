import { once } from 'node:events'
import http from 'node:http'
import http2 from 'node:http2'
import https from 'node:https'
import net from 'node:net'
import tls from 'node:tls'
import { expect, onTestFinished, test } from 'vitest'
import { createCertificate } from '../builders/certificate.ts'
import { listen } from '../fakes/listen.ts'
import { multiHostTest } from '../helpers/multi-host.ts'
import { firewalledPort, poll } from '../helpers/poll.ts'

// Here, the socket is the subject. health.test.ts covers what the responses mean.

const READY = '{"capabilities":["htfifo"]}'

async function probe(peers, timeout = '1m') {
  const [{ health }] = (await poll({ peers, timeout })).nodes
  return [health.status, health.failure?.code]
}

const respondWith = (statusCode, text = '') =>
  http.createServer((_, response) => response.writeHead(statusCode).end(text))

test.each([
  [
    'resets the connection',
    'http',
    () => net.createServer((socket) => socket.destroy()),
    'unreachable',
    'reset',
  ],
  ['speaks HTTP/2', 'http', () => http2.createServer(), 'unreachable', 'not-http'],
  ['does not speak TLS', 'https', () => respondWith(200), 'unreachable', 'expects-http'],
  [
    'has a self-signed certificate',
    'https',
    () => https.createServer(createCertificate()),
    'unreachable',
    'bad-certificate',
  ],
  [
    'switches protocols',
    'http',
    () =>
      http.createServer((_, response) =>
        response.writeHead(101, { connection: 'Upgrade', upgrade: 'h2c' }).end(),
      ),
    'http-error',
    'unexpected-status',
  ],
  [
    'sends 1,026 bytes and then hangs',
    'http',
    () => http.createServer((_, response) => void response.write('é'.repeat(513))),
    'malformed',
    'oversized-body',
  ],
])(
  'a server that %s is reported with that reason',
  async (_, scheme, createServer, status, code) => {
    expect(await probe(`${scheme}://127.0.0.1:${await listen(createServer())}`)).toEqual([
      status,
      code,
    ])
  },
)

test.concurrent.each([
  ['never responds', () => undefined],
  ['never finishes its body', (_, response) => void response.write(READY)],
])('a server that %s times out', async (_, listener) => {
  const port = await listen(http.createServer(listener))
  expect(await probe(`127.0.0.1:${port}`, '500ms')).toEqual(['timeout', 'response-timeout'])
})

test.each([
  ['purpose', '-newkey ed25519 -addext extendedKeyUsage=clientAuth'],
  ['key too weak', '-newkey rsa:768'],
])(
  'a trusted certificate that fails with "%s" is reported as rejected',
  async (reason, options) => {
    const certificate = createCertificate(`${options} -addext subjectAltName=IP:127.0.0.1`)
    const trusted = tls.getCACertificates()
    tls.setDefaultCACertificates([certificate.cert])
    onTestFinished(() => tls.setDefaultCACertificates(trusted))
    const server = https.createServer({ ...certificate, ciphers: 'DEFAULT@SECLEVEL=0' })
    const [{ failure }] = (await poll({ peers: `https://127.0.0.1:${await listen(server)}` })).nodes
    expect(failure).toEqual({ code: 'bad-certificate', error: expect.stringContaining(reason) })
  },
)

test('a TLS alert is reported by its reason alone', async () => {
  const HANDSHAKE_FAILURE = Buffer.of(21, 3, 3, 0, 2, 2, 40)
  const server = net.createServer((socket) =>
    socket.once('data', () => socket.end(HANDSHAKE_FAILURE)),
  )
  const [{ failure }] = (await poll({ peers: `https://127.0.0.1:${await listen(server)}` })).nodes
  expect(failure).toEqual({
    code: 'tls-failed',
    error: expect.stringMatching(/^\S+ alert handshake failure$/),
  })
})

test.concurrent('a TLS handshake that stalls times out', async () => {
  const port = await listen(net.createServer())
  expect(await probe(`https://127.0.0.1:${port}`, '500ms')).toEqual(['timeout', 'tls-timeout'])
})

multiHostTest('a port that drops packets times out', async () => {
  expect(await probe(`127.0.0.9:${await firewalledPort()}`, '200ms')).toEqual([
    'timeout',
    'connect-failed',
  ])
})

test('a closed port refuses the connection', async () => {
  const server = net.createServer()
  const port = await listen(server)
  await once(server.close(), 'close')
  expect(await probe(`127.0.0.1:${port}`)).toEqual(['unreachable', 'refused'])
})

test('the connection is closed after the probe', async () => {
  const server = Object.assign(respondWith(200, READY), { keepAliveTimeout: 0 })
  const closed = new Promise((resolve) =>
    server.on('connection', (socket) => socket.on('close', resolve)),
  )
  expect(await probe(`127.0.0.1:${await listen(server)}`)).toEqual(['advertises', undefined])
  await closed
})
