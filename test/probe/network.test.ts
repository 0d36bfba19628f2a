import { once } from 'node:events'
import http from 'node:http'
import http2 from 'node:http2'
import https from 'node:https'
import net, { type AddressInfo, type Server } from 'node:net'
import nock from 'nock'
import { expect, test } from 'vitest'
import { pollCluster } from '../../src/poll.ts'
import { startDeadline } from '../../src/probe/deadline.ts'
import { classifyError } from '../../src/probe/errors.ts'
import { sendDirectly } from '../../src/probe/http.ts'
import { queryMembers } from '../../src/probe/raft.ts'
import { createCertificate } from '../builders/certificate.ts'
import { field, frame } from '../fakes/cluster.ts'
import { dropPackets } from '../fakes/firewall.ts'
import { ask, inputsFor } from '../helpers/poll.ts'

/** Starts a server on a free port, and returns that. */
async function listen(server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1').unref(), 'listening')
  return (server.address() as AddressInfo).port
}

/** Asks a single address. Returns its status, and what is wrong there. */
async function askOne(url: string, timeoutMs = 60_000) {
  const inputs = { ...inputsFor(url, {}), timeoutMs }
  const [node] = (await pollCluster(inputs, sendDirectly)).nodes
  return [node?.health.status, node?.failure?.code]
}

// All tests but one need real connections.
nock.restore()

const READY = '{"capabilities":["htfifo"]}'

const answer = (statusCode: number, text = '') =>
  http.createServer((_, response) => response.writeHead(statusCode).end(text))

test.each<[string, string, () => Server, string, string]>([
  [
    'hangs up',
    'http',
    () => net.createServer((socket) => socket.destroy()),
    'unreachable',
    'reset',
  ],
  ['speaks HTTP/2', 'http', () => http2.createServer() as Server, 'unreachable', 'not-http'],
  ['speaks http', 'https', () => answer(200), 'unreachable', 'expects-http'],
  [
    'has a certificate that nobody signed',
    'https',
    () => https.createServer(createCertificate()),
    'unreachable',
    'bad-certificate',
  ],
  ['wants a login', 'http', () => answer(401), 'http-error', 'login-required'],
  ['is a proxy without a node', 'http', () => answer(503), 'http-error', 'server-error'],
  ['is another program', 'http', () => answer(200, '<html>'), 'malformed', 'invalid-response'],
])('a server that %s', async (_, protocol, createServer, status, code) => {
  const port = await listen(createServer())
  expect(await askOne(`${protocol}://127.0.0.1:${port}`)).toEqual([status, code])
})

test('a server that follows no time limit', async () => {
  const silent = await listen(http.createServer(() => undefined))
  expect(await askOne(`http://127.0.0.1:${silent}`, 500)).toEqual(['timeout', 'response-timeout'])
  const slow = await listen(http.createServer((_, response) => void response.write('ok')))
  expect(await askOne(`http://127.0.0.1:${slow}`, 500)).toEqual(['timeout', 'response-timeout'])
})

test('a port where all packets are dropped', async () => {
  const port = await dropPackets()
  expect(await askOne(`http://127.0.0.9:${port}`, 500)).toEqual(['timeout', 'connect-failed'])
  const { failure } = await queryMembers('127.0.0.9', [port], 500, startDeadline(500))
  expect(failure).toMatchObject({ evidence: `${port}`, cause: { code: 'connect-failed' } })
})

test('a port where nothing listens', async () => {
  const server = net.createServer()
  const port = await listen(server)
  await once(server.close(), 'close')
  expect(await askOne(`http://127.0.0.1:${port}`)).toEqual(['unreachable', 'refused'])
})

test('no redirect is followed', async () => {
  const server = http.createServer(({ url }, response) => {
    if (url === '/sqs_health') response.writeHead(302, { location: '/ready' }).end()
    else response.end(READY)
  })
  expect(await askOne(`http://127.0.0.1:${await listen(server)}`)).toEqual([
    'http-error',
    'login-required',
  ])
})

test('a body is read until it is too long', async () => {
  // 1,026 bytes, and then it hangs.
  const server = http.createServer((_, response) => void response.write('é'.repeat(513)))
  expect(await askOne(`http://127.0.0.1:${await listen(server)}`)).toEqual([
    'malformed',
    'invalid-response',
  ])
})

test('a Raft listener names members, and the connection ends', async () => {
  const server = http2.createServer((_, response) => response.end(frame(field(1, field(1, 'n1')))))
  const session = once(server, 'session')
  const port = await listen(server as Server)
  // Only the end of the call can end the connection: the time limit is too far away.
  const { members } = await queryMembers('127.0.0.1', [port], 600_000, startDeadline(600_000))
  expect(members.map(({ id }) => id)).toEqual(['n1'])
  await once((await session)[0], 'close')
})

test.each([
  ['answers nothing', ''],
  ['answers something else', 'hello'],
])('a server that %s is no Raft listener', async (_, text) => {
  const port = await listen(http2.createServer((_, response) => response.end(text)) as Server)
  const { members, failure } = await queryMembers(
    '127.0.0.1',
    [port],
    10_000,
    startDeadline(10_000),
  )
  expect([members, failure?.cause?.code]).toEqual([[], 'request-failed'])
})

test('a Raft listener that hangs', async () => {
  const port = await listen(http2.createServer(() => undefined) as Server)
  const { failure } = await queryMembers('127.0.0.1', [port], 500, startDeadline(500))
  expect(failure?.cause?.code).toBe('response-timeout')
})

test('a node may be behind https and a path', async ({ onTestFinished }) => {
  nock.activate()
  onTestFinished(() => nock.restore())
  const headers = { accept: 'application/json', 'user-agent': /./ }
  nock('https://127.0.0.1', { reqheaders: headers }).get('/kv1/sqs_health').reply(200, READY)
  expect(await ask('n1=https://127.0.0.1/kv1', {})).toEqual(['n1 advertises'])
})

// These are hard to bring about on one machine.
test.each([
  ['EAI_AGAIN', '', 'dns-error'],
  ['EHOSTUNREACH', '', 'connect-failed'],
  ['ENETUNREACH', '', 'connect-failed'],
  ['ETIMEDOUT', '', 'connect-failed'],
  ['EPIPE', '', 'reset'],
  ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', '', 'bad-certificate'],
  ['CERT_HAS_EXPIRED', '', 'bad-certificate'],
  ['EMFILE', 'too many open files', 'request-failed'],
])('%s is the code %s', (errno, message, code) => {
  const error = Object.assign(new Error(message), { code: errno })
  expect(classifyError(error)).toEqual({ code, evidence: message })
  // Node.js wraps such an error if a name has several addresses, and undici does always.
  expect(classifyError(new AggregateError([error]))).toEqual({ code, evidence: message })
  expect(classifyError(new Error('fetch failed', { cause: error }))).toEqual({
    code,
    evidence: message,
  })
})
