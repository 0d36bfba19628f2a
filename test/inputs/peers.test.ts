import { expect, test } from 'vitest'
import { addressOf, parsePeers } from '../../src/inputs/peers.ts'
import { isBehindReverseProxy } from '../../src/model.ts'

const read = (list: string) =>
  Object.fromEntries(
    parsePeers(list, 9324).map(({ name, url }) => [name || addressOf(url), url.href]),
  )

test.each([
  ['kv1, kv2:80', { 'kv1:9324': 'http://kv1:9324/', kv2: 'http://kv2/' }],
  ['n1=kv1,n2=kv2:1', { n1: 'http://kv1:9324/', n2: 'http://kv2:1/' }],
  ['n1 = kv1 n2 = kv2', { n1: 'http://kv1:9324/', n2: 'http://kv2:9324/' }],
  [
    '10.0.0.1:1\n\n  10.0.0.2:1',
    { '10.0.0.1:1': 'http://10.0.0.1:1/', '10.0.0.2:1': 'http://10.0.0.2:1/' },
  ],
  ['n1=[fd00::1], n2=[fd00::2]:1', { n1: 'http://[fd00::1]:9324/', n2: 'http://[fd00::2]:1/' }],
  ['https://lb/kv1,https://lb/kv2/', { 'lb/kv1': 'https://lb/kv1/', 'lb/kv2': 'https://lb/kv2/' }],
  ['http://kv1:9324/sqs_health', { 'kv1:9324': 'http://kv1:9324/' }],
])('%j', (list, nodes) => {
  expect(read(list)).toEqual(nodes)
})

test.each(['A, B, C', 'n1=A n2=B n3=C', 'n1 = A n2 = B n3 = C', 'n1 = A\nn2 = B\nn3 = C'])(
  '%j is refused if a variable is not set',
  (list) => {
    expect(Object.keys(read(list))).toHaveLength(3)
    for (const variable of ['A', 'B', 'C'])
      expect(() => read(list.replace(variable, ''))).toThrow('found ')
  },
)

test.each([
  ['- kv1\n- kv2', 'found "-"'],
  ['10.0.0.010', 'found "10.0.0.010"'],
  ['kv1:99999', 'found "kv1:99999"'],
  ['ftp://kv1', 'found "ftp://kv1"'],
  ['kv1, http://me:se,cret@kv2', /^found an @, expected [^@]*$/],
  ['http:///kv1', 'found "http:///kv1"'],
  ['n1=kv1,n1=kv2', 'found n1 twice'],
  ['kv1,n2=kv1:9324', 'found http://kv1:9324/ twice'],
  ['kv1, , kv3', 'found nothing between kv1 and kv3'],
  ['kv1,', 'found nothing between kv1 and the end'],
  ['', 'found nothing, expected'],
])('%j is refused', (list, problem) => {
  expect(() => read(list)).toThrow(problem)
})

test.each([
  ['http://kv1:9324', false],
  ['https://kv1:9324', true],
  ['http://kv1:9324/n1', true],
])('%j may have a front: %s', (list, isFront) => {
  expect(parsePeers(list, 9324).map(isBehindReverseProxy)).toEqual([isFront])
})
