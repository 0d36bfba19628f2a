import { type ClusterNode, formatAddress, MAX_NODES } from '../model.ts'
import { expectAtMost, expectUnique, parseList } from './list.ts'
import { InvalidValue, quote, type Warn } from './reader.ts'

/** Parses and joins lists such as `n1=kv01, kv02:9325, n3=https://proxy.example/kv03`. */
export function parsePeers(lists: string[], defaultPort: number, warn: Warn): ClusterNode[] {
  // "n1 = kv01" is one node, but "n1= kv02" lacks the address of n1.
  const itemsByList = lists.map((list) => parseList(list.replaceAll(' = ', '='), warn))
  if (lists.length === 0) throw new InvalidValue(`required. List every node, ${EXAMPLES}`)
  if (itemsByList.some((items) => items.length === 0))
    throw new InvalidValue(`found no nodes. Is a variable unset? List every node, ${EXAMPLES}`)

  const items = itemsByList.flat()
  expectAtMost(MAX_NODES, items, 'nodes')
  const nodes = items.map((item) => parseNode(item, defaultPort))
  expectUnique(nodes.flatMap(({ name, url }) => [name || formatAddress(url), url.href]))
  return nodes
}

const EXAMPLES = 'such as kv01, kv01:9324, n1=kv01 or http://kv01:9324'

// A label may be a Raft address, as in elastickv's --raftSqsMap.
const LABELED = /^([\w.:[\]-]+)=(.*)$/
const HOST_AND_PORT = /^(\w[\w.-]*|\[[\da-f:]+\])(:[1-9]\d*)?\/$/i
const BASE_URL = /^https?:\/\/[\w[][\w.:/[\]-]*$/i

/** Parses `host`, `host:port` or a base URL, with an optional `name=` prefix. */
function parseNode(item: string, defaultPort: number): ClusterNode {
  const [, name = '', address = item] = LABELED.exec(item) ?? []
  if (!address)
    throw new InvalidValue(`found ${quote(item)} without an address. Is a variable unset?`)

  // People paste the full health URL from a curl command.
  const base = address.replace(/(\/sqs_health)?\/?$/, '/')
  const [, host, port = `:${defaultPort}`] = HOST_AND_PORT.exec(base) ?? []
  const href = host ? `http://${host}${port}/` : base
  const url = BASE_URL.test(href) ? URL.parse(href) : null
  if (!url) throw new InvalidValue(`found ${quote(item)}, expected a node ${EXAMPLES}`)

  // URL parsing reads 10.0.0.010 as octal, and 9324 as a 32-bit address.
  if (/^(\d+\.){3}\d+$/.test(url.hostname) && !address.includes(url.hostname))
    throw new InvalidValue(
      `found ${quote(item)}, which would be read as ${url.hostname}. Use a host name, or four decimal numbers without leading zeros`,
    )
  return { name, url, isListed: true }
}
