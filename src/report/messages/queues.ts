import type { Context, Queue, Verdict } from '../../model.ts'
import { groupBy } from '../group-by.ts'
import { joinItems, lowerFirst } from '../text/english.ts'
import { code, untrusted } from '../text/markdown.ts'
import { nameNode } from '../text/names.ts'
import { input } from '../text/references.ts'
import { adviseOnLookup } from './lookup-remediations.ts'
import { describeFailure } from './node-descriptions.ts'

/** The warning on a pass that relies on `queues`. */
export const warnAboutQueues = ({ queues }: Verdict, context: Context): string =>
  `The release can proceed because everything in ${input(context, 'queues')} already exists: ${nameQueues(queues)}. Until all nodes are ready, don't restart another node or create another partitioned queue. Deleting and recreating a queue counts as creating it, and the gate can't detect that.`

/** Explains why `queues` did not let the gate pass despite an outage, in one item per reason. */
export function explainQueues(verdict: Verdict, context: Context): string[] {
  const option = input(context, 'queues')
  const rule = `The gate tolerates a node that is down only if everything in ${option} already exists as a partitioned queue.`
  return [...groupBy(verdict.queues, ({ state }) => state)].flatMap(([state, queues]) => {
    const names = nameQueues(queues)
    const isOne = queues.length === 1
    if (state === 'partitioned') return []
    if (state === 'missing')
      return `**${names} ${isOne ? 'does' : 'do'} not exist yet.** ${rule} Don't create a partitioned queue until all nodes are ready. If you expected it to exist, check the spelling in ${option}.`
    if (state === 'not-partitioned')
      return `**${names} ${isOne ? 'is' : 'are'} not partitioned.** ${rule} If the release will recreate a queue with partitions, wait until all nodes are ready. Otherwise, list only partitioned queues in ${option}.`
    return `**Could not confirm that ${names} ${isOne ? 'exists' : 'exist'}.** ${rule} ${explainLookup(queues[0], verdict, context)}`
  })
}

/** Says why a lookup got no definite answer, and what to do. */
function explainLookup(queue: Queue, verdict: Verdict, context: Context): string {
  const { node, failure } = queue
  const step = adviseOnLookup(queue, verdict, context)
  if (!node || !failure) return step
  const reason = failure.statusCode
    ? untrusted(`HTTP ${failure.statusCode} ${failure.body ?? ''}`)
    : lowerFirst(describeFailure(failure))
  return `The lookup on ${nameNode(node)} failed: ${reason}. ${step}`
}

const nameQueues = (queues: Queue[]) => joinItems(queues.map(({ name }) => code(name)))
