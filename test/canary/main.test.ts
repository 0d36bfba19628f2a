import { FakeCanaryCluster } from '../fakes/canary-cluster.ts'
import { startCluster } from '../fakes/cluster.ts'
import { formatRun } from '../helpers/format-run.ts'
import { multiHostTest, test } from '../helpers/process.ts'

const host = '127.0.0.1'

test.concurrent('the canary passes on a working cluster', async ({ expect, runAction }) => {
  const cluster = await startCluster(['ready', 'ready', 'ready'], { host }, new FakeCanaryCluster())
  const inputs = {
    // The proxy rules exempt 127.0.0.1, but not 0.0.0.0.
    peers: cluster.peers.replaceAll('127.0.0.1', '0.0.0.0'),
    'raft-port': 'none',
    timeout: cluster.inputs.timeout,
    'access-key-id': 'masked',
    'secret-access-key': 'hidden',
  }
  // None of these may affect the canary.
  const settings = {
    http_proxy: 'http://127.0.0.1:1',
    AWS_DEFAULTS_MODE: 'invalid',
    AWS_USE_FIPS_ENDPOINT: 'true',
    AWS_USE_DUALSTACK_ENDPOINT: 'true',
  }
  const run = await runAction('canary', inputs, settings)
  // The nodes share a host, and get different ports in each run.
  const stablePage = formatRun(run, cluster).replace(/n(\d) \(0.0.0.0:\d+\)/g, 'n$1 (kv0$1:9324)')
  await expect(stablePage).toMatchFileSnapshot('../snapshots/canary-passed.md')
})

multiHostTest.concurrent(
  'the canary names the step that failed, and quotes the error',
  async ({ expect, runAction }) => {
    const cluster = await startCluster(['ready', 'ready', 'ready'], {}, new FakeCanaryCluster())
    cluster.before = (call) => call === 'ReceiveMessage' && 'a | `b`\n##[error]c'
    const run = await runAction('canary', cluster.inputs)
    await expect(formatRun(run, cluster)).toMatchFileSnapshot('../snapshots/canary-failed.md')
  },
)

test.concurrent('the canary creates nothing if the gate fails', async ({ expect, runAction }) => {
  const cluster = await startCluster(['ready', 'old'], { host }, new FakeCanaryCluster())
  const calls = new Set<string>()
  cluster.before = (call) => void calls.add(call)
  const { exitCode, log, outputs } = await runAction('canary', cluster.inputs)
  expect(log).toContain('::error')
  expect([exitCode, outputs]).toEqual([1, { proven: 'false' }])
  expect([...calls].sort()).toEqual(['Configuration', 'sqs_health'])
})

test.concurrent('the canary deletes its queue and says that it was canceled, even after a second signal', async ({
  expect,
  runAction,
}) => {
  const cluster = await startCluster(['ready'], { host }, new FakeCanaryCluster())
  const run = await runAction('canary', cluster.inputs, {}, (child) => {
    cluster.before = (call) => {
      if (call === 'ListQueueTags') child.kill('SIGTERM')
      if (call !== 'SendMessage') return
      child.kill('SIGINT')
      return new Promise(() => undefined)
    }
  })
  expect([run.exitCode, run.outputs, cluster.queue]).toEqual([1, { proven: 'false' }, undefined])
  expect(run.summary).toMatch(/^## .*Failed: the run was canceled$.*left no queue behind/ms)
  expect(run.summary).not.toContain('After a fix')
})

test.concurrent('with `wait`, the canary waits for a leader before it touches any queue', async ({
  expect,
  runAction,
}) => {
  const cluster = await startCluster(['ready'], { host }, new FakeCanaryCluster())
  const rejections = ['leader proxy error: EOF', 'no raft leader currently available']
  cluster.before = (call, _, input) => {
    // Only the wait for a leader lists queues without a prefix.
    if (call === 'ListQueues' && !input.QueueNamePrefix) return rejections.pop()
    return call === 'CreateQueue' && rejections[0]
  }
  const { outputs } = await runAction('canary', { ...cluster.inputs, wait: '1m' })
  expect(outputs).toEqual({ proven: 'true' })
})
