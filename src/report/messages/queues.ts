import type { Context, Failure, Queue, QueueState, Verdict } from '../../model.ts'
import { hasMajority } from '../../policy/queues.ts'
import { groupBy } from '../group-by.ts'
import { joinItems, lowerFirst } from '../text/english.ts'
import { code, untrusted } from '../text/markdown.ts'
import { nameNode } from '../text/names.ts'
import { input } from '../text/references.ts'
import { describeFailure } from './node-descriptions.ts'
import { suggestTimeout } from './node-remediations.ts'

/** The warning on a pass that relies on `queues`. */
export const warnAboutQueues = ({ queues }: Verdict, context: Context): string =>
  `The release can proceed because everything in ${input(context, 'queues')} already exists: ${nameQueues(queues)}. Until all nodes are ready, don't restart another node or create another partitioned queue. Deleting and recreating a queue counts as creating it, and the gate can't detect that.`

/** Explains why `queues` did not let the gate pass despite an outage, in one item per reason. */
export function explainQueues(verdict: Verdict, context: Context): string[] {
  const rule = `The gate tolerates a node that is down only if everything in ${input(context, 'queues')} already exists as a partitioned queue.`
  return [...groupBy(verdict.queues, ({ state }) => state)].flatMap(([state, queues]) => {
    if (state === 'partitioned') return []
    const [{ node, failure }] = queues
    return MESSAGES[state]({
      context,
      rule,
      queues: nameQueues(queues),
      isOne: queues.length === 1,
      opening: `**Could not confirm that ${nameQueues(queues)} ${queues.length === 1 ? 'exists' : 'exist'}.** ${rule}${node && failure ? ` The lookup on ${nameNode(node)} failed: ${describeLookupFailure(failure)}.` : ''}`,
      body: failure?.body ?? '',
      hasMajority: hasMajority(verdict),
    })
  })
}

function describeLookupFailure(failure: Failure): string {
  const { statusCode, body = '' } = failure
  return statusCode ? untrusted(`HTTP ${statusCode} ${body}`) : lowerFirst(describeFailure(failure))
}

const nameQueues = (queues: Queue[]) => joinItems(queues.map(({ name }) => code(name)))

interface MessageParameters {
  context: Context
  queues: string
  /** The rule that the queues failed to satisfy. */
  rule: string
  isOne: boolean
  /** The opening for a lookup without a definite answer. */
  opening: string
  /** The error message in the response. */
  body: string
  hasMajority: boolean
}

const QUORUM_LOST =
  'At least half of the nodes are down, so the cluster has probably lost its quorum. Bring those nodes back first.'

const MESSAGES: Record<
  Exclude<QueueState, 'partitioned'>,
  (parameters: MessageParameters) => string
> = {
  missing: ({ context, queues, isOne, rule }) =>
    `**${queues} ${isOne ? 'does' : 'do'} not exist yet.** ${rule} Don't create a partitioned queue until all nodes are ready. If you expected it to exist, check the spelling in ${input(context, 'queues')}.`,
  'not-partitioned': ({ context, queues, isOne, rule }) =>
    `**${queues} ${isOne ? 'is' : 'are'} not partitioned.** ${rule} If the release will recreate a queue with partitions, wait until all nodes are ready. Otherwise, list only partitioned queues in ${input(context, 'queues')}.`,
  unauthorized: ({ context, opening }) => {
    const names = context.isCli
      ? 'the environment variables `HTFIFO_ACCESS_KEY_ID` and `HTFIFO_SECRET_ACCESS_KEY`'
      : 'the inputs `access-key-id` and `secret-access-key`'
    return context.inputs.credentials
      ? `${opening} elastickv rejected the credentials. Compare ${names} with its \`--sqsCredentialsFile\`, and ${input(context, 'region')} with its \`--sqsRegion\`. A reverse proxy must preserve the Host and Authorization headers.`
      : `${opening} elastickv requires authentication. Store a key from its \`--sqsCredentialsFile\` in two secrets, and pass them as ${names}.`
  },
  unavailable: ({ context, opening, body, hasMajority }) => {
    if (!hasMajority) return `${opening} ${QUORUM_LOST}`
    if (body.includes('leader address not found'))
      return `${opening} Without \`--raftSqsMap\`, only the leader can answer, and it didn't. Check that the leader serves SQS and is in ${input(context, 'peers')}, then try again.`
    return body.includes('leader')
      ? `${opening} A leader election may still be under way. Try again in a minute, or set ${input(context, 'wait', '5m')}.`
      : `${opening} Read the log of that node, and of any reverse proxy in front of it.`
  },
  'unexpected-response': ({ context, opening }) =>
    `${opening} That is not a response from elastickv's SQS API. If a reverse proxy is in front of the nodes, ${input(context, 'queues')} needs it to allow \`POST /\` as well as \`/sqs_health\`. Allow that only if elastickv itself requires authentication, or you will expose the SQS API.`,
  'no-response': ({ context, opening, hasMajority }) =>
    `${opening} ${hasMajority ? `Try again in a minute. If the cluster is slow, set ${suggestTimeout(context)}.` : QUORUM_LOST}`,
  'not-queried': ({ opening }) => `${opening} No node is ready, so none was queried.`,
}
