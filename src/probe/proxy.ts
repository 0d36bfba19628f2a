import type * as Undici from 'undici'
import type { Failure } from '../model.ts'
import type { Deadline } from './deadline.ts'
import { classifyError, ProbeError } from './errors.ts'
import { type Connection, type HttpRequest, readBody } from './http.ts'
import { isServerError } from './http-status.ts'

/** Connects to a node through the runner's proxy. */
export function connectThroughProxy(
  { ProxyAgent, request }: typeof Undici,
  proxy: URL,
): Connection {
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
      throw new ProbeError(classifyProxyError(error, proxy, deadline))
    }
  }
  return { proxy: proxy.origin, send, close }
}

/** Separates the proxy's own errors from those that may only mean that the node is down. */
function classifyProxyError(error: unknown, proxy: URL, { signal, timeoutMs }: Deadline): Failure {
  if (signal.aborted) return { code: 'proxy-upstream-error', timeoutMs }
  const failure = classifyError(error)
  if (failure.code === 'bad-certificate') return failure
  // With an https:// proxy, the handshake that failed may be its own.
  if (failure.code === 'tls-failed' && proxy.protocol === 'http:') return failure

  // undici reports the status of a failed CONNECT only in its message.
  const statusCode = Number(/^Proxy response \((\d+)\)/.exec(failure.error ?? '')?.[1])
  const isUpstream = failure.code === 'reset' || isServerError(statusCode)
  return {
    ...failure,
    code: isUpstream ? 'proxy-upstream-error' : 'proxy-error',
    ...(statusCode > 0 && { statusCode }),
  }
}
