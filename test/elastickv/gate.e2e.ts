import { SQS } from '@aws-sdk/client-sqs'
import { expect, test } from 'vitest'
import { runAction } from '../fakes/runner.ts'
import { administer, HOSTS, lead, members, startNode, startRealCluster } from './cluster.ts'

// `npm run elastickv` runs this on real clusters.

/** The binary to try, and one from before the list of capabilities. */
const { ELASTICKV = '', ELASTICKV_OLD = '' } = process.env

/** Runs the gate for a list. Returns its exit code, and what it says of each node. */
async function ask(peers: string, inputs = {}) {
  const { exitCode, outputs } = await runAction('.', { peers, ...inputs })
  const nodes: { name: string; status: string }[] = JSON.parse(outputs.report ?? '')
  return [exitCode, ...nodes.map(({ name, status }) => `${name} ${status}`).sort()]
}

test('one node is enough to find all of them', async () => {
  const [, , killThird] = await startRealCluster([ELASTICKV, ELASTICKV, ELASTICKV])
  const three = ['n1 advertises', 'n2 advertises', 'n3 advertises']
  expect(await ask('127.0.0.2')).toEqual([0, ...three])

  const joining = { raftJoinAsLearner: 'true', raftJoinMembers: members(HOSTS, '=', 50_051) }
  await Promise.all([startNode(ELASTICKV, 3, joining), administer('AddLearner', 3, 50_051)])
  expect(await ask('127.0.0.2')).toEqual([0, ...three, 'n4 advertises'])

  await killThird?.()
  expect(await ask('127.0.0.2')).toEqual([
    1,
    'n1 advertises',
    'n2 advertises',
    'n3 unreachable',
    'n4 advertises',
  ])
})

test.skipIf(!ELASTICKV_OLD)('an old node closes the gate', async () => {
  await startRealCluster([ELASTICKV, ELASTICKV, ELASTICKV_OLD])
  expect(await ask('127.0.0.2')).toEqual([1, 'n1 advertises', 'n2 advertises', 'n3 legacy'])
})

test('a node that was rebuilt as a cluster of its own closes the gate', async () => {
  const [, , killThird] = await startRealCluster([ELASTICKV, ELASTICKV, ELASTICKV])
  const peers = HOSTS.slice(0, 3).join()
  const strict = { 'raft-port': 50_051 }
  expect(await ask(peers, strict)).toContain(0)

  await killThird?.()
  await startNode(ELASTICKV, 2, { raftBootstrap: 'true' })
  const expected = [1, 'n1 advertises', 'n2 advertises', 'n3 raft-error']
  expect(await ask(peers)).toEqual(expected)
  expect(await ask(peers, strict)).toEqual(expected)
})

test.each([
  ['every node finds the leader', {}],
  ['only the leader answers', { raftSqsMap: '' }],
])('the queues of a release let it pass without a node that is down, and %s', async (_, flags) => {
  const founders = HOSTS.slice(0, 3)
  const peers = founders.join()
  const bootstrap = { raftBootstrapMembers: members(founders, '=', 50_051), ...flags }
  const [killFirst] = await startRealCluster([ELASTICKV, ELASTICKV, ELASTICKV], bootstrap)
  await lead(0, 50_051)
  const sqs = new SQS({
    endpoint: `http://${HOSTS[0]}:9324`,
    region: 'us-east-1',
    credentials: { accessKeyId: 'any', secretAccessKey: 'any' },
  })
  const Attributes: object = { FifoQueue: 'true', PartitionCount: '4' }
  await sqs.createQueue({ QueueName: 'orders.fifo', Attributes })

  await killFirst?.()
  const down = ['n1 unreachable', 'n2 advertises', 'n3 advertises']
  // The other two need some seconds to choose a new leader.
  expect(await ask(peers, { queues: 'orders.fifo', wait: '1m' })).toEqual([0, ...down])
  expect(await ask(peers, { queues: 'orders.fifo, payments.fifo' })).toEqual([1, ...down])
  expect(await ask(peers, { queues: 'payments.fifo' })).toEqual([1, ...down])
  expect(await ask(peers)).toEqual([1, ...down])
})
