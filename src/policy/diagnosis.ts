import { kindOf } from '../failure-kinds.ts'
import {
  type Evaluation,
  type Failure,
  hasAnswered,
  isBehindReverseProxy,
  type Observation,
} from '../model.ts'
import { reportsNotReady } from './history.ts'
import { findDistinct, hostOf, isLoopback, mayBeRouted } from './identity.ts'
import type { ClusterMembers } from './membership/members.ts'

const NO_RESPONSE = new Set(['refused', 'reset', 'connect-failed', 'response-timeout'])

/** Returns a function that makes a health failure more specific, given the rest of the cluster. */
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
  const workingProxies = new Set(
    required
      .filter(hasAnswered)
      .map(({ proxy }) => proxy)
      .filter(Boolean),
  )

  // A reverse proxy or an unresolved name could still lead to a member.
  const isNotAMember = (node: Observation) =>
    isAnyPeerAMember &&
    node.resolvedAddress !== undefined &&
    !isBehindReverseProxy(node) &&
    !hosts.has(node.resolvedAddress)

  const refine = (node: Observation, failure: Failure): Failure => {
    const { code } = failure
    // A labeled loopback address, as in `kv03=127.0.0.1:9003`, suggests an SSH tunnel.
    const isTunnel = node.name !== '' && isLoopback(node)

    if (code === 'too-old' && isStandalone && isLoopback(node))
      return { ...failure, code: 'too-old-image' }
    if (code === 'dns-error' && !node.isListed) return { ...failure, code: 'member-dns-error' }
    if (code === 'refused' && node.membership.members.length > 0) return { code: 'sqs-port-closed' }
    if (code === 'refused' && isTunnel) return { code: 'tunnel-refused' }
    if (code === 'reset' && isTunnel) return { code: 'tunnel-reset' }
    if (code === 'unexpected-status' && failure.statusCode === 404 && mayBeRouted(node))
      return { ...failure, code: 'route-missing' }
    if (code === 'proxy-upstream-error' && workingProxies.has(node.proxy))
      return { ...failure, code: 'down-behind-proxy' }
    if (NO_RESPONSE.has(code) && isNotAMember(node))
      return { code: 'not-a-member', members, cause: failure }
    return haveAllRefused ? { code: 'all-refused' } : failure
  }

  return (node, failure) => {
    const refined = refine(node, failure)
    // A node that was too old a moment ago may restart with the same binary.
    const wasNotReady = reportsNotReady(node) && kindOf(refined) === 'outage'
    return wasNotReady ? { code: 'down-after-not-ready', cause: refined } : refined
  }
}

/** Whether no node accepted or refused a connection, which points at the runner's network. */
export const isCutOff = ({ nodes }: Evaluation): boolean =>
  nodes.length > 0 &&
  nodes.every(
    ({ failure, membership }) =>
      (failure?.code === 'connect-failed' || failure?.code === 'connect-blocked') &&
      membership.members.length === 0,
  )
