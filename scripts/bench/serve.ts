import { once } from 'node:events'
import http from 'node:http'
import http2 from 'node:http2'
import { startFirewall } from '../../test/fakes/firewall.ts'
import { encodeMembers } from '../../test/fakes/grpc.ts'
import { SCENARIOS } from './scenarios.ts'

// Serves the fake nodes of every scenario until the benchmark closes stdin.
for (const { raft, hosts } of SCENARIOS) {
  const members = encodeMembers(hosts.map((host, n) => ({ id: `n${n + 1}`, host })))
  if (raft === 'firewalled') process.on('exit', (await startFirewall(hosts, 50_051)).stop)
  for (const host of hosts) {
    const sqs = http.createServer((_, response) =>
      response.end('{"status":"ok","capabilities":["htfifo"]}\n'),
    )
    await once(sqs.listen(9324, host), 'listening')
    if (raft === 'answering') {
      const listener = http2.createServer((_, response) => response.end(members))
      await once(listener.listen(50_051, host), 'listening')
    }
  }
}
console.log('ready')
process.stdin.resume().on('end', () => process.exit())
