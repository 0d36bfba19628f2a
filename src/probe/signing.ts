import type { Inputs } from '../model.ts'
import type { HttpRequest } from './http.ts'

/** Signs an SQS request with SigV4 if credentials are set. Only then is `aws4` loaded. */
export async function sign(request: HttpRequest, inputs: Inputs): Promise<HttpRequest> {
  const { credentials, region } = inputs
  if (!credentials) return request
  const { default: aws4 } = await import('aws4')
  const { method, url, headers, body } = request
  // elastickv verifies the path it receives, which is `/` even behind a path-stripping proxy.
  const target = { service: 'sqs', region, host: url.host, path: '/' }
  const signed = aws4.sign({ ...target, method, headers, body: body ?? '' }, credentials)
  const entries = Object.entries(signed.headers ?? {}).map(([name, value]) => [name, `${value}`])
  return { ...request, headers: Object.fromEntries(entries) }
}
