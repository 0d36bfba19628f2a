import { formatAddress, type Inputs, isReady, type Verdict } from '../model.ts'
import { describeClusterFailure } from '../report/messages/cluster-failures.ts'
import { describeFailure } from '../report/messages/node-descriptions.ts'
import type { Report } from '../report/report.ts'
import { toPlainText } from '../report/text/markdown.ts'

/** The `report` output. Workflows interpolate it into shell commands, so its strings are inert. */
export function toReportOutput(verdict: Verdict): string {
  // JSON or HTML would be unreadable without its punctuation, so only plain bodies are quoted.
  const nodes = listNodes(verdict, (body) => /^[\w\s.,:/-]+$/.test(body))
  return JSON.stringify(nodes, (_key, value: unknown) =>
    typeof value === 'string' ? value.replace(/[^\w.,:/=@+[\]-]+/g, ' ').trim() : value,
  )
}

/** The document that `--json` prints. Without a verdict, the inputs were invalid or the gate crashed. */
export function toJsonDocument(report: Report, verdict?: Verdict, inputs?: Inputs): string {
  const { headline, notes = [], warnings = [], advice } = report
  const states = new Map(verdict?.queues.map(({ name, state }) => [name, state]))
  const document = {
    outcome: verdict?.outcome ?? 'failed',
    message: toPlainText(headline),
    nodes: verdict ? listNodes(verdict) : [],
    queues:
      inputs?.queues.map((name) => ({ name, state: states.get(name) ?? 'not-queried' })) ?? [],
    advice: [...notes, ...warnings, ...advice].map((text) => toPlainText(text)),
  }
  // Escapes keep the strings intact, but harmless in a CI log or on a terminal.
  return JSON.stringify(document, null, 2).replace(/#(?=#)|[^\n\P{C}]|[\u2028\u2029]/gu, (match) =>
    match.replace(/./gs, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`),
  )
}

function listNodes({ nodes, clusterFailure }: Verdict, shouldQuote?: (body: string) => boolean) {
  // A cluster failure marks the nodes only if it is the sole reason for failing.
  const sharedFailure = nodes.every(isReady) ? clusterFailure : undefined
  const clusterDetail = sharedFailure ? describeClusterFailure(sharedFailure, 3) : ''
  return nodes.map((node) => {
    const { name, raftId, url, health, failure, latencyMs } = node
    const detail = failure ? describeFailure(failure, node, shouldQuote) : clusterDetail
    return {
      name: name || raftId?.slice(0, 300) || formatAddress(url),
      url: url.href,
      status: isReady(node) && (failure || sharedFailure) ? 'raft-error' : health.status,
      capabilities: health.capabilities,
      detail: toPlainText(detail),
      latencyMs,
    }
  })
}
