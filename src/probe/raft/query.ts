import http2 from 'node:http2'
import type { Failure, Membership, RequestTrace } from '../../model.ts'
import type { Deadline } from '../deadline.ts'
import { classifyError } from '../errors.ts'
import { OversizedListError, readMemberList } from './member-list.ts'
import { connectToRaftPort, type RaftPort } from './socket.ts'

const RPC_HEADERS = {
  ':method': 'POST',
  ':path': '/RaftAdmin/Configuration',
  'content-type': 'application/grpc',
  te: 'trailers',
}
const EMPTY_MESSAGE = Buffer.alloc(5)

/** The result of querying one Raft group's port. */
export type GroupQuery = RequestTrace & Membership

/** Queries one Raft port for its group's members, within its own timeout and the node's. Never rejects. */
export async function queryMembers(target: RaftPort, nodeDeadline: Deadline): Promise<GroupQuery> {
  const { hostname, port, timeoutMs } = target
  const origin = `http://${hostname}:${port}`
  const startedAt = performance.now()
  const finish = (membership: Membership): GroupQuery => ({
    method: 'POST',
    url: origin + RPC_HEADERS[':path'],
    durationMs: Math.round(performance.now() - startedAt),
    ...membership,
  })

  const controller = new AbortController()
  const signal = AbortSignal.any([nodeDeadline.signal, controller.signal])
  let timer: NodeJS.Timeout | undefined
  let session: http2.ClientHttp2Session | undefined
  try {
    // The port's timer starts after DNS, so a slow name server doesn't use it up.
    const socket = await connectToRaftPort(target, signal, () => {
      timer = setTimeout(() => controller.abort(), timeoutMs)
    })
    session = http2.connect(origin, { createConnection: () => socket })
    session.on('error', () => undefined) // The stream fails with the same error.
    const stream = session.request(RPC_HEADERS, { signal }).end(EMPTY_MESSAGE)
    return finish({ members: await readMemberList(stream, hostname) })
  } catch (error) {
    if (error instanceof OversizedListError) return finish({ members: [], isOversized: true })
    const cause: Failure = signal.aborted
      ? { code: session ? 'response-timeout' : 'connect-failed', timeoutMs }
      : classifyError(error)
    return finish({ members: [], failure: { code: 'raft-unavailable', raftPort: port, cause } })
  } finally {
    clearTimeout(timer)
    session?.destroy()
    controller.abort() // Closes the sockets.
  }
}
