import { expect, test } from 'vitest'
import { toJsonDocument, toReportOutput } from '../../src/output/json.ts'
import { describeVerdict } from '../../src/report/verdict-report.ts'
import { contextOf } from '../builders/inputs.ts'
import { DOWN, discovered, failing, listed, reporting, verdictOf } from '../builders/nodes.ts'

const reportOf = (nodes) => JSON.parse(toReportOutput(verdictOf(nodes)))
const withCapabilities = (capabilities) =>
  listed('kv01', { health: { status: 'advertises', capabilities } })
const TRUNCATED = failing('malformed', 'invalid-body', { body: '{"status":"ok","capa' })

test("a node's name is its label, else its Raft ID, else its address", () => {
  const nodes = [listed('kv01', { name: 'first' }), listed('kv02'), discovered('kv03')]
  const names = reportOf(reporting(['kv01', 'kv02', 'kv03', 'kv03'], nodes)).map(({ name }) => name)
  expect(names).toEqual(['first', 'n2', 'kv03:9324'])
})

test('`report` contains nothing that a shell acts on', () => {
  const [{ capabilities }] = reportOf([withCapabilities(['a"; rm $(b) `c`', "d'e&f|g>h\\"])])
  expect(capabilities).toEqual(['a rm b c', 'd e f g h'])
})

test('`detail` is empty for ready nodes, and quotes a body only if it survives intact', () => {
  const busy = failing('http-error', 'server-error', { statusCode: 503, body: 'try later' })
  const details = reportOf([listed('kv01'), listed('kv02', TRUNCATED), listed('kv03', busy)]).map(
    ({ detail }) => detail,
  )
  expect(details).toEqual(['', expect.not.stringContaining('status'), 'HTTP 503: try later'])
})

test.each([
  ['marks every node if all are ready', {}, ['raft-error', 'raft-error']],
  ['marks no node if one is down', DOWN, ['advertises', 'unreachable']],
])('a cluster failure %s', (_, changes, statuses) => {
  const nodes = reporting(['kv01', 'kv01', 'kv02'], [listed('kv01'), listed('kv02', changes)])
  expect(reportOf(nodes).map(({ status }) => status)).toEqual(statuses)
})

test('--json keeps strings intact, but harmless in a log', () => {
  const capabilities = ['a"; $(b) `c`', '###[error]\x9b\u202e\u2028\u{e0001}😀']
  const verdict = verdictOf([withCapabilities(capabilities), listed('kv02', TRUNCATED)])
  const json = toJsonDocument(describeVerdict(verdict, contextOf()), verdict)
  expect(JSON.parse(json).nodes).toMatchObject([
    { capabilities },
    { detail: expect.stringContaining('{"status":"ok","capa') },
  ])
  expect(json).not.toMatch(/##|[\x9b\u202e\u2028\u{e0001}]/u)
})
