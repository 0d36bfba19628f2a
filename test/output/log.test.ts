import { afterEach, expect, test, vi } from 'vitest'
import { Log } from '../../src/output/log.ts'
import { createStream } from '../fakes/stream.ts'

afterEach(() => vi.unstubAllEnvs())

function capture(isTTY, env, write) {
  for (const [name, value] of Object.entries({ TERM: 'xterm', NO_COLOR: '', CI: '', ...env }))
    vi.stubEnv(name, value)
  const stream = createStream({ isTTY, columns: 8 })
  write(new Log(stream))
  return stream.text
}

test.each([
  [true, {}, '\x1b[31mFailed\x1b[39m\n'],
  [true, { NO_COLOR: '1' }, 'Failed\n'],
  [true, { TERM: 'dumb' }, 'Failed\n'],
  [false, {}, 'Failed\n'],
])('with isTTY %s and the environment %j, a failure is written as %j', (isTTY, env, text) => {
  expect(capture(isTTY, env, (log) => log.write('Failed', 'failure'))).toBe(text)
})

test.each([
  [true, '', '\r\x1b[KWaiting\r\x1b[Kchange\nWaiting\r\x1b[K'],
  [true, 'true', 'change\n'],
  [false, '', 'change\n'],
])(
  'with isTTY %s and CI=%s, the status line stays below other output and never wraps',
  (isTTY, CI, text) => {
    const write = (log) => {
      log.setStatusLine('Waiting, 5 s left')
      log.write('change')
      log.setStatusLine('')
    }
    expect(capture(isTTY, { CI }, write)).toBe(text)
  },
)

test('removing backticks cannot assemble a workflow command', () => {
  expect(capture(false, {}, (log) => log.write('`::error::a` #`#[error]b`'))).toBe(
    ': :error::a # #[error]b\n',
  )
})

test.each([
  [true, '1. ab cd\n   ef\n   - gh\n     ij\nhttps://x/long\na\n: :b::cd\n'],
  [false, '1. ab cd ef\n   - gh ij\nhttps://x/long a ::b::cd\n'],
])('with isTTY %s, paragraphs are wrapped only on a terminal', (isTTY, text) => {
  const write = (log) => log.write('1. ab cd ef\n   - gh ij\nhttps://x/long a ::b::cd')
  expect(capture(isTTY, {}, write)).toBe(text)
})
