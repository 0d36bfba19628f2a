import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { vi } from 'vitest'

/** Runs code that reports, as if it ran on GitHub. Returns its log and the job summary, as a page to read. */
export function captureReport(report: () => void): { log: string; summary: string } {
  const folder = mkdtempSync(join(tmpdir(), 'report-'))
  const file = join(folder, 'summary')
  writeFileSync(file, '')
  vi.stubEnv('GITHUB_OUTPUT', join(folder, 'outputs'))
  vi.stubEnv('GITHUB_STEP_SUMMARY', file)
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
  try {
    report()
    return { log: write.mock.calls.join(''), summary: readFileSync(file, 'utf8') }
  } finally {
    write.mockRestore()
    vi.unstubAllEnvs()
    rmSync(folder, { recursive: true })
  }
}
