import type { NodeFailureCode } from '../failure-kinds.ts'
import {
  type Evaluation,
  type Failure,
  hasHttpResponse,
  isBehindReverseProxy,
  type Observation,
  type RequiredNode,
} from '../model.ts'
import { findDistinct, hostOf, isLoopback, mayBeRouted } from './identity.ts'
import type { ClusterMembers } from './membership/members.ts'

const NO_CONNECTION: NodeFailureCode[] = ['refused', 'connect-failed']
const NO_RESPONSE: NodeFailureCode[] = [...NO_CONNECTION, 'reset', 'response-timeout']

const isOnPort80 = ({ url }: Observation): boolean => url.protocol === 'http:' && url.port === ''

/**
 * Returns a function that picks a more specific code for a health failure, given the rest of the
 * cluster. The new code is of the same kind, so it changes the advice but never the verdict.
 */
export function createDiagnosis(
  required: Observation[],
  cluster: ClusterMembers,
): (node: Observation, failure: Failure) => Failure {
  const { members, hosts } = cluster
  const nodeCount = findDistinct(required).length
  const isStandalone = nodeCount === 1 && members.length < 2
  const haveAllRefused =
    nodeCount > 1 && required.every(({ health }) => health.failure?.code === 'refused')
  const isAnyPeerAMember = required.some((node) => node.isListed && hosts.has(hostOf(node)))
  const hasPort80Answered = required.some((node) => isOnPort80(node) && hasHttpResponse(node))

  const mayLackPort = (node: Observation) =>
    node.isListed && isOnPort80(node) && !isBehindReverseProxy(node) && !hasPort80Answered

  // A reverse proxy or an unresolved name could still lead to a member.
  const isNotAMember = (node: Observation) =>
    isAnyPeerAMember &&
    node.resolvedAddress !== undefined &&
    !isBehindReverseProxy(node) &&
    !hosts.has(node.resolvedAddress)

  return (node, failure) => {
    const { code } = failure
    // A labeled loopback address, as in `kv03=127.0.0.1:9003`, suggests an SSH tunnel.
    const isTunnel = node.name !== '' && isLoopback(node)

    if (code === 'too-old' && isStandalone && isLoopback(node))
      return { ...failure, code: 'too-old-image' }
    if (code === 'dns-error' && !node.isListed) return { ...failure, code: 'member-dns-error' }
    if (NO_CONNECTION.includes(code) && mayLackPort(node))
      return { code: 'port-80-unreachable', cause: failure }
    if (code === 'refused' && node.membership.members.length > 0) return { code: 'sqs-port-closed' }
    if (code === 'refused' && isTunnel) return { code: 'tunnel-refused' }
    if (code === 'reset' && isTunnel) return { code: 'tunnel-reset' }
    if (code === 'unexpected-status' && failure.statusCode === 404 && mayBeRouted(node))
      return { ...failure, code: 'route-missing' }
    if (NO_RESPONSE.includes(code) && isNotAMember(node))
      return { code: 'not-a-member', members, cause: failure }
    return haveAllRefused ? { code: 'all-refused' } : failure
  }
}

/**
 * If no node accepted or refused a connection, which points at the runner's network, returns all
 * nodes but those that may just lack a port. Otherwise, returns none.
 */
export function findCutOffNodes({ nodes }: Evaluation): RequiredNode[] {
  const isCutOff = nodes.every(({ failure, membership }) => {
    const code = failure?.code === 'port-80-unreachable' ? failure.cause?.code : failure?.code
    return (
      (code === 'connect-failed' || code === 'connect-blocked') && membership.members.length === 0
    )
  })
  return isCutOff ? nodes.filter(({ failure }) => failure?.code !== 'port-80-unreachable') : []
}
