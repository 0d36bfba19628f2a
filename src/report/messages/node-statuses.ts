import { adjective, noun, type Status } from '../text/english.ts'

/** Every state that a node can be shown in. */
export const STATUS = {
  ready: adjective('Ready'),
  tooOld: adjective('Too old'),
  missingCapability: adjective('Missing the capability'),
  unhealthy: adjective('Unhealthy'),
  down: adjective('Down'),
  downOrRemoved: adjective('Down or removed'),
  notResponding: adjective('Not responding'),
  notServingSqs: adjective('Not serving SQS'),
  unreachable: adjective('Unreachable'),
  protocolError: noun('Protocol error', 'failed with a protocol error'),
  httpError: noun('HTTP error', 'returned an HTTP error'),
  invalidResponse: noun('Invalid response', 'returned an invalid response'),
  membershipError: noun('Membership error', 'failed the membership check'),
}

/** The state of a node that went down after reporting not ready: "Too old and now down". */
export const nowDown = (earlier: Status): Status => ({
  ...adjective(`${earlier.label} and now down`),
  // The advice has an item of its own for a node that was too old, and needn't say so twice.
  predicate: adjective('Now down').predicate,
})
