import { hasHttpResponse, type RequiredNode } from '../model.ts'
import { detailOf, statusOf } from './messages/node-descriptions.ts'
import type { Row, Tone } from './report.ts'
import { codeSpan } from './text/markdown.ts'
import { nameNode } from './text/names.ts'

/** A node's row in the table. */
export function toRow(node: RequiredNode, failureTone: Tone): Row {
  const { health, failure, latencyMs, isListed } = node
  const hasResponded = hasHttpResponse(node)
  const hasList = hasResponded && health.status !== 'malformed' && health.status !== 'http-error'
  const capabilities =
    health.capabilities.length > 0 ? codeSpan(health.capabilities.join(', '), 50) : 'none'
  return {
    tone: failure ? failureTone : 'success',
    cells: {
      Node: nameNode(node) + (isListed ? '' : ' (discovered)'),
      Status: statusOf(node).label,
      Capabilities: hasList ? capabilities : '',
      Latency: hasResponded ? `${latencyMs} ms` : '',
      Detail: detailOf(node),
    },
  }
}
