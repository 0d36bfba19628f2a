import { readSharedInputs } from '../inputs/inputs.ts'
import { parseQueueName } from '../inputs/queue-names.ts'
import { expectMatch, type InputReader } from '../inputs/reader.ts'
import type { CanaryInputs } from './model.ts'

/** Reads the canary's inputs. Throws one `InputError` for all that are invalid. */
export function readCanaryInputs(reader: InputReader): CanaryInputs {
  const accessKeyId = reader.read('access-key-id', '', String)
  const secretAccessKey = reader.read('secret-access-key', '', String)
  const inputs = {
    ...readSharedInputs(reader),
    queues: [], // The canary always creates a queue, so every node must be ready.
    queue: reader.read('queue', 'htfifo-canary.fifo', parseQueueName),
    partitions: reader.read('partitions', '4', parsePartitions),
    // Unlike the gate, the canary accepts one input without the other, and ignores it.
    credentials: accessKeyId && secretAccessKey ? { accessKeyId, secretAccessKey } : undefined,
  }
  reader.throwErrors()
  return inputs
}

const parsePartitions = (text: string): number =>
  Number(expectMatch(text, /^(2|4|8|16|32)$/, '2, 4, 8, 16 or 32'))
