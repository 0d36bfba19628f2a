import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, rm } from 'node:fs/promises'
import http2 from 'node:http2'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { onTestFinished, vi } from 'vitest'
import { field, frame } from '../fakes/cluster.ts'

/** Where n1, n2 and so on are, all with the ports of production. The first three found the cluster. */
export const HOSTS = ['127.0.0.2', '127.0.0.3', '127.0.0.4', '127.0.0.5']
const FOUNDERS = HOSTS.slice(0, 3)
const PATIENCE = { timeout: 60_000, interval: 200 }

type Flags = Record<string, string>

/** Starts a real cluster for the duration of a test: a node for each binary of elastickv. */
export async function startRealCluster(
  binaries: string[],
  flags: Flags = { raftBootstrapMembers: members(FOUNDERS, '=', 50_051) },
) {
  const nodes = await Promise.all(binaries.map((binary, index) => startNode(binary, index, flags)))
  await findLeader(50_051)
  return nodes
}

/** Starts a node on an empty disk, and waits until it serves. Kill it with the function that comes back. */
export async function startNode(binary: string, index: number, flags: Flags) {
  const host = HOSTS[index] ?? ''
  const folder = await mkdtemp(join(tmpdir(), 'elastickv-'))
  const all: Flags = {
    raftId: `n${index + 1}`,
    raftDataDir: folder,
    address: `${host}:50051`,
    sqsAddress: `${host}:9324`,
    raftSqsMap: FOUNDERS.flatMap((host) =>
      [50_051, 50_061].map((port) => `${host}:${port}=${host}:9324`),
    ).join(),
    // The other listeners are not needed.
    redisAddress: `${host}:0`,
    dynamoAddress: `${host}:0`,
    metricsAddress: '',
    pprofAddress: '',
    ...flags,
  }
  const words = Object.entries(all).map(([name, value]) => `--${name}=${value}`)
  const child = spawn(
    binary,
    words.map((word) => word.replaceAll('HOST', host)),
    { stdio: 'ignore' },
  )
  const exit = once(child, 'exit')
  const kill = async () => {
    child.kill('SIGKILL')
    await exit
    await rm(folder, { recursive: true, force: true })
  }
  onTestFinished(kill)
  await vi.waitFor(() => fetch(`http://${host}:9324/sqs_health`), PATIENCE)
  return kill
}

/** The members of a Raft group, as the flags want them. */
export const members = (hosts: string[], sign: string, port: number): string =>
  hosts.map((host, index) => `n${index + 1}${sign}${host}:${port}`).join()

/** Makes a node the leader of a group. */
export const lead = (index: number, port: number): Promise<void> =>
  vi.waitFor(async () => {
    if ((await findLeader(port)) === index) return
    await administer('TransferLeadership', index, port)
    throw new Error(`n${index + 1} does not lead on port ${port}`)
  }, PATIENCE)

/** Asks the leader of a group to do something with a node. */
export async function administer(method: string, index: number, port: number) {
  const leader = HOSTS[await findLeader(port)] ?? ''
  await call(method, leader, port, field(1, `n${index + 1}`), field(2, `${HOSTS[index]}:${port}`))
}

/** Waits until the founders agree on the leader of a group. */
const findLeader = (port: number): Promise<number> =>
  vi.waitFor(async () => {
    const answers = await Promise.all(FOUNDERS.map((host) => call('Status', host, port)))
    const leaders = new Set(
      answers.map((answer) => HOSTS.findIndex((host) => answer.includes(`${host}:${port}`))),
    )
    const [leader = -1, ...others] = leaders
    if (leader < 0 || others.length > 0) throw new Error(`no leader on port ${port}`)
    return leader
  }, PATIENCE)

/** Calls a method of a Raft listener. */
async function call(method: string, host: string, port: number, ...fields: Buffer[]) {
  const session = http2.connect(`http://${host}:${port}`)
  session.on('error', () => undefined) // The stream fails with the same error.
  const stream = session.request({
    ':method': 'POST',
    ':path': `/RaftAdmin/${method}`,
    'content-type': 'application/grpc',
  })
  stream.end(frame(...fields))
  try {
    return await buffer(stream)
  } finally {
    session.destroy()
  }
}
