import type { Context, Evaluation, LookupResult } from '../../model.ts'
import { hasMajority, isThrottled } from '../../policy/queue-answers.ts'
import { input, runner } from '../text/inputs-and-links.ts'
import { suggestTimeout } from './node-remediations.ts'

/** The remediation for `RequestTimeTooSkewed`. The canary gives the same. */
export const checkClocks = (context: Context): string =>
  `Check the clocks of ${runner(context)} and the nodes: elastickv rejects a signature if they differ by over 15 minutes.`

/** The other cause of a rejected signature. The canary gives the same. */
export const PRESERVE_HEADERS =
  'A reverse proxy must preserve the Authorization header and the Host header, including its port (in nginx, `$http_host`).'

/** One safe first step for a queue whose lookup got no definite answer. */
export function adviseOnLookup(
  queue: LookupResult,
  evaluation: Evaluation,
  context: Context,
): string {
  const { state, failure } = queue
  if (state === 'not-queried') return 'No node is ready, so none was queried.'
  if (state === 'unauthorized')
    return queue.isClockSkewed ? checkClocks(context) : checkCredentials(context)
  if (isThrottled(queue))
    return 'A proxy is probably limiting the request rate. Try again in a minute, or raise its limit.'
  if (state === 'unexpected-response')
    return `That is not a response from elastickv's SQS API. If a reverse proxy is in front of the nodes, ${input(context, 'queues')} needs it to allow \`POST /\` as well as \`/sqs_health\`. Allow that only if elastickv itself requires authentication, or you will expose the SQS API.`

  if (!hasMajority(evaluation))
    return 'At least half of the nodes are down, so the cluster has probably lost its quorum. Bring those nodes back first.'
  if (state === 'no-response')
    return `Try again in a minute. If the cluster is slow, set ${suggestTimeout(context)}.`
  if (failure?.body?.includes('leader address not found'))
    return `Without \`--raftSqsMap\`, only the leader can answer, and it didn't. Check that the leader serves SQS and is in ${input(context, 'peers')}, then try again.`
  return failure?.body?.includes('leader')
    ? `A leader election may still be under way. Try again in a minute, or set ${input(context, 'wait', '5m')}.`
    : 'Read the log of that node, and of any reverse proxy in front of it.'
}

function checkCredentials(context: Context): string {
  const names = context.isCli
    ? 'the environment variables `HTFIFO_ACCESS_KEY_ID` and `HTFIFO_SECRET_ACCESS_KEY`'
    : 'the inputs `access-key-id` and `secret-access-key`'
  if (context.inputs.credentials)
    return `elastickv rejected the credentials. Compare ${names} with its \`--sqsCredentialsFile\`, and ${input(context, 'region')} with its \`--sqsRegion\`. ${PRESERVE_HEADERS}`
  return `elastickv requires authentication. Set ${names} to a key from its \`--sqsCredentialsFile\`.${context.isCli ? '' : ' Store both values as secrets.'}`
}
