import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { reportVerdict } from '../../src/report/report.ts'
import { listed, verdictOf } from '../builders/nodes.ts'
import { captureReport } from '../helpers/capture-output.ts'
import { inputsFor } from '../helpers/poll.ts'

const readme = readFileSync('README.md', 'utf8')

test('the README has every input and its default', () => {
  const { inputs } = parse(readFileSync('action.yml', 'utf8'))
  const rows = readme.matchAll(/^\| `(.+?)` \| (?:`(.+?)`)? ?\|/gm)
  const defaults = Object.entries<{ default?: string }>(inputs).map(([name, input]) => [
    name,
    input.default,
  ])
  expect([...rows].map(([, name, value]) => [name, value])).toEqual(defaults)
})

test('the README shows a closed gate as people see it', () => {
  const asked = [
    listed('kv01.internal'),
    listed('kv02.internal', {
      health: { status: 'legacy', failure: { code: 'too-old', evidence: '' } },
    }),
    listed('kv03.internal', {
      health: { status: 'unreachable', failure: { code: 'refused', evidence: '' } },
    }),
  ]
  const members = asked.map(({ url }, n) => ({ id: `n${n + 1}`, host: url.hostname }))
  const inputs = inputsFor('kv01.internal', {})
  const verdict = verdictOf({ nodes: asked, members }, 'best-effort')
  const { summary } = captureReport(() => reportVerdict(verdict, inputs))
  const [words = ''] = summary.split('\n| Node')
  expect(readme).toContain(words.trim().replace(/^/gm, '> ').replace(/ $/gm, ''))
})
