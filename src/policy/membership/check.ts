import type { Evaluation, Observation, RaftMode } from '../../model.ts'
import {
  type AgreementCheck,
  findSeparateNodes,
  rejectRebuiltNodes,
  requireAllMembers,
} from './agreement.ts'
import { checkCoverage } from './coverage.ts'
import { checkLimits } from './discovery.ts'
import { classifyDiscovery } from './discovery-status.ts'
import { type ClusterMembers, findRaftIds, mergeMembers } from './members.ts'
import { findUnlistedNodes } from './unlisted-nodes.ts'

/** What the Raft ports add to a poll: more required nodes and more failures, never fewer. */
export interface MembershipCheck extends Omit<Evaluation, 'nodes'> {
  cluster: ClusterMembers
  /** The nodes that must be ready: all that are listed, then the discovered members. */
  required: Observation[]
  raftIdOf(node: Observation): string | undefined
  /** Why a node's own member list fails the gate, if it does. */
  failureOf: AgreementCheck
}

/** Compares the probed nodes with the members that they report. */
export function checkMembership(probed: Observation[], mode: RaftMode): MembershipCheck {
  const cluster = mergeMembers(probed)
  const discovery = classifyDiscovery(probed, cluster, mode)
  const listed = probed.filter(({ isListed }) => isListed)
  const required = [...listed, ...findUnlistedNodes(probed, discovery)]
  const separateNodes = findSeparateNodes(probed, cluster)
  const raftIds = findRaftIds(cluster.members)
  return {
    cluster,
    discovery,
    required,
    separateNodes,
    clusterFailure:
      checkLimits(probed, required, cluster) ?? checkCoverage(required, cluster, discovery, mode),
    raftIdOf: ({ url }) => raftIds.get(url.hostname),
    failureOf:
      mode === 'strict'
        ? requireAllMembers(cluster, separateNodes !== undefined)
        : rejectRebuiltNodes(probed, cluster),
  }
}
