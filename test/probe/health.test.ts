import { expect, test } from 'vitest'
import { parseHealth } from '../../src/probe/health.ts'
import { intercept } from '../helpers/nock.ts'
import { poll } from '../helpers/poll.ts'

const READY = '{"capabilities":["htfifo"]}'

const parse = (statusCode, text, changes = {}, capability = 'htfifo') =>
  parseHealth({ response: { statusCode, body: Buffer.from(text), ...changes } }, capability)

test.each([
  ['{"status":"ok","capabilities":["other","htfifo"],"more":1}\n', 'advertises'],
  [READY, 'advertises'],
  ['ok\n', 'legacy'],
  ['{"capabilities":[]}', 'missing-capability'],
  ['{"capabilities":["HTFIFO","htfifo2"]}', 'missing-capability'],
  ['{"status":"bad","capabilities":["htfifo"]}', 'unhealthy'],
  ['{"status":null,"capabilities":["htfifo"]}', 'unhealthy'],
  ['{"status":["ok"],"capabilities":["htfifo"]}', 'unhealthy'],
  ['', 'malformed'],
  ['<a href="/">', 'malformed'],
  ['null', 'malformed'],
  ['["htfifo"]', 'malformed'],
  ['{"capabilities":["htfifo"', 'malformed'],
  ['{"capabilities":"htfifo"}', 'malformed'],
  ['{"capabilities":["htfifo",1]}', 'malformed'],
])('the body %j has the status %s', (text, status) => {
  expect(parse(200, text).status).toBe(status)
})

test('the body may have at most 1,024 bytes', () => {
  expect(parse(200, READY.padEnd(1_024)).status).toBe('advertises')
  expect(parse(200, READY.padEnd(1_025))).toMatchObject({
    status: 'malformed',
    failure: { code: 'oversized-body' },
  })
})

test.each(['{"toString":1}', '{"state":"loading"}'])(
  'the status %s is quoted as JSON',
  (status) => {
    expect(parse(200, `{"status":${status},"capabilities":[]}`)).toMatchObject({
      status: 'unhealthy',
      failure: { body: status },
    })
  },
)

const ORIGIN = 'http://127.0.0.1:9324'
const probe = async (peers = ORIGIN) => (await poll({ peers })).nodes[0].health

test('the probe is an anonymous GET that asks for JSON, even behind HTTPS and a path', async () => {
  const reqheaders = { accept: 'application/json', 'user-agent': 'htfifo-gate' }
  intercept('https://127.0.0.1', { reqheaders, badheaders: ['authorization'] })
    .get('/kv1/sqs_health')
    .reply(200, READY)
  expect(await probe('https://127.0.0.1/kv1')).toMatchObject({ status: 'advertises' })
})

test.each([
  [203, READY, 'unexpected-status'],
  [404, '', 'unexpected-status'],
  [400, '', 'unexpected-status'],
  [401, '', 'login-required'],
  [403, '', 'login-required'],
  [400, 'The plain HTTP request was sent to HTTPS port', 'expects-https'],
  [500, READY, 'server-error'],
  [503, '', 'server-error'],
])('HTTP %i with the body %j fails as %s', async (statusCode, body, code) => {
  intercept(ORIGIN).get('/sqs_health').reply(statusCode, body)
  expect(await probe()).toMatchObject({ status: 'http-error', failure: { code, statusCode } })
})

test.each([
  ['/login', 'login-required'],
  ['https://127.0.0.1/sqs_health', 'https-redirect'],
  ['http://127.0.0.1/sqs_health', 'login-required'],
  ['https://127.0.0.1/start?rd=https://127.0.0.1/sqs_health', 'login-required'],
  ['https://127.0.0.1/#/sqs_health', 'login-required'],
  ['https://127.0.0.1/no_sqs_health', 'login-required'],
  ['https://[/sqs_health', 'login-required'],
])('a redirect to %s is not followed, and fails as %s', async (location, code) => {
  intercept(ORIGIN)
    .get('/sqs_health')
    .reply(302, READY, { location })
    .get('/login')
    .reply(200, READY)
  expect(await probe()).toMatchObject({ status: 'http-error', failure: { code, location } })
})

test.each([
  ['https://127.0.0.1/kv1/sqs_health', 'login-required'],
  ['https://127.0.0.1:443/kv1/sqs_health', 'login-required'],
  ['https://127.0.0.1/kv1/sqs_health?attempt=2', 'login-required'],
  ['https://127.0.0.1:8443/kv1/sqs_health', 'https-redirect'],
  ['https://127.0.0.1/nodes/kv1/sqs_health', 'https-redirect'],
])('a redirect from https://127.0.0.1/kv1 to %s fails as %s', async (location, code) => {
  intercept('https://127.0.0.1').get('/kv1/sqs_health').reply(302, '', { location })
  expect(await probe('https://127.0.0.1/kv1')).toMatchObject({ failure: { code, location } })
})

test.each([
  [502, '', 'proxy-upstream-error'],
  [503, '', 'proxy-upstream-error'],
  [504, '', 'proxy-upstream-error'],
  [500, '', 'proxy-upstream-error'],
  [403, '', 'proxy-error'],
  [200, 'Please log in', 'invalid-body'],
])("through the runner's proxy, HTTP %i with the body %j fails as %s", (statusCode, text, code) => {
  expect(parse(statusCode, text, { mayBeFromProxy: true }).failure.code).toBe(code)
})

test('only a missing htfifo means that a node is too old', () => {
  expect(parse(200, 'ok', {}, 'next').failure.code).toBe('too-old')
  expect(parse(200, '{"capabilities":[]}', {}, 'next').failure.code).toBe('too-old')
  expect(parse(200, READY, {}, 'next').failure.code).toBe('missing-capability')
})
