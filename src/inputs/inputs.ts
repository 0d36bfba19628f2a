import type { Inputs } from '../model.ts'
import { splitList } from './list.ts'
import { parsePeers } from './peers.ts'
import { expectMatch, InputReader } from './reader.ts'

/** Reads the inputs of the gate. Throws an InputError if one is wrong. */
export function readInputs(reader = new InputReader()): Inputs {
  const inputs = {
    ...readClusterInputs(reader),
    queues: reader.readOptional('queues', '', parseQueues),
  }
  reader.throwProblems()
  return inputs
}

/** Reads the inputs that gate and canary share. Throws nothing, because the canary has others to read. */
export function readClusterInputs(reader: InputReader): Omit<Inputs, 'queues'> {
  const defaultPort = reader.readOptional('default-port', '9324', parsePort)
  return {
    peers: reader.read('peers', (text) => parsePeers(text, defaultPort)) ?? [],
    defaultPort,
    raft: reader.readOptional('raft-port', '', parseRaftPort),
    capability: reader.readOptional('capability', 'htfifo', parseWord),
    timeoutMs: reader.readOptional('timeout', '3s', parseTimeout),
    waitMs: reader.readOptional('wait', '0s', parseDuration),
  }
}

export const parseWord = (text: string): string => expectMatch(text, /^[\w.-]+$/, 'one word')

/** Reads the name of a partitioned queue. Like that of each FIFO queue, it ends in `.fifo`. */
export const parseQueue = (text: string): string =>
  expectMatch(text, /^[\w-]+\.fifo$/, 'the name of a FIFO queue, such as orders.fifo')

function parseQueues(text: string): string[] {
  if (!text) return []
  const queues = splitList(text, 'a queue').map(parseQueue)
  const twice = queues.find((name, index) => queues.indexOf(name) < index)
  if (twice) throw new Error(`found ${twice} twice, expected each queue once`)
  return queues
}

function parsePort(text: string, alternative = ''): number {
  const port = Number(text)
  if (Number.isInteger(port) && port > 0 && port < 65_536) return port
  throw new Error(`found "${text}", expected a port from 1 to 65535${alternative}`)
}

function parseRaftPort(text: string): Inputs['raft'] {
  if (!text) return { mode: 'best-effort', ports: [50_051] }
  if (text === 'none') return { mode: 'off', ports: [] }
  const ports = text.split(',').map((port) => parsePort(port, ', or none'))
  return { mode: 'strict', ports }
}

const TIME = 'a time such as 500ms, 3s or 10m'

function parseDuration(text: string): number {
  expectMatch(text, /^\d{1,6}(ms|s|m)$/, TIME)
  const unitMs = text.endsWith('ms') ? 1 : text.endsWith('s') ? 1_000 : 60_000
  return Math.min(Number.parseInt(text, 10) * unitMs, 2 ** 31 - 1) // No timer takes more.
}

/** A timeout of 0 would always be over. */
const parseTimeout = (text: string): number => parseDuration(expectMatch(text, /[1-9]/, TIME))
