import { type FailureKind, kindOf } from '../failure-kinds.ts'
import {
  type Evaluation,
  type Failure,
  hasAnswered,
  type LookupResult,
  type Observation,
  type PartitionedResult,
  type RaftMode,
  type Verdict,
} from '../model.ts'
import { createDiagnosis } from './diagnosis.ts'
import { reportsNotReady } from './history.ts'
import { checkMembership } from './membership/check.ts'

/** Works out which nodes are required, and what is wrong with each of them or with the cluster. */
export function evaluate(probed: Observation[], mode: RaftMode): Evaluation {
  // Every listed node is required. If a Raft port answers, so are the members that it reports.
  const membership = checkMembership(probed, mode)
  const { required, cluster, discovery, clusterFailure, separateNodes } = membership

  const diagnose = createDiagnosis(required, cluster)
  const nodes = required.map((node) => {
    // A node has a health failure unless it is ready. `diagnose` only chooses its wording.
    const healthFailure =
      node.health.failure && reclassify(node, diagnose(node, node.health.failure), required)
    const failure = outrank(healthFailure, membership.failureOf(node))
    return { ...node, raftId: membership.raftIdOf(node), failure }
  })
  return { nodes, discovery, clusterFailure, separateNodes }
}

/** Applies the two rules that change whether a failure is an outage, and so can change the verdict. */
function reclassify(node: Observation, failure: Failure, required: Observation[]): Failure {
  // An error from the runner's proxy is an outage only if other nodes answer through that proxy.
  const isDownBehindProxy =
    failure.code === 'proxy-upstream-error' &&
    required.some((other) => hasAnswered(other) && other.proxy && other.proxy === node.proxy)
  const cause: Failure = isDownBehindProxy ? { ...failure, code: 'down-behind-proxy' } : failure

  // A node that reported not ready before it went down may come back with the same binary.
  const wasNotReady = kindOf(cause) === 'outage' && reportsNotReady(node)
  return wasNotReady ? { code: 'down-after-not-ready', cause } : cause
}

/** A membership failure takes priority, so that `queues` can't excuse a cluster that has split. */
const outrank = (health?: Failure, membership?: Failure): Failure | undefined =>
  health && membership ? { ...membership, cause: health } : (membership ?? health)

/**
 * The gate passes if there is no failure. It passes with a warning if every failure is an outage
 * (see failure-kinds.ts) in one cluster, and everything in `queues` already exists as a partitioned
 * queue, because the release then creates none.
 */
export function decide(evaluation: Evaluation, queues: LookupResult[] = []): Verdict {
  if (evaluation.nodes.length > 0 && failureKinds(evaluation).length === 0)
    return { ...evaluation, outcome: 'passed', queues }
  if (isExcusable(evaluation) && areAllPartitioned(queues))
    return { ...evaluation, outcome: 'passed-with-warning', queues }
  return { ...evaluation, outcome: 'failed', queues }
}

/** Whether there is an outage and no other failure. */
export function hasOnlyOutages(evaluation: Evaluation): boolean {
  const kinds = failureKinds(evaluation)
  return kinds.length > 0 && kinds.every((kind) => kind === 'outage')
}

/** Whether `queues` could excuse the failures. A queue in one cluster says nothing about another. */
export const isExcusable = (evaluation: Evaluation): boolean =>
  hasOnlyOutages(evaluation) && !evaluation.separateNodes

/**
 * Whether polling again could turn a failed verdict into a trustworthy pass. An address that loses
 * the capability may be a load balancer, through which some later poll would pass by chance.
 */
export const isWorthRetrying = (verdict: Verdict): boolean =>
  verdict.outcome === 'failed' &&
  !failureKinds(verdict).includes('limit') &&
  !verdict.nodes.some(({ hasRegressed }) => hasRegressed)

const failureKinds = ({ nodes, clusterFailure }: Evaluation): FailureKind[] =>
  [...nodes.map(({ failure }) => failure), clusterFailure].flatMap((one) => kindOf(one) ?? [])

const areAllPartitioned = (
  queues: LookupResult[],
): queues is [PartitionedResult, ...PartitionedResult[]] =>
  queues.length > 0 && queues.every(({ state }) => state === 'partitioned')
