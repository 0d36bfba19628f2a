import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

const read = (path) => readFileSync(path, 'utf8')
const matchesOf = (text, pattern) => [...text.matchAll(pattern)].map(([, match]) => match)

// The bundles name their ES modules in comments, but not their CommonJS modules.
test.each([
  ['dist/gate', ['aws4', 'commander', 'undici']],
  ['dist/canary', ['aws4', '@aws-sdk/client-sqs', '@aws-sdk/core', '@smithy/core']],
])('%s has one license file, which covers every package in it', (directory, unnamed) => {
  const code = globSync(`${directory}/*.js`).map(read).join('\n')
  const named = matchesOf(code, /MODULE: \.\/node_modules\/((?:@[^/]+\/)?[^/]+)/g)
  expect(named).toContain('@actions/core')

  expect(globSync(`${directory}/*.txt`)).toEqual([`${directory}/licenses.txt`])
  const covered = matchesOf(read(`${directory}/licenses.txt`), /^Package: (.+?),/gm)
  expect(covered).toEqual(expect.arrayContaining([...new Set(named), ...unnamed]))
})
