import { once } from 'node:events'
import http from 'node:http'
import https from 'node:https'
import type { LookupFunction } from 'node:net'
import type { Readable } from 'node:stream'
import {
  type ClusterNode,
  type Failure,
  isBehindReverseProxy,
  type RequestTrace,
} from '../model.ts'
import { type Deadline, toTimeoutFailure } from './deadline.ts'
import { lookupAnyHost, lookupSingleHost } from './dns.ts'
import { classifyError, ProbeError } from './errors.ts'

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

/** The injected transport, and a hook that sees every request. */
export interface Network {
  connect: Connect
  trace?: ((request: RequestTrace) => void) | undefined
}

/** Every response that the gate needs from elastickv is far smaller. */
export const MAX_BODY_BYTES = 1_024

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

/** Connects to the node itself, ignoring the runner's proxy. */
export const connectDirectly: Connect = (node) => {
  const client = node.url.protocol === 'https:' ? https : http
  const agent = new client.Agent({ keepAlive: true })
  let isResolving = false
  const lookup: LookupFunction = (name, options, callback) => {
    isResolving = true
    const resolve = isBehindReverseProxy(node) ? lookupAnyHost : lookupSingleHost
    resolve(name, options, (...result) => {
      isResolving = false
      callback(...result)
    })
  }

  async function send(
    { method, url, headers, body }: HttpRequest,
    { signal, timeoutMs }: Deadline,
  ) {
    const request = client.request(url, { method, headers, agent, lookup, signal })
    let hasConnected = false
    request.once('socket', (socket) => {
      hasConnected = !socket.connecting
      if (!hasConnected)
        socket.once('connect', () => {
          hasConnected = true
        })
    })
    try {
      return await readResponse(request.end(body))
    } catch (error) {
      if (!signal.aborted) throw error
      throw new ProbeError(
        isResolving ? { code: 'dns-error', timeoutMs } : toTimeoutFailure(hasConnected, timeoutMs),
      )
    }
  }
  return { send, close: () => agent.destroy() }
}

async function readResponse(request: http.ClientRequest): Promise<HttpResponse> {
  // HTTP 101 emits `upgrade` instead of `response`, and hands over the socket.
  const events = [once(request, 'response'), once(request, 'upgrade')]
  const [response, socket] = (await Promise.race(events)) as [http.IncomingMessage, Readable?]
  socket?.destroy()
  const { statusCode = 0, headers } = response
  const body = socket ? Buffer.alloc(0) : await readBody(response)
  return { statusCode, location: headers.location, body, mayBeFromProxy: false }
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
