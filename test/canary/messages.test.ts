import { expect, test, vi } from 'vitest'
import { explainFailure } from '../../src/canary/advice.ts'
import { type Cause, FAILURES, findCause } from '../../src/canary/failures.ts'
import { readCanaryInputs } from '../../src/canary/inputs.ts'
import { describeRest } from '../../src/canary/report.ts'
import { InputReader } from '../../src/inputs/reader.ts'
import { listed } from '../builders/nodes.ts'

/** For each cause, a step that fails, the call in it, and what was seen. Where elastickv answers, these are its words. */
const EXAMPLES: { [cause in Cause]: [name: string, call: string, evidence: string] } = {
  'no-leader': ['send messages', 'SendMessage', 'no raft leader currently available'],
  'unknown-leader': ['clean up after earlier runs', 'ListQueues', 'leader address not found'],
  'peer-not-ready': [
    'create the queue',
    'CreateQueue',
    'PartitionCount > 1 requires every cluster peer to advertise the htfifo capability via /sqs_health; one or more peers did not — see server logs for details',
  ],
  'not-mapped': [
    'create the queue',
    'CreateQueue',
    "PartitionCount > 1 requires every requested partition to be covered by the cluster's partition routing map; one or more partitions are not routable — see server logs for details",
  ],
  old: [
    'create the queue',
    'CreateQueue',
    'PartitionCount > 1 requires HT-FIFO data plane — not yet enabled',
  ],
  key: ['clean up after earlier runs', 'ListQueues', 'unknown access key'],
  region: [
    'clean up after earlier runs',
    'ListQueues',
    'credential scope region does not match server region',
  ],
  disturbed: ['send messages', 'SendMessage', 'queue does not exist'],
  'receive-error': ['receive each message once and in order', 'ReceiveMessage', 'internal error'],
  'wrong-messages': [
    'receive each message once and in order',
    '',
    'sent A1,A2,A3,B1,B2,B3, received A1,A2,A2,B1',
  ],
  'foreign-queue': ['clean up after earlier runs', '', ''],
  late: ['find the queue through every node', 'GetQueueAttributes', '3 s'],
  unanswered: ['send messages', 'SendMessage', 'connect ECONNREFUSED 10.0.0.1:9324'],
  cancelled: ['send messages', 'SendMessage', ''],
  other: ['send messages', 'SendMessage', 'internal error'],
}

test('every cause has words, which stand on one page', async ({ onTestFinished }) => {
  vi.stubEnv('GITHUB_OUTPUT', 'any')
  onTestFinished(() => void vi.unstubAllEnvs())
  const inputs = readCanaryInputs(new InputReader((name) => (name === 'peers' ? 'kv01' : '')))
  const node = { ...listed('10.0.0.1'), name: 'kv01' }
  const paragraphs = Object.entries(EXAMPLES).map(([cause, [name, call, evidence]]) => {
    const isOfNode = !/^(wrong-messages|cancelled.*)$/.test(cause)
    const failure = { cause: cause as Cause, call, evidence, ...(isOfNode && { node }) }
    return `**${cause}**\n\n${explainFailure(name, failure, inputs)}\n`
  })
  const ends = (['not created', 'deleted', 'perhaps there'] as const).map(
    (queueIs) => `**The queue is ${queueIs}**\n\n${describeRest(queueIs, inputs.queue)}\n`,
  )
  await expect([...paragraphs, ...ends].join('\n')).toMatchFileSnapshot(
    '../snapshots/canary-messages.md',
  )
})

// Other words of elastickv for the same causes stand in the list as well.
test.each<[Cause, string, string]>([
  ...Object.entries(EXAMPLES)
    .filter(([cause]) => 'sign' in FAILURES[cause as Cause] || cause === 'other')
    .map(([cause, [, call, words]]): [Cause, string, string] => [cause as Cause, call, words]),
  ['no-leader', 'CreateQueue', 'leader proxy error: EOF'],
  ['key', 'ListQueues', 'request signature does not match'],
  ['disturbed', 'CreateQueue', 'queue already exists with different attributes'],
  ['disturbed', 'DeleteMessage', 'receipt handle does not belong to this queue'],
])('recognizes %s in %s: %s', (cause, call, words) => {
  expect(findCause(call, words)).toBe(cause)
})
