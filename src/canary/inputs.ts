import { setSecret } from '@actions/core'
import { parseQueue, parseWord, readClusterInputs } from '../inputs/inputs.ts'
import { expectMatch, InputReader } from '../inputs/reader.ts'
import type { Inputs } from '../model.ts'

/** The inputs of the gate, and those of the canary's own queue. */
export interface CanaryInputs extends Inputs {
  queue: string
  partitions: number
  region: string
  accessKeyId: string
  secretAccessKey: string
}

/** Reads the inputs of the canary. Throws an error with a line for each that is wrong. */
export function readCanaryInputs(reader = new InputReader()): CanaryInputs {
  const inputs = {
    ...readClusterInputs(reader),
    queues: [], // The canary always creates a queue, so all nodes have to be ready.
    queue: reader.readOptional('queue', 'htfifo-canary.fifo', parseQueue),
    partitions: reader.readOptional('partitions', '4', parsePartitions),
    region: reader.readOptional('region', 'us-east-1', parseWord),
    accessKeyId: reader.readOptional('access-key-id', '', parseSecret),
    secretAccessKey: reader.readOptional('secret-access-key', '', parseSecret),
  }
  reader.throwProblems()
  return inputs
}

const parsePartitions = (text: string): number =>
  Number(expectMatch(text, /^(2|4|8|16|32)$/, '2, 4, 8, 16 or 32'))

function parseSecret(text: string): string {
  if (text) setSecret(text)
  // Nodes without a credentials file ignore the signature, but the SDK insists on signing.
  return text || 'none'
}
