import { VERSION } from '../../src/model.ts'

/** Keeps snapshots and samples valid when the version changes. */
export const stabilizeVersion = (text) =>
  text.replaceAll(`htfifo-gate ${VERSION}`, 'htfifo-gate 1.0.0')

/** Replaces what differs between runs: ports, latencies, times and the version. */
export const stabilize = (text, { port, raftPort } = {}) =>
  stabilizeVersion(text)
    .replaceAll(`:${port}`, ':9324')
    .replaceAll(`%3A${port}`, '%3A9324')
    .replace(/^NODE /gm, 'NODE') // The port has lost a digit.
    .replaceAll(`${raftPort}`, '50051')
    .replace(/(?<=latencyMs": ?)\d+/g, '5')
    .replace(/\b\d+ ms(?: {2,}(?=\w))?/g, (match) =>
      '5 ms'.padEnd(match.endsWith(' ') ? match.length : 0),
    )
    .replace(/\b\d+ s\b/g, '1 s')
    .replace(/[\d-]{10} [\d:]{5} UTC/, '2026-12-25 18:20 UTC')

/** Formats everything the user sees as one page, for a snapshot. */
export function formatRun({ exitCode, log, outputs, summary }, cluster) {
  const lines = Object.entries(outputs).map(([name, value]) => `${name}=${value}`)
  const blocks = [log.trim(), [...lines, `exit code ${exitCode}`].join('\n')]
  return stabilize(
    [...blocks.map((text) => `\`\`\`\n${text}\n\`\`\``), summary].join('\n\n'),
    cluster,
  )
}
