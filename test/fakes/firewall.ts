import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { connect } from 'node:net'
import { onTestFinished } from 'vitest'

/** Returns a port of 127.0.0.9 where all packets are dropped, as by a firewall, until the test ends. */
export async function dropPackets(): Promise<number> {
  const child = spawn(process.execPath, ['-e', DEAF_SERVER])
  onTestFinished(() => void child.kill('SIGKILL'))
  const port = Number(`${(await once(child.stdout, 'data'))[0]}`)
  // Two connections fill the queue of a server that accepts nobody. Linux drops what comes after.
  const connections = [connect(port, '127.0.0.9'), connect(port, '127.0.0.9')]
  for (const connection of connections) connection.on('error', () => undefined)
  await Promise.all(connections.map((connection) => once(connection, 'connect')))
  return port
}

const DEAF_SERVER = `
  const server = require('node:net').createServer().listen(0, '127.0.0.9', 1, () => {
    console.log(server.address().port)
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 60_000)
    process.exit()
  })`
