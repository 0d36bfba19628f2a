import { expect, test, vi } from 'vitest'
import type { NodeFailureCode, RequiredNode } from '../../src/model.ts'
import { explainFailures, explainWarning } from '../../src/report/advice.ts'
import { MEMBERSHIP_MESSAGES, MESSAGES } from '../../src/report/messages.ts'
import { explainQueues } from '../../src/report/queue-messages.ts'
import { listed } from '../builders/nodes.ts'
import { inputsFor } from '../helpers/poll.ts'

/** What is seen, for the causes that show it. */
const EVIDENCE: { [code in NodeFailureCode]?: string } = {
  'membership-mismatch': 'n3 at kv03.internal',
  unhealthy: 'starting',
  'not-a-member': 'n1 at kv01.internal, n2 at kv02.internal',
  'response-timeout': '3s',
  'connect-failed': 'no connection within 3s',
  'server-error': 'HTTP 503 no healthy upstream',
  'multiple-addresses': '10.0.0.1, 10.0.0.2',
  'https-redirect': 'https://kv03.internal/sqs_health',
  'bad-certificate': 'self-signed certificate',
  'proxy-error': 'connect ECONNREFUSED 10.0.0.9:3128',
  'login-required': 'HTTP 401 login required',
  'invalid-response': 'HTTP 200 <!doctype html>',
  'request-failed': 'too many open files',
  'missing-capability': 'next',
  'raft-unavailable': '50051',
}

const REFUSED = { code: 'refused', evidence: '' } as const

const nodeWith = (host: string, code?: NodeFailureCode, evidence = ''): RequiredNode => {
  const failure = code && { code, evidence, cause: REFUSED }
  return { ...listed(host), raftId: undefined, failure }
}

const inputs = inputsFor('kv01.internal', {})

test('every code has words, which stand on one page', async ({ onTestFinished }) => {
  vi.stubEnv('GITHUB_OUTPUT', 'any')
  onTestFinished(() => void vi.unstubAllEnvs())
  const paragraphs = (Object.keys(MESSAGES) as NodeFailureCode[]).map((code) => {
    // Without an example of the evidence, nobody can judge the words.
    if (MESSAGES[code].seen.includes('{evidence}')) expect(EVIDENCE).toHaveProperty(code)
    const node = nodeWith('kv03.internal', code, EVIDENCE[code])
    return `**${code}**: ${MESSAGES[code].state}\n\n${explainFailures([node], inputs).join()}\n`
  })
  const doubts = (Object.keys(MEMBERSHIP_MESSAGES) as (keyof typeof MEMBERSHIP_MESSAGES)[]).map(
    (code) => {
      const evidence = code === 'unprobed-members' ? 'n4 at kv03.internal' : '50051'
      return `**${code}**\n\n${explainWarning({ code, evidence, cause: REFUSED })}\n`
    },
  )
  const queues = (
    ['missing', 'not partitioned', 'partitioned', 'forbidden', 'unknown'] as const
  ).map((state) => `**queue: ${state}**\n\n${explainQueues([{ name: 'orders.fifo', state }])}\n`)
  const page = [...paragraphs, ...doubts, ...queues].join('\n')
  await expect(page).toMatchFileSnapshot('../snapshots/messages.md')
})

test('evidence is cut where it is longer than a line or two', () => {
  const [text] = explainFailures([nodeWith('kv1', 'request-failed', 'x'.repeat(1_000))], inputs)
  expect(text?.match(/x+/)?.[0]).toHaveLength(199)
})

test('a line to paste has all nodes, with the ports that were asked', () => {
  const http = ['https://kv1', 'https://kv2:9324', 'https://lb/kv3'].map((url) =>
    nodeWith(url, 'expects-http'),
  )
  const https = ['http://kv1', 'http://kv2:9324'].map((url) => nodeWith(url, 'expects-https'))
  expect(explainFailures(http, inputs)[0]).toContain(
    '`http://kv1:443, http://kv2:9324, http://lb:443/kv3`',
  )
  expect(explainFailures(https, inputs)[0]).toContain('`https://kv1:80, https://kv2:9324`')
})

test('nobody is told to try the usual port again', () => {
  expect(explainFailures([nodeWith('kv1:50051', 'not-http')], inputs)[0]).toContain('usually 9324')
  expect(explainFailures([nodeWith('kv1:9324', 'not-http')], inputs)[0]).not.toContain(
    'usually 9324',
  )
})

test('the line for a proxy keeps what the runner asks without it', ({ onTestFinished }) => {
  vi.stubEnv('no_proxy', 'localhost,.corp')
  onTestFinished(() => void vi.unstubAllEnvs())
  const [text] = explainFailures(
    [nodeWith('kv1', 'proxy-error'), nodeWith('kv2', 'proxy-error')],
    inputs,
  )
  expect(text).toContain('`no_proxy: localhost,.corp,kv1,kv2`')
})

test('nodes with the same failure stand together, and what is down comes first', () => {
  const nodes = [
    nodeWith('kv1', 'refused'),
    nodeWith('kv2', 'too-old'),
    nodeWith('kv3'),
    nodeWith('kv4', 'refused'),
  ]
  const named = explainFailures(nodes, inputs).map((text) =>
    text.match(/kv\d(?=.* (refused|runs an))/g),
  )
  expect(named).toEqual([['kv1', 'kv4'], ['kv2']])
})

test('a link leads to the repository that the action comes from', ({ onTestFinished }) => {
  vi.stubEnv('GITHUB_SERVER_URL', 'https://git.corp.example')
  vi.stubEnv('GITHUB_ACTION_REPOSITORY', 'infra/gate')
  onTestFinished(() => void vi.unstubAllEnvs())
  const [text] = explainFailures([nodeWith('kv1', 'refused')], inputs)
  expect(text).toContain(' https://git.corp.example/infra/gate/blob/v1/RUNBOOK.md#a-node-is-down')
})
