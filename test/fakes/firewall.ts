import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { connect } from 'node:net'

/** Makes a port drop every connection attempt on these hosts, like a firewall, for up to ten minutes. */
export async function startFirewall(
  hosts: string[],
  port = 0,
): Promise<{ port: number; stop: () => void }> {
  const child = spawn(process.execPath, ['-e', FROZEN_LISTENERS, `${port}`, ...hosts])
  const boundPort = Number(`${(await once(child.stdout, 'data'))[0]}`)
  // Two connections fill the backlog of a listener that never accepts. Linux drops further SYNs.
  const sockets = [...hosts, ...hosts].map((host) => connect(boundPort, host))
  for (const socket of sockets) socket.on('error', () => undefined)
  await Promise.all(sockets.map((socket) => once(socket, 'connect')))
  return { port: boundPort, stop: () => void child.kill('SIGKILL') }
}

const FROZEN_LISTENERS = `
  const [, port, ...hosts] = process.argv
  const servers = hosts.map((host) => require('node:net').createServer().listen(Number(port), host, 1))
  servers.at(-1).on('listening', () => {
    require('node:fs').writeSync(1, String(servers[0].address().port))
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 600_000)
    process.exit()
  })`
