import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempDisposable, readFile, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { parse } from 'yaml'

/** Everything the user of an action sees. */
export interface Run {
  /** Null if a signal ended it. */
  exitCode: number | null
  signal: NodeJS.Signals | null
  log: string
  outputs: Record<string, string>
  summary: string
}

/** Runs an action as GitHub's runner does. Runs the source, or the bundle if BUNDLES is set. */
export async function runAction(
  directory: string,
  inputs: Record<string, string | number>,
  env: Record<string, string> = {},
  onSpawn?: (child: ChildProcess) => void,
): Promise<Run> {
  const action = parse(await readFile(join(directory, 'action.yml'), 'utf8'))
  const variables = Object.entries<{ default?: string }>(action.inputs).map(([name, input]) => [
    `INPUT_${name.toUpperCase()}`,
    `${inputs[name] ?? input.default ?? ''}`,
  ])
  await using temporary = await mkdtempDisposable(join(tmpdir(), 'run-'))
  const files = {
    GITHUB_OUTPUT: join(temporary.path, 'outputs'),
    GITHUB_STEP_SUMMARY: join(temporary.path, 'summary'),
  }
  await Promise.all(Object.values(files).map((file) => writeFile(file, '')))
  const bundle = join(directory, action.runs.main)
  const source = directory === 'canary' ? 'src/canary/main.ts' : 'src/gate.ts'
  const child = spawn(process.execPath, [process.env.BUNDLES ? bundle : source], {
    env: { ...Object.fromEntries(variables), ...files, ...env },
  })
  onSpawn?.(child)
  const [log, errors, [exitCode, signal]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ])
  const outputs = await readFile(files.GITHUB_OUTPUT, 'utf8')
  const pairs = outputs.matchAll(/^(\S+)<<(\S+)\n(.*?)\n\2$/gms)
  return {
    exitCode,
    signal,
    log: log + errors,
    outputs: Object.fromEntries([...pairs].map(([, name, , value]) => [name, value])),
    summary: await readFile(files.GITHUB_STEP_SUMMARY, 'utf8'),
  }
}
