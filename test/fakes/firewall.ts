import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { connect } from 'node:net'

/** Makes a port drop every connection attempt, like a firewall, for up to five minutes. */
export async function startFirewall(
  host: string,
  port = 0,
): Promise<{ port: number; stop: () => void }> {
  const child = spawn(process.execPath, ['-e', FROZEN_LISTENER, host, `${port}`])
  const boundPort = Number(`${(await once(child.stdout, 'data'))[0]}`)
  // Two connections fill the backlog of a listener that never accepts. Linux drops further SYNs.
  const sockets = [connect(boundPort, host), connect(boundPort, host)]
  for (const socket of sockets) socket.on('error', () => undefined)
  await Promise.all(sockets.map((socket) => once(socket, 'connect')))
  return { port: boundPort, stop: () => void child.kill('SIGKILL') }
}

const FROZEN_LISTENER = `
  const [, host, port] = process.argv
  const server = require('node:net').createServer().listen(Number(port), host, 1, () => {
    require('node:fs').writeSync(1, String(server.address().port))
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300_000)
    process.exit()
  })`
