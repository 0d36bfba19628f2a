import { expect, test } from 'vitest'
import type { Member, NodeFailureCode, ProbeResult, RaftMode, Status } from '../../src/model.ts'
import { toJson } from '../../src/report/outputs.ts'
import { type Changes, found, listed, verdictOf } from '../builders/nodes.ts'

const troubled = (status: Status, code: NodeFailureCode): Changes => ({
  health: { status, failure: { code, evidence: '' } },
})
const DOWN = troubled('unreachable', 'refused')
const LATE = troubled('timeout', 'response-timeout')
const OLD = troubled('legacy', 'too-old')
const LACKING = troubled('missing-capability', 'too-old')
const UNHEALTHY = troubled('unhealthy', 'unhealthy')
const PAGE = troubled('http-error', 'server-error')
const PROGRAM = troubled('malformed', 'invalid-response')

/** Members n1, n2 and so on at these hosts. A host such as `n1@kv1` has its id in front. */
const membersAt = (...hosts: string[]): Member[] =>
  hosts.map((text, index) => {
    const [host = '', id = `n${index + 1}`] = text.split('@').reverse()
    return { id, host }
  })

function verdict(asked: ProbeResult[], hosts: string[], mode: RaftMode = 'best-effort') {
  const members = membersAt(...hosts)
  const { outcome, discovery } = verdictOf({ nodes: asked, members }, mode)
  if (outcome !== 'passed') return 'closed'
  if (discovery === 'unavailable') return 'open, with a doubt'
  return discovery !== 'members' ? 'open for the list' : 'open'
}

test.each([
  ['every member is listed', [listed('kv1'), listed('kv2')], ['kv1', 'kv2'], 'open'],
  ['a listed node is old', [listed('kv1'), listed('kv2', OLD)], ['kv1', 'kv2'], 'closed'],
  ['a listed node is down', [listed('kv1'), listed('kv2', DOWN)], ['kv1', 'kv2'], 'closed'],
  ['a member is not listed, and ready', [listed('kv1'), found('kv2')], ['kv1', 'kv2'], 'open'],
  ['a member is not listed, and old', [listed('kv1'), found('kv2', OLD)], ['kv1', 'kv2'], 'closed'],
  [
    'a member is not listed, and down, and the list is long enough',
    [listed('kv1'), listed('removed'), found('kv2', DOWN)],
    ['kv1', 'kv2'],
    'closed',
  ],
  ['nobody can be asked at the host of a member', [listed('kv1')], ['kv1', 'a b'], 'closed'],
  [
    'a node was removed from the cluster, and is down',
    [listed('kv1'), listed('kv2', DOWN)],
    ['kv1'],
    'closed',
  ],
  ['no node was asked', [], [], 'closed'],
])('%s', (_, asked, hosts, expected) => {
  expect(verdict(asked, hosts)).toBe(expected)
})

test.each([
  ['several nodes', [listed('kv1'), listed('kv2')], 'open, with a doubt'],
  ['a single node', [listed('kv1')], 'closed'],
  ['a node with two names', [listed('kv1'), listed('kv', { machine: 'kv1' })], 'closed'],
  ['a single node on the runner', [listed('kv1', { machine: '127.0.1.1' })], 'open, with a doubt'],
  ['the same by IPv6', [listed('kv1', { machine: '::1' })], 'open, with a doubt'],
  ['a single node elsewhere', [listed('kv1', { machine: '10.127.0.1' })], 'closed'],
  ['a single node elsewhere by IPv6', [listed('kv1', { machine: '::1234' })], 'closed'],
  ['nodes behind one front', [listed('http://lb/1'), listed('http://lb/2')], 'open, with a doubt'],
  [
    'nodes that an ingress tells apart by their names',
    ['http://kv1', 'http://kv2'].map((url) => listed(url, { machine: 'ingress' })),
    'open, with a doubt',
  ],
  [
    'the same by https',
    ['https://kv1', 'https://kv2'].map((url) => listed(url, { machine: 'ingress' })),
    'open, with a doubt',
  ],
])('nobody names the members, and the list has %s', (_, asked, expected) => {
  expect(verdict(asked, [])).toBe(expected)
  expect(verdict(asked, [], 'off')).toBe('open for the list')
})

test.each([
  ['each is listed with its port', [listed('kv1:1'), listed('kv1:2')], ['kv1', 'kv1'], 'open'],
  ['one is not listed', [listed('kv1:1')], ['kv1', 'kv1'], 'closed'],
  [
    'a node that was removed does not stand in for the one that is not listed',
    [listed('kv1:1'), listed('removed')],
    ['kv1', 'kv1'],
    'closed',
  ],
  [
    'a port too many on another machine does not stand in for it',
    [listed('kv1:1'), listed('kv2:1'), listed('kv2:2')],
    ['kv1', 'kv1', 'kv2'],
    'closed',
  ],
  [
    'a node with two addresses does not stand in for it',
    [listed('kv1'), listed('10.0.0.2'), listed('10.0.0.3')],
    ['n1@kv1', 'n2@kv1', 'n3@10.0.0.2', 'n3@10.0.0.3'],
    'closed',
  ],
  [
    'the nodes disagree where the third one runs',
    [listed('kv1:1'), listed('kv1:2'), listed('kv2')],
    ['n3@kv2', 'n3@kv1', 'n1@kv1', 'n2@kv1'],
    'open',
  ],
  [
    'one is listed under two names',
    [listed('kv1:1'), listed('kv:1', { machine: 'kv1' })],
    ['kv1', 'kv1'],
    'closed',
  ],
  [
    'the cluster has another name for the machine',
    [listed('kv1:1'), listed('kv1:2'), found('n1', { ...DOWN, machine: 'kv1' })],
    ['n1', 'n1'],
    'open',
  ],
])('two members share a machine, and %s', (_, asked, hosts, expected) => {
  expect(verdict(asked, hosts)).toBe(expected)
})

test.each<[string, Changes, string]>([
  ['nobody answers there', DOWN, 'open'],
  ['it is late there', LATE, 'open'],
  ['something else answers there', PROGRAM, 'open'],
  ['a proxy answers there', PAGE, 'open'],
  ['it is ready there', {}, 'open'],
  ['it is old there', OLD, 'closed'],
  ['it is unhealthy there', UNHEALTHY, 'closed'],
  ['it lacks the capability there', LACKING, 'closed'],
])('the list has a front of a member, and %s', (_, changes, expected) => {
  const asked = [listed('https://front', { machine: 'kv1' }), found('kv1', changes)]
  expect(verdict(asked, ['kv1'])).toBe(expected)
})

test.each([
  ['none of them answers', [found('c1', DOWN), found('c2', LATE)], 'open for the list'],
  ['a proxy answers for them', [found('c1', PAGE), found('c2', PROGRAM)], 'open for the list'],
  [
    'there are more than in the list',
    [found('c1', DOWN), found('c2', DOWN), found('c3', DOWN)],
    'closed',
  ],
  ['an old node answers', [found('c1', OLD), found('c2', DOWN)], 'closed'],
  ['a ready node answers, and another is down', [found('c1'), found('c2', DOWN)], 'closed'],
  [
    'a Raft listener answers',
    [found('c1', { ...DOWN, members: membersAt('c1') }), found('c2', DOWN)],
    'closed',
  ],
])('the cluster has names for its members that are not listed, and %s', (_, others, expected) => {
  const hosts = others.map(({ url }) => url.hostname)
  expect(verdict([listed('kv1'), listed('kv2'), ...others], hosts)).toBe(expected)
  // With raft-port, members count wherever they are.
  expect(verdict([listed('kv1'), listed('kv2'), ...others], hosts, 'strict')).toBe('closed')
})

const BOTH = membersAt('kv1', 'kv2')
const SILENT: Changes = { failure: { code: 'raft-unavailable', evidence: '50051' } }

test.each<[string, Changes, string, string]>([
  ['names all members', { members: BOTH }, 'advertises', 'advertises'],
  ['names nobody', SILENT, 'raft-error', 'advertises'],
  ['lacks one, but not the first', { members: membersAt('kv1') }, 'raft-error', 'advertises'],
  ['was rebuilt alone', { members: membersAt('n2@kv2') }, 'raft-error', 'raft-error'],
  ['is old', { ...OLD, ...SILENT }, 'legacy', 'legacy'],
])('one node %s', (_, changes, strictStatus, freeStatus) => {
  const asked = [listed('kv1', { members: BOTH }), listed('kv2', changes)]
  const members = asked.flatMap(({ membership }) => membership.members)
  const statuses = (mode: RaftMode) =>
    JSON.parse(toJson(verdictOf({ nodes: asked, members }, mode))).map(
      ({ status }: { status: string }) => status,
    )
  expect(statuses('strict')).toEqual(['advertises', strictStatus])
  expect(statuses('best-effort')).toEqual(['advertises', freeStatus])
})

test('a node that was removed, and still runs, does not make the last member a cluster of its own', () => {
  const members = membersAt('kv1')
  expect(verdict([listed('kv1', { members }), listed('kv2', { members })], ['kv1'])).toBe('open')
})

test('a single node of which nobody names the cluster may have others', () => {
  const { clusterFailure } = verdictOf({ nodes: [listed('kv1')], members: [] }, 'best-effort')
  expect(clusterFailure?.code).toBe('single-node')
})

test('two clusters in one list may have the same Raft ids', () => {
  const asked = [
    listed('kv1', { members: membersAt('kv1') }),
    listed('kv2', { members: membersAt('kv2') }),
  ]
  expect(verdict(asked, ['n1@kv1', 'n1@kv2'])).toBe('open')
})

test.each<[Changes, Changes]>([
  [{}, {}],
  [{}, LATE],
  [OLD, OLD],
  [DOWN, {}],
  [{}, PAGE],
])('a node for which list and cluster have two names counts once', (byList, byCluster) => {
  const asked = [listed('10.0.0.1', byList), found('kv1', { machine: '10.0.0.1', ...byCluster })]
  const { nodes } = verdictOf({ nodes: asked, members: membersAt('kv1') }, 'best-effort')
  expect(nodes.map(({ url }) => url)).toEqual([asked[0]?.url])
})

test('a node for which the cluster has two names counts once', () => {
  const asked = [listed('kv1'), found('kv2', { machine: '10.0.0.2' }), found('10.0.0.2')]
  const members = membersAt('n1@kv1', 'n2@kv2', 'n2@10.0.0.2')
  const { nodes } = verdictOf({ nodes: asked, members }, 'best-effort')
  expect(nodes.map(({ url }) => url.hostname)).toEqual(['kv1', 'kv2'])
})
