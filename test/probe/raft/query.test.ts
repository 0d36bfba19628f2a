import { once } from 'node:events'
import http2 from 'node:http2'
import { expect, test } from 'vitest'
import { withDeadline } from '../../../src/probe/deadline.ts'
import { queryMembers } from '../../../src/probe/raft/query.ts'
import { membersAt } from '../../builders/nodes.ts'
import { encodeMembers } from '../../fakes/grpc.ts'
import { listen } from '../../fakes/listen.ts'

async function query(server, timeoutMs = 600_000) {
  const port = await listen(server)
  return withDeadline(600_000, (deadline) =>
    queryMembers({ hostname: '127.0.0.1', port, timeoutMs }, deadline),
  )
}

const respondWith = (body) => http2.createServer((_, response) => response.end(body))
const stallAfter = (body) => http2.createServer((_, response) => void response.write(body))

test('a Raft port reports its members, and the connection is closed', async () => {
  const members = membersAt('kv1', '10.0.0.2', '[fd00::3]')
  const server = respondWith(encodeMembers(members))
  const closed = once(server, 'session').then(([session]) => once(session, 'close'))
  expect((await query(server)).members).toEqual(members)
  await closed
})

test.each(['', '0.0.0.0', '[::]'])(
  'the wildcard host "%s" means the reporting host',
  async (host) => {
    const { members } = await query(respondWith(encodeMembers([{ id: 'n1', host }])))
    expect(members).toEqual([{ id: 'n1', host: '127.0.0.1' }])
  },
)

test.each([
  ['an empty response', ''],
  ['an empty list', encodeMembers([])],
  ['a web page', '<!doctype html>'],
  ['a truncated list', encodeMembers(membersAt('kv1', 'kv2')).subarray(0, -1)],
])('%s is not a member list', async (_, body) => {
  expect(await query(respondWith(body))).toMatchObject({
    members: [],
    failure: { code: 'raft-unavailable' },
  })
})

test('an absurdly long host is truncated, and stays invalid', async () => {
  const [{ host }] = (await query(respondWith(encodeMembers(membersAt('x'.repeat(9_000)))))).members
  expect([host.length, URL.canParse(`http://${host}`)]).toEqual([302, false])
})

test('a Raft port that never responds times out', async () => {
  const { failure } = await query(
    http2.createServer(() => undefined),
    500,
  )
  expect(failure.cause).toEqual({ code: 'response-timeout', timeoutMs: 500 })
})

const longMembers = (length) =>
  Array.from({ length }, (_, n) => `kv${n}`.padEnd(253, `.${'x'.repeat(60)}`)).map((host) => ({
    id: host,
    host,
  }))

test('1,000 members with the longest possible names fit', async () => {
  expect((await query(respondWith(encodeMembers(longMembers(1_000))))).members).toHaveLength(1_000)
})

test.each([
  ['1,001 members', () => respondWith(encodeMembers(longMembers(1_001)))],
  [
    'the start of a huge list',
    () => stallAfter(encodeMembers(longMembers(3_000)).subarray(0, 100)),
  ],
  ['a flood of bytes', () => stallAfter(Buffer.alloc(1_100_000))],
])('%s is oversized', async (_, createServer) => {
  expect(await query(createServer())).toMatchObject({ members: [], isOversized: true })
})
