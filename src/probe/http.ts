import { once } from 'node:events'
import http from 'node:http'
import https from 'node:https'
import type { Readable } from 'node:stream'
import { type ClusterNode, isBehindReverseProxy } from '../model.ts'
import { type Deadline, toTimeoutError } from './deadline.ts'
import { lookupHost, lookupNode } from './dns.ts'

/** An HTTP request to a node. */
export interface HttpRequest {
  /** Is added to the base URL of the node. */
  path: string
  headers: Record<string, string>
  /** If there is one, the request is a POST. */
  body?: string
}

export interface HttpResponse {
  statusCode: number
  /** Where a redirect leads. */
  location?: string
  body: Buffer
  /** Whether it came through a proxy, which may have written it itself. */
  isProxied: boolean
}

/** Sends a request to a node. Fails if there is no whole response within the deadline. */
export type SendRequest = (
  node: ClusterNode,
  request: HttpRequest,
  deadline: Deadline,
) => Promise<HttpResponse>

/** What elastickv answers to the gate is far shorter. */
export const MAX_BODY_BYTES = 1_024

/** Sends it to the node itself, over a connection of its own. Follows no redirect. */
export const sendDirectly: SendRequest = async (node, { path, headers, body }, deadline) => {
  const url = new URL(path, node.url)
  const client = url.protocol === 'https:' ? https : http
  const request = client.request(url, {
    method: body ? 'POST' : 'GET',
    headers,
    agent: false,
    lookup: isBehindReverseProxy(node) ? lookupHost : lookupNode,
    signal: deadline.signal,
  })
  let isConnected = false
  request.once('socket', (socket) => {
    socket.once('connect', () => {
      isConnected = true
    })
  })
  request.end(body)
  try {
    const [response] = await once(request, 'response')
    const { statusCode, headers } = response
    const body = await readBody(response, MAX_BODY_BYTES)
    return { statusCode, location: headers.location, body, isProxied: false }
  } catch (error) {
    if (deadline.signal.aborted) throw toTimeoutError(isConnected, deadline.timeoutMs)
    throw error
  }
}

/** Reads a body, and stops once it is longer than it may be. So what comes back may be too long, and cut off. */
export async function readBody(body: Readable, maxBytes: number): Promise<Buffer> {
  let bytes = Buffer.alloc(0)
  for await (const chunk of body) {
    bytes = Buffer.concat([bytes, chunk])
    if (bytes.length > maxBytes) break
  }
  return bytes
}
