import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempDisposable, readFile, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { parse } from 'yaml'

/** All that the user of an action sees. */
export interface Run {
  /** Null if a signal ended it. */
  exitCode: number | null
  log: string
  outputs: Record<string, string>
  summary: string
}

/**
 * Runs an action as GitHub's runner does, but the source instead of a bundle that may be old. With
 * BUNDLES in the environment, it is the bundle.
 */
export async function runAction(
  folder: string,
  inputs: Record<string, string | number>,
  env: Record<string, string> = {},
  watch?: (child: ChildProcess) => void,
): Promise<Run> {
  const action = parse(await readFile(join(folder, 'action.yml'), 'utf8'))
  const given = Object.entries<{ default?: string }>(action.inputs).map(([name, input]) => [
    `INPUT_${name.toUpperCase()}`,
    `${inputs[name] ?? input.default ?? ''}`,
  ])
  await using temporary = await mkdtempDisposable(join(tmpdir(), 'run-'))
  const files = {
    GITHUB_OUTPUT: join(temporary.path, 'outputs'),
    GITHUB_STEP_SUMMARY: join(temporary.path, 'summary'),
  }
  await Promise.all(Object.values(files).map((file) => writeFile(file, '')))
  const bundle = join(folder, action.runs.main)
  const source = folder === 'canary' ? 'src/canary/main.ts' : 'src/gate.ts'
  const child = spawn(process.execPath, [process.env.BUNDLES ? bundle : source], {
    env: { ...Object.fromEntries(given), ...files, ...env },
  })
  watch?.(child)
  const [log, errors, [exitCode]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ])
  const outputs = await readFile(files.GITHUB_OUTPUT, 'utf8')
  const pairs = outputs.matchAll(/^(\S+)<<(\S+)\n(.*?)\n\2$/gms)
  return {
    exitCode,
    log: log + errors,
    outputs: Object.fromEntries([...pairs].map(([, name, , value]) => [name, value])),
    summary: await readFile(files.GITHUB_STEP_SUMMARY, 'utf8'),
  }
}
