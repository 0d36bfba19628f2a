import { expect, test } from 'vitest'
import { readCanaryInputs } from '../../src/canary/inputs.ts'
import { describeResult } from '../../src/canary/report.ts'
import { contextOf, readerOf } from '../builders/inputs.ts'
import { listed, verdictOf } from '../builders/nodes.ts'

test('the first failure gets the advice, and a queue that may remain is named', () => {
  const node = listed('kv01')
  const steps = [
    { name: 'create', failure: { code: 'timeout', node, call: 'CreateQueue', timeoutMs: 6_000 } },
    { name: 'delete', failure: { code: 'other', node, call: 'DeleteQueue', evidence: 'no' } },
  ]
  const context = contextOf({}, { inputs: readCanaryInputs(readerOf({ peers: 'kv01' })) })
  expect(
    describeResult({ steps, queue: 'may-remain' }, verdictOf([node], { mode: 'off' }), context),
  ).toMatchObject({
    tone: 'failure',
    advice: [expect.stringContaining('CreateQueue')],
    closing: expect.stringContaining('may have left `htfifo-canary.fifo`'),
  })
})
