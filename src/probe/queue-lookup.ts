import { type ClusterNode, type Inputs, isDefinite, type LookupResult } from '../model.ts'
import { type Deadline, withDeadline } from './deadline.ts'
import {
  type Exchange,
  exchange,
  fieldsOf,
  type HttpRequest,
  type Network,
  parseJsonFields,
} from './http.ts'
import { classifyStatus, isServerError } from './http-status.ts'
import { sign } from './signing.ts'

const CONNECTIONS_PER_NODE = 4

/**
 * Looks up queues on one node, with `timeout` per request, and returns one answer per queue.
 * After any error, which is never specific to one queue, it stops and reports that error for the rest.
 * Queues that it doesn't reach before the overall deadline get no answer.
 */
export async function lookUpQueues(
  node: ClusterNode,
  names: string[],
  inputs: Inputs,
  network: Network,
  overall?: Deadline,
): Promise<LookupResult[]> {
  const answers: LookupResult[] = []
  const pending = names.values()
  let lastError: LookupResult | undefined

  async function work() {
    const connection = network.connect(node)
    // The workers share one iterator, so each name goes to exactly one of them.
    for (const name of pending) {
      if (overall?.signal.aborted) break
      if (lastError) {
        answers.push({ ...lastError, name })
        continue
      }
      const request = sign(createLookupRequest(node, name), inputs)
      const result = await withDeadline(
        inputs.timeoutMs,
        (deadline) => exchange(connection, request, deadline),
        overall,
      )
      network.trace?.(result)
      const answer = { name, node, ...parseLookup(result) }
      answers.push(answer)
      if (!isDefinite(answer)) lastError = answer
    }
    connection.close()
  }
  await Promise.all(Array.from({ length: Math.min(names.length, CONNECTIONS_PER_NODE) }, work))
  return answers
}

const createLookupRequest = (node: ClusterNode, name: string): HttpRequest => ({
  method: 'POST',
  url: node.url,
  headers: {
    'content-type': 'application/x-amz-json-1.0',
    'x-amz-target': 'AmazonSQS.GetQueueAttributes',
  },
  body: JSON.stringify({ QueueUrl: new URL(name, node.url), AttributeNames: ['PartitionCount'] }),
})

/** The error's legacy and current names. */
const MISSING_ERROR = /NonExistentQueue|QueueDoesNotExist/

/** elastickv's authentication errors. A 403 without one of them comes from a proxy. */
const AUTH_ERROR =
  /MissingAuthenticationToken|InvalidClientTokenId|SignatureDoesNotMatch|IncompleteSignature|RequestTimeTooSkewed/

/** Interprets the response to `GetQueueAttributes`. */
export function parseLookup({
  url,
  response,
  failure,
}: Exchange): Omit<LookupResult, 'name' | 'node'> {
  if (!response) return { state: 'no-response', failure }
  const { statusCode, body } = response
  const { Attributes, __type: type, message } = parseJsonFields(body)

  if (statusCode === 200 && Attributes) {
    const { PartitionCount: count } = fieldsOf(Attributes)
    const isNumeric = typeof count === 'string' || typeof count === 'number'
    return { state: isNumeric && Number(count) >= 2 ? 'partitioned' : 'not-partitioned' }
  }
  const errorType = typeof type === 'string' ? type : ''
  if (MISSING_ERROR.test(errorType) || message === 'queue does not exist')
    return { state: 'missing' }

  const error = {
    ...classifyStatus(response, url),
    ...(typeof message === 'string' && { body: message }),
  }
  if (statusCode === 403 && AUTH_ERROR.test(errorType))
    return { state: 'unauthorized', failure: error, isClockSkewed: /TooSkewed/.test(errorType) }
  return {
    state: isServerError(statusCode) ? 'unavailable' : 'unexpected-response',
    failure: error,
  }
}
