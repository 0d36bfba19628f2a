import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parse } from 'yaml'
import { startCluster, TIMEOUT } from './fakes/cluster.ts'
import { startLookupCluster } from './fakes/lookup-cluster.ts'
import { verifySignature } from './fakes/sigv4.ts'
import { stabilize } from './helpers/format-run.ts'
import { multiHostTest, test } from './helpers/process.ts'

/** Runs the CLI in a workflow step, and also returns its step outputs. */
async function runInStep(runCli, args, env) {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'cli-'))
  const GITHUB_OUTPUT = join(directory.path, 'outputs')
  writeFileSync(GITHUB_OUTPUT, '')
  return {
    ...(await runCli(args, { GITHUB_OUTPUT, ...env })),
    outputs: readFileSync(GITHUB_OUTPUT, 'utf8'),
  }
}

const optionsFor = ({ port, raftPort }) =>
  `--default-port ${port} --raft-port=${raftPort} --timeout ${TIMEOUT}`

multiHostTest.concurrent(
  'the CLI prints plain text, and exits 0, 1 or 2',
  async ({ expect, runCli }) => {
    const cluster = await startCluster(['ready', 'old'])
    const runs = await Promise.all([
      // A script saved on Windows ends each line with \r.
      runCli(
        `127.0.0.2\r --default-port ${cluster.port}\r --raft-port 1 --raft-port none --timeout 1m\r`,
      ),
      runCli(`127.0.0.2 127.0.0.3 ${optionsFor(cluster)}`),
      runCli(''),
      runCli('kv01 "" kv03 --timeout 5'),
      runCli('kv01 --tiemout 5s'),
      runCli('kv01 --queues a.fifo b.fifo'),
    ])
    const pages = runs.map(
      ({ exitCode, stdout, stderr }) =>
        `--- exit code ${exitCode}\n${stdout}${stderr && `(stderr)\n${stderr}`}`,
    )
    await expect(stabilize(pages.join('\n'), cluster)).toMatchFileSnapshot('snapshots/cli.txt')
  },
)

multiHostTest.concurrent(
  'the CLI joins repeated list options, and prints only JSON on stdout',
  async ({ expect, runCli }) => {
    const cluster = await startLookupCluster(['ready', 'ready', 'down'])
    const peers = '--peers 127.0.0.2 --peers 127.0.0.3 127.0.0.4'
    const queues = '--queues new.fifo --queues "" --queues orders.fifo --queues orders.fifo'
    const { exitCode, stdout, stderr } = await runInStep(
      runCli,
      `${peers} ${queues} ${optionsFor(cluster)} --json --verbose --wait 1s`,
    )
    expect(exitCode).toBe(1)
    expect(stderr).toMatch(/^debug: GET /m)
    await expect(stabilize(stdout, cluster)).toMatchFileSnapshot('snapshots/cli-json.txt')
  },
)

test.concurrent('the CLI warns on stderr about an empty line between nodes', async ({
  expect,
  runCli,
}) => {
  const cluster = await startCluster(['ready', 'ready'], { host: '127.0.0.1' })
  const run = await runCli(`${cluster.peers.replace(',', '\n\n')} ${optionsFor(cluster)}`)
  expect(run).toMatchObject({
    exitCode: 0,
    stderr: expect.stringMatching(/^Warning: peers: found an empty line/),
  })
})

test.concurrent('the CLI prints JSON for invalid options too', async ({ expect, runCli }) => {
  const { exitCode, stdout, outputs } = await runInStep(runCli, '--json kv01 --nope')
  expect([exitCode, JSON.parse(stdout)]).toMatchObject([2, { outcome: 'failed', nodes: [] }])
  expect(outputs).toMatch(/^all-advertise<<.*\nfalse$/m)
})

test.concurrent('the CLI reads credentials from HTFIFO_*, ignores AWS_*, and never prints the secret', async ({
  expect,
  runCli,
}) => {
  const cluster = await startLookupCluster(['ready', 'ready', 'down'], { host: '127.0.0.1' })
  cluster.intercept = (_, request, body) =>
    verifySignature(request, body, { id: 'id', secret: 'hunter2' })
  const args = `${cluster.peers} ${optionsFor(cluster)} --queues orders.fifo --verbose`
  const runs = await Promise.all([
    runInStep(runCli, args, {
      HTFIFO_ACCESS_KEY_ID: 'id',
      HTFIFO_SECRET_ACCESS_KEY: 'hunter2',
      AWS_REGION: 'eu-west-1',
    }),
    runCli(args, { AWS_ACCESS_KEY_ID: 'id', AWS_SECRET_ACCESS_KEY: 'hunter2' }),
    runCli(`${args} --secret-access-key=hunter2`),
  ])
  expect(runs.map(({ exitCode }) => exitCode)).toEqual([0, 1, 2])
  expect(JSON.stringify(runs)).not.toMatch(/hunter2|add-mask/)
})

test.concurrent('--help covers every input, and like --version writes no step outputs', async ({
  expect,
  runCli,
}) => {
  const [help, version] = await Promise.all([
    runInStep(runCli, '--help'),
    runInStep(runCli, '--version'),
  ])
  const packageVersion = JSON.parse(readFileSync('package.json', 'utf8')).version
  expect(version).toMatchObject({ exitCode: 0, stdout: `${packageVersion}\n`, outputs: '' })
  expect(help).toMatchObject({ exitCode: 0, outputs: '' })
  for (const name in parse(readFileSync('action.yml', 'utf8')).inputs)
    expect(help.stdout).toContain(
      name.includes('key') ? `HTFIFO_${name.toUpperCase().replaceAll('-', '_')}` : `--${name} <`,
    )
  await expect(help.stdout).toMatchFileSnapshot('snapshots/cli-help.txt')
})

test.concurrent.for([
  ['-h', 0],
  ['kv01 --help', 0],
  ['-h kv01', 2],
])('`htfifo-gate %s` exits %i', async ([args, exitCode], { expect, runCli }) => {
  const result = await runCli(args)
  expect(result).toMatchObject(
    exitCode === 0
      ? { exitCode, stdout: expect.stringMatching(/^Usage:/) }
      : { exitCode, stdout: '', stderr: expect.stringContaining('-h prints the help') },
  )
})
