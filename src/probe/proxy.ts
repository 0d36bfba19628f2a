import { getProxyUrl } from '@actions/http-client/lib/proxy'
import type * as Undici from 'undici'
import type { Failure } from '../model.ts'
import type { Deadline } from './deadline.ts'
import { classifyError, ProbeError } from './errors.ts'
import {
  type Connect,
  type Connection,
  connectDirectly,
  type HttpRequest,
  readBody,
} from './http.ts'
import { isGatewayError } from './http-status.ts'

/** Returns a transport that follows the runner's proxy rules: `http_proxy`, `https_proxy` and `no_proxy`. */
export async function loadTransport(): Promise<Connect> {
  const hasProxy = Object.keys(process.env).some((name) => /^https?_proxy$/i.test(name))
  if (!hasProxy) return connectDirectly
  // Only runners behind a proxy load undici. Using it for every request makes a run 2.5 times as long.
  const undici = await import('undici')

  return (node) => {
    try {
      const proxy = findProxy(node.url)
      return proxy ? connectThroughProxy(undici, proxy) : connectDirectly(node)
    } catch (error) {
      const failure = new ProbeError({ ...classifyError(error), code: 'proxy-error' })
      return { send: () => Promise.reject(failure), close: () => undefined }
    }
  }
}

function findProxy(url: URL): URL | undefined {
  const setting = getProxyUrl(url)?.href
  if (!setting) return undefined
  // The scheme is optional, as in proxy.example:3128.
  const proxy = new URL(setting.includes('://') ? setting : `http://${setting}`)
  if (/^https?:$/.test(proxy.protocol)) return proxy
  throw new Error(`${proxy.protocol}// is not supported, only http:// and https://`)
}

function connectThroughProxy({ ProxyAgent, request }: typeof Undici, proxy: URL): Connection {
  const controller = new AbortController()
  const dispatcher = new ProxyAgent({
    uri: proxy.href,
    proxyTunnel: false, // Many proxies allow CONNECT only for https.
    connections: 1,
    // undici ignores a request's signal until it has connected. The type requires an unused port.
    proxyTls: { signal: controller.signal, port: 0 },
  })
  const close = () => controller.abort()

  async function send({ method, url, headers, body }: HttpRequest, deadline: Deadline) {
    const { signal } = deadline
    signal.addEventListener('abort', close)
    try {
      const response = await request(url, {
        dispatcher,
        method,
        headers,
        body: body ?? null,
        signal,
      })
      return {
        statusCode: response.statusCode,
        location: response.headers.location?.toString(),
        body: await readBody(response.body),
        mayBeFromProxy: url.protocol === 'http:', // An https response is encrypted end to end.
      }
    } catch (error) {
      throw new ProbeError(classifyProxyError(error, deadline))
    }
  }
  return { proxy: proxy.origin, send, close }
}

/** Separates the proxy's own errors from those that may only mean that the node is down. */
function classifyProxyError(error: unknown, { signal, timeoutMs }: Deadline): Failure {
  if (signal.aborted) return { code: 'proxy-upstream-error', timeoutMs }
  const failure = classifyError(error)
  if (failure.code === 'bad-certificate') return failure

  // undici reports the status of a failed CONNECT only in its message.
  const statusCode = Number(/^Proxy response \((\d+)\)/.exec(failure.error ?? '')?.[1])
  const isUpstream = failure.code === 'reset' || isGatewayError(statusCode)
  return {
    ...failure,
    code: isUpstream ? 'proxy-upstream-error' : 'proxy-error',
    ...(statusCode > 0 && { statusCode }),
  }
}
