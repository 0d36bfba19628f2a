import type { Queue, QueueState } from '../model.ts'
import { fill } from './format.ts'
import { quote } from './text.ts'

/** Says why silent nodes do not fail the step, or why they still do although the input `queues` is set. */
export function explainQueues(queues: Queue[]): string {
  const namesOf = (wanted: QueueState) =>
    queues
      .filter(({ state }) => state === wanted)
      .map(({ name }) => quote(name))
      .join(', ')

  const problems = (Object.keys(PROBLEMS) as (keyof typeof PROBLEMS)[])
    .filter((state) => namesOf(state))
    .map((state) => fill(PROBLEMS[state], { queues: namesOf(state) }))
  return problems.length > 0
    ? problems.join(' ')
    : `This step passes, because the cluster already has ${namesOf('partitioned')}. If the release creates any other partitioned queue, add it to \`queues\`: it must not be created before all nodes are ready.`
}

const PROBLEMS = {
  missing:
    'A node that does not answer fails this step, because the cluster does not have {queues} yet. Do not create that before all nodes are ready. If it should be there, check how the name is spelled.',
  'not partitioned':
    'A node that does not answer fails this step, because {queues} has no `PartitionCount`.',
  forbidden:
    'A node that does not answer fails this step, because elastickv asks for an access key, so this check cannot see whether {queues} is there. If the release creates no partitioned queue, you can take this step out of it.',
  unknown:
    'A node that does not answer fails this step, because no node could say whether the cluster has {queues}. Perhaps they are just choosing a new leader.',
}
