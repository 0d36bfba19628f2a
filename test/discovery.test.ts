import { once } from 'node:events'
import http from 'node:http'
import http2 from 'node:http2'
import type { AddressInfo } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test, vi } from 'vitest'
import type { RaftInput } from '../src/model.ts'
import { startCluster } from './fakes/cluster.ts'
import { dropPackets } from './fakes/firewall.ts'
import { ask, tryRaft } from './helpers/poll.ts'

test('all nodes are asked at once', async () => {
  const cluster = await startCluster(['ready', 'ready', 'ready'])
  const { promise: allAreAsked, resolve: answer } = Promise.withResolvers<undefined>()
  const asked = new Set<string>()
  // Each node answers only once all of them have been asked.
  cluster.before = (call, node) => {
    if (asked.add(`${call} ${node}`).size === 6) answer(undefined)
    return allAreAsked
  }
  const list = 'n1=127.0.0.2, n2=127.0.0.3, n3=127.0.0.4'
  expect(await ask(list, cluster)).toEqual(['n1 advertises', 'n2 advertises', 'n3 advertises'])
})

test('a node that answers after twice the time limit is too late', async () => {
  const cluster = await startCluster(['ready'])
  cluster.before = (call) => call === 'sqs_health' && sleep(1_000, undefined)
  const changes = { ...tryRaft(cluster), timeoutMs: 500 }
  expect(await ask('n1=127.0.0.2', cluster, changes)).toEqual(['n1 timeout'])
})

test('a firewall before the Raft port delays nobody', async () => {
  const { peers, port } = await startCluster(['ready', 'ready', 'ready'], { host: '127.0.0.9' })
  const raft: RaftInput = { mode: 'best-effort', ports: [await dropPackets()] }
  // Had the Raft port the same time limit as the nodes, this would take ten minutes.
  const findings = await ask(peers, { port }, { raft, timeoutMs: 600_000 })
  expect(findings).toEqual(['n1 advertises', 'n2 advertises', 'n3 advertises'])
})

test('members are found through those that know them', async () => {
  const cluster = await startCluster(['ready', 'ready', 'old'])
  // n1 knows n2, and only n2 knows n3.
  cluster.members = (node, all) => (node === 'n1' ? all.slice(0, 2) : all)
  const findings = await ask('n1=127.0.0.2', cluster, tryRaft(cluster))
  expect(findings).toEqual(['n1 advertises', 'n2 advertises', 'n3 legacy'])
})

test.each(['', '0.0.0.0', '[::]'])(
  'a node that is bound to "%s" is asked at its host',
  async (host) => {
    const cluster = await startCluster(['ready'])
    cluster.members = (_, all) => all.map(({ id }) => ({ id, host }))
    expect(await ask('n1=127.0.0.2', cluster)).toEqual(['n1 advertises'])
  },
)

test('the members of every Raft group are asked', async () => {
  const cluster = await startCluster(['ready', 'old'])
  const { raftPort } = await startCluster(['ready', 'ready'])
  cluster.members = (_, all) => all.slice(0, 1)
  const raft: RaftInput = { mode: 'strict', ports: [cluster.raftPort, raftPort] }
  const findings = await ask('n1=127.0.0.2', cluster, { raft })
  expect(findings).toEqual(['n1 advertises', 'n2 legacy'])
})

test('a host that two members share has neither of their names', async () => {
  const cluster = await startCluster(['ready', 'old'])
  cluster.members = (_, all) => [...all, { id: 'n3', host: '127.0.0.3' }]
  const findings = await ask('n1=127.0.0.2', cluster)
  expect(findings).toEqual(['n1 advertises', `127.0.0.3:${cluster.port} legacy`])
})

test('members that were named still count when nobody names any', async ({ onTestFinished }) => {
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
  onTestFinished(() => void write.mockRestore())
  const cluster = await startCluster(['ready', 'ready'])
  let healthCalls = 0
  let memberCalls = 0
  // The first round fails, and the second hears of no members.
  cluster.before = (call) => call === 'sqs_health' && ++healthCalls === 1 && 'not yet'
  cluster.members = (_, all) => (++memberCalls === 1 ? all : [])
  const changes = { ...tryRaft(cluster), waitMs: 60_000 }
  expect(await ask('n1=127.0.0.2', cluster, changes)).toEqual(['n1 advertises', 'n2 advertises'])
})

test('members are asked at the port that the list shares', async () => {
  // Another cluster has the default port on the same machines, and a Raft port that answers.
  const other = await startCluster(['ready', 'ready'])
  const { port } = await startCluster(['ready', 'old'])
  const findings = await ask(`n1=127.0.0.2:${port}`, other)
  expect(findings).toEqual(['n1 advertises', 'n2 legacy'])
})

test('members are asked at the default port if the list has several', async () => {
  const cluster = await startCluster(['ready', 'ready', 'old'])
  const { port } = await startCluster(['ready', 'ready'])
  const list = `n1=127.0.0.2:${port}, n2=127.0.0.3:${cluster.port}`
  expect(await ask(list, cluster)).toEqual(['n1 advertises', 'n2 advertises', 'n3 legacy'])
})

test('a member is asked itself if the list has only a front on its host', async () => {
  const cluster = await startCluster(['ready', 'old'])
  const front = http.createServer((_, response) => response.end('{"capabilities":["htfifo"]}'))
  await once(front.listen(0, '127.0.0.3').unref(), 'listening')
  const { port } = front.address() as AddressInfo
  const list = `n1=127.0.0.2, front=http://127.0.0.3:${port}/n2`
  expect(await ask(list, cluster)).toEqual(['n1 advertises', 'front advertises', 'n2 legacy'])
})

test('members without a valid address are missing', async () => {
  const cluster = await startCluster(['ready', 'ready'])
  cluster.members = (_, all) => [...all, { id: 'n3', host: 'a b' }]
  expect(await ask('127.0.0.2', cluster)).toEqual(['n1 raft-error', 'n2 raft-error'])
})

test('a Raft listener that floods is cut off', async () => {
  const { port } = await startCluster(['ready'])
  // More than any cluster would say, and then it hangs.
  const server = http2.createServer((_, response) => void response.write(Buffer.alloc(70_000)))
  await once(server.listen(0, '127.0.0.2').unref(), 'listening')
  const { port: raftPort } = server.address() as AddressInfo
  // Were it not cut off, this would take ten minutes.
  const findings = await ask('n1=127.0.0.2', { port, raftPort }, { timeoutMs: 600_000 })
  expect(findings).toEqual(['n1 raft-error'])
})

test('a Raft listener that hangs is given up', async () => {
  const cluster = await startCluster(['ready'])
  cluster.before = (call) => call === 'Configuration' && new Promise(() => undefined)
  const findings = await ask('n1=127.0.0.2', cluster, { timeoutMs: 500 })
  // On a busy machine, the health may be late as well.
  expect(findings).toEqual([expect.stringMatching(/raft-error|timeout/)])
})
