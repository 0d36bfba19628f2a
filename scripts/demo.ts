import { type FakeCluster, startCluster } from '../test/fakes/cluster.ts'
import { runAction } from '../test/fakes/runner.ts'

async function show(title: string, { inputs }: FakeCluster) {
  const { exitCode, log } = await runAction('.', inputs, { GITHUB_OUTPUT: '' })
  console.log(`${title}\n  ${log.trim().replaceAll('\n', '\n  ')}\n`)
  process.exitCode = exitCode ?? 1
}

// With arguments, it is the command on your own cluster.
if (process.argv.length > 2) await import('../src/gate.ts')
else {
  const host = '127.0.0.1' // A Mac has no other loopback address.
  const half = await startCluster(['ready', 'empty', 'old'], { host })
  const whole = await startCluster(['ready', 'ready', 'ready'], { host })
  await show('The gate on a simulated cluster, in the middle of an upgrade:', half)
  await show('The gate on a simulated cluster, after it:', whole)
}
