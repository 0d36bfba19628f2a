import { execFile } from 'node:child_process'
import http from 'node:http'
import { json } from 'node:stream/consumers'
import { test, vi } from 'vitest'
import { listen } from '../fakes/listen.ts'

const CHECK = 'scripts/find-partitioned-queues.sh'

const run = (file, args, env = {}) =>
  new Promise((resolve) => {
    execFile(file, args, { env: { PATH: process.env.PATH, ...env } }, (error, stdout, stderr) =>
      resolve({ exitCode: error?.code ?? 0, stdout, stderr }),
    )
  })

/** Starts a node that lists one queue per page. `leads` gets the number of SQS calls so far. */
async function startNode({ isOld = false, leads = () => true, counts = ['', '1'], error }) {
  let calls = 0
  function answer({ NextToken, QueueUrl }) {
    calls++
    if (QueueUrl) {
      const PartitionCount = counts[/\d+/.exec(QueueUrl)]
      return error ?? { Attributes: PartitionCount ? { PartitionCount } : {} }
    }
    const page = Number(NextToken)
    const next = page + 1 < counts.length && { NextToken: `${page + 1}` }
    return { ...next, QueueUrls: counts.length > 0 ? [`http://sqs/q${page}.fifo`] : [] }
  }
  const server = http.createServer(async (request, response) => {
    const path = request.url.replace(/^\/kv01/, '')
    if (path === '/') {
      const body = answer(await json(request))
      response.writeHead(body.message ? 400 : 200).end(JSON.stringify(body))
    } else if (path === '/sqs_health') response.end(isOld ? 'ok' : '{"capabilities":["htfifo"]}')
    else if (leads(calls)) response.end('ok\n')
    else response.writeHead(503).end('not leader\n')
  })
  return `127.0.0.1:${await listen(server)}`
}

const FOLLOWER = { leads: () => false }

test.concurrent.for([
  ['a new leader has ordinary queues', [FOLLOWER, {}], 'none'],
  ['a new leader has no queues', [{ counts: [] }], 'none'],
  ['a later page has a partitioned queue', [{ counts: ['', '', '16'] }], 'partitioned: q2.fifo'],
  ['two nodes report one', [{ counts: ['4'] }, { counts: ['4'] }], 'partitioned: q0.fifo'],
  ['only a follower reports one', [{}, { ...FOLLOWER, counts: ['4'] }], 'partitioned: q0.fifo'],
  ['the leader is old', [FOLLOWER, { isOld: true }], 'inconclusive'],
  ['an old leader is beside a separate new one', [{}, { isOld: true }], 'inconclusive'],
  ['one of two leaders fails', [{}, { error: { message: 'unknown access key' } }], 'inconclusive'],
  ['leadership arrives during the check', [{ leads: (calls) => calls > 0 }], 'inconclusive'],
  ['leadership leaves during it', [{ counts: [], leads: (calls) => calls < 1 }], 'inconclusive'],
  ['leadership leaves and returns', [{ leads: (calls) => calls !== 2 }], 'inconclusive'],
  ['a lookup fails', [{ error: { message: 'unknown access key' } }], 'inconclusive'],
])('if %s, the check for partitioned queues says so', async ([, nodes, result], { expect }) => {
  const addresses = await Promise.all(nodes.map(startNode))
  const output = await run(CHECK, addresses)
  expect(output, output.stderr).toMatchObject({
    exitCode: result === 'none' ? 0 : 1,
    stdout: `${result}\n`,
  })
})

test.concurrent('an error is shown with its node, even beside a result', async ({ expect }) => {
  const refusing = http.createServer((_, response) =>
    response.writeHead(403).end('unknown access key'),
  )
  const address = `127.0.0.1:${await listen(refusing)}`
  expect(await run(CHECK, [address, await startNode({ counts: ['4'] })])).toEqual({
    exitCode: 1,
    stdout: 'partitioned: q0.fifo\n',
    stderr: `${address}: ListQueues failed: HTTP 403: unknown access key\n`,
  })
})

const serve = async (status, body) =>
  `127.0.0.1:${await listen(http.createServer((_, response) => response.writeHead(status).end(body)))}`
const DELETED = { __type: 'NonExistentQueue', message: 'queue does not exist' }

test.concurrent.for([
  [
    'the port is closed',
    () => '127.0.0.1:1',
    /^\S+ ListQueues failed: curl: \(7\).*\nNo node answered.*\n$/,
  ],
  [
    'a proxy fails',
    () => serve(502, '<html>\n</html>'),
    /^\S+ ListQueues failed: HTTP 502\nNo node answered.*\n$/,
  ],
  [
    'a web server answers',
    () => serve(200, '<html>'),
    /^\S+ ListQueues got an unexpected response\nNo node answered.*\n$/,
  ],
  [
    'another service says ok',
    () => serve(200, 'ok'),
    /^.*unexpected response: ok\nNo node answered.*\n$/,
  ],
  ['only a follower is listed', () => startNode(FOLLOWER), /^None of these nodes.*leader.*\n$/],
  ['the leader is old', () => startNode({ isOld: true }), /^The leader, .* is too old.*\n$/],
  [
    'a queue is deleted',
    () => startNode({ error: DELETED }),
    /^.*HTTP 400: queue does not exist.*\n.*deleted.*run it again.\n$/,
  ],
])('if %s, the check is inconclusive and says why', async ([, start, reason], { expect }) => {
  expect(await run(CHECK, [await start()])).toEqual({
    exitCode: 1,
    stdout: 'inconclusive\n',
    stderr: expect.stringMatching(reason),
  })
})

test.concurrent('a proxy variable is named, but not its password', async ({ expect }) => {
  const http_proxy = `http://user:hunter2@${await serve(403, '<html>')}`
  const { stderr } = await run(CHECK, [await startNode({})], { http_proxy })
  expect(stderr).toMatch(/^(?!.*hunter2).*No node answered.*unset http_proxy/s)
})

test.concurrent.for([
  [['A,B']],
  [['A,', 'B']],
  [[' A\r\n\tB\n']],
  [['n1=A; n2=B']],
  [['10.0.0.1:50051=A,[fd00::2]:50051=B']],
  [['http://A/', 'n2=http://B/sqs_health']],
  [['A/kv01', 'http://B/kv01/']],
])('the check reads both nodes from %j', async ([args], { expect }) => {
  const [A, B] = await Promise.all([{ counts: ['4'] }, { counts: ['', '4'] }].map(startNode))
  const list = args.map((arg) => arg.replace('A', A).replace('B', B))
  expect(await run(CHECK, list)).toEqual({
    exitCode: 1,
    stdout: 'partitioned: q0.fifo\npartitioned: q1.fifo\n',
    stderr: '',
  })
})

test.concurrent.for([
  [CHECK, ['A,,A'], 'empty item'],
  [CHECK, ['A,'], 'empty item'],
  [CHECK, ['A', ''], 'empty item'],
  [CHECK, ['A', 'n2='], '"n2="'],
  [CHECK, ['A', '9324'], '"9324"'],
  [CHECK, ['A', '127.0.0.1:65536'], '65536'],
  [CHECK, ['A', 'ftp://127.0.0.1'], 'ftp'],
  [CHECK, ['A', '*'], '"*"'],
  ['scripts/sqs.sh', ['A, A', 'ListQueues', '{}'], 'expected one'],
])('%s rejects %j before any request', async ([file, args, error], { expect }) => {
  const server = http.createServer((_, response) => response.end())
  const onConnection = vi.fn()
  const address = `127.0.0.1:${await listen(server.on('connection', onConnection))}`
  const output = await run(
    file,
    args.map((arg) => arg.replaceAll('A', address)),
  )
  expect(output).toEqual({ exitCode: 2, stdout: '', stderr: expect.stringContaining(error) })
  expect(onConnection).not.toHaveBeenCalled()
})

test.concurrent('both scripts work under sh', async ({ expect }) => {
  const node = await startNode({ counts: [] })
  expect(await run('sh', [CHECK, node])).toEqual({ exitCode: 0, stdout: 'none\n', stderr: '' })
  const { stdout } = await run('sh', ['scripts/sqs.sh', node, 'ListQueues', '{}'])
  expect(stdout).toBe('{"QueueUrls":[]}\n')
})

// These are the options of util-linux's `script`, which provides the terminal.
test
  .runIf(process.platform === 'linux')
  .concurrent('on a terminal, the check shows its progress, and erases it', async ({ expect }) => {
    const { stdout } = await run('script', ['-qec', `${CHECK} ${await startNode({})}`, '/dev/null'])
    expect(stdout).toMatch(/queue 1.*queue 2\r.\[Knone\r\n$/s)
  })

test.concurrent.for([
  [CHECK, []],
  [CHECK, ['-h', 'kv01']],
  ['scripts/sqs.sh', ['--help']],
])(
  '%s with the arguments %j prints its usage, and does not exit 0',
  async ([file, args], { expect }) => {
    expect(await run(file, args)).toEqual({
      exitCode: 2,
      stdout: '',
      stderr: expect.stringMatching(/^Usage: /),
    })
  },
)

/** Credentials, and a fake curl that echoes its arguments and its input. */
const withCurl = (version) => ({
  HTFIFO_ACCESS_KEY_ID: 'id',
  HTFIFO_SECRET_ACCESS_KEY: 'hunter"2',
  PATH: `test/fakes/bin:${process.env.PATH}`,
  CURL_VERSION: version,
})

test.concurrent.for([
  ['kv01', 'http://kv01:9324/'],
  ['[::1]', 'http://[::1]:9324/'],
  ['[::1]:9400', 'http://[::1]:9400/'],
  ['n1=http://kv01', 'http://kv01/'],
  ['https://proxy/kv01', 'https://proxy/kv01/'],
])('sqs.sh calls the node %s at %s', async ([node, url], { expect }) => {
  const { stdout } = await run('scripts/sqs.sh', [node, 'ListQueues', '{}'], withCurl('8.0.0'))
  expect(stdout).toContain(` ${url}\n`)
})

test.concurrent('the secret reaches curl on stdin, never in its arguments', async ({ expect }) => {
  const { stdout } = await run(
    'scripts/sqs.sh',
    ['kv01', 'ListQueues', '{"a":"é"}'],
    withCurl('7.86.0'),
  )
  const [args, ...config] = stdout.trim().split('\n')
  expect(args).toMatch(/^(?!.*hunter).*Content-Length: 10 http:\/\/kv01:9324\/$/)
  expect(config).toEqual(['user = "id:hunter\\"2"', 'aws-sigv4 = aws:amz:us-east-1:sqs'])
})

test.concurrent('a curl that cannot sign is rejected at once, with a way around it', async ({
  expect,
}) => {
  expect(await run(CHECK, ['kv01'], withCurl('7.81.0'))).toEqual({
    exitCode: 2,
    stdout: '',
    stderr: expect.stringMatching(/^Signing needs curl 7\.86.*7\.81.*docker run/s),
  })
})
