import { isBehindReverseProxy, isReady, type ProbeResult } from '../model.ts'

/** Identifies a node's host. All names that resolve to the same address get the same value. */
export const hostOf = ({ resolvedAddress, url }: ProbeResult): string =>
  resolvedAddress ?? url.hostname

/** Whether a proxy could route to a node by host name or path. Port 80 suggests an ingress. */
export const mayBeRouted = (node: ProbeResult): boolean =>
  isBehindReverseProxy(node) || node.url.port === ''

/** Identifies a node: two names with the same address and port are one, unless they may be routed. */
export const endpointOf = (node: ProbeResult): string =>
  mayBeRouted(node) ? node.url.href : `${hostOf(node)}:${node.url.port}`

/** Keeps one entry per node, for anything that counts nodes. An entry that isn't ready always wins. */
export function findDistinct<Node extends ProbeResult>(entries: Node[]): Node[] {
  const nodes = new Map<string, Node>()
  for (const entry of entries) {
    const other = nodes.get(endpointOf(entry))
    if (!other || (isReady(other) && !isReady(entry))) nodes.set(endpointOf(entry), entry)
  }
  return [...nodes.values()]
}

/** Whether a node's address is the runner itself: a test container or an SSH tunnel. */
export const isLoopback = ({ resolvedAddress = '' }: ProbeResult): boolean =>
  /^(127\.|::1$)/.test(resolvedAddress)
