import type { Failure, FailureCode } from '../model.ts'

/** What a failure means for the verdict. Every kind fails the gate; `queues` excuses only outages. */
export type FailureKind =
  /** elastickv answered, and it is not ready. */
  | 'not-ready'
  /** The node appears to be down. */
  | 'outage'
  /** The probe never got to elastickv, which may well be running an old version. */
  | 'configuration'
  /** The probed nodes may not be exactly one whole cluster. */
  | 'membership'

/** The only place where a failure code gets its meaning for the verdict. */
export const FAILURE_KINDS: Record<FailureCode, FailureKind> = {
  'too-old': 'not-ready',
  'too-old-image': 'not-ready',
  'missing-capability': 'not-ready',
  unhealthy: 'not-ready',

  refused: 'outage',
  'all-refused': 'outage',
  'tunnel-refused': 'outage',
  reset: 'outage',
  'tunnel-reset': 'outage',
  'connect-failed': 'outage',
  'response-timeout': 'outage',
  'server-error': 'outage',
  'not-a-member': 'outage',

  'sqs-port-closed': 'configuration',
  'multiple-addresses': 'configuration',
  'dns-error': 'configuration',
  'member-dns-error': 'configuration',
  'expects-http': 'configuration',
  'expects-https': 'configuration',
  'https-redirect': 'configuration',
  'not-http': 'configuration',
  'bad-certificate': 'configuration',
  'proxy-error': 'configuration',
  'login-required': 'configuration',
  'invalid-response': 'configuration',
  'request-failed': 'configuration',

  'membership-mismatch': 'membership',
  'raft-unavailable': 'membership',
  'unprobed-members': 'membership',
  'single-node': 'membership',
}

/** The kind of a failure, if there is one. */
export const kindOf = (failure: Failure<FailureCode> | undefined): FailureKind | undefined =>
  failure && FAILURE_KINDS[failure.code]
