import { expect, test } from 'vitest'
import { readWorkflow, runStep } from '../helpers/workflow.ts'

const { env, steps } = readWorkflow('examples/create-queues.yml')

/** Runs the last step with a stub for curl. Returns its exit code and the calls, as "node queue". */
function create(cases, QUEUES = env.QUEUES) {
  const stubs = `exec 3>&1
    sleep() { slept=1; }
    curl() {
      [[ $* =~ //(kv.).*QueueName....([^\\"]+)\\.fifo\\" ]]
      call="\${BASH_REMATCH[1]} \${BASH_REMATCH[2]}"
      echo "call $call" >&3
      case "$call \${slept:+later}" in ${cases} *) echo '{} HTTP 200' ;; esac
    }`
  const { exitCode, log } = runStep(steps.at(-1), {
    env: { QUEUES, URLS: 'http://kv1/ http://kv2/' },
    stubs,
  })
  return [exitCode, log.match(/(?<=^call ).*/gm)]
}

const BOTH_NODES = ['kv1 orders', 'kv2 orders']

test.each([
  ['the first node accepts', '', 0, ['kv1 orders', 'kv1 invoices']],
  [
    'a queue exists with other attributes',
    `*orders*) echo 'QueueNameExists HTTP 400' ;;`,
    0,
    ['kv1 orders', 'kv1 invoices'],
  ],
  [
    'only the leader accepts',
    `kv1*) echo 'HTTP 503' ;;`,
    0,
    [...BOTH_NODES, 'kv1 invoices', 'kv2 invoices'],
  ],
  ['a node has just died', 'kv1*) return 7 ;;', 0, [...BOTH_NODES, 'kv1 invoices', 'kv2 invoices']],
  [
    'a leader is being elected',
    `*' ') echo 'HTTP 503' ;;`,
    0,
    [...BOTH_NODES, 'kv1 orders', 'kv1 invoices'],
  ],
  ['no leader is ever elected', `*) echo 'HTTP 503' ;;`, 1, Array(20).fill(BOTH_NODES).flat()],
  ['the request is rejected', `*) echo 'InvalidAttributeValue HTTP 400' ;;`, 1, ['kv1 orders']],
])('if %s, creating the queues exits $2', (_, cases, exitCode, calls) => {
  expect(create(cases)).toEqual([exitCode, calls])
})

test.each([
  ['LF', '\n'],
  ['CRLF', '\r\n'],
  ['a comma', ','],
  ['a semicolon', ';'],
  ['a tab', '\t'],
  ['a non-breaking space', '\u00a0'],
])('queues that are separated by %s are all created', (_, separator) => {
  const queues = ['orders.fifo', 'EU_invoices-2.fifo'].join(separator)
  expect(create('', queues)).toEqual([0, ['kv1 orders', 'kv1 EU_invoices-2']])
})
