import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import http2 from 'node:http2'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { onTestFinished, vi } from 'vitest'
import { field, frame } from '../fakes/grpc.ts'

/** The binary to test, and optionally one that predates the capability list. */
export const { ELASTICKV = '', ELASTICKV_OLD = '' } = process.env
if (!ELASTICKV) throw new Error('Set ELASTICKV to the path of an elastickv binary.')

/** The hosts of n1, n2 and so on, all on the default ports. The first three bootstrap the cluster. */
export const HOSTS = ['127.0.0.2', '127.0.0.3', '127.0.0.4', '127.0.0.5']
export const VOTERS = HOSTS.slice(0, 3)
const POLLING = { timeout: 60_000, interval: 200 }

/** Formats a Raft group's members for a flag. */
export const formatMembers = (hosts, separator, port) =>
  hosts.map((host, n) => `n${n + 1}${separator}${host}:${port}`).join()

export const BOOTSTRAP = { raftBootstrapMembers: formatMembers(VOTERS, '=', 50_051) }

/** Starts three nodes until the test ends. Returns a function for each that kills or signals it. */
export async function startRealCluster(
  flags = BOOTSTRAP,
  binaries = [ELASTICKV, ELASTICKV, ELASTICKV],
) {
  const nodes = await Promise.all(binaries.map((binary, index) => startNode(binary, index, flags)))
  await findLeader(50_051)
  return nodes
}

/** Starts a node on an empty data directory, and waits until it serves SQS. */
export async function startNode(binary, index, flags) {
  const host = HOSTS[index]
  const routes = VOTERS.flatMap((host) =>
    [50_051, 50_061].map((port) => `${host}:${port}=${host}:9324`),
  )
  const allFlags = {
    raftId: `n${index + 1}`,
    raftDataDir: await createTemporaryDirectory(),
    address: `${host}:50051`,
    sqsAddress: `${host}:9324`,
    raftSqsMap: routes.join(),
    // The other listeners are not needed.
    redisAddress: `${host}:0`,
    dynamoAddress: `${host}:0`,
    metricsAddress: '',
    pprofAddress: '',
    ...flags,
  }
  const args = Object.entries(allFlags).map(
    ([name, value]) => `--${name}=${value.replaceAll('HOST', host)}`,
  )
  const child = spawn(binary, args, { stdio: 'ignore' })
  const exited = once(child, 'exit')
  const kill = async (signal = 'SIGKILL') => {
    child.kill(signal)
    if (signal === 'SIGKILL') await exited
  }
  onTestFinished(() => kill())
  await vi.waitFor(() => fetch(`http://${host}:9324/sqs_health`), POLLING)
  return kill
}

export const KEY = { 'access-key-id': 'test-id', 'secret-access-key': 'test-secret' }

/** Returns the flag that makes a node require `KEY`. */
export async function requireAuthentication() {
  const file = join(await createTemporaryDirectory(), 'credentials.json')
  const credentials = [
    { access_key_id: KEY['access-key-id'], secret_access_key: KEY['secret-access-key'] },
  ]
  await writeFile(file, JSON.stringify({ credentials }))
  return { sqsCredentialsFile: file }
}

async function createTemporaryDirectory() {
  const directory = await mkdtemp(join(tmpdir(), 'elastickv-'))
  onTestFinished(() => rm(directory, { recursive: true, force: true }))
  return directory
}

/** Transfers a group's leadership to a node. */
export const makeLeader = (index, port = 50_051) =>
  vi.waitFor(async () => {
    if ((await findLeader(port)) === index) return
    await callLeader('TransferLeadership', index, port)
    throw new Error(`n${index + 1} is not the leader on port ${port}`)
  }, POLLING)

/** Calls a RaftAdmin method on a group's leader, with a node as its target. */
export async function callLeader(method, index, port = 50_051) {
  const leader = HOSTS[await findLeader(port)]
  await call(method, leader, port, field(1, `n${index + 1}`), field(2, `${HOSTS[index]}:${port}`))
}

/** Waits until the voters agree on a group's leader, and returns its index. */
const findLeader = (port) =>
  vi.waitFor(async () => {
    const responses = await Promise.all(VOTERS.map((host) => call('Status', host, port)))
    const [leader, ...others] = new Set(
      responses.map((response) => HOSTS.findIndex((host) => response.includes(`${host}:${port}`))),
    )
    if (leader < 0 || others.length > 0) throw new Error(`no leader on port ${port}`)
    return leader
  }, POLLING)

async function call(method, host, port, ...fields) {
  const session = http2.connect(`http://${host}:${port}`)
  session.on('error', () => undefined) // The stream fails with the same error.
  const headers = {
    ':method': 'POST',
    ':path': `/RaftAdmin/${method}`,
    'content-type': 'application/grpc',
  }
  try {
    return await buffer(session.request(headers).end(frame(...fields)))
  } finally {
    session.destroy()
  }
}
