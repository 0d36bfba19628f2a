import type { NodeFailureCode } from '../failure-kinds.ts'
import type { Failure } from '../model.ts'
import type { HttpResponse } from './http.ts'

/** Whether a status means that a server failed, rather than rejected the request. */
export const isServerError = (statusCode: number): boolean => statusCode >= 500

/** Maps a response that isn't the expected one to a failure. Its status is a clue to what answered. */
export function classifyStatus(response: HttpResponse): Failure {
  const { statusCode, location, body } = response
  const facts = location ? { location } : { body: `${body}`.trim() }
  return { code: codeOf(response), statusCode, ...facts }
}

function codeOf({
  statusCode,
  location = '',
  body,
  mayBeFromProxy,
}: HttpResponse): NodeFailureCode {
  if (mayBeFromProxy) return isServerError(statusCode) ? 'proxy-upstream-error' : 'proxy-error'
  if (/^https:.*\/sqs_health$/.test(location)) return 'https-redirect'
  // Any other redirect usually leads to a login page.
  if (location || statusCode === 401 || statusCode === 403) return 'login-required'
  // nginx and Go answer like this when an HTTPS port receives plain HTTP.
  if (statusCode === 400 && /https/i.test(`${body}`)) return 'expects-https'
  return isServerError(statusCode) ? 'server-error' : 'unexpected-status'
}
