import {
  type ClusterFailureCode,
  type FailureCode,
  kindOf,
  type NodeFailureCode,
} from './failure-kinds.ts'

/** The version in `package.json`. A test keeps the two in sync. */
export const VERSION = '1.0.0'

/** The most nodes, listed or discovered, that the gate accepts. */
export const MAX_NODES = 1_000

/** The most queues that `queues` may list. */
export const MAX_QUEUES = 1_000

/** The most waves of probes in one poll: the listed nodes, then two rounds of discovered ones. */
export const MAX_WAVES = 3

/** The largest response body that the gate accepts. Those it needs from elastickv are far smaller. */
export const MAX_BODY_BYTES = 1_024

/** Fits `MAX_NODES` members whose ID and host both have the maximum length of a DNS name. */
export const MAX_MEMBER_LIST_BYTES = 2 ** 20

/** The capability without which a node loses messages in partitioned queues. */
export const HTFIFO = 'htfifo'

/** The port on which elastickv serves SQS by convention. */
export const USUAL_SQS_PORT = '9324'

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

/** A URL without its scheme and trailing slash, such as `kv01:9324` or `proxy.example/kv01`. */
export const formatAddress = (url: URL): string => (url.host + url.pathname).replace(/\/$/, '')

/** How the process was started, and what it should print. */
export interface Invocation {
  isCli: boolean
  isJson: boolean
  isVerbose: boolean
}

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
  region: string
  credentials: Credentials | undefined
  /** Remarks about inputs that are valid but suspicious. */
  warnings: string[]
}

/** Signs SQS requests. Health probes are always anonymous. */
export interface Credentials {
  accessKeyId: string
  secretAccessKey: string
}

/** One or more inputs are invalid. */
export class InputError extends Error {
  /** One line per invalid input. */
  readonly errors: string[]

  constructor(errors: string[]) {
    super(errors.join('\n'))
    this.errors = errors
  }
}

/** The file in `GITHUB_OUTPUT` can't be written. */
export class OutputError extends Error {}

/** `raft-port` left empty, set to ports, or set to `none`. */
export type RaftMode = 'best-effort' | 'strict' | 'off'

/** A failure and the facts behind it. Text from the network is untrusted. */
export interface Failure<Code extends FailureCode = NodeFailureCode> {
  code: Code
  /** The capability that the node lacks. */
  capability?: string
  statusCode?: number
  /** The target of a redirect. */
  location?: string
  /** The response body, or the part of it that matters. */
  body?: string
  /** The message of a socket, TLS or protocol error. */
  error?: string
  /** The addresses that a host name resolves to. */
  addresses?: string[]
  raftPort?: number
  /** Set if the failure is a timeout. */
  timeoutMs?: number
  /** The members involved. */
  members?: Member[]
  /** The underlying failure, which this one explains or outranks. */
  cause?: Failure
}

/** Whether a deadline expired. The code can't tell: `dns-error`, for one, may or may not be a timeout. */
export const isTimeout = ({ timeoutMs }: Failure): boolean => timeoutMs !== undefined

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

/** Whether elastickv itself answered without the capability, whatever its `status`. */
export const lacksCapability = ({ failure }: Health): boolean => failure?.capability !== undefined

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
  /** Set if a list was discarded for exceeding the node limit. */
  isOversized?: true
}

/** Everything one probe learned about a node. */
export interface ProbeResult extends ClusterNode {
  /** Undefined if its host name resolves to no address, or to several hosts. */
  resolvedAddress: string | undefined
  /** The origin of the runner's proxy, if the health probe went through it. */
  proxy: string | undefined
  health: Health
  membership: Membership
  latencyMs: number
}

/** A node is ready when it advertises the capability. */
export const isReady = ({ health }: ProbeResult): boolean => health.status === 'advertises'

/** Whether the health probe got an HTTP response, from elastickv or anything else. */
export const hasHttpResponse = ({ health }: ProbeResult): boolean =>
  health.status !== 'timeout' && health.status !== 'unreachable'

/** Whether elastickv itself answered the health probe, ready or not. */
export const hasAnswered = (node: ProbeResult): boolean =>
  isReady(node) || kindOf(node.health.failure) === 'not-ready'

/** A probe result, plus what earlier polls of this run learned about the node. */
export interface Observation extends ProbeResult {
  /** The last member list it reported, in this poll or an earlier one. */
  latestMembers: Member[]
  /** The last health response from elastickv itself, in this poll or an earlier one. */
  lastAnswer: Health | undefined
  /** Whether this address lacks the capability, but was ready in the previous poll or earlier in this one. */
  hasRegressed: boolean
}

/** A node that must be ready for the gate to pass. */
export interface RequiredNode extends Observation {
  raftId: string | undefined
  /** Why it fails the gate: its diagnosed health failure, or a failed membership check. */
  failure: Failure | undefined
}

/** What membership discovery contributed to a poll. */
export type DiscoveryStatus =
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
  discovery: DiscoveryStatus
  clusterFailure: Failure<ClusterFailureCode> | undefined
  /** Two listed nodes that belong to separate clusters, if there are any. */
  separateNodes: [ClusterNode, ClusterNode] | undefined
}

/** What a queue lookup found. Only the first three are definite answers. */
export type QueueState =
  | 'partitioned'
  | 'not-partitioned'
  | 'missing'
  /** elastickv requires credentials, or rejected them. */
  | 'unauthorized'
  /** A 5xx status, as during a leader election. */
  | 'unavailable'
  /** Any other response, typically from a reverse proxy. */
  | 'unexpected-response'
  | 'no-response'
  | 'not-queried'

/** The result of looking up one queue in `queues`. */
export interface LookupResult {
  name: string
  state: QueueState
  /** The node that this result came from. */
  node?: ClusterNode
  /** Why the node gave no definite answer. */
  failure?: Failure
  /** Set if it is `unauthorized` because the runner's and the node's clocks differ. */
  isClockSkewed?: boolean
}

/** Whether elastickv said what the queue is, or that there is none. */
export const isDefinite = ({ state }: LookupResult): boolean =>
  state === 'partitioned' || state === 'not-partitioned' || state === 'missing'

/** The result for a queue that already exists with two or more partitions. */
export type PartitionedResult = LookupResult & { state: 'partitioned' }

/** The gate's decision. Passing despite an outage takes at least one queue, and all must exist. */
export type Verdict = Evaluation &
  (
    | { outcome: 'passed'; queues: LookupResult[] }
    | { outcome: 'passed-with-warning'; queues: [PartitionedResult, ...PartitionedResult[]] }
    | { outcome: 'failed'; queues: LookupResult[] }
  )

/** One request and its outcome, for the debug log. */
export interface RequestTrace {
  method: string
  url: string
  resolvedAddress?: string | undefined
  proxy?: string | undefined
  response?: { statusCode: number; body: Buffer } | undefined
  members?: Member[] | undefined
  failure?: Failure | undefined
  durationMs: number
}

/** What messages need to know about the run. */
export interface Context {
  inputs: Inputs
  isCli: boolean
  /** Where this repository's pages are, without a trailing slash. */
  docsUrl: string
  /** The runner's `no_proxy` entries. */
  noProxy: string[]
}
