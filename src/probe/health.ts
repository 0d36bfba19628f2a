import {
  type ClusterNode,
  type Failure,
  type Health,
  type HealthStatus,
  HTFIFO,
  isTimeout,
  MAX_BODY_BYTES,
} from '../model.ts'
import { type Exchange, type HttpRequest, parseJsonFields } from './http.ts'
import { classifyStatus } from './http-status.ts'

/** The health probe. Without its `Accept` header, a new elastickv answers like an old one. */
export const createHealthRequest = (node: ClusterNode): HttpRequest => ({
  method: 'GET',
  url: new URL('sqs_health', node.url),
  headers: { accept: 'application/json' },
})

/** Interprets a health probe. Only a well-formed response that lists the capability is `advertises`. */
export function parseHealth({ url, response, failure }: Exchange, capability: string): Health {
  if (!response) return failed(isTimeout(failure) ? 'timeout' : 'unreachable', failure)
  if (response.statusCode !== 200) return failed('http-error', classifyStatus(response, url))

  const body = `${response.body}`.trim()
  if (body === 'ok') return failed('legacy', { code: 'too-old', capability })

  const isOversized = response.body.length > MAX_BODY_BYTES
  const { capabilities, status = 'ok' } = parseJsonFields(response.body)
  if (isOversized || !isStringArray(capabilities))
    return failed('malformed', { code: isOversized ? 'oversized-body' : 'invalid-body', body })
  const lacking = capabilities.includes(capability) ? undefined : { capability }
  if (status !== 'ok') {
    const text = typeof status === 'string' ? status : JSON.stringify(status)
    return failed('unhealthy', { code: 'unhealthy', body: text, ...lacking }, capabilities)
  }
  if (lacking) {
    const code = capabilities.includes(HTFIFO) ? 'missing-capability' : 'too-old'
    return failed('missing-capability', { code, ...lacking }, capabilities)
  }
  return { status: 'advertises', capabilities }
}

const isStringArray = (value: unknown): value is string[] =>
  Array.isArray(value) && value.every((item) => typeof item === 'string')

const failed = (status: HealthStatus, failure: Failure, capabilities: string[] = []): Health => ({
  status,
  capabilities,
  failure,
})
