import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import { env as isolatedEnv } from '../builders/git-history.ts'

/** Parses a workflow file, and returns it with the steps of its last job. */
export function readWorkflow(path) {
  const workflow = parse(readFileSync(path, 'utf8'))
  return { ...workflow, steps: Object.values(workflow.jobs).at(-1).steps }
}

/** Runs a step's script as `shell: bash` does. `stubs` can define functions that replace commands. */
export function runStep({ run }, { cwd, env, stubs = '' }) {
  const args = ['--noprofile', '--norc', '-eo', 'pipefail', '-c', `${stubs}\n${run}`]
  const { status, stdout } = spawnSync('bash', args, {
    cwd,
    env: { ...isolatedEnv, ...env },
    encoding: 'utf8',
  })
  return { exitCode: status, log: stdout }
}
