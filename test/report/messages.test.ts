import { expect, test } from 'vitest'
import { advise } from '../../src/report/advice-list.ts'
import { CLUSTER_MESSAGES } from '../../src/report/messages/cluster-failures.ts'
import { REMEDIATIONS } from '../../src/report/messages/node-remediations.ts'
import { contextOf } from '../builders/inputs.ts'
import {
  DOWN,
  failing,
  listed,
  membersAt,
  NO_CAPABILITY,
  OLD,
  verdictOf,
} from '../builders/nodes.ts'

const members = membersAt('kv01', 'kv02')
const cause = { code: 'refused' }

/** Realistic details for the codes whose messages show them. */
const DETAILS = {
  'membership-mismatch': { members },
  unhealthy: { body: 'starting' },
  'down-after-not-ready': { cause },
  'not-a-member': { members, cause },
  'port-80-unreachable': { cause },
  'response-timeout': { timeoutMs: 3_000 },
  'connect-failed': { timeoutMs: 3_000 },
  'server-error': { statusCode: 503, body: 'no healthy upstream' },
  'down-behind-proxy': { statusCode: 503 },
  'too-old': { capability: 'htfifo' },
  'too-old-image': { capability: 'htfifo' },
  'connect-blocked': { error: 'connect EPERM 10.0.0.3:9324' },
  'multiple-addresses': { addresses: ['10.0.0.1', '10.0.0.2'] },
  'https-redirect': { location: 'https://kv03/sqs_health' },
  'tls-timeout': { timeoutMs: 3_000 },
  'tls-failed': { error: 'tlsv1 unrecognized name' },
  'bad-certificate': { error: 'self-signed certificate' },
  'proxy-error': { error: 'connect ECONNREFUSED 10.0.0.9:3128' },
  'proxy-upstream-error': { timeoutMs: 3_000 },
  'login-required': { statusCode: 401, body: 'login required' },
  'route-missing': { statusCode: 404, body: '404 page not found' },
  'unexpected-status': { statusCode: 404, body: 'not found' },
  'invalid-body': { body: '{"status":"ok","capabil' },
  'oversized-body': { body: '<!doctype html>' },
  'request-failed': { error: 'too many open files' },
  'missing-capability': { capability: 'next' },
  'raft-unavailable': { raftPort: 50_051, cause },
}

const nodeWith = (address, code) => ({
  ...listed(address, /too-old/.test(code) ? OLD : DOWN),
  failure: { code, ...DETAILS[code] },
  ...(/too-old|down-after/.test(code) && { lastAnswer: OLD.health }),
})

/** What elastickv answers if a reverse proxy leaves its prefix in the path. */
const NOT_ALLOWED = failing('http-error', 'unexpected-status', { statusCode: 405 })

const adviceOn = (changes, context = contextOf()) =>
  advise({ outcome: 'failed', nodes: [], queues: [], ...changes }, context)

const LOOKUPS = [
  ['missing'],
  ['not-partitioned'],
  ['unauthorized', 'HTTP 403 missing Authorization header'],
  [
    'unauthorized',
    'HTTP 403 unknown access key',
    { 'access-key-id': 'id', 'secret-access-key': 'secret' },
  ],
  ['unavailable', 'HTTP 503 no raft leader currently available'],
  ['unavailable', 'HTTP 503 leader address not found'],
  ['unavailable', 'HTTP 502 Bad Gateway'],
  ['unexpected-response', 'HTTP 403 <html>Forbidden</html>'],
  ['unexpected-response', 'HTTP 429 Too Many Requests'],
  ['no-response'],
]

/** The advice about one queue, which follows that about the node that is down. */
function adviceOnQueue({ response, ...queue }, nodes, values) {
  const [, status, body] = /^HTTP (\d+) (.*)/.exec(response) ?? []
  const failure = status
    ? { statusCode: Number(status), body }
    : { code: 'response-timeout', timeoutMs: 3_000 }
  const verdict = verdictOf(nodes, {
    queues: [{ name: 'orders.fifo', node: nodes[0], failure, ...queue }],
  })
  return advise(verdict, contextOf(values)).at(-1)
}

test('every message matches its snapshot', async () => {
  const oneDown = [listed('kv01'), listed('kv02'), listed('kv03', DOWN)]
  const entries = [
    ...Object.keys(REMEDIATIONS).map((code) => [
      code,
      adviceOn({
        nodes: [listed('kv01'), nodeWith(/port-80/.test(code) ? 'kv03:80' : 'kv03', code)],
      }),
    ]),
    [
      'connect-failed: every node',
      adviceOn({ nodes: ['kv01', 'kv02'].map((host) => nodeWith(host, 'connect-failed')) }),
    ],
    [
      'unexpected-status: listed with a path',
      adviceOn(verdictOf([listed('kv01'), listed('https://proxy/kv03', NOT_ALLOWED)])),
    ],
    ...Object.keys(CLUSTER_MESSAGES).map((code) => [
      code,
      adviceOn({ clusterFailure: { code, members } }),
    ]),
    ...LOOKUPS.map(([state, response, values]) => [
      `queue: ${state}`,
      adviceOnQueue({ state, response }, oneDown, values),
    ]),
    [
      'queue: no quorum',
      adviceOnQueue({ state: 'unavailable', response: LOOKUPS[4][1] }, oneDown.slice(1)),
    ],
    [
      'queue: not-queried',
      adviceOnQueue({ state: 'not-queried', node: undefined }, oneDown.slice(2)),
    ],
  ]
  const page = entries
    .map(([title, advice]) => `### ${title}\n\n${[advice].flat().join('\n\n')}\n`)
    .join('\n')
  expect(page).not.toMatch(/`""`|undefined/)
  await expect(page).toMatchFileSnapshot('../snapshots/messages.md')
})

test('nodes with the same failure share an item, and old nodes come first', () => {
  const nodes = [listed('kv1', OLD), listed('kv2', DOWN), listed('kv3'), listed('kv4', DOWN)]
  expect(advise(verdictOf(nodes), contextOf()).map((item) => item.match(/kv\d/g))).toEqual([
    ['kv1'],
    ['kv2', 'kv4'],
  ])
})

test.each([
  ['too old', OLD, NO_CAPABILITY, /^\*\*`kv1:9324` and `kv2:9324` are too old\.\*\* First check/],
  [
    'down',
    DOWN,
    failing('unreachable', 'reset'),
    /^\*\*`kv1:9324` and `kv2:9324` are down\.\*\* Check/,
  ],
])('nodes that are %s in different ways share one sentence', (_, first, second, sentence) => {
  const advice = advise(verdictOf([listed('kv1', first), listed('kv2', second)]), contextOf())
  expect(advice).toEqual([expect.stringMatching(sentence)])
})

test('each node is named with its own evidence', () => {
  const nodes = [502, 503].map((n) =>
    listed(`kv${n}`, failing('http-error', 'server-error', { statusCode: n })),
  )
  expect(advise(verdictOf(nodes), contextOf())[0]).toMatch(
    /kv502:9324`: HTTP 502.*kv503:9324`: HTTP 503/,
  )
})

test('suggested URLs keep the port that was probed', () => {
  const nodes = ['https://kv1', 'https://kv2:9324', 'https://lb/kv3'].map((url) =>
    nodeWith(url, 'expects-http'),
  )
  expect(adviceOn({ nodes })[0]).toContain('`http://kv1:443, http://kv2:9324, http://lb:443/kv3`')
})

test('the port that just failed is not suggested', () => {
  expect(adviceOn({ nodes: [nodeWith('kv1:50051', 'not-http')] })[0]).toContain('usually port 9324')
  expect(adviceOn({ nodes: [nodeWith('kv1:9324', 'not-http')] })[0]).not.toContain(
    'usually port 9324',
  )
})

test.each([
  ['is', ['http://lb/kv1'], false],
  ['is', ['http://lb/kv1'], true],
  ['is', ['kv1', 'https://lb/kv2'], false],
  ['is not', ['https://kv1'], false],
  ['is not', ['kv1'], true],
])("stripping the path %s advised for %j (runner's proxy: %s)", (result, addresses, isProxied) => {
  const proxy = isProxied ? 'http://squid:3128' : undefined
  const nodes = addresses.map((address) => listed(address, { ...NOT_ALLOWED, proxy }))
  const [advice] = advise(verdictOf(nodes), contextOf())
  expect(/strips it.*network\.md\)$/.test(advice)).toBe(result === 'is')
  expect(advice.includes('no_proxy')).toBe(isProxied)
})

test("the suggested no_proxy keeps the runner's entries", () => {
  const nodes = [nodeWith('kv1', 'proxy-error'), nodeWith('kv2', 'proxy-error')]
  const context = contextOf({}, { noProxy: ['localhost', '.corp'] })
  expect(adviceOn({ nodes }, context)[0]).toContain('`no_proxy: localhost,.corp,kv1,kv2`')
})

test.each([
  ['suggests', 'down', { timeout: '1m' }],
  ['does not suggest', 'down', { timeout: '59s' }],
  ['does not suggest', 'down', { timeout: '1m', wait: '1m' }],
  ['does not suggest', 'too old', { timeout: '1m' }],
])('the advice %s `wait` if a node is %s and the inputs are %j', (result, state, values) => {
  const changes = state === 'down' ? DOWN : OLD
  const advice = advise(verdictOf([listed('kv1'), listed('kv2', changes)]), contextOf(values))
  expect(advice.join().includes('`wait: 1m`')).toBe(result === 'suggests')
})
