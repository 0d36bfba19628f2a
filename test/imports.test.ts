import { globSync, readFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { expect, test } from 'vitest'

/** What each part of `src` may import, apart from its own files. */
const ALLOWED: Record<string, string[]> = {
  'model.ts': [],
  policy: ['model.ts'],
  inputs: ['model.ts', 'packages'],
  probe: ['model.ts', 'packages'],
  report: ['model.ts', 'policy', 'packages'],
  'poll.ts': ['model.ts', 'policy', 'probe', 'packages'],
  'gate.ts': ['model.ts', 'inputs', 'probe', 'poll.ts', 'report', 'packages'],
  canary: ['model.ts', 'inputs', 'probe', 'poll.ts', 'report', 'packages'],
}

const partOf = (path: string) => relative('src', path).replace(/\/.*/, '')

test.each(globSync('src/**/*.ts'))('%s imports only what its layer allows', (file) => {
  const own = partOf(file)
  const imported = [...readFileSync(file, 'utf8').matchAll(/(?:from |import |import\()'([^']+)'/g)]
    .map(([, path = '']) => (path.startsWith('.') ? partOf(join(dirname(file), path)) : 'packages'))
    .filter((part) => part !== own)
  expect(ALLOWED[own]).toEqual(expect.arrayContaining(imported))
})
