import { getProxyUrl } from '@actions/http-client/lib/proxy'
import { classifyError, ProbeError } from './errors.ts'
import { MAX_BODY_BYTES, readBody, type SendRequest, sendDirectly } from './http.ts'

/** Whether this runner has a proxy for some of its requests. */
export const hasProxy = (): boolean =>
  Object.keys(process.env).some((name) => /^https?_proxy$/i.test(name))

/** Loads what it takes to speak through a proxy. The runner's rules say which nodes are asked in that way. */
export async function loadProxySender(): Promise<SendRequest> {
  const { ProxyAgent, request } = await import('undici')

  return async (node, message, deadline) => {
    const { path, headers, body } = message
    const url = new URL(path, node.url)
    const proxy = getProxyUrl(url)?.href
    if (!proxy) return sendDirectly(node, message, deadline)
    const uri = proxy.includes('://') ? proxy : `http://${proxy}` // It may be proxy.example:3128.
    const { protocol } = new URL(uri)
    if (!/^https?:$/.test(protocol))
      throw new ProbeError({
        code: 'proxy-error',
        evidence: `${protocol}// is not supported, only http:// and https://`,
      })
    const { signal } = deadline
    try {
      const dispatcher = new ProxyAgent({
        uri,
        proxyTunnel: false, // Many proxies allow a tunnel for https only.
        // The signal also has to end the connection to the proxy. Its type asks for a port, which is not used.
        proxyTls: { signal, port: 0 },
      })
      const response = await request(url, {
        dispatcher,
        method: body ? 'POST' : 'GET',
        headers: { ...headers }, // A copy, because undici adds the host to them.
        body: body ?? null,
        signal,
      })
      return {
        statusCode: response.statusCode,
        location: `${response.headers.location ?? ''}`,
        body: await readBody(response.body, MAX_BODY_BYTES),
        isProxied: url.protocol === 'http:', // With https, the proxy only passes on what the node says.
      }
    } catch (error) {
      const { code, evidence = '' } = classifyError(error)
      if (code === 'bad-certificate') throw error // It is that of the node, which the proxy only passes on.
      throw new ProbeError({
        code: 'proxy-error',
        evidence: signal.aborted ? 'no answer in time' : evidence,
      })
    }
  }
}
