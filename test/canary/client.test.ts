import http from 'node:http'
import { json } from 'node:stream/consumers'
import { expect, test } from 'vitest'
import { createClient } from '../../src/canary/client.ts'
import { readCanaryInputs } from '../../src/canary/inputs.ts'
import { readerOf } from '../builders/inputs.ts'
import { listen } from '../fakes/listen.ts'
import { verifySignature } from '../fakes/sigv4.ts'

/** Starts a server, and returns a function that creates a client for it. */
async function serve(listener, values = {}, path = '') {
  const peers = `http://127.0.0.1:${await listen(http.createServer(listener))}${path}`
  const inputs = readCanaryInputs(readerOf({ peers, timeout: '20s', ...values }))
  return () => createClient(inputs.peers[0], inputs).sqs
}

test('a call times out and disconnects even if the response keeps trickling in', async () => {
  const { promise: disconnected, resolve: onDisconnect } = Promise.withResolvers()
  let calls = 0
  const trickle = (_, response) => {
    if (++calls === 1) return response.end('{}')
    const timer = setInterval(() => response.write(' '), 10)
    response.on('close', () => onDisconnect(clearInterval(timer)))
  }
  const connect = await serve(trickle, { timeout: '1s' })
  await connect().listQueues() // The first call is slower, because it loads parts of the SDK.
  const failure = { code: 'timeout', call: 'ListQueues', timeoutMs: 1_000 }
  await expect(connect().listQueues()).rejects.toMatchObject({ failure })
  await disconnected
})

test('CreateQueue gets more time than other calls', async () => {
  const { promise: released, resolve: release } = Promise.withResolvers()
  const connect = await serve((_, response) => released.then(() => response.end('{}')), {
    timeout: '1ms',
  })
  const creation = connect().createQueue({ QueueName: 'new.fifo' })
  await expect(connect().listQueues()).rejects.toMatchObject({ failure: { code: 'timeout' } })
  release()
  await creation
})

test.each([
  [
    "a load balancer's error page",
    (_, response) => response.writeHead(502).end('<html>'),
    'HTTP 502',
  ],
  [
    'a wrong checksum',
    (_, response) => response.end('{"MD5OfMessageBody":"0"}'),
    'InvalidChecksum',
  ],
  ['a connection reset', (_, response) => response.destroy(), 'socket hang up'],
])('%s is a failed request', async (_, listener, evidence) => {
  const connect = await serve(listener)
  await expect(
    connect().sendMessage({ QueueUrl: 'http://kv1/new.fifo', MessageBody: 'A1' }),
  ).rejects.toMatchObject({
    failure: {
      code: 'request-failed',
      call: 'SendMessage',
      evidence: expect.stringContaining(evidence),
    },
  })
})

test.each(['/', '/kv01/'])('a call to the path %s is signed for the path /', async (path) => {
  const listener = async (request, response) => {
    const key = { id: 'id', secret: 'secret', region: 'eu-west-1' }
    const [status, body] = verifySignature(request, await json(request), key) ?? [
      200,
      { QueueUrls: [request.url] },
    ]
    response.writeHead(status).end(JSON.stringify(body))
  }
  const connect = await serve(
    listener,
    { 'access-key-id': 'id', 'secret-access-key': 'secret', region: 'eu-west-1' },
    path,
  )
  expect(await connect().listQueues()).toMatchObject({ QueueUrls: [path] })
})

test('an error is recognized by its type, whatever its message', async () => {
  const body = JSON.stringify({ __type: 'RequestTimeTooSkewed', message: 'too large' })
  const connect = await serve((_, response) => response.writeHead(403).end(body))
  await expect(connect().listQueues()).rejects.toMatchObject({ failure: { code: 'clock-skew' } })
})
