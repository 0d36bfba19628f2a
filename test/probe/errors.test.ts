import { expect, test } from 'vitest'
import { classifyError } from '../../src/probe/errors.ts'

// These errors are hard to provoke on the loopback.
test.each([
  ['EAI_AGAIN', 'dns-error'],
  ['EHOSTUNREACH', 'connect-failed'],
  ['EHOSTDOWN', 'connect-failed'],
  ['ENETUNREACH', 'connect-failed'],
  ['ETIMEDOUT', 'connect-failed'],
  ['EPIPE', 'reset'],
  ['UNABLE_TO_VERIFY_LEAF_SIGNATURE', 'bad-certificate'],
  ['CERT_HAS_EXPIRED', 'bad-certificate'],
  ['INVALID_CA', 'bad-certificate'],
  ['PATH_LENGTH_EXCEEDED', 'bad-certificate'],
  ['CRL_HAS_EXPIRED', 'bad-certificate'],
  ['HOSTNAME_MISMATCH', 'bad-certificate'],
  ['EMFILE', 'request-failed'],
])('%s is %s, even when wrapped', (errorCode, code) => {
  const error = Object.assign(new Error('details'), { code: errorCode })
  for (const thrown of [error, new AggregateError([error]), new Error('failed', { cause: error })])
    expect(classifyError(thrown)).toEqual({ code, error: 'details' })
})
