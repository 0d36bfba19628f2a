import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs'
import { availableParallelism, cpus, tmpdir } from 'node:os'
import { join } from 'node:path'
import { SCENARIOS, type Scenario } from './scenarios.ts'

// Times whole processes against healthy fake nodes. See docs/performance.md.

const GNU_TIME = '/usr/bin/time'

using directory = mkdtempDisposableSync(join(tmpdir(), 'bench-'))
const scratch = (name: string) => join(directory.path, name)

// wait-on is installed here rather than as a dependency, so that it doesn't slow down `npm ci`.
execFileSync('npm', ['install', '--prefix', directory.path, '--ignore-scripts', 'wait-on@9.5.1'])
for (const name of ['empty.cjs', 'outputs', 'summary']) writeFileSync(scratch(name), '')

const nodes = spawn(process.execPath, [join(import.meta.dirname, 'serve.ts')], {
  stdio: ['pipe', 'pipe', 'inherit'],
})
await once(nodes.stdout, 'data')

console.log(`Node.js ${process.version}, ${availableParallelism()} cores of ${cpus()[0]?.model}\n`)
console.log('Each cell: median time, ratio to the bare script, peak memory.\n')
console.log('| Nodes | Raft port | Empty Node.js | Bare script | Gate | wait-on | curl |')
console.log('| --: | --- | --- | --- | --- | --- | --- |')
for (const scenario of SCENARIOS) benchmark(scenario)
nodes.stdin.end()

function benchmark({ hosts, raft, runs }: Scenario): void {
  const urls = hosts.map((host) => `http://${host}:9324/sqs_health`)
  const node = process.execPath
  const commands = Object.values({
    'empty Node.js': [node, scratch('empty.cjs')],
    'bare script': [node, join(import.meta.dirname, 'bare-http.cjs'), ...urls],
    gate: [node, 'dist/gate/index.js'],
    'wait-on': [
      node,
      scratch('node_modules/wait-on/bin/wait-on'),
      ...urls.map((url) => url.replace('http', 'http-get')),
    ],
    curl: [
      'curl',
      '--silent',
      '--fail',
      '--parallel',
      '--parallel-immediate',
      '--header',
      'Accept: application/json',
      ...urls,
    ],
  })
  const env = {
    PATH: process.env.PATH,
    INPUT_PEERS: hosts.join(),
    GITHUB_OUTPUT: scratch('outputs'),
    GITHUB_STEP_SUMMARY: scratch('summary'),
  }

  // The programs take turns, so that a change in machine load affects all of them.
  const rounds = Array.from({ length: runs }, () => commands.map((command) => time(command, env)))
  const medians = commands.map((_, column) => median(rounds.map((round) => round[column] ?? 0)))
  const [, bareMs = 0] = medians
  const cells = commands.map((command, column) => {
    const ms = medians[column] ?? 0
    return `${Math.round(ms)} ms, ${(ms / bareMs).toFixed(2)}×, ${measureMemory(command, env)}`
  })
  console.log(`| ${[hosts.length, raft, ...cells].join(' | ')} |`)
}

/** Throws if the program fails, so a broken run can't count as a fast one. */
function time([file = '', ...args]: string[], env: NodeJS.ProcessEnv): number {
  const startedAt = performance.now()
  execFileSync(file, args, { env, stdio: 'pipe', timeout: 60_000 })
  return performance.now() - startedAt
}

function measureMemory(command: string[], env: NodeJS.ProcessEnv): string {
  if (!existsSync(GNU_TIME)) return 'needs GNU time'
  time([GNU_TIME, '--format=%M', `--output=${scratch('memory')}`, ...command], env)
  return `${Math.round(Number(readFileSync(scratch('memory'), 'utf8')) / 1_024)} MB`
}

function median(values: number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0
}
