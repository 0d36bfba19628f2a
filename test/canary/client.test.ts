import { once } from 'node:events'
import http from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, onTestFinished, test, vi } from 'vitest'
import { createClient } from '../../src/canary/client.ts'
import { readCanaryInputs } from '../../src/canary/inputs.ts'
import { InputReader } from '../../src/inputs/reader.ts'
import { listed } from '../builders/nodes.ts'

const read = (given: Record<string, string>) =>
  readCanaryInputs(new InputReader((name) => given[name] ?? (name === 'peers' ? 'kv1' : '')))

/** Starts a server, and returns how to reach the queue there. */
async function serve(answer: http.RequestListener, timeout = '20s') {
  const server = http.createServer(answer).listen(0, '127.0.0.1').unref()
  await once(server, 'listening')
  const node = listed(`127.0.0.1:${(server.address() as AddressInfo).port}`)
  return () => createClient(node, read({ timeout })).sqs
}

test('a call ends in time, however slowly its answer comes, and hangs up', async () => {
  const { promise: hasHungUp, resolve: hangUp } = Promise.withResolvers<void>()
  let calls = 0
  const reach = await serve((_, response) => {
    if (++calls === 1) {
      response.end('{}')
      return
    }
    const timer = setInterval(() => response.write(' '), 10)
    response.on('close', () => {
      clearInterval(timer)
      hangUp()
    })
  }, '1s')
  await reach().listQueues() // The first call takes longer, because it loads parts of the SDK.
  const failure = { cause: 'late', call: 'ListQueues', evidence: '1 s' }
  await expect(reach().listQueues()).rejects.toMatchObject({ failure })
  await hasHungUp
})

test('the creation has more time than other calls', async () => {
  const { promise: isLate, resolve: answer } = Promise.withResolvers<void>()
  const reach = await serve(async (_, response) => {
    await isLate
    response.end('{}')
  }, '1ms')
  const creation = reach().createQueue({ QueueName: 'new.fifo' })
  await expect(reach().listQueues()).rejects.toMatchObject({ failure: { cause: 'late' } })
  answer()
  await creation
})

test.each<[string, http.RequestListener, string]>([
  ['of a load balancer', (_, response) => response.writeHead(502).end('<html>'), 'HTTP 502'],
  ['that is damaged', (_, response) => response.end('{"MD5OfMessageBody":"0"}'), 'InvalidChecksum'],
  ['that breaks off', (_, response) => response.destroy(), 'socket hang up'],
])('an answer %s is none', async (_, answer, evidence) => {
  const reach = await serve(answer)
  const call = reach().sendMessage({ QueueUrl: 'http://kv1/new.fifo', MessageBody: 'A1' })
  await expect(call).rejects.toMatchObject({
    failure: {
      cause: 'unanswered',
      call: 'SendMessage',
      evidence: expect.stringContaining(evidence),
    },
  })
})

test('cuts long words of elastickv', async () => {
  const reach = await serve((_, response) => {
    response.writeHead(500).end(JSON.stringify({ message: 'no '.repeat(1_000) }))
  })
  const failure = { cause: 'other', evidence: 'no '.repeat(100) }
  await expect(reach().listQueues()).rejects.toMatchObject({ failure })
})

test('signs calls with the key and the region of the inputs, and masks the key', async () => {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
  onTestFinished(() => write.mockRestore())
  const key = { 'access-key-id': 'id', 'secret-access-key': 'secret' }
  const { sqs } = createClient(listed('kv1'), read({ peers: 'kv1', region: 'eu-west-1', ...key }))
  expect(await sqs.config.region()).toBe('eu-west-1')
  const accepted = { accessKeyId: 'id', secretAccessKey: 'secret' }
  expect(await sqs.config.credentials()).toMatchObject(accepted)
  expect(write.mock.calls.flat()).toEqual(['::add-mask::id\n', '::add-mask::secret\n'])
})
