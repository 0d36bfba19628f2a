import { exec } from 'node:child_process'
import { test } from 'vitest'
import { startCluster } from './fakes/cluster.ts'

/** The source, unless the environment has a command that somebody installed. */
const { COMMAND = 'node src/gate.ts', PATH } = process.env

interface Result {
  exitStatus: number
  output: string
}

/** Runs the command as a person does. */
const run = (args: string) =>
  new Promise<Result>((resolve) => {
    exec(`${COMMAND} ${args}`, { env: { PATH } }, (error, stdout, stderr) =>
      resolve({ exitStatus: Number(error?.code ?? 0), output: stdout + stderr }),
    )
  })

test('the command says the same as the action, in plain text', async ({ expect }) => {
  const cluster = await startCluster(['ready', 'old'])
  const ports = `--default-port ${cluster.port} --raft-port=${cluster.raftPort}`
  // A script that was saved on Windows has a \r at the end of each line.
  const [open, closed, ...wrong] = await Promise.all([
    run(`127.0.0.2\r --default-port ${cluster.port}\r --raft-port none\r`),
    run(`127.0.0.2 127.0.0.3 ${ports}`),
    run(''),
    run('kv01 "" kv03'),
    run('kv01 --tiemout 5s'),
    run('kv01 --timeout 5'),
  ])
  const statuses = [open, closed, ...wrong].map((result) => result?.exitStatus)
  expect(statuses).toEqual([0, 1, 2, 2, 2, 2])
  const outputs = [open, closed, ...wrong].map((result) => result?.output)
  const text = outputs.join('\n').replaceAll(`:${cluster.port}`, ':9324')
  await expect(text).toMatchFileSnapshot('snapshots/cli.txt')
})
