import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { readCanaryInputs } from '../../src/canary/inputs.ts'
import { readerOf } from '../builders/inputs.ts'

const read = (values) => readCanaryInputs(readerOf({ ...values, peers: 'kv1' }))

function defaultsIn(file) {
  const { inputs } = parse(readFileSync(file, 'utf8'))
  return Object.fromEntries(Object.entries(inputs).map(([name, input]) => [name, input.default]))
}

test('the canary has every input of the gate except queues, with the same default', () => {
  const { queues: _, ...shared } = defaultsIn('action.yml')
  expect(defaultsIn('canary/action.yml')).toMatchObject(shared)
})

test('an empty input means the default in action.yml', () => {
  expect(read({})).toEqual(read(defaultsIn('canary/action.yml')))
})

test.each(['access-key-id', 'secret-access-key'])('%s alone is accepted, as released', (name) => {
  expect(read({ [name]: 'any' }).credentials).toBeUndefined()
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
])('%s: %s is an error', (name, value) => {
  expect(() => read({ [name]: value })).toThrow(`${name}: found "${value}"`)
})
