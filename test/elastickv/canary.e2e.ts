import http from 'node:http'
import { expect, test } from 'vitest'
import { listen } from '../fakes/listen.ts'
import { runAction } from '../fakes/runner.ts'
import {
  BOOTSTRAP,
  formatMembers,
  HOSTS,
  KEY,
  makeLeader,
  requireAuthentication,
  startRealCluster,
  VOTERS,
} from './cluster.ts'

test.each([
  ['a queue on the default group passes', '1,1,1,1', 'true'],
  ['a queue that spans two groups fails', '1,2,1,2', 'false'],
])('%s, with one leader or two', async (_, groups, proven) => {
  await startRealCluster({
    raftGroups: '1=HOST:50051,2=HOST:50061',
    raftGroupPeers: `1=${formatMembers(VOTERS, '@', 50_051)};2=${formatMembers(VOTERS, '@', 50_061)}`,
    sqsFifoPartitionMap: `htfifo-canary.fifo:4=${groups}`,
  })
  for (const secondLeader of [0, 1]) {
    await makeLeader(0, 50_051)
    await makeLeader(secondLeader, 50_061)
    const { log, outputs } = await runAction('canary', { peers: HOSTS[0] })
    expect(outputs, log).toEqual({ proven })
  }
})

test('it authenticates through a path-stripping reverse proxy', async () => {
  await startRealCluster({ ...BOOTSTRAP, ...(await requireAuthentication()) })
  const proxy = http.createServer((request, response) => {
    const [, host, path] = request.url.split('/')
    const { method, headers } = request
    const forward = (answer) => answer.pipe(response.writeHead(answer.statusCode, answer.headers))
    request.pipe(http.request(`http://${host}:9324/${path}`, { method, headers }, forward))
  })
  const port = await listen(proxy)
  const peers = VOTERS.map((host) => `http://127.0.0.1:${port}/${host}`).join()

  const { log, outputs } = await runAction('canary', { peers, ...KEY })
  expect(outputs, log).toEqual({ proven: 'true' })
  expect((await runAction('canary', { peers })).log).toContain('Credentials are required')
})

test('without --raftSqsMap, it says that it needs the flag', async () => {
  await startRealCluster({ ...BOOTSTRAP, raftSqsMap: '' })
  const { exitCode, log } = await runAction('canary', { peers: HOSTS[0] })
  expect([exitCode, log]).toEqual([1, expect.stringContaining('needs `--raftSqsMap`')])
})
