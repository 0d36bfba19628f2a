import type { FakeCluster } from '../fakes/cluster.ts'
import type { Run } from '../fakes/runner.ts'

/** All that a user sees, as a page to read. Ports and latencies are the same in each run. */
export function formatRun(
  { exitCode, log, outputs, summary }: Run,
  { port, raftPort }: Partial<FakeCluster> = {},
): string {
  const lines = Object.entries(outputs).map(([name, value]) => `${name}=${value}`)
  const blocks = [log.trim(), [...lines, `exit code ${exitCode}`].join('\n')]
  return [...blocks.map((text) => `\`\`\`\n${text}\n\`\`\``), summary]
    .join('\n\n')
    .replaceAll(`:${port}`, ':9324')
    .replaceAll(`${raftPort}`, '50051')
    .replace(/(?<=latencyMs":)\d+/g, '5')
}
