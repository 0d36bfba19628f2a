import { type FailureKind, kindOf } from '../failure-kinds.ts'
import type {
  Evaluation,
  Observation,
  PartitionedQueue,
  Queue,
  RaftMode,
  Verdict,
} from '../model.ts'
import { createAgreementCheck, findSeparateNodes } from './agreement.ts'
import { checkCoverage } from './coverage.ts'
import { createDiagnosis } from './diagnosis.ts'
import { checkLimits } from './discovery.ts'
import { classifyDiscovery } from './discovery-status.ts'
import { findRaftIds, mergeMembers } from './members.ts'
import { findRequiredNodes } from './required-nodes.ts'

/** Works out which nodes are required, and what is wrong with each of them or with the cluster. */
export function evaluate(probed: Observation[], mode: RaftMode): Evaluation {
  const cluster = mergeMembers(probed)
  const discovery = classifyDiscovery(probed, cluster, mode)
  const required = findRequiredNodes(probed, discovery)

  const diagnose = createDiagnosis(required, cluster)
  const separateNodes = findSeparateNodes(probed, cluster)
  const checkAgreement = createAgreementCheck(probed, cluster, mode, separateNodes !== undefined)
  const findFailure = (node: Observation) => {
    const failure = node.health.failure && diagnose(node, node.health.failure)
    // A split cluster takes priority: neither `queues` nor advice to upgrade is safe for it.
    const disagreement = checkAgreement(node)
    return disagreement && failure ? { ...disagreement, cause: failure } : (disagreement ?? failure)
  }
  const raftIds = findRaftIds(cluster.members)
  const nodes = required.map((node) => ({
    ...node,
    raftId: raftIds.get(node.url.hostname),
    failure: findFailure(node),
  }))

  const clusterFailure =
    checkLimits(probed, required, cluster) ?? checkCoverage(required, cluster, discovery, mode)
  return { nodes, discovery, clusterFailure, separateNodes }
}

/**
 * The gate passes if there is no failure. It passes with a warning if every failure is an outage
 * and every queue in `queues` already exists, because the release then creates none.
 */
export function decide(evaluation: Evaluation, queues: Queue[] = []): Verdict {
  if (evaluation.nodes.length > 0 && failureKinds(evaluation).length === 0)
    return { ...evaluation, outcome: 'passed', queues }
  if (hasOnlyOutages(evaluation) && areAllPartitioned(queues))
    return { ...evaluation, outcome: 'passed-with-warning', queues }
  return { ...evaluation, outcome: 'failed', queues }
}

/** Whether there is an outage and no other failure. */
export function hasOnlyOutages(evaluation: Evaluation): boolean {
  const kinds = failureKinds(evaluation)
  return kinds.length > 0 && kinds.every((kind) => kind === 'outage')
}

/** Whether polling again could turn a failed verdict into a pass. */
export const isWorthRetrying = (verdict: Verdict): boolean =>
  verdict.outcome === 'failed' && !failureKinds(verdict).includes('limit')

const failureKinds = ({ nodes, clusterFailure }: Evaluation): FailureKind[] =>
  [...nodes.map(({ failure }) => failure), clusterFailure].flatMap((one) => kindOf(one) ?? [])

const areAllPartitioned = (queues: Queue[]): queues is [PartitionedQueue, ...PartitionedQueue[]] =>
  queues.length > 0 && queues.every(({ state }) => state === 'partitioned')
