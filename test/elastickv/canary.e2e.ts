import { expect, test } from 'vitest'
import { runAction } from '../fakes/runner.ts'
import { HOSTS, lead, members, startRealCluster } from './cluster.ts'

const { ELASTICKV = '' } = process.env

// `npm run elastickv` runs this on real clusters.

/** Two Raft groups, and a queue on the given ones. */
async function startGroups(partitions: string) {
  const founders = HOSTS.slice(0, 3)
  await startRealCluster([ELASTICKV, ELASTICKV, ELASTICKV], {
    raftGroups: '1=HOST:50051,2=HOST:50061',
    raftGroupPeers: `1=${members(founders, '@', 50_051)};2=${members(founders, '@', 50_061)}`,
    sqsFifoPartitionMap: `htfifo-canary.fifo:4=${partitions}`,
  })
}

// Where the leaders are does not matter: one node leads both groups, then two nodes one each.
test.each([
  ['a queue on the lowest group is proven', '1,1,1,1', 'true'],
  ['a queue that is spread over groups is not', '1,2,1,2', 'false'],
])('%s', async (_, partitions, proven) => {
  await startGroups(partitions)
  for (const second of [0, 1]) {
    await lead(0, 50_051)
    await lead(second, 50_061)
    const { log, outputs } = await runAction('canary', { peers: '127.0.0.2' })
    expect(outputs, log).toEqual({ proven })
    if (process.env.SHOW) console.log(log)
  }
})
