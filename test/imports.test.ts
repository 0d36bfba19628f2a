import { globSync, readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { expect, test } from 'vitest'

/** The types and constants that every part of `src` may import. */
const SHARED = ['model.ts', 'failure-kinds.ts']

/** What else each part may import, apart from its own files. */
const ALLOWED: Record<string, string[]> = {
  'failure-kinds.ts': [],
  'model.ts': [],
  policy: [],
  inputs: ['packages'],
  probe: ['packages'],
  report: ['policy'], // No packages, and so no I/O.
  output: ['report', 'packages'],
  'queue-check.ts': ['policy', 'probe', 'packages'],
  'recheck.ts': ['policy', 'probe'],
  'wait.ts': ['packages'],
  'poll.ts': ['wait.ts', 'recheck.ts', 'queue-check.ts', 'policy', 'probe'],
  'lifecycle.ts': ['report', 'output', 'packages'],
  'gate.ts': ['lifecycle.ts', 'inputs', 'probe', 'poll.ts', 'report', 'output', 'packages'],
  canary: ['lifecycle.ts', 'inputs', 'probe', 'poll.ts', 'report', 'output', 'packages'],
}

const partOf = (path: string) => relative('src', path).replace(/\/.*/, '')

test.each(globSync('src/**/*.ts'))('%s imports only what its layer allows', (file) => {
  const own = partOf(file)
  const imported = [...readFileSync(file, 'utf8').matchAll(/(?:from |import |import\()'([^']+)'/g)]
    .map(([, path = '']) => (path.startsWith('.') ? partOf(join(dirname(file), path)) : 'packages'))
    .filter((part) => part !== own)
  expect([...SHARED, ...ALLOWED[own]]).toEqual(expect.arrayContaining(imported))
})
