import { type Credentials, HTFIFO, type Inputs, USUAL_SQS_PORT } from '../model.ts'
import { parseDuration, parseTimeout } from './duration.ts'
import { parsePeers } from './peers.ts'
import { DEFAULT_RAFT, parsePort, parseRaftPorts } from './ports.ts'
import { parseQueues } from './queue-names.ts'
import { expectMatch, type InputReader } from './reader.ts'

/** The inputs that have a default. A test keeps `action.yml` in sync. */
export const DEFAULTS = {
  timeout: '3s',
  wait: '0s',
  region: 'us-east-1',
  'default-port': USUAL_SQS_PORT,
  capability: HTFIFO,
}

/** Reads the gate's inputs. Throws one `InputError` for all that are invalid. */
export function readInputs(reader: InputReader): Inputs {
  const inputs = {
    ...readSharedInputs(reader),
    queues: reader.readAll('queues', [], parseQueues),
    credentials: readCredentials(reader),
  }
  reader.throwErrors()
  return inputs
}

/** Reads the inputs that the gate and the canary share, leaving any errors in the reader. */
export function readSharedInputs(reader: InputReader): Omit<Inputs, 'queues' | 'credentials'> {
  const read = <T>(name: keyof typeof DEFAULTS, parse: (text: string) => T) =>
    reader.read(name, DEFAULTS[name], parse)
  const defaultPort = read('default-port', parsePort)
  return {
    peers: reader.readAll('peers', [], (lists, warn) => parsePeers(lists, defaultPort, warn)),
    defaultPort,
    raft: reader.readAll('raft-port', DEFAULT_RAFT, parseRaftPorts),
    capability: read('capability', parseWord),
    timeoutMs: read('timeout', parseTimeout),
    waitMs: read('wait', parseDuration),
    region: read('region', parseWord),
    warnings: reader.warnings,
  }
}

const parseWord = (text: string): string => expectMatch(text, /^[\w.-]+$/, 'a single word')

/** No error here quotes a value: the two may have been swapped. */
function readCredentials(reader: InputReader): Credentials | undefined {
  const [id, secret] = ['access-key-id', 'secret-access-key']
  const accessKeyId = reader.read(id, '', String)
  const secretAccessKey = reader.read(secret, '', String)
  if (!accessKeyId && !secretAccessKey) return undefined

  const [missing, given] = accessKeyId ? [secret, id] : [id, secret]
  if (!accessKeyId || !secretAccessKey)
    reader.reject(
      missing,
      `empty, but ${reader.source.labelOf(given)} is set. Set both or neither. Is a secret unset?`,
    )
  else if (/[^!-~]/.test(accessKeyId))
    reader.reject(id, 'found whitespace or a non-ASCII character, expected an access key ID')
  return { accessKeyId, secretAccessKey }
}
