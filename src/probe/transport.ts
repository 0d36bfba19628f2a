import { getProxyUrl } from '@actions/http-client/lib/proxy'
import { connectDirectly } from './direct.ts'
import { classifyError, ProbeError } from './errors.ts'
import type { Connect } from './http.ts'
import { connectThroughProxy } from './proxy.ts'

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
