import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { listed, OLD } from '../builders/nodes.ts'
import { summaryOf } from '../helpers/summary.ts'

const readme = readFileSync('README.md', 'utf8')

test('the README has every input and its default', () => {
  const { inputs } = parse(readFileSync('action.yml', 'utf8'))
  const section = readme.slice(readme.indexOf('## Inputs'), readme.indexOf('## Outputs'))
  const rows = [...section.matchAll(/^\| `(.+?)` \| (?:`(.+?)`|required)? ?\|/gm)]
  const defaults = Object.entries(inputs).map(([name, input]) => [name, input.default])
  expect(rows.map(([, name, value]) => [name, value])).toEqual(defaults)
})

test.each([
  ['passing', [listed('kv01'), listed('kv02'), listed('kv03')]],
  ['failing', [listed('kv01'), listed('kv02', OLD), listed('kv03')]],
])('the README shows the current summary of a %s run', (_, nodes) => {
  // As headings, these would look like sections of the README.
  const sample = summaryOf(nodes).replace(/^#+ (.*)$/gm, '**$1**')
  const quoted = sample.trim().replace(/^/gm, '> ').replace(/ $/gm, '')
  expect(readme).toContain(quoted)
})
