import { expect, test } from 'vitest'
import { parseHealth } from '../../src/probe/health.ts'

const read = (statusCode: number, text: string, isProxied = false) =>
  parseHealth({ statusCode, body: Buffer.from(text), isProxied }, 'htfifo')

test.each([
  '{"status":"ok","capabilities":["other","htfifo"],"more":1}\n',
  '{"capabilities":["htfifo"]}',
])('%s is a yes', (text) => {
  expect(read(200, text).status).toBe('advertises')
})

test('a yes has at most 1,024 bytes', () => {
  const text = '{"capabilities":["htfifo"]}'
  expect(read(200, text.padEnd(1_024)).status).toBe('advertises')
  expect(read(200, text.padEnd(1_025)).status).toBe('malformed')
})

test.each([
  ['ok\n', 'legacy'],
  ['{"capabilities":[]}', 'missing-capability'],
  ['{"capabilities":["HTFIFO","htfifo2"]}', 'missing-capability'],
  ['{"status":"bad","capabilities":["htfifo"]}', 'unhealthy'],
  ['{"status":null,"capabilities":["htfifo"]}', 'unhealthy'],
  ['<a href="/">', 'malformed'],
  ['null', 'malformed'],
  ['{"capabilities":"htfifo"}', 'malformed'],
  ['{"capabilities":["htfifo",1]}', 'malformed'],
])('%s is %s', (text, status) => {
  expect(read(200, text).status).toBe(status)
})

test.each([203, 302, 503])('HTTP %i is an error, whatever the body says', (statusCode) => {
  expect(read(statusCode, '{"capabilities":["htfifo"]}').status).toBe('http-error')
})

test.each([
  [401, '', '', 'login-required'],
  [302, 'https://kv1/sqs_health', '', 'https-redirect'],
  [302, '/login', '', 'login-required'],
  [400, '', 'The plain HTTP request was sent to HTTPS port', 'expects-https'],
  [503, '', '', 'server-error'],
])('HTTP %i %s %s is the code %s', (statusCode, location, text, code) => {
  const response = { statusCode, location, body: Buffer.from(text), isProxied: false }
  expect(parseHealth(response, 'htfifo').failure?.code).toBe(code)
})

test('the address of a redirect can be pasted', () => {
  const location = `https://${'long.'.repeat(20)}example/sqs_health`
  const response = { statusCode: 301, location, body: Buffer.alloc(0), isProxied: false }
  expect(parseHealth(response, 'htfifo').failure?.evidence).toBe(location)
})

test('a page that came through a proxy may be that of the proxy', () => {
  for (const [statusCode, text] of [
    [503, ''],
    [200, 'Please log in'],
  ] as const)
    expect(read(statusCode, text, true).failure?.code).toBe('proxy-error')
})

test('another capability than htfifo says nothing about partitioned queues', () => {
  const response = { statusCode: 200, body: Buffer.from('ok'), isProxied: false }
  expect(parseHealth(response, 'htfifo').failure?.code).toBe('too-old')
  expect(parseHealth(response, 'next')).toMatchObject({
    status: 'legacy',
    failure: { code: 'missing-capability' },
  })
})
