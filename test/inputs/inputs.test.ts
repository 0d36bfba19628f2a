import { readFileSync } from 'node:fs'
import { afterEach, expect, test, vi } from 'vitest'
import { parse } from 'yaml'
import { readInputs } from '../../src/inputs/inputs.ts'
import { InputError } from '../../src/inputs/reader.ts'

afterEach(() => vi.unstubAllEnvs())

function read(inputs: Record<string, string>) {
  for (const [name, value] of Object.entries(inputs)) vi.stubEnv(`INPUT_${name}`, value)
  return readInputs()
}

test('inputs become what they mean', () => {
  const nodes = { PEERS: 'kv1', 'DEFAULT-PORT': '80', 'RAFT-PORT': '50051, 50061' }
  const rest = {
    QUEUES: 'orders.fifo\nbills.fifo',
    TIMEOUT: '500ms',
    WAIT: '10m',
    CAPABILITY: 'next',
  }
  expect(read({ ...nodes, ...rest })).toEqual({
    peers: [{ name: '', url: new URL('http://kv1'), isListed: true }],
    queues: ['orders.fifo', 'bills.fifo'],
    defaultPort: 80,
    raft: { mode: 'strict', ports: [50051, 50061] },
    timeoutMs: 500,
    waitMs: 600_000,
    capability: 'next',
  })
})

test('an empty input means its default', () => {
  const { inputs } = parse(readFileSync('action.yml', 'utf8'))
  const empty = read({ PEERS: 'kv1' })
  expect(empty).toMatchObject({ raft: { mode: 'best-effort', ports: [50051] }, queues: [] })
  for (const name in inputs) vi.stubEnv(`INPUT_${name.toUpperCase()}`, inputs[name].default)
  expect(read({ PEERS: 'kv1' })).toEqual(empty)
})

test('all that is wrong is told at once', () => {
  const nodes = { PEERS: 'kv1,n2=', 'DEFAULT-PORT': '99999', 'RAFT-PORT': 'no' }
  const rest = { QUEUES: 'orders', CAPABILITY: 'a b', TIMEOUT: '0s', WAIT: 'long' }
  expect(() => read({ ...nodes, ...rest })).toThrowErrorMatchingInlineSnapshot(`
    [Error: default-port: found "99999", expected a port from 1 to 65535
    peers: found "n2=", expected nodes such as kv01, kv01:9324, n1=kv01 or http://kv01:9324
    raft-port: found "no", expected a port from 1 to 65535, or none
    capability: found "a b", expected one word
    timeout: found "0s", expected a time such as 500ms, 3s or 10m
    wait: found "long", expected a time such as 500ms, 3s or 10m
    queues: found "orders", expected the name of a FIFO queue, such as orders.fifo]
  `)
})

test('with raft-port: none, nobody is asked for members', () => {
  const { raft } = read({ PEERS: 'kv1', 'RAFT-PORT': 'none' })
  expect(raft).toEqual({ mode: 'off', ports: [] })
})

test.each([
  ['DEFAULT-PORT', ['0', '65536', '80.5', 'http'], ['1', '65535']],
  ['RAFT-PORT', ['0', '50051,', 'none,1'], ['50051', '50051, 50061', 'none']],
  ['TIMEOUT', ['0ms', '5', '5sec', 'in 5s', '1h'], ['1ms', '5s', '2m']],
  ['WAIT', ['-1s', '1.5s'], ['0s', '999999m']],
  ['CAPABILITY', ['a b', '$(x)'], ['next', 'v2.1']],
  [
    'QUEUES',
    ['orders', 'a b.fifo', 'a.fifo,', ',a.fifo', 'a.fifo,,b.fifo', 'a.fifo a.fifo'],
    ['', 'a.fifo, b-2.fifo\nc_3.fifo'],
  ],
])('%s is not %j, but %j', (name, wrong, right) => {
  for (const text of wrong) expect(() => read({ PEERS: 'kv1', [name]: text })).toThrow(InputError)
  for (const text of right) read({ PEERS: 'kv1', [name]: text })
})
