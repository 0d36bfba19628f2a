import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { VERSION } from '../../src/model.ts'
import { inputsOf } from '../builders/inputs.ts'

test('every input is parsed', () => {
  const inputs = inputsOf({
    peers: 'kv1',
    'default-port': '80',
    'raft-port': '50051, 50061',
    queues: 'orders.fifo\nbills.fifo',
    timeout: '500ms',
    wait: '10m',
    capability: 'next',
    region: 'eu-west-1',
    'access-key-id': 'id',
    'secret-access-key': 'secret\n',
  })
  expect(inputs).toEqual({
    peers: [{ name: '', url: new URL('http://kv1'), isListed: true }],
    defaultPort: 80,
    raft: { mode: 'strict', ports: [50051, 50061] },
    queues: ['orders.fifo', 'bills.fifo'],
    timeoutMs: 500,
    waitMs: 600_000,
    capability: 'next',
    region: 'eu-west-1',
    credentials: { accessKeyId: 'id', secretAccessKey: 'secret' },
    warnings: [],
  })
})

test('an empty input means the default in action.yml', () => {
  const { peers: _, ...inputs } = parse(readFileSync('action.yml', 'utf8')).inputs
  const defaults = Object.entries(inputs).map(([name, input]) => [name, input.default])
  expect(inputsOf()).toEqual(inputsOf(Object.fromEntries(defaults)))
})

test('the version matches package.json', () => {
  expect(JSON.parse(readFileSync('package.json', 'utf8')).version).toBe(VERSION)
})

test('all invalid inputs are reported at once', () => {
  const nodes = { peers: 'kv1,n2=', 'default-port': '99999', 'raft-port': 'no' }
  const rest = {
    queues: 'orders',
    capability: 'a b',
    timeout: '0s',
    wait: 'long',
    'access-key-id': 'id',
  }
  expect(() => inputsOf({ ...nodes, ...rest })).toThrowErrorMatchingInlineSnapshot(`
    [Error: default-port: found "99999", expected a port from 1 to 65535
    peers: found "n2=" without an address. Is a variable unset?
    raft-port: found "no", expected a port from 1 to 65535, or none by itself
    capability: found "a b", expected a single word
    timeout: found "0s", expected at least 1ms
    wait: found "long", expected a duration such as 500ms, 3s or 1m30s
    queues: found "orders", expected the name of a FIFO queue, such as orders.fifo
    secret-access-key: empty, but access-key-id is set. Set both or neither. Is a secret unset?]
  `)
})

test.each([
  ['500ms', 500],
  ['1m30s', 90_000],
  ['1m 30s', 90_000],
  ['5m0s', 300_000],
  ['1.5s', 1_500],
  ['1.1s', 1_100],
  ['.5m', 30_000],
  ['1h', 3_600_000],
  ['5 s', 5_000],
  ['5S', 5_000],
  ['2000us', 2],
  ['2000µs', 2],
  ['0', 0],
  ['0s', 0],
  ['999999m', 2 ** 31 - 1],
])('wait: %s is %i ms', (wait, waitMs) => {
  expect(inputsOf({ wait }).waitMs).toBe(waitMs)
})

test.each([
  ['', 'best-effort', [50051]],
  ['[]', 'best-effort', [50051]],
  ['None', 'off', []],
  ['50051 50061', 'strict', [50051, 50061]],
  ['[50051, "50061"]', 'strict', [50051, 50061]],
  [['50051', '', '50061,50051'], 'strict', [50051, 50061]],
  [['50051', 'none'], 'off', []],
  [['none', '50061'], 'strict', [50061]],
  [['none', ''], 'best-effort', [50051]],
])('raft-port: %j is %s on %j', (value, mode, ports) => {
  expect(inputsOf({ 'raft-port': value }).raft).toEqual({ mode, ports })
})

const LONGEST_NAME = `${'q'.repeat(75)}.fifo`

test.each([
  ['[]', []],
  ['["a.fifo"]', ['a.fifo']],
  ['a.fifo; b-2.fifo\nc_3.fifo', ['a.fifo', 'b-2.fifo', 'c_3.fifo']],
  ['http://kv1:9324/000000000000/a.fifo, https://kv1/b.fifo/', ['a.fifo', 'b.fifo']],
  [LONGEST_NAME, [LONGEST_NAME]],
  [
    ['a.fifo', '', 'b.fifo,a.fifo'],
    ['a.fifo', 'b.fifo'],
  ],
])('queues: %j is %j', (value, queues) => {
  expect(inputsOf({ queues: value }).queues).toEqual(queues)
})

test('the limit is 1,000 queues', () => {
  const list = (length) => Array.from({ length }, (_, n) => `q${n}.fifo`).join()
  expect(inputsOf({ queues: list(1_000) }).queues).toHaveLength(1_000)
  expect(() => inputsOf({ queues: list(1_001) })).toThrow(
    'found 1,001 queues, but the limit is 1,000',
  )
})

test.each([
  ['default-port', '0', 'expected a port'],
  ['default-port', '65536', 'expected a port'],
  ['default-port', '80.5', 'expected a port'],
  ['raft-port', '50051,', 'empty item'],
  ['raft-port', 'none,1', 'none by itself'],
  ['timeout', '0', 'at least 1ms'],
  ['timeout', '0ms', 'at least 1ms'],
  ['timeout', 'in 5s', 'expected a duration'],
  ['wait', '300', 'Use 300s'],
  ['wait', '1m30', 'expected a duration'],
  ['wait', '-1s', 'expected a duration'],
  ['capability', '$(x)', 'a single word'],
  ['queues', 'orders', 'FIFO queue'],
  ['queues', 'http://kv1/a.fifo|http://kv1/b.fifo', 'FIFO queue'],
  ['queues', 'http://kv1/a.fifo/b.fifo', 'FIFO queue'],
  ['wait', 'http://me:secret@kv1', 'found "…@kv1"'],
  ['queues', 'a.fifo,,b.fifo', 'empty item'],
  ['queues', 'a.fifo http://kv1/a.fifo', 'twice'],
  ['queues', `q${LONGEST_NAME}`, 'at most 80'],
])('%s: %s is an error that says "%s"', (name, value, error) => {
  expect(() => inputsOf({ [name]: value })).toThrow(new RegExp(`^${name}: .*${error}`))
})

test.each([
  [{ 'secret-access-key': 'hunter2' }, /^access-key-id: empty/],
  [{ 'access-key-id': 'hunter2' }, /^secret-access-key: empty/],
  [
    { 'access-key-id': 'hunter2\nhunter2', 'secret-access-key': 'hunter2' },
    /^access-key-id: found whitespace/,
  ],
])('the credentials %j are an error that shows neither value', (values, error) => {
  expect(() => inputsOf(values)).toThrow(error)
  expect(() => inputsOf(values)).not.toThrow('hunter2')
})
