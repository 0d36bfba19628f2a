import { expect, test } from 'vitest'
import { parseList } from '../../src/inputs/list.ts'

function parse(text) {
  const warnings = []
  return { items: parseList(text.trim(), (warning) => warnings.push(warning)), warnings }
}

/** A value as typed, and as Windows saves it. */
const variantsOf = (text) => [text, `\uFEFF${text.replaceAll('\n', '\r\n')}\r\n`]

test.each([
  'a,b',
  'a, b',
  'a b',
  'a\tb',
  'a\u00a0b',
  'a\nb',
  'a\rb',
  'a,\nb',
  'a\n,b',
  'a;b',
  'a ; b',
  '"a", "b"',
  "'a' 'b'",
  '"a";"b"',
  '"a, b"',
  '["a","b"]',
  '[\n  "a",\n  "b"\n]',
  '["\\u0061", " b "]',
  '[a, b]',
  "['a', 'b']",
  '- a\n- b',
  '  - "a"\n  - \'b\'',
  '- a,\n- b',
  '- a - b',
])('%j is a and b', (text) => {
  for (const variant of variantsOf(text))
    expect(parse(variant)).toEqual({ items: ['a', 'b'], warnings: [] })
})

test.each([
  ['', []],
  ['[]', []],
  ['[ ]', []],
  ['[50051, 50061]', ['50051', '50061']],
  ['[::1]:9324', ['[::1]:9324']],
  ['[10.0.0.1:9324]', ['10.0.0.1:9324']],
  ['[::1], [fd00::2]', ['[::1]', '[fd00::2]']],
  ['["[::1]:9324"]', ['[::1]:9324']],
  ['[[::1]:9324, a]', ['[::1]:9324', 'a']],
  ['n1="a", "n2"="b"', ['n1=a', 'n2=b']],
  ['null', ['null']],
])('%j is %j', (text, items) => {
  expect(parse(text).items).toEqual(items)
})

test.each([
  ['a,,b', 'empty item between "a" and "b". Is a variable unset?'],
  ['a, ;b', 'empty item between "a" and "b"'],
  ['a,\n,b', 'empty item between "a" and "b"'],
  [',a', 'empty item before "a"'],
  [',', 'empty item in the list'],
  ['a,b,', /empty item after "b".*variable is unset.*trailing separator/],
  ['"a" "" "b"', 'empty item between "a" and "b"'],
  ['["a","","b"]', 'empty item between "a" and "b"'],
  ['[""]', 'empty item'],
  ['["a",]', 'empty item after "a"'],
  ['- a\n-\n- b', 'empty item between "a" and "b"'],
  ['- a\n- ', 'empty item after "a"'],
  ['- a - - b', 'empty item between "a" and "b"'],
  ['["a",null]', 'found null'],
  ['[null]', 'found null'],
  ['[a, null]', 'found null'],
  ['[{"host":"a"}]', 'found "{"host":"a"}" in the array'],
  ['["a", "b"', 'does not end with "]"'],
  ['kv01 - kv03', 'Ranges are not supported'],
  ['a # zone a', /comments do not work inside the value.*name=/],
  ['# zone a\na', 'comments do not work'],
  [
    'a,, http://me:se#cret@b',
    /^found an "@"\. URLs with a user name or password are not supported$/,
  ],
])('%j is an error: %s', (text, error) => {
  for (const variant of variantsOf(text)) expect(() => parse(variant)).toThrow(error)
})

test('each run of empty lines between items is one warning that names the place', () => {
  for (const variant of variantsOf('a\n\n \nb\nc\n\nd'))
    expect(parse(variant)).toEqual({
      items: ['a', 'b', 'c', 'd'],
      warnings: [
        expect.stringContaining('between "a" and "b"'),
        expect.stringContaining('between "c" and "d"'),
      ],
    })
})
