import { expect, test } from 'vitest'
import { codeSpan, toLogLine, toPlainText, untrusted } from '../../src/report/text/markdown.ts'

test.each([
  ['a\r\n::error::b\u2028c', 'a ::error::b c'],
  ['##[error]a ##vso[task]b', '# #[error]a # #vso[task]b'],
  ['  ::error::a', ': :error::a'],
  ['\x1b[2Ja', ' [2Ja'],
  ['## a', '## a'],
])('%j is logged as %j', (text, line) => {
  expect(toLogLine(text)).toBe(line)
})

test.each([
  ['@team [a](b) :+1: **c**', '`@team [a](b) :+1: **c**`'],
  ['a`b', '`` a`b ``'],
  ['a `` b`c', '``` a `` b`c ```'],
  ['`', '`` ` ``'],
])('%j becomes the code span %j, and comes back unchanged', (text, span) => {
  expect(codeSpan(text)).toBe(span)
  expect(toPlainText(`**${span}** or ${span}. [Runbook](https://x/#y)`)).toBe(
    `${text} or ${text}. Runbook: https://x/#y`,
  )
})

test('a code span is one line, and never empty', () => {
  expect([codeSpan('a\nb'), codeSpan('\n')]).toEqual(['`a b`', '`""`'])
})

test('untrusted text is truncated, without leaving half a character', () => {
  expect(untrusted('x'.repeat(1_000))).toBe(`\`${'x'.repeat(99)}…\``)
  expect(untrusted('😀'.repeat(1_000)).isWellFormed()).toBe(true)
})
