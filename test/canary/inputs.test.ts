import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { readCanaryInputs } from '../../src/canary/inputs.ts'
import { InputReader } from '../../src/inputs/reader.ts'

const read = (given: Record<string, string>) =>
  readCanaryInputs(new InputReader((name) => given[name] ?? ''))

const defaultsIn = (file: string): Record<string, string | undefined> => {
  const { inputs } = parse(readFileSync(file, 'utf8'))
  return Object.fromEntries(
    Object.entries<{ default?: string }>(inputs).map(([name, input]) => [name, input.default]),
  )
}

test('has every input of the gate but queues, with its default', () => {
  const { queues: _, ...shared } = defaultsIn('action.yml')
  expect(defaultsIn('canary/action.yml')).toMatchObject(shared)
})

test('an empty input means its default', () => {
  const { peers: _, ...defaults } = defaultsIn('canary/action.yml')
  const given = Object.entries(defaults).map(([name, value]) => [name, value ?? ''])
  expect(read({ peers: 'kv1' })).toEqual(read({ peers: 'kv1', ...Object.fromEntries(given) }))
})

test.each([
  ['queue', 'orders'],
  ['queue', 'my orders.fifo'],
  ['queue', 'orders.v2.fifo'],
  ['queue', 'orders.fifo-old'],
  ['partitions', '3'],
  ['partitions', '64'],
  ['partitions', '1'],
  ['partitions', '44'],
  ['region', 'eu west'],
])('says that %s cannot be "%s"', (name, value) => {
  expect(() => read({ peers: 'kv1', [name]: value })).toThrow(`${name}: found "${value}"`)
})
