import http from 'node:http'
import { expect, test } from 'vitest'
import { pollCluster } from '../../src/poll.ts'
import { connectDirectly } from '../../src/probe/direct.ts'
import { describeVerdict } from '../../src/report/verdict-report.ts'
import { contextOf, inputsOf } from '../builders/inputs.ts'
import { listen } from '../fakes/listen.ts'
import { poll, statusesOf } from '../helpers/poll.ts'

const READY = (response) => response.end('{"capabilities":["htfifo","next"]}')
const OLD = (response) => response.end('ok')
const RESET = (response) => response.destroy()
const THROTTLED = (response) => response.writeHead(429).end('slow down')

/** Starts a load balancer that sends the nth connection to the nth backend, and the rest to a ready one. */
async function startBalancer(...backends) {
  const sockets = []
  const server = http.createServer(({ socket }, response) =>
    (backends[sockets.indexOf(socket)] ?? READY)(response),
  )
  server.on('connection', (socket) => sockets.push(socket))
  return { address: `127.0.0.1:${await listen(server)}`, sockets }
}

test.each(['0s', '10m'])(
  'with `wait: %s`, an old node that only the ninth connection reaches fails the run at once',
  async (wait) => {
    const { address, sockets } = await startBalancer(...Array(8).fill(READY), OLD)
    const { address: other } = await startBalancer()
    const verdict = await poll({ peers: `a=${address}, b=${other}`, wait })
    expect([statusesOf(verdict), sockets.length]).toEqual([['a legacy', 'b advertises'], 9])
    expect(describeVerdict(verdict, contextOf()).advice).toEqual([
      expect.stringMatching(/too old.*don't upgrade until/s),
      expect.stringMatching(/^(?!.*stopped waiting).*load balancer.*own address/),
    ])
  },
)

test.concurrent.each([
  ['a reset', RESET],
  ['a timeout', () => undefined],
  ['HTTP 429', (response) => response.writeHead(429).end('ok')],
  ['HTTP 503', (response) => response.writeHead(503).end()],
  ['another body', (response) => response.end('<html>')],
  ['an unhealthy status', (response) => response.end('{"status":"no","capabilities":["htfifo"]}')],
])('%s in the extra probes is ignored', async (_, backend) => {
  const { address, sockets } = await startBalancer(READY, backend)
  const { outcome } = await poll({ peers: address, timeout: '2s' })
  expect([outcome, sockets.length]).toEqual(['passed', 9])
})

test('the extra probes are concurrent', async () => {
  const waiting = []
  const afterAll = (response) => waiting.push(response) === 8 && waiting.forEach(OLD)
  const { address } = await startBalancer(READY, ...Array(8).fill(afterAll))
  expect((await poll({ peers: address })).outcome).toBe('failed')
})

test('with another `capability`, an answer that also lacks htfifo is the one reported', async () => {
  const lacksNext = (response) => response.end('{"capabilities":["htfifo"]}')
  const { address } = await startBalancer(READY, lacksNext, lacksNext, OLD, lacksNext)
  expect(statusesOf(await poll({ peers: `a=${address}`, capability: 'next' }))).toEqual([
    'a legacy',
  ])
})

test.each([
  [9, 9],
  [10, 1],
])('each of %i listed nodes gets %i probes', async (length, count) => {
  const nodes = await Promise.all(Array.from({ length }, () => startBalancer()))
  await poll({ peers: nodes.map(({ address }) => address).join() })
  expect(nodes.map(({ sockets }) => sockets.length)).toEqual(Array(length).fill(count))
})

test.each([
  ['http://127.0.0.1:9324', 9],
  ['http://127.0.0.1', 1],
  ['https://127.0.0.1:9324', 1],
  ['http://127.0.0.1:9324/kv01', 1],
  ['10.0.0.1:9401, 10.0.0.1:9402', 1 + 1],
  ['10.0.0.1:9401, 10.0.0.1:9402, 10.0.0.2:9401', 1 + 1 + 9],
  ['10.0.0.1:9401, https://10.0.0.1/kv02', 1 + 1],
  ['127.0.0.1:9401, 127.0.0.1:9402', 9 + 9],
])('%s gets %i probes, because a reverse proxy may have a rate limit', async (peers, count) => {
  const { address, sockets } = await startBalancer()
  const url = new URL(`http://${address}/sqs_health`)
  function connect() {
    const { send, close } = connectDirectly({ url: new URL('/', url) })
    return { send: (request, deadline) => send({ ...request, url }, deadline), close }
  }
  expect([(await poll({ peers }, { connect })).outcome, sockets.length]).toEqual(['passed', count])
})

test.each([
  ['passed', [RESET, THROTTLED], ['reset', 'slow down']],
  ['failed', [OLD, OLD, THROTTLED], ['ok', 'ok', 'slow down']],
])(
  "a run that %s logs every extra probe that wasn't ready, and keeps the first latency",
  async (outcome, backends, expected) => {
    const { address } = await startBalancer(READY, READY, ...backends)
    const inputs = inputsOf({ peers: address, 'raft-port': 'none', timeout: '1m' })
    const requests = []
    const network = { connect: connectDirectly, trace: (request) => requests.push(request) }
    const verdict = await pollCluster(inputs, network, { onProbed: () => undefined })
    const [first, ...extra] = requests
    const logged = extra.map(({ response, failure }) => failure?.code ?? `${response.body}`)
    expect([verdict.outcome, logged.sort()]).toEqual([outcome, expected])
    expect(verdict.nodes[0].latencyMs).toBe(first.durationMs)
  },
)
