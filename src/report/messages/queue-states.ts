import {
  type Context,
  isDefinite,
  type LookupResult,
  type QueueState,
  type Verdict,
} from '../../model.ts'
import { findOldNodes } from '../../policy/message-loss.ts'
import { isRejected } from '../../policy/queue-answers.ts'
import { hasOnlyOutages, isExcusable } from '../../policy/verdict.ts'
import { groupBy } from '../group-by.ts'
import { lowerFirst } from '../text/english.ts'
import { input, runbook } from '../text/inputs-and-links.ts'
import { untrusted } from '../text/markdown.ts'
import { nameNode, nameQueues } from '../text/names.ts'
import { adviseOnLookup } from './lookup-remediations.ts'
import { describeFailure } from './node-descriptions.ts'

/** One line with the state of each queue. Empty without `queues`, or if the warning names them all. */
export function describeQueues(verdict: Verdict): string {
  if (verdict.queues.length === 0 || verdict.outcome === 'passed-with-warning') return ''
  const mayHidePartitions = findOldNodes(verdict).length > 0
  const predicateOf = ({ state }: LookupResult) =>
    mayHidePartitions && state !== 'partitioned'
      ? NOT_CONFIRMED
      : (PREDICATES[state] ?? NOT_CHECKED)

  const groups = groupBy(verdict.queues, predicateOf)
  const clauses = [...groups].map(
    ([{ one, many }, queues]) => `${nameQueues(queues)} ${queues.length === 1 ? one : many}`,
  )
  const caveat = groups.has(NOT_CONFIRMED)
    ? " That isn't an all-clear: an old node can hide partitions, and the cluster may have other queues."
    : ''
  // Say why a lookup failed, unless `explainQueues` or `warnAboutQueues` already does.
  const unchecked = groups
    .get(NOT_CHECKED)
    ?.find((queue) => queue.failure && (verdict.outcome === 'failed' || !isRejected(queue)))
  const reason = unchecked && !isExcusable(verdict) ? ` ${describeLookupFailure(unchecked)}` : ''
  return `Queues: ${clauses.join('; ')}.${reason}${caveat}`
}

type Predicate = { one: string; many: string }

const PREDICATES: Partial<Record<QueueState, Predicate>> = {
  partitioned: { one: 'exists and is partitioned', many: 'exist and are partitioned' },
  'not-partitioned': { one: "isn't partitioned", many: "aren't partitioned" },
  missing: { one: "doesn't exist yet", many: "don't exist yet" },
}
const NOT_CHECKED: Predicate = { one: "couldn't be checked", many: "couldn't be checked" }
const NOT_CONFIRMED: Predicate = {
  one: 'is not confirmed as partitioned',
  many: 'are not confirmed as partitioned',
}

/** Warns about a pass that relies on `queues`, or one whose lookup would block a hotfix. */
export function warnAboutQueues(verdict: Verdict, context: Context): string[] {
  const option = input(context, 'queues')
  if (verdict.outcome === 'passed-with-warning')
    return [
      `The release can proceed because everything in ${option} already exists: ${nameQueues(verdict.queues)}. Until all nodes are ready, don't restart another node or create another partitioned queue. Deleting and recreating a queue counts as creating it, and the gate can't detect that.`,
    ]
  if (verdict.outcome === 'failed') return []

  const ordinary = verdict.queues.filter(({ state }) => state === 'not-partitioned')
  if (ordinary.length > 0)
    return [
      `**${nameQueues(ordinary)} ${ordinary.length === 1 ? 'is' : 'are'} not partitioned.** That would block a hotfix while a node is down. ${adviseOnOrdinaryQueue(context)}`,
    ]
  const rejected = verdict.queues.find(isRejected)
  if (!rejected || verdict.queues.some(isDefinite)) return []
  return [
    `**If a node were down, ${option} would not let a hotfix through.** ${explainLookup(rejected, verdict, context)}`,
  ]
}

const adviseOnOrdinaryQueue = (context: Context): string =>
  `If a queue used to be partitioned, messages may be stranded in it, so don't delete or purge it. If it isn't meant to be partitioned, remove it from ${input(context, 'queues')}. ${runbook(context, 'a-queue-is-not-partitioned')}`

/** Explains why `queues` did not let the gate pass despite an outage, in one item per reason. */
export function explainQueues(verdict: Verdict, context: Context): string[] {
  if (!hasOnlyOutages(verdict) || verdict.queues.length === 0) return []
  const option = input(context, 'queues')
  if (!isExcusable(verdict))
    return [
      `**${option} can't let a hotfix through, because ${input(context, 'peers')} spans separate clusters.** A queue that exists in one may be missing from the other. Check each cluster separately.`,
    ]

  const rule = `The gate tolerates a node that is down only if everything in ${option} already exists as a partitioned queue.`
  return [...groupBy(verdict.queues, ({ state }) => state)].flatMap(([state, queues]) => {
    const names = nameQueues(queues)
    const isOne = queues.length === 1
    if (state === 'partitioned') return []
    if (state === 'missing')
      return `**${names} ${isOne ? 'does' : 'do'} not exist yet.** ${rule} Don't create a partitioned queue until all nodes are ready. If you expected it to exist, check the spelling in ${option}.`
    if (state === 'not-partitioned')
      return `**${names} ${isOne ? 'is' : 'are'} not partitioned.** ${rule} If the release will recreate a queue with partitions, wait until all nodes are ready. ${adviseOnOrdinaryQueue(context)}`
    return `**Could not confirm that ${names} ${isOne ? 'exists' : 'exist'}.** ${rule} ${explainLookup(queues[0], verdict, context)}`
  })
}

/** Says why a lookup got no definite answer, and what to do. */
const explainLookup = (queue: LookupResult, verdict: Verdict, context: Context): string =>
  `${describeLookupFailure(queue)} ${adviseOnLookup(queue, verdict, context)}`.trim()

/** Empty if no node was queried. */
function describeLookupFailure({ node, failure }: LookupResult): string {
  if (!node || !failure) return ''
  const reason = failure.statusCode
    ? untrusted(`HTTP ${failure.statusCode} ${failure.body ?? ''}`)
    : lowerFirst(describeFailure(failure))
  return `The lookup on ${nameNode(node)} failed: ${reason}.`
}
