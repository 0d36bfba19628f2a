import type { Inputs } from '../model.ts'
import { parseList } from './list.ts'
import { InvalidValue, quote, type Warn } from './reader.ts'

/** What `raft-port` means when it is not set. */
export const DEFAULT_RAFT: Inputs['raft'] = { mode: 'best-effort', ports: [50_051] }

/** Parses a TCP port. */
export function parsePort(text: string, alternative = ''): number {
  const port = Number(text)
  if (Number.isInteger(port) && port > 0 && port < 65_536) return port
  throw new InvalidValue(`found ${quote(text)}, expected a port from 1 to 65535${alternative}`)
}

/** Parses and joins the values of `raft-port`. `none` discards the values before it, and applies only if it is last. */
export function parseRaftPorts(values: string[], warn: Warn): Inputs['raft'] {
  const lists = values.map((value) => parseList(value, warn))
  const isNone = (list: string[] = []) => /^none$/i.test(list.join())
  if (isNone(lists.at(-1))) return { mode: 'off', ports: [] }
  const items = lists.slice(lists.findLastIndex((list) => isNone(list)) + 1).flat()
  if (items.length === 0) return DEFAULT_RAFT
  const ports = items.map((item) => parsePort(item, ', or none by itself'))
  return { mode: 'strict', ports: [...new Set(ports)] }
}
