import aws4 from 'aws4'
import type { Inputs } from '../model.ts'
import type { HttpRequest } from './http.ts'

/** Signs an SQS request with SigV4 if credentials are set. */
export function sign(request: HttpRequest, inputs: Inputs): HttpRequest {
  const { credentials, region } = inputs
  if (!credentials) return request
  const { method, url, headers, body } = request
  // elastickv verifies the path it receives, which is `/` even behind a path-stripping proxy.
  const target = { service: 'sqs', region, host: url.host, path: '/' }
  const signed = aws4.sign({ ...target, method, headers, body: body ?? '' }, credentials)
  const entries = Object.entries(signed.headers ?? {}).map(([name, value]) => [name, `${value}`])
  return { ...request, headers: Object.fromEntries(entries) }
}
