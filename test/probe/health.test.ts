import { expect, test } from 'vitest'
import { parseHealth } from '../../src/probe/health.ts'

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
])('%j is %s', (text, status) => {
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

test.each([
  [203, '', READY, 'unexpected-status'],
  [404, '', '', 'unexpected-status'],
  [400, '', '', 'unexpected-status'],
  [401, '', '', 'login-required'],
  [403, '', '', 'login-required'],
  [302, '/login', READY, 'login-required'],
  [302, 'https://kv1/sqs_health', '', 'https-redirect'],
  [400, '', 'The plain HTTP request was sent to HTTPS port', 'expects-https'],
  [500, '', READY, 'server-error'],
])('HTTP %i %s %s is %s', (statusCode, location, text, code) => {
  expect(parse(statusCode, text, { location })).toMatchObject({
    status: 'http-error',
    failure: { code },
  })
})

test.each([
  [502, '', 'proxy-upstream-error'],
  [503, '', 'proxy-upstream-error'],
  [504, '', 'proxy-upstream-error'],
  [500, '', 'proxy-upstream-error'],
  [403, '', 'proxy-error'],
  [200, 'Please log in', 'invalid-body'],
])("HTTP %i %s through the runner's proxy is %s", (statusCode, text, code) => {
  expect(parse(statusCode, text, { mayBeFromProxy: true }).failure.code).toBe(code)
})

test('only a missing htfifo means that a node is too old', () => {
  expect(parse(200, 'ok', {}, 'next').failure.code).toBe('too-old')
  expect(parse(200, '{"capabilities":[]}', {}, 'next').failure.code).toBe('too-old')
  expect(parse(200, READY, {}, 'next').failure.code).toBe('missing-capability')
})
