import { type ClusterNode, type Inputs, isBehindReverseProxy, type Member } from '../model.ts'

/** Returns a node to probe for each member host that has not been probed directly. */
export function findUnprobedNodes(
  probed: ClusterNode[],
  members: Member[],
  inputs: Inputs,
): ClusterNode[] {
  // A reverse proxy may forward to a different node than the member on its own host.
  const direct = probed.filter((node) => !isBehindReverseProxy(node))
  const hosts = new Set(members.map(({ host }) => host))
  for (const { url } of direct) hosts.delete(url.hostname)

  const port = inferSqsPort(inputs)
  return [...hosts].flatMap((host) => {
    // A host that is invalid in a URL can't be probed. The coverage check reports its member.
    const url = URL.parse(`http://${host}:${port}`)
    return url ? [{ name: '', url, isListed: false }] : []
  })
}

/** The port that all listed nodes share, or else `default-port`. */
function inferSqsPort({ peers, defaultPort }: Inputs): number {
  const ports = new Set(
    peers.map((node) => (isBehindReverseProxy(node) ? defaultPort : Number(node.url.port || 80))),
  )
  const [port = defaultPort] = ports
  return ports.size === 1 ? port : defaultPort
}
