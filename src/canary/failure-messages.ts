import type { Context } from '../model.ts'
import { checkClocks, PRESERVE_HEADERS } from '../report/messages/lookup-remediations.ts'
import { adviseOnOldNode } from '../report/messages/message-loss.ts'
import { suggestTimeout } from '../report/messages/node-remediations.ts'
import { runbook } from '../report/text/inputs-and-links.ts'
import { codeSpan } from '../report/text/markdown.ts'
import { nameNode } from '../report/text/names.ts'
import { formatDuration } from '../report/text/numbers.ts'
import type { CanaryInputs, StepFailure, StepFailureCode, StepName } from './model.ts'

/** The report context, with the canary's inputs. */
export type CanaryContext = Context & { inputs: CanaryInputs }

/** Says which node failed which call, and quotes its error. */
export function describeStepFailure(failure: StepFailure, { queue }: CanaryInputs): string {
  const node = failure.node ? nameNode(failure.node) : 'The canary'
  const call = codeSpan(failure.call ?? '')
  // Long enough for the 96 messages of 32 partitions, both sent and received.
  const evidence = codeSpan(failure.evidence ?? '', failure.code === 'wrong-messages' ? 800 : 300)
  switch (failure.code) {
    case 'canceled':
      return 'The run was canceled'
    case 'wrong-messages':
      return `Messages were lost, duplicated or reordered: ${evidence}`
    case 'foreign-queue':
      return `${node} has a queue ${codeSpan(queue)} that no canary created`
    case 'timeout':
      return `${node} did not answer ${call} within ${formatDuration(failure.timeoutMs ?? 0)}`
    default:
      return failure.call
        ? `${call} failed${failure.node ? ` on ${node}` : ''}: ${evidence}`
        : `${node} failed: ${evidence}`
  }
}

const FLAG_CHANGE =
  'Changing a flag requires a restart, so do it on one node at a time, and only while all other nodes are up.'

const queueCreationRunbook = (context: Context) =>
  runbook(context, 'elastickv-refuses-to-create-the-queue')

const messageLossRunbook = (context: Context) =>
  runbook(context, 'a-queue-loses-or-repeats-messages')

/** What each failure means, and one safe first step. */
export const STEP_REMEDIATIONS: Record<
  StepFailureCode,
  (context: CanaryContext, step?: StepName) => string
> = {
  'no-leader': (context) =>
    `The node could not reach a leader, so the cluster may be holding a leader election. Wait a minute, then rerun this job. ${queueCreationRunbook(context)}`,
  'leader-not-mapped': (context) =>
    `This node can't forward SQS calls to the leader, so your own clients may fail on it too. The canary needs \`--raftSqsMap\` on every node. Check whether that flag is missing or has no entry for the leader. ${FLAG_CHANGE} ${queueCreationRunbook(context)}`,
  'peer-not-ready': (context) =>
    `A node in elastickv's \`--raftSqsMap\` flag is unreachable or too old, or was removed from the cluster but not from that flag. To find its address, search the logs of all nodes for \`htfifo capability gate rejected\`. ${queueCreationRunbook(context)}`,
  'queue-not-mapped': (context) =>
    `Check whether \`--sqsFifoPartitionMap\` has an entry for ${codeSpan(context.inputs.queue)} on every node. If it does, set \`partitions\` (currently ${context.inputs.partitions}) to that entry's partition count. If not, add one as the runbook shows. ${FLAG_CHANGE} ${queueCreationRunbook(context)}`,
  'too-old': (context) =>
    `The leader is too old, even though it advertises the capability. ${adviseOnOldNode(context, true)}`,
  unauthorized: ({ inputs }) =>
    inputs.credentials
      ? `elastickv rejected the credentials. Compare \`access-key-id\` and \`secret-access-key\` with its \`--sqsCredentialsFile\`. ${PRESERVE_HEADERS}`
      : 'Credentials are required. Store a key from the `--sqsCredentialsFile` of the nodes in two secrets, and pass them as `access-key-id` and `secret-access-key`.',
  'wrong-region': () =>
    'Set the `region` input to the value of the `--sqsRegion` flag on the nodes.',
  'clock-skew': checkClocks,
  'queue-changed': () =>
    'Another canary may have used the queue at the same time. So that runs take turns, set `concurrency: htfifo-canary` on either the job or the workflow, never both. If no other canary was running, check whether `peers` mixes two clusters.',
  'receive-error': (context) =>
    `The leader may have changed during the call, or the canary's queue may span several Raft groups. In the second case, your own partitioned queues may have the same problem right now. Check whether \`--sqsFifoPartitionMap\` spreads any queue over several groups. If the flag is unset or keeps each queue in one group, rerun this job. ${messageLossRunbook(context)}`,
  'wrong-messages': (context) =>
    `Your own partitioned queues may have the same problem right now. Check whether \`--sqsFifoPartitionMap\` spreads any queue over several Raft groups. ${messageLossRunbook(context)}`,
  'foreign-queue': () =>
    'The canary did not touch it. Set the `queue` input to an unused name, such as `htfifo-canary-2.fifo`.',
  timeout: (context, step) =>
    step === 'cleanup' || step === 'delete'
      ? `Read the elastickv log there, then rerun this job. The \`timeout\` input doesn't apply to this call. ${runbook(context, 'a-node-is-down')}`
      : `Read the elastickv log there. If the node is healthy but slow or far away, set ${suggestTimeout(context)}. ${runbook(context, 'a-node-is-down')}`,
  'request-failed': (context) =>
    `Check whether elastickv is running there, and read its log. A reverse proxy in front of it must allow \`POST /\`. ${runbook(context, 'a-node-is-down')}`,
  canceled: () => 'Rerun this job if you still need the result.',
  other: () => "Rerun this job. If it fails again, read the leader's elastickv log.",
}
