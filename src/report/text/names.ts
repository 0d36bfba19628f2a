import type { ClusterNode, LookupResult, Member } from '../../model.ts'
import { joinItems } from './english.ts'
import { codeSpan, untrusted } from './markdown.ts'

/** Names a node by the user's label, if any, and the address that was probed. */
export function nameNode({ name, url }: ClusterNode): string {
  const address = addressWithPort(url)
  return codeSpan(name ? `${name} (${address})` : address, 150)
}

/** Names a few nodes, and counts the rest. */
export const nameNodes = (nodes: ClusterNode[], limit?: number): string =>
  joinItems(nodes.map(nameNode), limit)

/** Names a few queues, and counts the rest. */
export const nameQueues = (queues: LookupResult[]): string =>
  joinItems(queues.map(({ name }) => codeSpan(name)))

/** Names a few members, such as "n1 at 10.0.0.1 and n2 at 10.0.0.2", and counts the rest. */
export const nameMembers = (members: Member[], limit = 5): string =>
  joinItems([...new Set(members.map(({ id, host }) => `${id} at ${host}`))].map(untrusted), limit)

/** A URL's address without the scheme, but with the port that the scheme implies. */
export function addressWithPort({ protocol, hostname, port, pathname }: URL): string {
  const defaultPort = protocol === 'https:' ? 443 : 80
  return `${hostname}:${port || defaultPort}${pathname}`.replace(/\/$/, '')
}
