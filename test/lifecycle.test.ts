import { FakeCanaryCluster } from './fakes/canary-cluster.ts'
import { startCluster } from './fakes/cluster.ts'
import { startLookupCluster } from './fakes/lookup-cluster.ts'
import { formatRun } from './helpers/format-run.ts'
import { preload } from './helpers/preload.ts'
import { test } from './helpers/process.ts'

const host = '127.0.0.1'
const NEVER = new Promise(() => undefined)
const INITIAL_OUTPUTS = { 'all-advertise': 'false', report: '[]' }
const DIRECTORIES = { gate: '.', canary: 'canary' }
const headlinesOf = ({ summary }) => summary.match(/^## .*/gm)

/** Sends a signal during a poll, which then never finishes. */
const cancelDuringPoll = (cluster, number, signal) => (child) => {
  let polls = 0
  cluster.before = (call, node) => {
    if (`${call} ${node}` !== 'sqs_health n1' || ++polls < number) return
    child.kill(signal)
    return NEVER
  }
}

test.concurrent('a canceled run shows its last finished poll', async ({ expect, runAction }) => {
  const cluster = await startCluster(['old'], { host })
  const inputs = { ...cluster.inputs, timeout: '10m', wait: '10m' }
  const run = await runAction('.', inputs, {}, cancelDuringPoll(cluster, 2, 'SIGINT'))
  expect(run.signal).toBe('SIGINT')
  await expect(formatRun(run, cluster)).toMatchFileSnapshot('snapshots/gate-canceled.md')
})

test.concurrent.for([
  ['old', 'legacy'],
  ['ready', 'advertises'],
])(
  'a run canceled during its first lookup fails, and shows a node that is %s',
  async ([state, status], { expect, runAction }) => {
    const cluster = await startLookupCluster(['ready', state], { host })
    const inputs = { ...cluster.inputs, queues: 'orders.fifo', timeout: '10m' }
    const run = await runAction('.', inputs, {}, (child) => {
      cluster.intercept = () => {
        child.kill('SIGINT')
        return NEVER
      }
    })
    expect(run).toMatchObject({ signal: 'SIGINT', outputs: { 'all-advertise': 'false' } })
    expect(JSON.parse(run.outputs.report)).toMatchObject([{ status: 'advertises' }, { status }])
    expect(run.log).toMatch(/^::error title=Failed.*canceled. Last poll/m)
    expect(run.summary).not.toMatch(/After a fix|Passed/)
  },
)

test.concurrent.for([
  ['gate', INITIAL_OUTPUTS],
  ['canary', { proven: 'false' }],
])(
  'the %s says so if it is canceled during its first poll',
  async ([action, outputs], { expect, runAction }) => {
    const cluster = await startCluster(['ready'], { host })
    const inputs = { ...cluster.inputs, timeout: '10m' }
    const run = await runAction(
      DIRECTORIES[action],
      inputs,
      {},
      cancelDuringPoll(cluster, 1, 'SIGTERM'),
    )
    expect(run).toMatchObject({ signal: 'SIGTERM', outputs })
    expect(headlinesOf(run)).toEqual([expect.stringContaining('canceled')])
    expect(run.log).toMatch(/^::error title=.*canceled/m)
  },
)

/** Makes the document larger than a pipe's buffer. */
const LONG_LABEL = 'x'.repeat(120_000)

const argumentsFor = ({ peers }) =>
  `${peers.replace(/(^|,)/g, ` ${LONG_LABEL}`)} --json --raft-port=none --timeout=10m --wait=10m`

test.concurrent('a canceled CLI prints its whole JSON document', async ({ expect, runCli }) => {
  const cluster = await startCluster(['old', 'old', 'old'], { host })
  const { signal, stdout } = await runCli(
    argumentsFor(cluster),
    {},
    cancelDuringPoll(cluster, 2, 'SIGTERM'),
  )
  expect([signal, JSON.parse(stdout)]).toMatchObject([
    'SIGTERM',
    { outcome: 'failed', message: expect.stringContaining('canceled'), nodes: { length: 3 } },
  ])
})

test.concurrent('a canceled CLI ends even if nobody reads its output', async ({
  expect,
  runCli,
}) => {
  const cluster = await startCluster(Array(6).fill('old'), { host })
  const { signal } = await runCli(argumentsFor(cluster), {}, (child) => {
    child.stdout.pause()
    cancelDuringPoll(cluster, 2, 'SIGTERM')(child)
  })
  expect(signal).toBe('SIGTERM')
})

test.concurrent('as PID 1, a canceled CLI exits 143', async ({ expect, runCli }) => {
  const cluster = await startCluster(['ready'], { host })
  // Like PID 1, this process ignores a signal that it sends to itself.
  const asPid1 = preload('process.kill = () => true')
  const run = await runCli(
    `${cluster.peers} --raft-port=none --timeout=10m`,
    asPid1,
    cancelDuringPoll(cluster, 1, 'SIGTERM'),
  )
  expect(run).toMatchObject({ exitCode: 143, signal: null })
})

test.concurrent.for([
  ['ready', 'stdout', 0],
  ['old', 'stdout', 1],
  ['ready', 'stderr', 0],
])('with a node that is %s, a closed %s changes nothing', async (row, { expect, runCli }) => {
  const [state, closed, exitCode] = row
  const { peers } = await startCluster([state], { host })
  const run = await runCli(`${peers} --raft-port=none --timeout=10m --verbose`, {}, (child) =>
    child[closed].destroy(),
  )
  expect(run.exitCode).toBe(exitCode)
  expect(run.stdout + run.stderr).not.toMatch(/EPIPE|is a bug|Could not/)
})

test.concurrent.for(['gate', 'canary'])(
  "the %s blames the container's user, not itself, if it cannot write its outputs",
  async (action, { expect, runAction }) => {
    const run = await runAction(DIRECTORIES[action], { peers: host }, { GITHUB_OUTPUT: '/' })
    expect(run.exitCode).toBe(1)
    expect(run.log).toMatch(/^::error .*GITHUB_OUTPUT.*EISDIR.*container.*user/m)
    expect(run.log).not.toMatch(/bug|^ +at /m)
  },
)

test.concurrent('no summary claims a pass if the last output cannot be written', async ({
  expect,
  runAction,
}) => {
  const { inputs } = await startCluster(['ready'], { host })
  const fullDisk = preload(`import fs from 'node:fs'
    import { syncBuiltinESMExports } from 'node:module'
    const append = fs.appendFileSync
    fs.appendFileSync = (file, text) => append(/^true$/m.test(text) ? '/' : file, text)
    syncBuiltinESMExports()`)
  const run = await runAction('.', inputs, fullDisk)
  expect([run.exitCode, run.outputs['all-advertise']]).toEqual([1, 'false'])
  expect(headlinesOf(run)).toEqual([expect.stringContaining('could not write')])
})

const HEADER_TEXT = { 'the health probe': 'htfifo-gate', SendMessage: 'SendMessage' }

/** Throws from a callback when a request with this text in its headers is sent. */
const crashAt = (text) =>
  preload(`import channel from 'node:diagnostics_channel'
    channel.subscribe('http.client.request.start', ({ request }) => {
      if (JSON.stringify(request.getHeaders()).includes('${text}')) throw new TypeError('boom')
    })`)

test.concurrent.for([
  ['gate', 'the health probe', INITIAL_OUTPUTS],
  ['canary', 'the health probe', { proven: 'false' }],
  ['canary', 'SendMessage', { proven: 'false' }],
])(
  'the %s reports a crash in a callback during %s',
  async ([action, place, outputs], { expect, runAction }) => {
    const cluster = await startCluster(['ready'], { host }, new FakeCanaryCluster())
    const run = await runAction(DIRECTORIES[action], cluster.inputs, crashAt(HEADER_TEXT[place]))
    expect([run.exitCode, run.outputs, cluster.queue]).toEqual([1, outputs, undefined])
    expect(run.log).toMatch(/^TypeError: boom\n +at .*^::error .*Please report it/ms)
    expect(headlinesOf(run)).toEqual([expect.stringContaining('crashed')])
  },
)
