import http from 'node:http'
import http2 from 'node:http2'
import type { Server } from 'node:net'
import { buffer } from 'node:stream/consumers'
import type { Member } from '../../src/model.ts'
import { encodeMembers, frame } from './grpc.ts'
import { listen } from './listen.ts'

/** The body of /sqs_health in each state. A node that is `down` resets the connection instead. */
const HEALTH = {
  old: 'ok\n',
  empty: '{"status":"ok","capabilities":[]}\n',
  ready: '{"status":"ok","capabilities":["htfifo"]}\n',
  unhealthy: '{"status":"starting","capabilities":["htfifo"]}\n',
  down: '',
}

/** From one minute on, the gate's advice would suggest `wait` instead. */
export const TIMEOUT = '59s'

export type NodeState = keyof typeof HEALTH

/** An error message that fails a call, or nothing to let it succeed. */
export type Rejection = string | false | undefined

/** A fake cluster: n1 at 127.0.0.2, n2 at 127.0.0.3 and so on. Tests override its hooks. */
export class FakeCluster {
  /** One node is enough, because it reports the others. */
  peers = 'n1=127.0.0.2'
  port = 0
  raftPort = 0
  /** The current state of each node, by Raft ID. */
  states: Record<string, NodeState> = {}

  /** The inputs that point an action at this cluster, with a timeout that no busy machine exceeds. */
  get inputs() {
    return {
      peers: this.peers,
      'default-port': this.port,
      'raft-port': this.raftPort,
      timeout: TIMEOUT,
    }
  }

  /** Runs before each call, `sqs_health` or `Configuration`. A promise delays the call. */
  before(_call: string, _node: string): Rejection | Promise<Rejection> {
    return
  }

  /** The members that a node reports. */
  members(_node: string, all: Member[]): Member[] {
    return all
  }

  /** Handles a request to a node's SQS port. */
  async serve(request: http.IncomingMessage, response: http.ServerResponse, node: string) {
    const rejection = await this.before('sqs_health', node)
    const state = this.states[node] ?? 'down'
    if (state === 'down') response.destroy()
    else if (request.url !== '/sqs_health') response.writeHead(404).end()
    else if (rejection) response.writeHead(500).end(rejection)
    // Without this header, every version answers like an old one.
    else response.end(request.headers.accept === 'application/json' ? HEALTH[state] : HEALTH.old)
  }
}

/**
 * Starts one node per state, until the process ends. The nodes have one address each and share
 * their ports or, given a `host`, share that and have one port each.
 */
export async function startCluster<T extends FakeCluster>(
  states: NodeState[],
  { port = 0, raftPort = 0, host = '' } = {},
  cluster = new FakeCluster() as T,
): Promise<T> {
  const members = states.map((_, n) => ({ id: `n${n + 1}`, host: host || `127.0.0.${n + 2}` }))
  cluster.states = Object.fromEntries(states.map((state, n) => [`n${n + 1}`, state]))

  const sqs = members.map(({ id }) =>
    http.createServer((request, response) => cluster.serve(request, response, id)),
  )
  const raft = members.map(({ id }) =>
    http2.createServer(async (request, response) => {
      const isGrpc = request.headers['content-type'] === 'application/grpc'
      const isValid = isGrpc && frame().equals(await buffer(request))
      const rejection = !isValid || (await cluster.before('Configuration', id))
      response.addTrailers({ 'grpc-status': rejection ? '13' : '0' })
      response.end(rejection ? '' : encodeMembers(cluster.members(id, members)))
    }),
  )

  if (host) {
    const ports = await Promise.all(sqs.map((server) => listen(server, host)))
    cluster.peers = ports.map((port, n) => `n${n + 1}=${host}:${port}`).join()
    cluster.port = ports[0] ?? 0
    cluster.raftPort = await listen(raft[0] as Server, host)
  } else {
    const hosts = members.map(({ host }) => host)
    cluster.port = await listenOnSamePort(sqs, hosts, port)
    cluster.raftPort = await listenOnSamePort(raft, hosts, raftPort)
  }
  return cluster
}

/** Port 0 picks one that is free on every host. */
async function listenOnSamePort(servers: Server[], hosts: string[], port: number): Promise<number> {
  for (let attempt = 1; ; attempt++) {
    let shared = port
    try {
      for (const [n, server] of servers.entries()) shared = await listen(server, hosts[n], shared)
      return shared
    } catch (error) {
      if (port > 0 || attempt === 9) throw error
      for (const server of servers) server.close()
    }
  }
}
