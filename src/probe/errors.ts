import type { NodeFailureCode } from '../failure-kinds.ts'
import type { Failure } from '../model.ts'

/** Carries an already classified failure through an API that only passes errors. */
export class ProbeError extends Error {
  readonly failure: Failure

  constructor(failure: Failure) {
    super(failure.code)
    this.failure = failure
  }
}

/** Matched against an error's code and message. The first match wins. */
const PATTERNS: [RegExp, NodeFailureCode][] = [
  [/ECONNREFUSED/, 'refused'],
  [/ECONNRESET|EPIPE|UND_ERR_SOCKET/, 'reset'],
  [/EHOSTDOWN|EHOSTUNREACH|ENETUNREACH|ETIMEDOUT/, 'connect-failed'],
  [/connect (EPERM|EACCES|EINVAL|EADDRNOTAVAIL)/, 'connect-blocked'],
  [/ENOTFOUND|EAI_AGAIN/, 'dns-error'],
  [/wrong.version/i, 'expects-http'],
  [/SSL routines/, 'tls-failed'],
  [/HPE_/, 'not-http'],
  // All of Node.js's X.509 error codes. It reports any other reason, such as a weak key, as UNSPECIFIED.
  [
    /CERT|CRL|UNABLE_TO|INVALID_(CA|PURPOSE)|PATH_LENGTH|HOSTNAME_MISMATCH|UNSPECIFIED/,
    'bad-certificate',
  ],
]

/** Maps any network error to a failure. */
export function classifyError(error: unknown): Failure {
  if (error instanceof ProbeError) return error.failure
  const { errors, cause, code, message } = error as NodeJS.ErrnoException & { errors?: unknown[] }
  // Node.js aggregates the errors of a host's addresses, and undici wraps errors in vaguer ones.
  const inner = errors?.[0] ?? cause
  if (inner) return classifyError(inner)
  const match = PATTERNS.find(([pattern]) => pattern.test(`${code} ${message}`))
  return { code: match?.[1] ?? 'request-failed', error: message && shorten(message) }
}

/** Keeps only the reason of an OpenSSL error, and drops the address of a socket that was never bound. */
const shorten = (message: string): string =>
  /SSL routines:[^:]*:([^:]+)/.exec(message)?.[1] ?? message.replace(/ - Local \(.*\)$/, '')
