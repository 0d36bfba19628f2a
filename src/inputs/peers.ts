import { isIPv4 } from 'node:net'
import type { ClusterNode } from '../model.ts'
import { splitList } from './list.ts'

/** Names a URL as people do: `kv01:9324`, or `front/kv01` without a port if it is the usual one. */
export const addressOf = (url: URL): string => (url.host + url.pathname).replace(/\/$/, '')

/** Reads a list such as `n1=kv01, kv02:9325, n3=https://kv03.example`. */
export function parsePeers(list: string, defaultPort: number): ClusterNode[] {
  if (!list) throw new Error(`found nothing, expected ${EXAMPLES}`)
  // There may be a password before the @, so nothing of the list is repeated.
  if (list.includes('@')) throw new Error(`found an @, expected ${EXAMPLES}`)
  // "n1 = kv01" is one node. In "n1= kv02", the address of n1 is missing: a variable was not set.
  const entries = splitList(list.replaceAll(' = ', '='), 'a node')
  const nodes = entries.map((entry) => parseNode(entry, defaultPort))
  const namesAndUrls = nodes.flatMap(({ name, url }) => [name || addressOf(url), url.href])
  const twice = namesAndUrls.find((text, index) => namesAndUrls.indexOf(text) < index)
  if (twice)
    throw new Error(`found ${twice} twice, expected a name and an address of its own for each node`)
  return nodes
}

const EXAMPLES = 'nodes such as kv01, kv01:9324, n1=kv01 or http://kv01:9324'

const HOST = /^(\w[\w.-]*|\[[\da-f:]+\])(:[1-9]\d*)?$/i
const BASE_URL = /^https?:\/\/[\w[][\w.:/[\]-]*$/i

/** Reads `host`, `host:port` or a base URL, with an optional `name=` in front. */
function parseNode(entry: string, defaultPort: number): ClusterNode {
  const [, name = '', address = entry] = /^([\w.-]+)=(.+)$/.exec(entry) ?? []
  const [, host, port = `:${defaultPort}`] = HOST.exec(address) ?? []
  // Some paste the whole address of the health report.
  const base = host ? `http://${host}${port}` : address.replace(/(\/sqs_health)?\/?$/, '/')
  const url = BASE_URL.test(base) ? URL.parse(base) : null
  // A URL turns 10.0.0.010 into 10.0.0.8.
  if (!url || (isIPv4(url.hostname) && !address.includes(url.hostname)))
    throw new Error(`found "${entry}", expected ${EXAMPLES}`)
  return { name, url, isListed: true }
}
