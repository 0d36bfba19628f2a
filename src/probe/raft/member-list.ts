import { BinaryReader } from '@bufbuild/protobuf/wire'
import { MAX_MEMBER_LIST_BYTES, MAX_NODES, type Member } from '../../model.ts'

/** A gRPC message starts with a compression flag and a four-byte length. */
const PREFIX_BYTES = 5

/** The member list exceeds the node limit. Treating it as no list would let the gate pass. */
export class OversizedListError extends Error {}

/** Reads and decodes the response to `RaftAdmin/Configuration`: `repeated Member servers = 1`. */
export async function readMemberList(
  stream: AsyncIterable<Buffer>,
  reportingHost: string,
): Promise<Member[]> {
  // A node that listens on all interfaces may report the wildcard address.
  return decodeList(await readMessage(stream)).map((member) =>
    WILDCARD_HOSTS.has(member.host) ? { ...member, host: reportingHost } : member,
  )
}

const WILDCARD_HOSTS = new Set(['0.0.0.0', '[::]'])

async function readMessage(stream: AsyncIterable<Buffer>): Promise<Buffer> {
  const chunks: Buffer[] = []
  let received = 0
  for await (const chunk of stream) {
    chunks.push(chunk)
    received += chunk.length
    // Trust the declared length too: the rest of a huge list may not arrive before the timeout.
    const size = Math.max(received - PREFIX_BYTES, declaredLength(chunks[0] ?? chunk))
    if (size > MAX_MEMBER_LIST_BYTES) throw new OversizedListError()
  }
  const frame = Buffer.concat(chunks)
  const message = frame.subarray(PREFIX_BYTES)
  if (message.length === 0 || message.length !== declaredLength(frame))
    throw new Error('the response is empty or not gRPC')
  return message
}

const declaredLength = (frame: Buffer): number =>
  frame.length >= PREFIX_BYTES && frame[0] === 0 ? frame.readUInt32BE(1) : 0

// Every node reports nearly the same list, so decoded lists and members are cached. Otherwise,
// 500 nodes take three times as long and time out.
let lastList: { message: Buffer; members: Member[] } | undefined
const decodedMembers = new Map<string, Member>()

function decodeList(message: Buffer): Member[] {
  if (!lastList?.message.equals(message)) {
    const entries = readField(message, 1)
    if (entries.length > MAX_NODES) throw new OversizedListError()
    lastList = { message, members: entries.map(decodeMember) }
  }
  return lastList.members
}

/** Decodes `message Member { string id = 1; string address = 2; string suffrage = 3; }`. */
function decodeMember(entry: Buffer): Member {
  const key = entry.toString('latin1')
  const cached = decodedMembers.get(key)
  if (cached) return cached

  const readString = (field: number) => Buffer.concat(readField(entry, field)).toString()
  // No valid address is this long. The ellipsis keeps a truncated one invalid.
  const address = readString(2)
    .replace(/^:/, '0.0.0.0:')
    .replace(/(?<=^.{300}).+/s, ' …')
  const member = { id: readString(1), host: URL.parse(`http://${address}`)?.hostname ?? address }
  if (decodedMembers.size >= 10 * MAX_NODES) decodedMembers.clear()
  decodedMembers.set(key, member)
  return member
}

/** Returns every value of a length-delimited protobuf field. */
function readField(message: Buffer, field: number): Buffer[] {
  const values: Buffer[] = []
  const reader = new BinaryReader(message)
  while (reader.pos < reader.len) {
    const [number, wireType] = reader.tag()
    // bytes() returns a slice of its input, which is a Buffer.
    if (number === field) values.push(reader.bytes() as Buffer)
    else reader.skip(wireType)
  }
  return values
}
