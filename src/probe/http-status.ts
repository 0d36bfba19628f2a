import type { NodeFailureCode } from '../failure-kinds.ts'
import type { Failure } from '../model.ts'
import type { HttpResponse } from './http.ts'

/** Whether a status means that a server failed, rather than rejected the request. */
export const isServerError = (statusCode: number): boolean => statusCode >= 500

/** Maps an unexpected response from `url` to a failure. Its status is a clue to what answered. */
export function classifyStatus(response: HttpResponse, url: string): Failure {
  const { statusCode, location, body } = response
  const facts = location ? { location } : { body: `${body}`.trim() }
  return { code: codeOf(response, url), statusCode, ...facts }
}

function codeOf(response: HttpResponse, url: string): NodeFailureCode {
  const { statusCode, location = '', body, mayBeFromProxy } = response
  if (mayBeFromProxy) return isServerError(statusCode) ? 'proxy-upstream-error' : 'proxy-error'
  if (isOtherHttpsEndpoint(location, url)) return 'https-redirect'
  // Any other redirect usually leads to a login page.
  if (location || statusCode === 401 || statusCode === 403) return 'login-required'
  // nginx and Go answer like this when an HTTPS port receives plain HTTP.
  if (statusCode === 400 && /https/i.test(`${body}`)) return 'expects-https'
  return isServerError(statusCode) ? 'server-error' : 'unexpected-status'
}

/**
 * Whether a redirect from `url` leads to another HTTPS health endpoint. The query doesn't count,
 * because a login page may carry the return address there, as in `/start?rd=/kv01/sqs_health`.
 */
function isOtherHttpsEndpoint(location: string, url: string): boolean {
  const target = URL.parse(location)
  if (target?.protocol !== 'https:') return false
  return target.pathname.endsWith('/sqs_health') && target.origin + target.pathname !== url
}
