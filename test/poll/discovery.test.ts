import http from 'node:http'
import { expect } from 'vitest'
import { membersAt } from '../builders/nodes.ts'
import { startCluster } from '../fakes/cluster.ts'
import { listen } from '../fakes/listen.ts'
import { multiHostTest as test } from '../helpers/multi-host.ts'
import { poll, statusesOf } from '../helpers/poll.ts'

const bestEffort = true

test('all health probes and Raft queries are in flight at once', async () => {
  const cluster = await startCluster(['ready', 'ready', 'ready'])
  const { promise: allArrived, resolve: respond } = Promise.withResolvers()
  const calls = new Set()
  cluster.before = (call, node) => {
    if (calls.add(`${call} ${node}`).size === 6) respond()
    return allArrived
  }
  const verdict = await poll({ ...cluster.inputs, peers: '127.0.0.2, 127.0.0.3, 127.0.0.4' })
  expect(statusesOf(verdict)).toEqual(['n1 advertises', 'n2 advertises', 'n3 advertises'])
})

test('members are found through any node that reports them', async () => {
  const cluster = await startCluster(['ready', 'ready', 'old'])
  cluster.members = (node, all) => (node === 'n1' ? all.slice(0, 2) : all)
  expect(statusesOf(await poll(cluster.inputs, { bestEffort }))).toEqual([
    'n1 advertises',
    'n2 advertises',
    'n3 legacy',
  ])
})

test.each([
  [3, 'advertises', undefined],
  [5, 'raft-error', 'discovery-incomplete'],
])(
  'in a chain of %i nodes that each report the next, three are probed, and get the status %s',
  async (length, status, code) => {
    const cluster = await startCluster(Array(length).fill('ready'))
    const probed = []
    cluster.before = (call, node) => void (call === 'sqs_health' && probed.push(node))
    cluster.members = (node, all) => all.slice(0, Number(node.slice(1)) + 1)
    const verdict = await poll(cluster.inputs, { bestEffort })
    const ids = ['n1', 'n2', 'n3']
    expect([...new Set(probed)]).toEqual(ids)
    expect([statusesOf(verdict), verdict.clusterFailure?.code]).toEqual([
      ids.map((id) => `${id} ${status}`),
      code,
    ])
  },
)

test('an oversized member list fails at once, even with `wait`', async () => {
  const cluster = await startCluster(['ready'])
  cluster.members = () => membersAt(...Array(1_001).fill('127.0.0.2'))
  const verdict = await poll({ ...cluster.inputs, wait: '10m' }, { bestEffort })
  expect([statusesOf(verdict), verdict.clusterFailure.code]).toEqual([
    ['n1 raft-error'],
    'too-many-nodes',
  ])
})

test('every Raft group is queried, and each must answer', async () => {
  const cluster = await startCluster(['ready', 'old'])
  const secondGroup = await startCluster(['ready', 'ready'])
  cluster.members = (_, all) => all.slice(0, 1)
  const inputs = { ...cluster.inputs, 'raft-port': `${cluster.raftPort}, ${secondGroup.raftPort}` }
  expect(statusesOf(await poll(inputs))).toEqual(['n1 advertises', 'n2 legacy'])
  secondGroup.before = () => 'permission denied'
  expect(statusesOf(await poll(inputs))).toEqual(['n1 raft-error'])
})

test('a host with two members gets neither Raft ID as its name', async () => {
  const cluster = await startCluster(['ready', 'old'])
  cluster.members = (_, all) => [...all, { id: 'n3', host: '127.0.0.3' }]
  expect(statusesOf(await poll(cluster.inputs))).toEqual([
    'n1 advertises',
    `127.0.0.3:${cluster.port} legacy`,
  ])
})

test('a member is probed directly if the list has only a reverse proxy on its host', async () => {
  const cluster = await startCluster(['ready', 'old'])
  const proxy = http.createServer((_, response) => response.end('{"capabilities":["htfifo"]}'))
  const peers = `n1=127.0.0.2, proxy=http://127.0.0.3:${await listen(proxy, '127.0.0.3')}/n2`
  expect(statusesOf(await poll({ ...cluster.inputs, peers }))).toEqual([
    'n1 advertises',
    'proxy advertises',
    'n2 legacy',
  ])
})

test('a member with an invalid address fails the membership check', async () => {
  const cluster = await startCluster(['ready', 'ready'])
  cluster.members = (_, all) => [...all, { id: 'n3', host: 'a b' }]
  expect(statusesOf(await poll(cluster.inputs))).toEqual(['n1 raft-error', 'n2 raft-error'])
})
