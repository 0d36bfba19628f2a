import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'

const readme = readFileSync('README.md', 'utf8')

test('the README has every input and its default', () => {
  const { inputs } = parse(readFileSync('action.yml', 'utf8'))
  const section = readme.slice(readme.indexOf('## Inputs'), readme.indexOf('## Outputs'))
  const rows = [...section.matchAll(/^\| `(.+?)` \| (?:`(.+?)`|required)? ?\|/gm)]
  const defaults = Object.entries(inputs).map(([name, input]) => [name, input.default])
  expect(rows.map(([, name, value]) => [name, value])).toEqual(defaults)
})
