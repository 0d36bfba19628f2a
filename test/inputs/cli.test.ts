import { expect, test, vi } from 'vitest'
import { parseCommandLine } from '../../src/inputs/cli.ts'

/** The error in a command line, or an empty string. */
function errorIn(line) {
  try {
    parseCommandLine(line.split(' ')).readInputs()
    return ''
  } catch (error) {
    return error.message
  }
}

test.each(['-h kv01', 'kv01 -h', '--peers kv01 -h', '-h kv01 -p 9324'])(
  '`%s` is a usage error',
  (line) => {
    expect(errorIn(line)).toMatch(/^-h prints the help/)
  },
)

test.each([
  '--secret-access-key=hunter2',
  '--queues --secret-access-key hunter2/',
  '--secret-key=hunter2',
])('`%s` is an error that does not show the secret', (options) => {
  expect(errorIn(`kv01 ${options}`)).toMatch(/^(?!.*hunter2).*--secret/s)
})

test.for([
  ['20.18.0', 'rejected'],
  ['20.18.1', 'accepted'],
  ['21.7.3', 'rejected'],
  ['22.0.0', 'rejected'],
  ['22.1.0', 'accepted'],
])('Node.js %s is %s', ([node, result], { onTestFinished }) => {
  const versions = vi
    .spyOn(process, 'versions', 'get')
    .mockReturnValue({ ...process.versions, node })
  onTestFinished(() => versions.mockRestore())
  expect(errorIn('kv01')).toMatch(result === 'rejected' ? /needs Node\.js/ : /^$/)
})
