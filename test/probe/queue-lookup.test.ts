import { expect, test } from 'vitest'
import { parseLookup } from '../../src/probe/queue-lookup.ts'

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
])('HTTP %i %s is %s', (statusCode, text, state) => {
  expect(parseLookup({ response: { statusCode, body: Buffer.from(text) } }).state).toBe(state)
})
