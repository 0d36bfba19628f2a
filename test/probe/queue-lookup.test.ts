import { expect, test } from 'vitest'
import { connectDirectly } from '../../src/probe/direct.ts'
import { lookUpQueues } from '../../src/probe/queue-lookup.ts'
import { inputsOf } from '../builders/inputs.ts'
import { intercept } from '../helpers/nock.ts'

const ORIGIN = 'http://127.0.0.1:9324'
const inputs = inputsOf({ peers: ORIGIN, timeout: '1m' })

test.each([
  [200, '{"Attributes":{"PartitionCount":"2"}}', 'partitioned'],
  [200, '{"Attributes":{"PartitionCount":"1"}}', 'not-partitioned'],
  [200, '{"Attributes":{"PartitionCount":["4"]}}', 'not-partitioned'],
  [200, '{"Attributes":{"PartitionCount":{"toString":1}}}', 'not-partitioned'],
  [200, '{"Attributes":{}}', 'not-partitioned'],
  [400, '{"message":"queue does not exist"}', 'missing'],
  [400, '{"__type":"AWS.SimpleQueueService.NonExistentQueue","message":"gone"}', 'missing'],
  [400, '{"__type":"com.amazonaws.sqs#QueueDoesNotExist"}', 'missing'],
  [429, 'slow down', 'unexpected-response'],
  [
    403,
    '{"__type":"MissingAuthenticationToken","message":"missing Authorization header"}',
    'unauthorized',
  ],
  [403, '{"__type":"InvalidClientTokenId","message":"unknown access key"}', 'unauthorized'],
  [503, '{"message":"no raft leader currently available"}', 'unavailable'],
  [500, '{"Attributes":{"PartitionCount":"2"}}', 'unavailable'],
  [403, '{"message":"Forbidden"}', 'unexpected-response'],
  [403, '<html>Forbidden</html>', 'unexpected-response'],
  [200, '{"capabilities":["htfifo"]}', 'unexpected-response'],
  [200, 'null', 'unexpected-response'],
])('HTTP %i with the body %s leaves the queue in the state %s', async (statusCode, body, state) => {
  const reqheaders = {
    'x-amz-target': 'AmazonSQS.GetQueueAttributes',
    'content-type': 'application/x-amz-json-1.0',
  }
  intercept(ORIGIN, { reqheaders })
    .post('/', JSON.stringify({ QueueUrl: `${ORIGIN}/a.fifo`, AttributeNames: ['PartitionCount'] }))
    .reply(statusCode, body)
  const answers = await lookUpQueues(inputs.peers[0], ['a.fifo'], inputs, {
    connect: connectDirectly,
  })
  expect(answers).toMatchObject([{ name: 'a.fifo', state }])
})
