import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { contextOf } from '../builders/inputs.ts'
import { listed, OLD } from '../builders/nodes.ts'
import { summaryOf } from '../helpers/summary.ts'

const readme = readFileSync('README.md', 'utf8')

test('the README has every input and its default', () => {
  const { inputs } = parse(readFileSync('action.yml', 'utf8'))
  const section = readme.slice(readme.indexOf('## Inputs'), readme.indexOf('## Outputs'))
  const rows = [...section.matchAll(/^\| (`.+?`) \| (?:`(.+?)`|required)? ?\|/gm)].flatMap(
    ([, names, value]) => names.match(/[\w-]+/g).map((name) => [name, value]),
  )
  const defaults = Object.entries(inputs).map(([name, input]) => [name, input.default])
  expect(rows).toEqual(defaults)
})

/** A summary as the README shows it. As headings, its titles would look like sections of the page. */
const sampleOf = (nodes) =>
  summaryOf(nodes)
    .replace(/^#+ (.*)$/gm, '**$1**')
    .replaceAll(`${contextOf().docsUrl}/`, '')

test('the README shows the current summary of a failing run, up to its closing lines', () => {
  const [sample] = sampleOf([listed('kv01'), listed('kv02', OLD), listed('kv03')]).split(
    '\n\nAfter a fix',
  )
  expect(readme).toContain(`\n\n${sample.replace(/^/gm, '> ').replace(/ $/gm, '')}\n\n`)
})

test('the README quotes the current headline and footer of a passing run', () => {
  const sample = sampleOf([listed('kv01'), listed('kv02'), listed('kv03')])
  expect(readme).toContain(sample.split('\n')[0])
  expect(readme).toContain(`"${/membership[a-z ]*[a-z]/.exec(sample)}"`)
})
