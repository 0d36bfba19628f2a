import { expect, test } from 'vitest'
import { toReportOutput } from '../../src/output/json.ts'
import { advise } from '../../src/report/advice-list.ts'
import { describeVerdict } from '../../src/report/verdict-report.ts'
import { contextOf } from '../builders/inputs.ts'
import {
  BAD_GATEWAY,
  DOWN,
  discovered,
  failing,
  listed,
  membersAt,
  OLD,
  TIMED_OUT,
  verdictAfter,
  verdictOf,
} from '../builders/nodes.ts'

const DROPPED = failing('timeout', 'connect-failed', { timeoutMs: 3_000 })
const HINT = 'A URL without a port means port 80'
const queues = [{ name: 'orders.fifo', state: 'partitioned' }]
const members = membersAt('10.0.0.1', '10.0.0.2')

const adviceOn = (nodes, values) => advise(verdictOf(nodes), contextOf(values))

test.each([
  ['refuses', [listed('http://kv1', DOWN), listed('kv2')]],
  ['drops packets', [listed('http://kv1', DROPPED), listed('kv2')]],
  ['refuses on every node', [listed('http://kv1', DOWN), listed('http://kv2', DOWN)]],
  ['drops packets on every node', [listed('http://kv1', DROPPED), listed('http://kv2', DROPPED)]],
  [
    'refuses beside an open Raft port',
    [listed('http://10.0.0.1', { ...DOWN, members }), listed('10.0.0.2')],
  ],
  [
    'refuses on a host that is no member',
    [listed('http://10.0.0.9', DOWN), listed('10.0.0.1', { members }), listed('10.0.0.2')],
  ],
  ['refuses on a labeled loopback address', [listed('http://127.0.0.1', { ...DOWN, name: 'kv1' })]],
  ['refuses while port 443 answers', [listed('http://kv1', DOWN), listed('https://kv2')]],
])('if port 80 %s, the only advice is about the missing port', (_, nodes) => {
  expect(adviceOn(nodes)).toEqual([expect.stringContaining(HINT)])
})

test.each([
  ['uses https', [listed('https://kv1', DOWN)]],
  ['has a path', [listed('http://proxy/kv1', DOWN)]],
  ['has another port', [listed('http://kv1:8080', DOWN)]],
  ['resets', [listed('http://kv1', failing('unreachable', 'reset'))]],
  ['connects and hangs', [listed('http://kv1', TIMED_OUT)]],
  ['was discovered', [listed('10.0.0.1', { members }), discovered('http://10.0.0.2', DOWN)]],
  ['has a ready neighbor on port 80', [listed('http://kv1', DOWN), listed('http://kv2')]],
  ['has one with a path', [listed('http://kv1', DOWN), listed('http://proxy/kv2')]],
  ['has one that answers 502', [listed('http://kv1', DOWN), listed('http://kv2', BAD_GATEWAY)]],
])('an address that %s keeps its usual advice', (_, nodes) => {
  const advice = adviceOn(nodes).join()
  expect(advice).toMatch(/#a-node-is-down/)
  expect(advice).not.toContain(HINT)
})

test.each([
  ['refuse', DOWN, /^\*\*`kv2:9324` and `kv3:9324` .*Every node refused/],
  ['drop packets', DROPPED, /^\*\*No connection to `kv2:9324` and `kv3:9324`\./],
])('if all nodes %s, those on other ports keep their advice', (_, changes, usual) => {
  const advice = adviceOn(['http://kv1', 'kv2', 'kv3'].map((peer) => listed(peer, changes)))
  expect(advice).toHaveLength(2)
  expect(advice).toContainEqual(expect.stringMatching(usual))
  expect(advice).toContainEqual(expect.stringContaining(`\`kv1:80\` is unreachable.** ${HINT}`))
})

test.each([
  ['', 'http://kv1:9324'],
  ['9400', 'http://kv1:9400'],
  ['80', 'http://kv1:9324'],
])('with `default-port: %s`, the one example is %s', (port, example) => {
  const nodes = [listed('http://kv1', DOWN), listed('http://kv2', DOWN)]
  const [advice] = adviceOn(nodes, { 'default-port': port })
  expect(advice.match(/http:[^`]*/g)).toEqual([example])
  expect(advice).toContain(`\`kv1:80\` and \`kv2:80\` are unreachable.** ${HINT}`)
})

test.each([
  ['unreachable', 'Connection refused', DOWN],
  ['timeout', 'No connection within 3s', DROPPED],
])('`queues` excuses a node whose status is %s, with the advice', (status, detail, changes) => {
  const verdict = verdictOf([listed('http://kv1', changes), listed('kv2')], { queues })
  expect(describeVerdict(verdict, contextOf())).toMatchObject({
    tone: 'warning',
    advice: [expect.stringContaining(HINT)],
  })
  expect(JSON.parse(toReportOutput(verdict))[0]).toMatchObject({ status, detail })
})

test('a node that was too old still blocks, with the warnings about message loss and reruns', () => {
  const polls = [OLD, DOWN].map((changes) => [listed('http://kv1', changes), listed('kv2')])
  expect(describeVerdict(verdictAfter(polls, { queues }), contextOf())).toMatchObject({
    tone: 'failure',
    advice: [expect.stringMatching(/getting lost/), expect.stringMatching(/Don't rerun/)],
  })
})

test('a split cluster still blocks, with its own advice', () => {
  const alone = listed('http://10.0.0.2', { ...DOWN, members: membersAt('n2@10.0.0.2') })
  const verdict = verdictOf([listed('10.0.0.1', { members }), alone], { queues })
  expect(describeVerdict(verdict, contextOf())).toMatchObject({
    tone: 'failure',
    advice: [expect.stringMatching(/may have split/)],
  })
})
