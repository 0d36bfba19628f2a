import { expect, test } from 'vitest'
import { readCanaryInputs } from '../../src/canary/inputs.ts'
import { type Outcome, reportOutcome } from '../../src/canary/report.ts'
import { InputReader } from '../../src/inputs/reader.ts'
import { listed, verdictOf } from '../builders/nodes.ts'
import { captureReport } from '../helpers/capture-output.ts'

const inputs = readCanaryInputs(new InputReader((name) => (name === 'peers' ? 'kv01' : '')))
const node = listed('kv01')
const members = [{ id: 'n1', host: 'kv01' }]
const created = { name: 'create the queue', result: 'through `kv01:9324`' }
const late = { cause: 'late', node, call: 'CreateQueue', evidence: '6 s' } as const
const refused = { cause: 'other', node, call: 'DeleteQueue', evidence: 'no' } as const

const outcomes: Record<string, Outcome> = {
  Proven: { steps: [created], queueIs: 'deleted' },
  'The first of two failures is explained': {
    steps: [
      { name: 'create the queue', result: 'late', failure: late },
      { name: 'delete the queue', result: 'refused', failure: refused },
    ],
    queueIs: 'perhaps there',
  },
}

test('what people see, on one page', async () => {
  const pages = Object.entries(outcomes).map(([title, outcome]) => {
    const gate = verdictOf({ nodes: [node], members }, inputs.raft.mode)
    const { log, summary } = captureReport(() => reportOutcome(outcome, gate, inputs))
    return `# ${title}\n\n\`\`\`\n${log}\`\`\`\n\n${summary}`
  })
  await expect(pages.join('\n')).toMatchFileSnapshot('../snapshots/canary-reports.md')
})
