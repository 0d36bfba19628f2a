import { once } from 'node:events'
import http from 'node:http'
import http2 from 'node:http2'
import type { AddressInfo } from 'node:net'
import { buffer } from 'node:stream/consumers'

/** What a node answers on /sqs_health, by the generation of its binary. */
const HEALTH = {
  old: 'ok\n',
  empty: '{"status":"ok","capabilities":[]}\n',
  ready: '{"status":"ok","capabilities":["htfifo"]}\n',
}

interface Member {
  id: string
  host: string
}

/** Why a call fails, or nothing if it succeeds. A promise delays the call. */
export type Refusal = string | false | undefined

/** A cluster on the loopback: n1 at 127.0.0.2, n2 at 127.0.0.3 and so on. Replace its methods. */
export class FakeCluster {
  /** The nodes that an action is told of. One is enough, because it knows the others. */
  peers = 'n1=127.0.0.2'
  port = 0
  raftPort = 0

  /** For an action that is to ask this cluster. */
  get inputs() {
    return { peers: this.peers, 'default-port': this.port, 'raft-port': this.raftPort }
  }

  /** Comes before each call, which is sqs_health or Configuration. */
  before(_call: string, _node: string): Refusal | Promise<Refusal> {
    return
  }

  /** The members that a node knows. */
  members(_node: string, all: Member[]): Member[] {
    return all
  }

  /** Answers a request to the SQS listener of a node. */
  async serve(
    request: http.IncomingMessage,
    response: http.ServerResponse,
    node: string,
    health: string,
  ) {
    const refusal = await this.before('sqs_health', node)
    if (request.url !== '/sqs_health') response.writeHead(404).end()
    else if (refusal) response.writeHead(500).end(refusal)
    // Without this header, all generations send the same.
    else response.end(request.headers.accept === 'application/json' ? health : HEALTH.old)
  }
}

/**
 * Starts a cluster with a node for each generation. It ends with this process. Its nodes have the
 * same ports and an address each, or share the given host.
 */
export async function startCluster<T extends FakeCluster>(
  generations: (keyof typeof HEALTH)[],
  { port = 0, raftPort = 0, host = '' } = {},
  cluster = new FakeCluster() as T,
): Promise<T> {
  const nodes = generations.map((generation, index) => ({
    id: `n${index + 1}`,
    host: host || `127.0.0.${index + 2}`,
    health: HEALTH[generation],
  }))

  const sqs = nodes.map(({ id, health }) =>
    http.createServer((request, response) => cluster.serve(request, response, id, health)),
  )

  const raft = nodes.map(({ id }) =>
    http2.createServer(async (request, response) => {
      // A real listener takes nothing else for a call than an empty message.
      const isGrpc = request.headers['content-type'] === 'application/grpc'
      const isCall = isGrpc && frame().equals(await buffer(request))
      const refusal = !isCall || (await cluster.before('Configuration', id))
      const members = cluster
        .members(id, nodes)
        .map(({ id, host }) => field(1, field(1, id), field(2, `${host}:${cluster.raftPort}`)))
      response.addTrailers({ 'grpc-status': refusal ? '13' : '0' })
      response.end(refusal ? '' : frame(...members))
    }),
  )

  if (host) {
    // Nodes that share a host have a port each: an action needs them all, and n1 names the members.
    const ports = await Promise.all(sqs.map((server) => listen(server, 0, host)))
    cluster.peers = ports.map((port, index) => `n${index + 1}=${host}:${port}`).join()
    cluster.port = ports[0] ?? 0
    cluster.raftPort = await listen(raft[0] as Server, 0, host)
  } else {
    const hosts = nodes.map(({ host }) => host)
    cluster.port = await listenAtOnePort(sqs, port, hosts)
    cluster.raftPort = await listenAtOnePort(raft, raftPort, hosts)
  }
  return cluster
}

type Server = http.Server | http2.Http2Server

/** Returns the port at which a server listens. 0 stands for one that is free. */
async function listen(server: Server, port: number, host: string): Promise<number> {
  await once(server.listen(port, host).unref(), 'listening')
  return (server.address() as AddressInfo).port
}

/** Lets each server listen at a host of its own, all at the same port. 0 stands for one that is free everywhere. */
async function listenAtOnePort(servers: Server[], port: number, hosts: string[]): Promise<number> {
  for (let attempt = 1; ; attempt++) {
    let common = port
    try {
      for (const [index, server] of servers.entries())
        common = await listen(server, common, hosts[index] ?? '')
      return common
    } catch (error) {
      // Another program has that port at one of the hosts.
      if (port > 0 || attempt === 9) throw error
      for (const server of servers) server.close()
    }
  }
}

/** A message as gRPC sends it. */
export function frame(...fields: Buffer[]): Buffer {
  const prefix = Buffer.alloc(5)
  prefix.writeUInt32BE(Buffer.concat(fields).length, 1)
  return Buffer.concat([prefix, ...fields])
}

/** A field of a protobuf message: a text or other fields, up to 127 bytes long. */
export function field(number: number, ...parts: (string | Buffer)[]): Buffer {
  const content = Buffer.concat(parts.map((part) => Buffer.from(part)))
  return Buffer.concat([Buffer.of((number << 3) | 2, content.length), content])
}
