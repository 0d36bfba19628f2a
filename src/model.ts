/** A node to probe. */
export interface ClusterNode {
  /** The label in `n1=kv01`, or empty. */
  name: string
  /** The base URL of its SQS listener. */
  url: URL
  /** True if it is in `peers`, false if it was discovered. */
  isListed: boolean
}

/** An `https` URL or a path implies a reverse proxy: elastickv serves only plain HTTP at `/`. */
export const isBehindReverseProxy = ({ url }: ClusterNode): boolean =>
  url.protocol === 'https:' || url.pathname !== '/'

/** The gate's validated inputs. */
export interface Inputs {
  peers: ClusterNode[]
  /** The partitioned queues that the release creates. */
  queues: string[]
  defaultPort: number
  /** How to discover members, with one port per Raft group. */
  raft: { mode: RaftMode; ports: number[] }
  capability: string
  timeoutMs: number
  waitMs: number
}

/** `raft-port` left empty, set to ports, or set to `none`. */
export type RaftMode = 'best-effort' | 'strict' | 'off'

/** Why a single node fails the gate. `policy/failures.ts` says what each code means. */
export type NodeFailureCode =
  | 'too-old'
  | 'too-old-image'
  | 'missing-capability'
  | 'unhealthy'
  | 'refused'
  | 'all-refused'
  | 'sqs-port-closed'
  | 'tunnel-refused'
  | 'reset'
  | 'tunnel-reset'
  | 'connect-failed'
  | 'response-timeout'
  | 'server-error'
  | 'not-a-member'
  | 'multiple-addresses'
  | 'dns-error'
  | 'member-dns-error'
  | 'expects-http'
  | 'expects-https'
  | 'https-redirect'
  | 'not-http'
  | 'bad-certificate'
  | 'proxy-error'
  | 'login-required'
  | 'invalid-response'
  | 'request-failed'
  | 'membership-mismatch'
  | 'raft-unavailable'

/** Why the gate can't be sure that it probed the whole cluster. */
export type ClusterFailureCode = 'unprobed-members' | 'single-node'

/** Every reason for which the gate can fail. */
export type FailureCode = NodeFailureCode | ClusterFailureCode

/** A failure and the facts behind it. */
export interface Failure<Code extends FailureCode = NodeFailureCode> {
  code: Code
  /** What was observed, such as an HTTP status or a socket error. Untrusted text. */
  evidence?: string
  /** The members involved. */
  members?: Member[]
  /** The lower-level failure that this one explains. */
  cause?: Failure
}

/** The released `status` values of the `report` output, except for `raft-error`. */
export type HealthStatus =
  | 'advertises'
  | 'missing-capability'
  | 'legacy'
  | 'unhealthy'
  | 'malformed'
  | 'http-error'
  | 'timeout'
  | 'unreachable'

/** The result of `GET /sqs_health`. */
export interface Health {
  status: HealthStatus
  capabilities: string[]
  /** Absent if the node is ready. */
  failure?: Failure
}

/** A Raft member, as a node reports it. */
export interface Member {
  id: string
  /** The host of its Raft address. */
  host: string
}

/** The result of querying a node's Raft ports. */
export interface Membership {
  /** Empty unless every port answered. */
  members: Member[]
  failure?: Failure
}

/** Everything one probe learned about a node. */
export interface ProbeResult extends ClusterNode {
  /** Undefined if its host name resolves to no address, or to several hosts. */
  resolvedAddress: string | undefined
  health: Health
  membership: Membership
  latencyMs: number
}

/** A node is ready when it advertises the capability. */
export const isReady = ({ health }: ProbeResult): boolean => health.status === 'advertises'

/** A node that must be ready for the gate to pass. */
export interface RequiredNode extends ProbeResult {
  raftId: string | undefined
  /** Why it fails the gate: its diagnosed health failure, or a failed membership check. */
  failure: Failure | undefined
}

/** What membership discovery contributed to a poll. */
export type Discovery =
  /** Nodes reported their members, and those are required too. */
  | 'members'
  /** Member addresses mean nothing to the runner (containers, NAT), so only their count is used. */
  | 'count-only'
  /** No Raft port answered, which is the case on most networks. */
  | 'unavailable'
  | 'off'

/** The state of the cluster after one poll. */
export interface Evaluation {
  /** Listed nodes first, in the order of `peers`. */
  nodes: RequiredNode[]
  discovery: Discovery
  clusterFailure: Failure<ClusterFailureCode> | undefined
}

/** What a queue lookup found. */
export type QueueState = 'missing' | 'not partitioned' | 'partitioned' | 'forbidden' | 'unknown'

/** The lookup result for one queue in `queues`. */
export interface Queue {
  name: string
  state: QueueState
}

/** A queue that already exists with two or more partitions. */
export type PartitionedQueue = Queue & { state: 'partitioned' }

/** The gate's decision. Passing despite an outage takes at least one queue, and all must exist. */
export type Verdict = Evaluation &
  (
    | { outcome: 'passed'; queues: [] }
    | { outcome: 'passed-with-warning'; queues: [PartitionedQueue, ...PartitionedQueue[]] }
    | { outcome: 'failed'; queues: Queue[] }
  )
