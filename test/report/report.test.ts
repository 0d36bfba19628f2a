import { expect, test } from 'vitest'
import { InputError } from '../../src/inputs/reader.ts'
import type { ProbeResult } from '../../src/model.ts'
import { toJson } from '../../src/report/outputs.ts'
import { reportProblems, reportProgress, reportVerdict } from '../../src/report/report.ts'
import { type Changes, found, listed, verdictOf } from '../builders/nodes.ts'
import { captureReport } from '../helpers/capture-output.ts'
import { inputsFor } from '../helpers/poll.ts'

const raftPort = 50_051
const inputs = inputsFor('kv01.internal', { raftPort })
const REFUSED = { code: 'refused', evidence: '' } as const
const members = ['kv01.internal', 'kv02.internal'].map((host, n) => ({ id: `n${n + 1}`, host }))

/** A node whose Raft listener does not answer. */
const silent = (host: string, changes?: Changes) => ({
  ...listed(host, changes),
  membership: {
    members: [],
    failure: { code: 'raft-unavailable', evidence: `${raftPort}`, cause: REFUSED } as const,
  },
})

const down: Changes = { health: { status: 'unreachable', failure: REFUSED } }
const old: Changes = {
  health: { status: 'legacy', failure: { code: 'too-old', evidence: '' } },
}
const several: Changes = {
  health: {
    status: 'unreachable',
    failure: { code: 'multiple-addresses', evidence: '10.0.0.1, 10.0.0.2' },
  },
}
const lacking: Changes = {
  health: { status: 'legacy', failure: { code: 'missing-capability', evidence: 'next' } },
}

const confirmed = (...asked: ProbeResult[]) => verdictOf({ nodes: asked, members }, 'best-effort')
const unconfirmed = (...asked: ProbeResult[]) =>
  verdictOf({ nodes: asked, members: [] }, 'best-effort')
const shared = members.map(({ id }) => ({ id, host: 'kv01.internal' }))
const next = { ...inputs, capability: 'next' }

const reports: Record<string, () => void> = {
  'Open, and nobody names the members': () =>
    reportVerdict(unconfirmed(silent('kv01.internal'), silent('kv02.internal')), inputs),
  'Closed, because of several nodes': () =>
    reportVerdict(
      confirmed(
        listed('kv01.internal', old),
        listed('kv02.internal', down),
        listed('kv03.internal', old),
        found('kv04.internal', down),
      ),
      inputs,
    ),
  'Closed, because a machine has more members than were asked': () =>
    reportVerdict(
      verdictOf({ nodes: [listed('kv01.internal')], members: shared }, 'best-effort'),
      inputs,
    ),
  'Closed, because a node was rebuilt alone': () =>
    reportVerdict(
      confirmed(
        listed('kv01.internal', { members }),
        listed('kv02.internal', { members: members.slice(1) }),
      ),
      inputs,
    ),
  'Closed for another capability': () =>
    reportVerdict(unconfirmed(listed('kv01.internal', lacking)), next),
  'Closed, and nobody answers': () =>
    reportVerdict(
      unconfirmed(listed('kv01.internal', down), listed('kv02.internal', down)),
      inputs,
    ),
  'Closed, because one name stands for several nodes': () =>
    reportVerdict(
      confirmed(listed('kv.internal', several), found('kv01.internal'), found('kv02.internal')),
      inputs,
    ),
  'Closed, because the only name stands for several nodes': () =>
    reportVerdict(unconfirmed(listed('kv.internal', several)), inputs),
  'Open for another capability': () =>
    reportVerdict(confirmed(listed('kv01.internal'), listed('kv02.internal')), next),
  'Passed, because the queues of the release are there': () => {
    const verdict = confirmed(listed('kv01.internal'), listed('kv02.internal', down))
    reportVerdict(
      {
        ...verdict,
        outcome: 'passed-with-warning',
        queues: [{ name: 'orders.fifo', state: 'partitioned' }],
      },
      inputs,
    )
  },
  'Waiting for a node': () =>
    reportProgress(
      confirmed(listed('kv01.internal'), listed('kv02.internal', down)),
      inputs,
      59_100,
      true,
    ),
  'Two wrong inputs': () => reportProblems(new InputError('peers: no\ntimeout: no')),
  'A mistake in the gate': () => reportProblems(new Error('x is not a function')),
}

test('what people see, on one page', async () => {
  const pages = Object.entries(reports).map(([title, report]) => {
    const { log, summary } = captureReport(report)
    return `# ${title}\n\n\`\`\`\n${log}\`\`\`\n\n${summary}`
  })
  await expect(pages.join('\n')).toMatchFileSnapshot('../snapshots/reports.md')
})

test('a report has the name of the list, or else the Raft id, or else the address', () => {
  const named = { ...listed('kv01.internal'), name: 'first' }
  const asked = [named, listed('kv02.internal'), found('kv03.internal')]
  const third = ['n3', 'n4'].map((id) => ({ id, host: 'kv03.internal' }))
  const nodes = JSON.parse(
    toJson(verdictOf({ nodes: asked, members: [...members, ...third] }, 'best-effort')),
  )
  expect(nodes.map(({ name }: { name: string }) => name)).toEqual([
    'first',
    'n2',
    'kv03.internal:9324',
  ])
})

test('a shell finds nothing to run in the report', () => {
  const capabilities = ['a"; rm $(b) `c`', "d'e&f|g>h\\"]
  const node = listed('kv01', { health: { status: 'advertises', capabilities } })
  const json = toJson(verdictOf({ nodes: [node], members: [] }, 'best-effort'))
  expect(JSON.parse(json)[0].capabilities).toEqual(['a rm b c', 'd e f g h'])
})
