import { once } from 'node:events'
import http from 'node:http'
import https from 'node:https'
import type { LookupFunction } from 'node:net'
import type { Readable } from 'node:stream'
import type { NodeFailureCode } from '../failure-kinds.ts'
import { isBehindReverseProxy } from '../model.ts'
import type { Deadline } from './deadline.ts'
import { lookupAnyHost, lookupSingleHost } from './dns.ts'
import { ProbeError } from './errors.ts'
import { type Connect, type HttpRequest, type HttpResponse, readBody } from './http.ts'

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
    // What a timeout means depends on how far the connection has come.
    let timeoutCode: NodeFailureCode = 'connect-failed'
    request.once('socket', (socket) => {
      if (!socket.connecting) timeoutCode = 'response-timeout'
      else
        socket
          .once('connect', () => {
            timeoutCode = client === https ? 'tls-timeout' : 'response-timeout'
          })
          .once('secureConnect', () => {
            timeoutCode = 'response-timeout'
          })
    })
    try {
      return await readResponse(request.end(body))
    } catch (error) {
      if (!signal.aborted) throw error
      throw new ProbeError({ code: isResolving ? 'dns-error' : timeoutCode, timeoutMs })
    }
  }
  return { send, close: () => agent.destroy() }
}

async function readResponse(request: http.ClientRequest): Promise<HttpResponse> {
  // HTTP 101 emits `upgrade` instead of `response`, and hands over the socket.
  const events = [once(request, 'response'), once(request, 'upgrade')]
  const [response, socket] = (await Promise.race(events)) as [http.IncomingMessage, Readable?]
  const { remoteAddress } = response.socket
  socket?.destroy()
  const { statusCode = 0, headers } = response
  const body = socket ? Buffer.alloc(0) : await readBody(response)
  return { statusCode, location: headers.location, body, remoteAddress, mayBeFromProxy: false }
}
