import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { test as base, inject } from 'vitest'
import { runAction } from '../fakes/runner.ts'

/** The source, unless COMMAND names an installed CLI. */
const { COMMAND = 'node src/gate.ts', PATH, NODE_COMPILE_CACHE } = process.env

/** A test that runs whole processes. If it fails, its error shows what they printed. */
export const test = base.extend({
  /** Records a process's output, and ends the process with the test. */
  watch: async ({ onTestFailed }, use) => {
    const outputs = new Map()
    onTestFailed(({ task }) => {
      for (const { stdout, stderr } of outputs.values())
        task.result.errors[0].message += `\n\nA process printed:\n${stdout.slice(-5_000)}${stderr.slice(-5_000)}`
    })
    await use((child) => {
      const output = { stdout: '', stderr: '' }
      for (const name in output)
        child[name].setEncoding('utf8').on('data', (text) => {
          output[name] += text
        })
      outputs.set(child, output)
      return output
    })
    for (const child of outputs.keys()) child.kill('SIGKILL')
  },

  runAction: ({ watch }, use) =>
    use((directory, inputs, env, onSpawn) =>
      runAction(directory, inputs, { NODE_COMPILE_CACHE, ...env }, (child) => {
        watch(child)
        onSpawn?.(child)
      }),
    ),

  /** Takes the arguments as one string, in which "" is an empty one. */
  runCli: ({ watch }, use) =>
    use(async (line, env, onSpawn) => {
      const [file, ...args] = `${COMMAND} ${line}`
        .match(/[^ ]+/g)
        .map((word) => word.replace('""', ''))
      const child = spawn(file, args, { env: { PATH, NODE_COMPILE_CACHE, ...env } })
      const output = watch(child)
      onSpawn?.(child)
      const [exitCode, signal] = await once(child, 'close')
      return { exitCode, signal, ...output }
    }),
})

/** A test that also needs loopback addresses other than 127.0.0.1. */
export const multiHostTest = test.skipIf(!inject('hasAddresses'))
