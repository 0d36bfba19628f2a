import { expect, test } from 'vitest'
import { classifyMessage } from '../../src/canary/errors.ts'
import { describeStepFailure, STEP_REMEDIATIONS } from '../../src/canary/failure-messages.ts'
import { readCanaryInputs } from '../../src/canary/inputs.ts'
import { contextOf, readerOf } from '../builders/inputs.ts'
import { listed } from '../builders/nodes.ts'

/** elastickv's real error messages, and the code for each. */
const ERRORS = [
  ['no-leader', 'SendMessage', 'no raft leader currently available'],
  ['no-leader', 'CreateQueue', 'leader proxy error: EOF'],
  ['leader-not-mapped', 'CreateQueue', 'leader address not found'],
  [
    'peer-not-ready',
    'CreateQueue',
    'PartitionCount > 1 requires every cluster peer to advertise the htfifo capability via /sqs_health; one or more peers did not — see server logs for details',
  ],
  [
    'queue-not-mapped',
    'CreateQueue',
    "PartitionCount > 1 requires every requested partition to be covered by the cluster's partition routing map; one or more partitions are not routable — see server logs for details",
  ],
  ['too-old', 'CreateQueue', 'PartitionCount > 1 requires HT-FIFO data plane — not yet enabled'],
  ['unauthorized', 'ListQueues', 'unknown access key'],
  ['unauthorized', 'ListQueues', 'request signature does not match'],
  ['wrong-region', 'ListQueues', 'credential scope region does not match server region'],
  [
    'clock-skew',
    'ListQueues',
    "The difference between the request time and the server's time is too large",
    'RequestTimeTooSkewed',
  ],
  ['queue-changed', 'SendMessage', 'queue does not exist'],
  ['queue-changed', 'SendMessage', 'no such queue', 'QueueDoesNotExist'],
  ['queue-changed', 'CreateQueue', 'queue already exists with different attributes'],
  ['queue-changed', 'DeleteMessage', 'receipt handle does not belong to this queue'],
  ['receive-error', 'ReceiveMessage', 'internal error'],
  ['other', 'SendMessage', 'internal error'],
]

/** The failures that the canary detects itself. */
const DETECTED = [
  ['wrong-messages', '', 'sent A1,A2,A3,B1,B2,B3, received A1,A2,A2,B1'],
  ['foreign-queue'],
  ['timeout', 'GetQueueAttributes'],
  ['request-failed', 'SendMessage', 'connect ECONNREFUSED 10.0.0.1:9324'],
  ['canceled'],
]

test.each(ERRORS)('the failure is %s if %s returns "%s"', (code, call, message, type) => {
  expect(classifyMessage(call, message, type)).toBe(code)
})

test('every message matches its snapshot', async () => {
  const explain = (code, values, step) => {
    const [, usualCall, evidence] = [...ERRORS, ...DETECTED].find(([other]) => other === code)
    const call = step === 'cleanup' ? 'ListQueues' : usualCall
    const inputs = readCanaryInputs(readerOf({ peers: 'kv01', ...values }))
    const observed = describeStepFailure(
      { code, call, evidence, timeoutMs: 3_000, node: listed('kv01') },
      inputs,
    )
    return `### ${code}\n\n${observed}. ${STEP_REMEDIATIONS[code](contextOf({}, { inputs }), step)}\n`
  }
  const page = [
    ...Object.keys(STEP_REMEDIATIONS).map((code) => explain(code)),
    explain('unauthorized', { 'access-key-id': 'id', 'secret-access-key': 'secret' }),
    explain('timeout', {}, 'cleanup'),
  ]
  await expect(page.join('\n')).toMatchFileSnapshot('../snapshots/canary-messages.md')
})
