import { expect, test } from 'vitest'
import { quote, toLine, toTable } from '../../src/report/text.ts'

// Text from the network stays text.
test.each([
  ['a\r\n::error::b\u2028c', 'a ::error::b c'],
  ['##[error]a ##vso[task]b', '# #[error]a # #vso[task]b'],
  ['::error::a', ': :error::a'],
  ['## a', '## a'],
])('in the log, %j is %j', (text, line) => {
  expect(toLine(text)).toBe(line)
})

test.each([
  ['@team [a](b) :+1:', '`@team [a](b) :+1:`'],
  ['a`b', '`` a`b ``'],
  ['a``b`c', '``` a``b`c ```'],
  ['a\nb', '`a b`'],
  ['`\n`', '`` ` ` ``'],
])('in Markdown, %j is %j', (text, quoted) => {
  expect(quote(text)).toBe(quoted)
})

test('text leaves no cell of a table', () => {
  expect(toTable(['a', 'b'], [['c|d', '`e|f`']])).toBe(
    '| a | b |\n| --- | --- |\n| c\\|d | `e\\|f` |',
  )
})
