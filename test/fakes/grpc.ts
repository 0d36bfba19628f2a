import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire'
import type { Member } from '../../src/model.ts'

/** Frames protobuf fields as one gRPC message. */
export function frame(...fields: Buffer[]): Buffer {
  const message = Buffer.concat(fields)
  const prefix = Buffer.alloc(5)
  prefix.writeUInt32BE(message.length, 1)
  return Buffer.concat([prefix, message])
}

/** Encodes a length-delimited protobuf field: a string or a nested message. */
export function field(number: number, ...parts: (string | Buffer)[]): Buffer {
  const content = Buffer.concat(parts.map((part) => Buffer.from(part)))
  return Buffer.from(
    new BinaryWriter().tag(number, WireType.LengthDelimited).bytes(content).finish(),
  )
}

/** Encodes the response to `RaftAdmin/Configuration`. */
export const encodeMembers = (members: Member[]): Buffer =>
  frame(
    ...members.map(({ id, host }) =>
      field(1, field(1, id), field(2, `${host}:50051`), field(3, 'voter')),
    ),
  )
