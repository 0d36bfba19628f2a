import type { ClusterNode, Failure, Health, HealthStatus, NodeFailureCode } from '../model.ts'
import type { Deadline } from './deadline.ts'
import { classifyError } from './errors.ts'
import { type HttpResponse, MAX_BODY_BYTES, type SendRequest } from './http.ts'

/** Asks a node for its health report. */
export async function probeHealth(
  node: ClusterNode,
  capability: string,
  send: SendRequest,
  deadline: Deadline,
): Promise<Health> {
  const headers = {
    accept: 'application/json', // Otherwise, a new elastickv answers like an old one.
    'user-agent': 'htfifo-gate', // Some proxies refuse a request without it.
  }
  try {
    return parseHealth(await send(node, { path: 'sqs_health', headers }, deadline), capability)
  } catch (error) {
    const status = deadline.signal.aborted ? 'timeout' : 'unreachable'
    return { status, capabilities: [], failure: classifyError(error) }
  }
}

/** Finds out what a response means. Only a clear yes is `advertises`. */
export function parseHealth(response: HttpResponse, capability: string): Health {
  const { statusCode, location, body } = response
  const text = `${body}`.trim()
  const evidence = `HTTP ${statusCode} ${(location || text).slice(0, 60)}`.trim()
  if (statusCode !== 200)
    return { status: 'http-error', capabilities: [], failure: classifyStatus(response, evidence) }

  const causeIfMissing = capability === 'htfifo' ? 'too-old' : 'missing-capability'
  // Before there was a list of capabilities, this was the whole report.
  if (text === 'ok') return failed('legacy', causeIfMissing, capability)

  const report = body.length <= MAX_BODY_BYTES && parseJson(text)
  const capabilities = report?.capabilities
  if (!Array.isArray(capabilities) || capabilities.some((item) => typeof item !== 'string'))
    return failed('malformed', response.isProxied ? 'proxy-error' : 'invalid-response', evidence)

  const { status = 'ok' } = report
  if (status !== 'ok') return failed('unhealthy', 'unhealthy', `${status}`, capabilities)
  if (!capabilities.includes(capability))
    return failed('missing-capability', causeIfMissing, capability, capabilities)
  return { status: 'advertises', capabilities }
}

/** elastickv answers with the status 200 or not at all. So this finds out who else has answered. */
function classifyStatus(response: HttpResponse, evidence: string): Failure {
  const { statusCode, location = '', body, isProxied } = response
  if (isProxied) return { code: 'proxy-error', evidence }
  if (/^https:.*\/sqs_health$/.test(location)) return { code: 'https-redirect', evidence: location }
  // Any other redirect leads to a page for people, which is usually a login.
  if (location || statusCode === 401 || statusCode === 403)
    return { code: 'login-required', evidence }
  // Servers for https answer a request by http in this way.
  if (statusCode === 400 && /https/i.test(`${body}`)) return { code: 'expects-https', evidence }
  return { code: statusCode >= 500 ? 'server-error' : 'invalid-response', evidence }
}

const failed = (
  status: HealthStatus,
  code: NodeFailureCode,
  evidence: string,
  capabilities: string[] = [],
): Health => ({ status, capabilities, failure: { code, evidence } })

function parseJson(text: string) {
  try {
    return JSON.parse(text)
  } catch {
    return
  }
}
