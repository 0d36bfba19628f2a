import type { Failure, FailureCode } from '../model.ts'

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

/** The only place where a failure code gets its meaning for the verdict. */
export const FAILURE_KINDS: Record<FailureCode, FailureKind> = {
  'too-old': 'not-ready',
  'too-old-image': 'not-ready',
  'missing-capability': 'not-ready',
  unhealthy: 'not-ready',
  'down-after-not-ready': 'not-ready',

  refused: 'outage',
  'all-refused': 'outage',
  'sqs-port-closed': 'outage',
  'tunnel-refused': 'outage',
  reset: 'outage',
  'tunnel-reset': 'outage',
  'connect-failed': 'outage',
  'response-timeout': 'outage',
  'server-error': 'outage',
  'down-behind-proxy': 'outage',
  'not-a-member': 'outage',

  'multiple-addresses': 'configuration',
  'dns-error': 'configuration',
  'member-dns-error': 'configuration',
  'expects-http': 'configuration',
  'expects-https': 'configuration',
  'https-redirect': 'configuration',
  'not-http': 'configuration',
  'bad-certificate': 'configuration',
  'proxy-error': 'configuration',
  'proxy-upstream-error': 'configuration',
  'login-required': 'configuration',
  'unexpected-status': 'configuration',
  'invalid-body': 'configuration',
  'oversized-body': 'configuration',
  'request-failed': 'configuration',

  'membership-mismatch': 'membership',
  'raft-unavailable': 'membership',
  'unprobed-members': 'membership',
  'single-node': 'membership',
  'discovery-incomplete': 'membership',

  'too-many-nodes': 'limit',
}

/** The kind of a failure, if there is one. */
export const kindOf = (failure: Failure<FailureCode> | undefined): FailureKind | undefined =>
  failure && FAILURE_KINDS[failure.code]
