import type { RequestTrace } from '../../model.ts'
import { codeSpan, toPlainText } from '../text/markdown.ts'
import { nameMembers } from '../text/names.ts'
import { describeFailure } from './node-descriptions.ts'

/** Describes a request and its outcome in one line. Headers, and so credentials, never appear. */
export function describeRequest(request: RequestTrace): string {
  const {
    method,
    url,
    resolvedAddress,
    proxy,
    response,
    members = [],
    failure,
    durationMs,
  } = request
  const error = (failure?.cause ?? failure)?.error
  const fields = [
    `${method} ${codeSpan(url, 400)}`,
    resolvedAddress && `address ${resolvedAddress}`,
    `proxy ${proxy ?? 'none'}`,
    response && `HTTP ${response.statusCode}`,
    response && `body ${codeSpan(`${response.body}`, 300)}`,
    members.length > 0 && `members ${nameMembers(members, 50)}`,
    failure && describeFailure(failure),
    error && `error ${codeSpan(error, 300)}`,
    `${durationMs} ms`,
  ]
  return toPlainText(fields.filter(Boolean).join(' | '))
}
