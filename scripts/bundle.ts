import { execFileSync } from 'node:child_process'
import { mkdtempDisposableSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { formatLicenses, type Module } from './licenses.ts'

// Builds dist: one bundle per action, each with the licenses of the packages in it.

const ENTRY_POINTS = { 'dist/gate': 'src/gate.ts', 'dist/canary': 'src/canary/main.ts' }

const run = (file: string, ...args: string[]) => execFileSync(file, args, { stdio: 'inherit' })

// Lets the bundler drop the toolkit's unused parts. With them, a run takes 1.8 times as long.
run('npm', 'pkg', 'set', 'sideEffects=false', '--json', '--prefix', 'node_modules/@actions/core')

using temporary = mkdtempDisposableSync(join(tmpdir(), 'bundle-'))
const statsFile = join(temporary.path, 'stats.json')

rmSync('dist', { recursive: true, force: true })
for (const [directory, entryPoint] of Object.entries(ENTRY_POINTS)) {
  // ncc's own --license writes one file per chunk, and the last one overwrites the others.
  run('ncc', 'build', entryPoint, '--out', directory, '--stats-out', statsFile)
  const { modules }: { modules: Module[] } = JSON.parse(readFileSync(statsFile, 'utf8'))
  writeFileSync(join(directory, 'licenses.txt'), formatLicenses(modules))
}
