import { expect, test } from 'vitest'
import { formatAddress } from '../../src/model.ts'
import { inputsOf } from '../builders/inputs.ts'

const parse = (peers) =>
  Object.fromEntries(
    inputsOf({ peers }).peers.map(({ name, url }) => [name || formatAddress(url), url.href]),
  )

test.each([
  ['kv1, kv2:80', { 'kv1:9324': 'http://kv1:9324/', kv2: 'http://kv2/' }],
  ['n1=kv1,n2=kv2:1', { n1: 'http://kv1:9324/', n2: 'http://kv2:1/' }],
  ['n1 = kv1 n2 = kv2', { n1: 'http://kv1:9324/', n2: 'http://kv2:9324/' }],
  ['n1=[fd00::1], n2=[fd00::2]:1', { n1: 'http://[fd00::1]:9324/', n2: 'http://[fd00::2]:1/' }],
  ['https://lb/kv1,https://lb/kv2/', { 'lb/kv1': 'https://lb/kv1/', 'lb/kv2': 'https://lb/kv2/' }],
  ['http://kv1:9324/sqs_health', { 'kv1:9324': 'http://kv1:9324/' }],
  [
    'kv1:9400/sqs_health, kv2/sqs_health',
    { 'kv1:9400': 'http://kv1:9400/', 'kv2:9324': 'http://kv2:9324/' },
  ],
  [
    'kv1:50051=kv1:9324,[::1]:50051=[::1]:1',
    { 'kv1:50051': 'http://kv1:9324/', '[::1]:50051': 'http://[::1]:1/' },
  ],
])('%j is read as %j', (list, nodes) => {
  expect(parse(list)).toEqual(nodes)
})

test.each(['A, B, C', 'n1=A n2=B n3=C', 'n1 = A n2 = B n3 = C', 'n1 = A\nn2 = B\nn3 = C'])(
  '%j is rejected if any variable is unset',
  (list) => {
    expect(Object.keys(parse(list))).toHaveLength(3)
    for (const variable of ['A', 'B', 'C'])
      expect(() => parse(list.replace(variable, ''))).toThrow('found ')
  },
)

test.each([
  ['', 'found no nodes. Is a variable unset?'],
  ['[]', 'found no nodes'],
  [['kv1', ''], 'found no nodes'],
  ['n1=kv1, n2=', 'found "n2=" without an address. Is a variable unset?'],
  ['10.0.0.010', 'would be read as 10.0.0.8'],
  ['kv1 9324', 'would be read as 0.0.36.108'],
  ['10.0.0.0/24', 'found "10.0.0.0/24"'],
  ['kv1:99999', 'found "kv1:99999"'],
  ['ftp://kv1', 'found "ftp://kv1"'],
  ['http:///kv1', 'found "http:///kv1"'],
  ['kv1\u200b', 'found "kv1\\u{200b}"'],
  ['n1=kv1,n1=kv2', 'found "n1" twice'],
  ['kv1,n2=kv1:9324', 'found "http://kv1:9324/" twice'],
  [['kv1', 'kv1'], 'twice'],
])('%j is rejected: %s', (list, error) => {
  expect(() => parse(list)).toThrow(error)
})

test('the limit is 1,000 nodes', () => {
  const list = (length) => Array.from({ length }, (_, n) => `kv${n}`).join()
  expect(Object.keys(parse(list(1_000)))).toHaveLength(1_000)
  expect(() => parse(list(1_001))).toThrow('found 1,001 nodes, but the limit is 1,000')
})
