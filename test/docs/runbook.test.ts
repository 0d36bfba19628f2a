import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import http from 'node:http'
import { json } from 'node:stream/consumers'
import { promisify } from 'node:util'
import { test } from 'vitest'
import { listen } from '../fakes/listen.ts'

const section = /^## A node is too old$(.*?)^## /ms.exec(readFileSync('RUNBOOK.md', 'utf8'))[1]
const SCRIPT = section.match(/(?<=^```sh\n).*?(?=^```$)/gms).join('')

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
  ['only a follower reports one', [{}, { ...FOLLOWER, counts: ['4'] }], 'partitioned: q0.fifo'],
  ['the leader is old', [FOLLOWER, { isOld: true }], 'inconclusive'],
  ['leadership arrives during the check', [{ leads: (calls) => calls > 0 }], 'inconclusive'],
  ['leadership leaves during it', [{ counts: [], leads: (calls) => calls < 1 }], 'inconclusive'],
  ['leadership leaves and returns', [{ leads: (calls) => calls !== 2 }], 'inconclusive'],
  ['a lookup fails', [{ error: { message: 'unknown access key' } }], 'inconclusive'],
])('if %s, the check for partitioned queues says so', async ([, nodes, result], { expect }) => {
  const addresses = await Promise.all(nodes.map(startNode))
  const script = SCRIPT.replaceAll(':9324', '').replace(/kv01.*kv03\.internal/, addresses.join(' '))
  const { stdout } = await promisify(execFile)('bash', ['-c', script], {
    env: { PATH: process.env.PATH },
  })
  expect(stdout).toBe(`${result}\n`)
})
