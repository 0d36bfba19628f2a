import type { NodeFailureCode } from '../../failure-kinds.ts'
import { type Failure, MAX_BODY_BYTES, type ProbeResult, type RequiredNode } from '../../model.ts'
import { groupBy } from '../group-by.ts'
import { joinItems, lowerFirst, type Status } from '../text/english.ts'
import { untrusted } from '../text/markdown.ts'
import { nameMembers, nameNodes } from '../text/names.ts'
import { formatCount, formatDuration } from '../text/numbers.ts'
import { nowDown, STATUS } from './node-statuses.ts'

/** A failure's facts, formatted as inert Markdown. */
interface MessageParameters {
  capability: string
  /** What came instead of a health response: an HTTP status, or else an error. */
  error: string
  /** What the response said, after a colon. Empty if it said nothing worth quoting. */
  quote: string
  location: string
  addresses: string
  raftPort: string
  members: string
  cause: string
  /** Empty unless the failure is a timeout. */
  timeout: string
  isLegacy: boolean
}

type Description = [Status, (parameters: MessageParameters) => string]

const withoutCapability = ({ capability, isLegacy }: MessageParameters) =>
  isLegacy ? 'Answered `ok` without a capability list' : `Capability list lacks ${capability}`
const refused = () => 'Connection refused'
const reset = () => 'Connection closed before a complete response'
const unresolved = ({ timeout }: MessageParameters) =>
  timeout ? `DNS lookup timed out after ${timeout}` : 'Hostname does not resolve'
const httpStatus = ({ error, quote }: MessageParameters) => error + quote
const viaProxy = ({ error, quote, timeout }: MessageParameters) =>
  timeout
    ? `No response through the proxy within ${timeout}`
    : `The request through the proxy failed with ${error}${quote}`

/** The Status and Detail columns for each failure. The detail states only what was observed. */
const DESCRIPTIONS: Record<NodeFailureCode, Description> = {
  'too-old': [STATUS.tooOld, withoutCapability],
  'too-old-image': [STATUS.tooOld, withoutCapability],
  'missing-capability': [STATUS.missingCapability, withoutCapability],
  unhealthy: [STATUS.unhealthy, ({ quote }) => `Reported a status other than \`ok\`${quote}`],
  'down-after-not-ready': [STATUS.down, ({ cause }) => cause],

  refused: [STATUS.down, refused],
  'all-refused': [STATUS.unreachable, refused],
  'port-80-unreachable': [STATUS.unreachable, ({ cause }) => cause],
  'tunnel-refused': [STATUS.down, refused],
  'sqs-port-closed': [STATUS.notServingSqs, () => 'Connection refused, but the Raft port responds'],
  reset: [STATUS.down, reset],
  'tunnel-reset': [STATUS.down, reset],
  'server-error': [STATUS.down, httpStatus],
  'down-behind-proxy': [STATUS.down, viaProxy],
  'not-a-member': [STATUS.downOrRemoved, ({ cause }) => `${cause}. Not a Raft member`],
  'response-timeout': [
    STATUS.notResponding,
    ({ timeout }) => `Connected, but no complete response within ${timeout}`,
  ],
  'tls-timeout': [
    STATUS.notResponding,
    ({ timeout }) => `Connected, but the TLS handshake did not finish within ${timeout}`,
  ],
  'connect-failed': [
    STATUS.notResponding,
    ({ error, timeout }) =>
      timeout ? `No connection within ${timeout}` : `No connection: ${error}`,
  ],

  'connect-blocked': [STATUS.unreachable, ({ error }) => `No connection: ${error}`],
  'multiple-addresses': [
    STATUS.unreachable,
    ({ addresses }) => `Hostname resolves to several addresses: ${addresses}`,
  ],
  'dns-error': [STATUS.unreachable, unresolved],
  'member-dns-error': [STATUS.unreachable, unresolved],
  'expects-http': [STATUS.protocolError, () => 'The port does not speak TLS'],
  'not-http': [STATUS.protocolError, () => 'The port does not speak HTTP/1.1'],
  'tls-failed': [STATUS.unreachable, ({ error }) => `The TLS handshake failed: ${error}`],
  'bad-certificate': [STATUS.unreachable, ({ error }) => `TLS certificate rejected: ${error}`],
  'proxy-error': [STATUS.unreachable, ({ error, quote }) => `Proxy error: ${error}${quote}`],
  'proxy-upstream-error': [STATUS.unreachable, viaProxy],
  'request-failed': [STATUS.unreachable, ({ error }) => `Request failed: ${error}`],
  'expects-https': [STATUS.protocolError, () => 'HTTP 400, because the port expects HTTPS'],
  'https-redirect': [STATUS.httpError, ({ location }) => `Redirects to ${location}`],
  'login-required': [STATUS.httpError, httpStatus],
  'route-missing': [STATUS.httpError, httpStatus],
  'unexpected-status': [STATUS.httpError, httpStatus],
  'invalid-body': [
    STATUS.invalidResponse,
    ({ quote }) => `HTTP 200, but not JSON with a capability list${quote}`,
  ],
  'oversized-body': [
    STATUS.invalidResponse,
    ({ quote }) => `HTTP 200, but larger than ${formatCount(MAX_BODY_BYTES)} bytes${quote}`,
  ],

  'membership-mismatch': [
    STATUS.membershipError,
    ({ members, cause }) => `${cause && `${cause}. `}Reported the members ${members}`,
  ],
  'raft-unavailable': [
    STATUS.membershipError,
    ({ raftPort, cause }) => `No member list from Raft port ${raftPort}: ${lowerFirst(cause)}`,
  ],
}

/** A node's state, as the headline, the table and the log name it. */
export function statusOf({ failure, lastAnswer }: RequiredNode): Status {
  if (!failure) return STATUS.ready
  if (failure.code === 'down-after-not-ready' && lastAnswer?.failure)
    return nowDown(DESCRIPTIONS[lastAnswer.failure.code][0])
  return DESCRIPTIONS[failure.code][0]
}

/** A node's Detail column. Empty if nothing is wrong with it. */
export const detailOf = (node: RequiredNode): string =>
  node.failure ? describeFailure(node.failure, node) : ''

/** Says what was observed, in a sentence without a period. Quotes the body if `shouldQuote` allows. */
export function describeFailure(
  failure: Failure,
  node?: ProbeResult,
  shouldQuote: (body: string) => boolean = Boolean,
): string {
  const { code, statusCode, location, body, cause, timeoutMs } = failure
  const text = location ?? body ?? ''
  return DESCRIPTIONS[code][1]({
    capability: untrusted(failure.capability ?? ''),
    error: statusCode ? `HTTP ${statusCode}` : untrusted(failure.error ?? ''),
    quote: shouldQuote(text) ? `: ${untrusted(text)}` : '',
    location: untrusted(location ?? ''),
    addresses: untrusted(failure.addresses?.join(', ') ?? ''),
    raftPort: `${failure.raftPort}`,
    members: nameMembers(failure.members ?? [], 2),
    cause: cause ? describeFailure(cause, node, shouldQuote) : '',
    timeout: timeoutMs ? formatDuration(timeoutMs) : '',
    isLegacy: node?.health.status === 'legacy',
  })
}

/** Says which nodes are in which state, as in "kv01 and kv02 are down", without a period. */
export function describeStates(nodes: RequiredNode[], limit?: number): string {
  const groups = [...groupBy(nodes, (node) => statusOf(node).label).values()]
  return joinItems(
    groups.map(
      (group) => `${nameNodes(group, limit)} ${statusOf(group[0]).predicate(group.length)}`,
    ),
  )
}
