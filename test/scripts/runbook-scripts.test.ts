import { execFile } from 'node:child_process'
import http from 'node:http'
import { json } from 'node:stream/consumers'
import { test } from 'vitest'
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
    if (request.url === '/') response.end(JSON.stringify(answer(await json(request))))
    else if (request.url === '/sqs_leader_health') response.end(leads(calls) ? 'ok' : 'not leader')
    else response.end(isOld ? 'ok' : '{"capabilities":["htfifo"]}')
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
    stderr: `${address}: ListQueues failed: unknown access key\n`,
  })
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
