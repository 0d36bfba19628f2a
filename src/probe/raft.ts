import { connect } from 'node:http2'
import { BinaryReader } from '@bufbuild/protobuf/wire'
import type { Member, Membership } from '../model.ts'
import { type Deadline, toTimeoutError } from './deadline.ts'
import { lookupHost } from './dns.ts'
import { classifyError, ProbeError } from './errors.ts'
import { readBody } from './http.ts'

/** The members of a cluster of hundreds fit in. */
const MAX_MEMBERS_BYTES = 65_536

/**
 * Asks a host for the members of its cluster, at the port of each Raft group. Each port has a limit of its own,
 * within that for the node.
 */
export async function queryMembers(
  host: string,
  ports: number[],
  portLimitMs: number,
  nodeLimit: Deadline,
): Promise<Membership> {
  try {
    const groups = await Promise.all(
      ports.map((port) => queryGroup(host, port, portLimitMs, nodeLimit)),
    )
    return { members: groups.flat() }
  } catch (error) {
    return { members: [], failure: classifyError(error) }
  }
}

/** Asks a Raft listener for the members of its group, by a gRPC call with an empty message. */
async function queryGroup(
  host: string,
  port: number,
  portLimitMs: number,
  nodeLimit: Deadline,
): Promise<Member[]> {
  const portEnd = new AbortController()
  const signal = AbortSignal.any([nodeLimit.signal, portEnd.signal])
  // The signal also has to end a connection that nobody answers: session.destroy() does not. The types
  // of connect() do not know that it passes these options on to the socket.
  const options: object = {
    signal,
    lookup: lookupHost,
    // If the host has an IPv4 and an IPv6 address, the second one is tried after this time. Usually, that is
    // more than a second, so that a packet that was lost on the way to the first one can come again.
    autoSelectFamilyAttemptTimeout: Math.ceil(0.75 * portLimitMs),
  }
  const session = connect(`http://${host}:${port}`, options)
  session.on('error', () => undefined) // The stream fails with the same error.
  // The limit begins only here, so that a slow name server takes nothing from it.
  session.socket.once('connectionAttempt', () => {
    setTimeout(() => portEnd.abort(), portLimitMs).unref()
  })
  try {
    const headers = {
      ':method': 'POST',
      ':path': '/RaftAdmin/Configuration',
      'content-type': 'application/grpc',
      te: 'trailers',
    }
    const stream = session.request(headers, { signal })
    // A gRPC message starts with one byte for compression and four bytes for its length.
    stream.end(Buffer.alloc(5))
    const answer = await readBody(stream, MAX_MEMBERS_BYTES)
    const message = answer.subarray(5)
    if (message.length === 0 || message.length !== answer.readUInt32BE(1))
      throw new Error('no Raft listener answers there')
    return readFields(message, 1).map((member) => readMember(member, host))
  } catch (error) {
    const cause = signal.aborted ? toTimeoutError(!session.connecting, portLimitMs) : error
    throw new ProbeError({
      code: 'raft-unavailable',
      evidence: `${port}`,
      cause: classifyError(cause),
    })
  } finally {
    session.destroy()
  }
}

/**
 * Reads a member that the node at a host has named. In elastickv, it is
 * `message Member { string id = 1; string address = 2; string suffrage = 3; }`.
 */
function readMember(message: Uint8Array, reportingHost: string): Member {
  // A node that listens on all interfaces may name no host that others could use.
  const address = readText(message, 2).replace(/^(0\.0\.0\.0|\[::\])?:/, `${reportingHost}:`)
  const host = URL.parse(`http://${address}`)?.hostname ?? address
  return { id: readText(message, 1), host }
}

const readText = (message: Uint8Array, field: number): string =>
  Buffer.concat(readFields(message, field)).toString()

/** The values that a protobuf message has for a field. */
function readFields(message: Uint8Array, field: number): Uint8Array[] {
  const values: Uint8Array[] = []
  const reader = new BinaryReader(message)
  while (reader.pos < reader.len) {
    const [number, type] = reader.tag()
    if (number === field) values.push(reader.bytes())
    else reader.skip(type)
  }
  return values
}
