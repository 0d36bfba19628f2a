import type { Readable } from 'node:stream'
import { type ClusterNode, type Failure, MAX_BODY_BYTES, type RequestTrace } from '../model.ts'
import type { Deadline } from './deadline.ts'
import { classifyError } from './errors.ts'

/** A request to a node. */
export interface HttpRequest {
  method: 'GET' | 'POST'
  url: URL
  headers: Record<string, string>
  body?: string
}

/** A response. A body over `MAX_BODY_BYTES` is cut off one byte past the limit. */
export interface HttpResponse {
  statusCode: number
  location?: string | undefined
  body: Buffer
  /** The address that answered. Absent behind the runner's proxy. */
  remoteAddress?: string | undefined
  /** Whether the runner's proxy could have written this response itself. */
  mayBeFromProxy: boolean
}

/** One keep-alive connection to a node, for sequential requests. It never follows redirects. */
export interface Connection {
  /** The origin of the runner's proxy, if requests go through it. */
  proxy?: string
  /** Rejects unless a complete response arrives before the deadline. */
  send(request: HttpRequest, deadline: Deadline): Promise<HttpResponse>
  close(): void
}

/** Creates a connection. The socket opens with the first request. */
export type Connect = (node: ClusterNode) => Connection

/** The injected transport, and a hook that writes a request to the debug log. */
export interface Network {
  connect: Connect
  trace?: ((request: RequestTrace) => void) | undefined
}

/** A finished request, with either a response or a failure. */
export type Exchange = RequestTrace &
  ({ response: HttpResponse; failure?: never } | { response?: never; failure: Failure })

/** Sends a request and times it. Never rejects. */
export async function exchange(
  connection: Connection,
  request: HttpRequest,
  deadline: Deadline,
): Promise<Exchange> {
  // Some proxies reject requests without a User-Agent.
  const headers = { ...request.headers, 'user-agent': 'htfifo-gate' }
  const pending = connection.send({ ...request, headers }, deadline).then(
    (response) => ({ response }),
    (error: unknown) => ({ failure: classifyError(error) }),
  )
  // Until the next tick, the process is still building the requests to other nodes. Counting that
  // would double the reported latency.
  await new Promise((resolve) => process.nextTick(resolve))
  const startedAt = performance.now()
  const result = await pending
  const { method, url } = request
  const durationMs = Math.round(performance.now() - startedAt)
  return { method, url: url.href, proxy: connection.proxy, durationMs, ...result }
}

/** Reads a body, and stops as soon as it exceeds `MAX_BODY_BYTES`. */
export async function readBody(stream: Readable): Promise<Buffer> {
  let body = Buffer.alloc(0)
  for await (const chunk of stream as AsyncIterable<Buffer>) {
    body = Buffer.concat([body, chunk], Math.min(body.length + chunk.length, MAX_BODY_BYTES + 1))
    if (body.length > MAX_BODY_BYTES) break
  }
  return body
}

/** Parses a body as JSON. Returns its fields, or none if it is not a JSON object. */
export function parseJsonFields(body: Buffer): Record<string, unknown> {
  try {
    return fieldsOf(JSON.parse(`${body}`.trim()))
  } catch {
    return {}
  }
}

/** The fields of a parsed JSON value, or none if it is not an object. */
export const fieldsOf = (value: unknown): Record<string, unknown> =>
  typeof value === 'object' ? { ...value } : {}
