import { type NodeState, startCluster } from '../test/fakes/cluster.ts'
import { runAction } from '../test/fakes/runner.ts'

// `npm start` runs the gate against a fake cluster. With arguments, it runs the CLI instead.
if (process.argv.length > 2) await import('../src/gate.ts')
else {
  await demonstrate('A fake cluster in the middle of an upgrade:', ['ready', 'empty', 'old'])
  await demonstrate('The same cluster after the upgrade:', ['ready', 'ready', 'ready'])
}

async function demonstrate(title: string, states: NodeState[]): Promise<void> {
  // macOS has no loopback address but this one.
  const { inputs } = await startCluster(states, { host: '127.0.0.1' })
  const { exitCode, log } = await runAction('.', inputs, { GITHUB_OUTPUT: '' })
  console.log(`${title}\n\n${log.trim().replace(/^(?=.)/gm, '  ')}\n\n  Exit code: ${exitCode}\n`)
  process.exitCode = exitCode ?? 1
}
