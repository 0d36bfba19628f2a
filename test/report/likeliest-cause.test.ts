import { expect, test } from 'vitest'
import { classifyError } from '../../src/probe/errors.ts'
import { advise } from '../../src/report/advice-list.ts'
import { describeVerdict } from '../../src/report/verdict-report.ts'
import { contextOf } from '../builders/inputs.ts'
import {
  DOWN,
  discovered,
  failing,
  listed,
  membersAt,
  NO_CAPABILITY,
  OLD,
  verdictOf,
} from '../builders/nodes.ts'

const adviceOn = (nodes, options) => advise(verdictOf(nodes, options), contextOf())

function connectError(code) {
  const error = Object.assign(new Error(`connect ${code} 10.0.0.1:9324 - Local (0.0.0.0:0)`), {
    code,
  })
  const failure = classifyError(error)
  return failing('unreachable', failure.code, failure)
}
const DROPPED = failing('timeout', 'connect-failed', { timeoutMs: 3_000 })

test.each([
  ['time out', [DROPPED, DROPPED]],
  ['have no route', [connectError('ENETUNREACH'), connectError('EHOSTUNREACH')]],
  ['are blocked locally', [connectError('EPERM'), connectError('EACCES')]],
  ['fail in any of those ways', [DROPPED, connectError('EPERM')]],
])("if all connections %s, one item points at the runner's network", (_, changes) => {
  const advice = adviceOn(changes.map((change, n) => listed(`kv${n}`, change)))
  expect(advice).toEqual([
    expect.stringMatching(
      /kv0.*kv1.*can't reach.*self-hosted.*hosts may be down.*\/docs\/network\.md\)$/,
    ),
  ])
  expect(advice[0]).not.toMatch(/connect E/)
})

test.each([
  ['is ready', {}],
  ['refuses', DOWN],
  ['reports its members', { ...DROPPED, members: membersAt('kv1', 'kv2') }],
])("if one node %s, the runner's network is not blamed", (_, changes) => {
  const advice = adviceOn([
    listed('kv1', changes),
    listed('kv2', connectError('EHOSTUNREACH')),
  ]).join()
  expect(advice).toMatch(/`connect EHOSTUNREACH 10.0.0.1:9324`.*whether the host is up/)
  expect(advice).not.toContain('self-hosted')
})

const NOT_FOUND = failing('http-error', 'unexpected-status', { statusCode: 404 })

test.each([
  ['https://proxy/kv2', /no route.*URL.*wrong.*stopped/],
  ['http://kv2.example', /no route/],
  ['kv2:9324', /--sqsAddress/],
])('HTTP 404 from %s gets the advice %s, and is no outage', (address, advice) => {
  const queues = [{ name: 'orders.fifo', state: 'partitioned' }]
  const nodes = [listed('kv1'), listed(address, NOT_FOUND)]
  expect(verdictOf(nodes, { queues }).outcome).toBe('failed')
  expect(adviceOn(nodes)).toEqual([expect.stringMatching(advice)])
})

test('only a plain `ok` through a reverse proxy adds `Accept` to the warning about message loss', () => {
  const adviceOnOld = (address, changes) =>
    adviceOn([listed('kv1'), listed(address, changes)]).join()
  expect(adviceOnOld('https://proxy/kv2', OLD)).toMatch(/too old.*`Accept`.*lost now/s)
  expect(adviceOnOld('https://proxy/kv2', NO_CAPABILITY)).not.toContain('Accept')
  expect(adviceOnOld('kv2', OLD)).not.toContain('Accept')
})

test('a tunnel that resets may be forbidden by sshd', () => {
  const tunnel = listed('127.0.0.1:9002', { ...failing('unreachable', 'reset'), name: 'kv2' })
  expect(adviceOn([listed('kv1'), tunnel]).join()).toMatch(/AllowTcpForwarding.*permitopen/)
})

test('SQS ports that refuse beside Raft ports that answer point at `default-port`', () => {
  const members = membersAt('kv1', 'kv2')
  const nodes = ['kv1', 'kv2'].map((host) => listed(host, { ...DOWN, members }))
  expect(adviceOn(nodes).join()).toContain('`default-port`')
})

test('removing `raft-port` is offered only if no node answers there', () => {
  const adviceWith = (members) =>
    adviceOn([listed('kv1', { members }), listed('kv2')], { mode: 'strict' }).join()
  expect(adviceWith([])).toContain('remove `raft-port`')
  expect(adviceWith(membersAt('kv1', 'kv2'))).not.toContain('remove')
})

test('nodes that know each other by container names fail, and are told about `raft-port: none`', () => {
  const names = ['c1', 'c2', 'c3']
  const verdict = verdictOf([
    // Each reports itself as 0.0.0.0, which stands for its own host.
    ...names.map((_, n) => listed(`kv${n}`, { members: membersAt(...names.with(n, `kv${n}`)) })),
    ...names.map((name) => discovered(name, failing('unreachable', 'dns-error'))),
  ])
  expect(describeVerdict(verdict, contextOf())).toMatchObject({
    tone: 'failure',
    notes: [],
    advice: [expect.stringMatching(/listed node.*complete.*`raft-port: none`/)],
  })
})

test("a 404 from the runner's own proxy is not blamed on a reverse proxy", () => {
  const node = listed(
    'https://proxy/kv2',
    failing('unreachable', 'proxy-error', { statusCode: 404 }),
  )
  expect(adviceOn([listed('kv1'), node]).join()).toContain('no_proxy')
})
