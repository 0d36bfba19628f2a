import { SQS } from '@aws-sdk/client-sqs'
import { describe, expect, test } from 'vitest'
import { runAction } from '../fakes/runner.ts'
import {
  BOOTSTRAP,
  callLeader,
  ELASTICKV,
  ELASTICKV_OLD,
  formatMembers,
  HOSTS,
  KEY,
  makeLeader,
  requireAuthentication,
  startNode,
  startRealCluster,
  VOTERS,
} from './cluster.ts'

const peers = VOTERS.join()

/** Runs the gate, and returns its exit code followed by each node's status. */
async function runGate(inputs) {
  const { exitCode, outputs } = await runAction('.', inputs)
  return [
    exitCode,
    ...JSON.parse(outputs.report)
      .map(({ name, status }) => `${name} ${status}`)
      .sort(),
  ]
}

test('one listed node is enough to discover all members', async () => {
  const [, , killThird] = await startRealCluster()
  const three = ['n1 advertises', 'n2 advertises', 'n3 advertises']
  expect(await runGate({ peers: HOSTS[0] })).toEqual([0, ...three])

  const joining = { raftJoinAsLearner: 'true', raftJoinMembers: formatMembers(HOSTS, '=', 50_051) }
  await Promise.all([startNode(ELASTICKV, 3, joining), callLeader('AddLearner', 3)])
  expect(await runGate({ peers: HOSTS[0] })).toEqual([0, ...three, 'n4 advertises'])

  await killThird()
  expect(await runGate({ peers: HOSTS[0] })).toEqual([
    1,
    ...three.with(2, 'n3 unreachable'),
    'n4 advertises',
  ])
})

test.skipIf(!ELASTICKV_OLD)('an old node fails the gate', async () => {
  await startRealCluster(BOOTSTRAP, [ELASTICKV, ELASTICKV, ELASTICKV_OLD])
  expect(await runGate({ peers: HOSTS[0] })).toEqual([
    1,
    'n1 advertises',
    'n2 advertises',
    'n3 legacy',
  ])
})

test('a node that was rebuilt as a single-node cluster fails the gate', async () => {
  const [, , killThird] = await startRealCluster()
  const strict = { peers, 'raft-port': 50_051 }
  expect(await runGate(strict)).toContain(0)

  await killThird()
  await startNode(ELASTICKV, 2, { raftBootstrap: 'true' })
  const expected = [1, 'n1 advertises', 'n2 advertises', 'n3 raft-error']
  expect(await runGate({ peers })).toEqual(expected)
  expect(await runGate(strict)).toEqual(expected)
})

describe.each([
  { hasMap: true, hasAuth: false },
  { hasMap: false, hasAuth: false },
  { hasMap: true, hasAuth: true },
  { hasMap: false, hasAuth: true },
])('--raftSqsMap: $hasMap, authentication: $hasAuth', ({ hasMap, hasAuth }) => {
  test.each([
    ['a follower', 'SIGKILL', 2],
    ['the leader', 'SIGKILL', 0],
    ['the leader', 'SIGSTOP', 0],
  ])(
    'right after %s gets %s, a hotfix passes and a new queue does not',
    async (_, signal, victim) => {
      const flags = {
        ...BOOTSTRAP,
        ...(!hasMap && { raftSqsMap: '' }),
        ...(hasAuth && (await requireAuthentication())),
      }
      const kills = await startRealCluster(flags)
      await makeLeader(0)
      const credentials = {
        accessKeyId: KEY['access-key-id'],
        secretAccessKey: KEY['secret-access-key'],
      }
      const sqs = new SQS({ endpoint: `http://${HOSTS[0]}:9324`, region: 'us-east-1', credentials })
      await sqs.createQueue({
        QueueName: 'orders.fifo',
        Attributes: { FifoQueue: 'true', PartitionCount: '4' },
      })
      const release = async (queues, key = hasAuth ? KEY : {}) => {
        const { exitCode, log } = await runAction('.', { peers, queues, timeout: '1s', ...key })
        return `exit code ${exitCode}\n${log}`
      }

      expect(await release('orders.fifo, new.fifo')).toMatch(
        /^exit code 0(?!.*::warning).*`orders.fifo` exists.*`new.fifo` doesn't exist/s,
      )
      if (hasAuth)
        expect(await release('orders.fifo', { ...KEY, 'secret-access-key': 'wrong' })).toMatch(
          /^exit code 0.*::warning.*would not let a hotfix through.*signature does not match/s,
        )

      await kills[victim](signal)
      expect(await release('orders.fifo')).toMatch(/^exit code 0/)
      expect(await release('orders.fifo, new.fifo')).toMatch(
        /^exit code 1.*`new.fifo` does not exist/s,
      )
      expect(await release('')).toMatch(/^exit code 1/)
      if (!hasAuth) return
      expect(await release('orders.fifo', {})).toMatch(/^exit code 1.*requires authentication/s)
      expect(await release('orders.fifo', { ...KEY, 'secret-access-key': 'wrong' })).toMatch(
        /^exit code 1.*signature does not match/s,
      )
    },
  )
})
