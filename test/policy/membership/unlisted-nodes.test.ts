import { expect, test } from 'vitest'
import {
  BAD_GATEWAY,
  DOWN,
  discovered,
  listed,
  membersAt,
  NO_CAPABILITY,
  OLD,
  OTHER_SERVICE,
  reporting,
  TIMED_OUT,
  UNHEALTHY,
  verdictOf,
} from '../../builders/nodes.ts'

test.each([
  ['is down', DOWN, 'passed'],
  ['times out', TIMED_OUT, 'passed'],
  ['is another service', OTHER_SERVICE, 'passed'],
  ['returns a proxy error', BAD_GATEWAY, 'passed'],
  ['is ready', {}, 'passed'],
  ['is old', OLD, 'failed'],
  ['is unhealthy', UNHEALTHY, 'failed'],
  ['lacks the capability', NO_CAPABILITY, 'failed'],
])(
  'if a member is listed through a reverse proxy on its host and its own port %s, the outcome is $2',
  (_, changes, outcome) => {
    const resolvedAddress = '10.0.0.1'
    const nodes = [listed('https://proxy', { resolvedAddress }), discovered('10.0.0.1', changes)]
    expect(verdictOf(reporting(['10.0.0.1'], nodes)).outcome).toBe(outcome)
  },
)

test.each([
  ['none of them answers', [DOWN, TIMED_OUT], 'passed'],
  ['only other services answer', [BAD_GATEWAY, OTHER_SERVICE], 'passed'],
  ['they outnumber the list', [DOWN, DOWN, DOWN], 'failed'],
  ['one is old', [OLD, DOWN], 'failed'],
  ['one is ready and another is down', [{}, DOWN], 'failed'],
  ['a Raft port answers', [{ ...DOWN, members: membersAt('c0') }, DOWN], 'failed'],
])('if the members have container names and %s, the outcome is $2', (_, changes, outcome) => {
  const containers = changes.map((change, n) => discovered(`c${n}`, change))
  const hosts = containers.map(({ url }) => url.hostname)
  const nodes = reporting(hosts, [listed('kv1'), listed('kv2'), ...containers])
  expect(verdictOf(nodes).outcome).toBe(outcome)
  if (outcome === 'passed')
    expect(verdictOf(nodes)).toMatchObject({ discovery: 'count-only', nodes: { length: 2 } })
  // In strict mode, every member is required.
  expect(verdictOf(nodes, { mode: 'strict' }).outcome).toBe('failed')
})

const requiredHosts = (hosts, nodes) =>
  verdictOf(reporting(hosts, nodes)).nodes.map(({ url }) => url.hostname)

test.each([
  ['both are ready', {}, {}],
  ["the cluster's times out", {}, TIMED_OUT],
  ['both are too old', OLD, OLD],
  ['the listed one is down', DOWN, {}],
  ["the cluster's returns a 502", {}, BAD_GATEWAY],
])(
  'a node with one name in the list and another in the cluster counts once if %s',
  (_, asListed, asDiscovered) => {
    const nodes = [
      listed('10.0.0.1', asListed),
      discovered('kv1', { resolvedAddress: '10.0.0.1', ...asDiscovered }),
    ]
    expect(requiredHosts(['kv1'], nodes)).toEqual(['10.0.0.1'])
  },
)

test.each([
  ['ready', {}],
  ['too old', OLD],
])('a member that is %s and reported under two names counts once', (_, changes) => {
  const aliases = [
    discovered('kv2', { resolvedAddress: '10.0.0.2', ...changes }),
    discovered('10.0.0.2', changes),
  ]
  expect(requiredHosts(['kv1', 'n2@kv2', 'n2@10.0.0.2'], [listed('kv1'), ...aliases])).toEqual([
    'kv1',
    'kv2',
  ])
})
