/** What a failure means for the verdict. Every kind fails the gate; `queues` excuses only outages. */
export type FailureKind =
  /** elastickv reported that it is not ready. */
  | 'not-ready'
  /** The node appears to be down. */
  | 'outage'
  /** The probe never reached elastickv, which may be up and running an old version. */
  | 'configuration'
  /** The probed nodes may not be exactly one whole cluster. */
  | 'membership'
  /** The cluster is larger than the gate supports, so waiting is pointless. */
  | 'limit'

/** Every reason for which a single node fails the gate, and its meaning for the verdict. */
const NODE_FAILURE_KINDS = {
  'too-old': 'not-ready',
  'too-old-image': 'not-ready', // Alone on the loopback, so probably an image under test.
  'missing-capability': 'not-ready',
  unhealthy: 'not-ready',
  'down-after-not-ready': 'not-ready',

  refused: 'outage',
  'all-refused': 'outage', // Every node refused, which suggests a wrong port.
  'port-80-unreachable': 'outage', // Nothing answers there, which suggests a URL without its port.
  'sqs-port-closed': 'outage', // The Raft port still responds.
  'tunnel-refused': 'outage',
  reset: 'outage',
  'tunnel-reset': 'outage',
  'response-timeout': 'outage',
  'tls-timeout': 'outage',
  'connect-failed': 'outage',
  'server-error': 'outage',
  'down-behind-proxy': 'outage', // A `proxy-upstream-error`, while other nodes answer through it.
  'not-a-member': 'outage',

  'connect-blocked': 'configuration', // By the runner's own firewall or routing table.
  'multiple-addresses': 'configuration',
  'dns-error': 'configuration',
  'member-dns-error': 'configuration',
  'expects-http': 'configuration',
  'expects-https': 'configuration',
  'https-redirect': 'configuration',
  'not-http': 'configuration',
  'tls-failed': 'configuration',
  'bad-certificate': 'configuration',
  'proxy-error': 'configuration',
  'proxy-upstream-error': 'configuration', // The runner's proxy got no response from the node.
  'login-required': 'configuration',
  'route-missing': 'configuration', // HTTP 404 from a reverse proxy.
  'unexpected-status': 'configuration',
  'invalid-body': 'configuration',
  'oversized-body': 'configuration',
  'request-failed': 'configuration',

  'membership-mismatch': 'membership',
  'raft-unavailable': 'membership',
} satisfies Record<string, FailureKind>

/** Every reason for which the gate can't be sure that it probed the whole cluster. */
const CLUSTER_FAILURE_KINDS = {
  'unprobed-members': 'membership',
  'single-node': 'membership',
  'discovery-incomplete': 'membership',
  'too-many-nodes': 'limit',
} satisfies Record<string, FailureKind>

/** Why a single node fails the gate. */
export type NodeFailureCode = keyof typeof NODE_FAILURE_KINDS

/** Why the cluster as a whole fails the gate. */
export type ClusterFailureCode = keyof typeof CLUSTER_FAILURE_KINDS

/** Every reason for which the gate can fail. */
export type FailureCode = NodeFailureCode | ClusterFailureCode

/** The kind of each failure code. */
export const FAILURE_KINDS: Record<FailureCode, FailureKind> = {
  ...NODE_FAILURE_KINDS,
  ...CLUSTER_FAILURE_KINDS,
}

/** The kind of a failure, if there is one. */
export const kindOf = (failure: { code: FailureCode } | undefined): FailureKind | undefined =>
  failure && FAILURE_KINDS[failure.code]
