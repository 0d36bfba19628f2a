import type { ClusterNode } from '../model.ts'
import { quote } from './text.ts'

/** Names a node by the address that was asked, and by the name that the user gave it. */
export function nameNode({ name, url, isListed }: ClusterNode): string {
  const address = addressWithPort(url)
  return (
    quote(name ? `${name} (${address})` : address) +
    (isListed ? '' : ' (a member that is missing in `peers`)')
  )
}

/** Names nodes at the beginning of a sentence about each of them. */
export function nameEach(nodes: ClusterNode[]): string {
  const names = nodes.map(nameNode)
  const last = names.pop()
  return names.length > 0 ? `Each of ${names.join(', ')} and ${last}` : `${last}`
}

/** The address with its port, which a URL leaves out if it is the usual one of its protocol. */
export function addressWithPort({ protocol, hostname, port, pathname }: URL): string {
  const usualPort = protocol === 'https:' ? 443 : 80
  return `${hostname}:${port || usualPort}${pathname}`.replace(/\/$/, '')
}
