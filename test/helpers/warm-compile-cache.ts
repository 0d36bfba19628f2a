import { spawn } from 'node:child_process'
import { once } from 'node:events'

/** Compiles both programs once. Otherwise, the first processes would all do so side by side. */
export async function setup() {
  const env = { NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE }
  // Without inputs, each loads its modules and exits.
  const programs = ['src/gate.ts', 'src/canary/main.ts']
  await Promise.all(
    programs.map((file) =>
      once(spawn(process.execPath, [file], { env, stdio: 'ignore' }), 'close'),
    ),
  )
}
