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

test.each([
  ['after its last step', undefined, /canceled/],
  ['after a step failed', { code: 'other', call: 'SendMessage', evidence: 'no' }, /SendMessage/],
])('a run that is canceled %s says so in the headline', (_, failure, advice) => {
  const result = { steps: [{ name: 'send', failure }], queue: 'deleted', isCanceled: true }
  const context = contextOf({}, { inputs: readCanaryInputs(readerOf({ peers: 'kv01' })) })
  expect(describeResult(result, verdictOf([listed('kv01')]), context)).toMatchObject({
    headline: 'Failed: the run was canceled',
    advice: [expect.stringMatching(advice)],
    closing: 'The canary left no queue behind.',
  })
})

test.each([
  ['cleanup', 'ListQueues', false],
  ['send', 'SendMessage', true],
  ['delete', 'DeleteQueue', false],
])(
  'after a timeout in the %s step (%s), a longer timeout is advised: %s',
  (name, call, isAdvised) => {
    const node = listed('kv01')
    const steps = [{ name, failure: { code: 'timeout', node, call, timeoutMs: 3_000 } }]
    const context = contextOf({}, { inputs: readCanaryInputs(readerOf({ peers: 'kv01' })) })
    const { advice } = describeResult({ steps, queue: 'deleted' }, verdictOf([node]), context)
    expect(advice.join().includes('`timeout: 9s`')).toBe(isAdvised)
  },
)
