import { expect, test } from 'vitest'
import { advise } from '../../src/report/advice-list.ts'
import { contextOf } from '../builders/inputs.ts'
import {
  DOWN,
  failing,
  LACKS_NEXT,
  listed,
  membersAt,
  OLD,
  reporting,
  UNHEALTHY,
  verdictAfter,
} from '../builders/nodes.ts'

const AT_RISK = [{ name: 'orders.fifo', state: 'partitioned' }]
const ONLY_NEXT = { health: { status: 'advertises', capabilities: ['next'] } }
const WARNING = /lost now.*#a-node-is-too-old|#a-node-is-too-old.*lost now/s

const three = (second, third) => [listed('kv1'), listed('kv2', second), listed('kv3', third)]
const adviceAfter = (polls, queues) => advise(verdictAfter(polls, { queues }), contextOf())

const REBUILT = [
  listed('kv1', { members: membersAt('kv1', 'kv2') }),
  listed('kv2', { ...OLD, members: membersAt('n2@kv2') }),
]

test.each([
  ['is down in the last poll', [three(OLD), three(DOWN)], 'was too old when it last answered'],
  ['no longer resolves', [three(OLD), three(failing('unreachable', 'dns-error'))], 'was too old'],
  ['also fails the membership check', [REBUILT], 'is too old'],
  ['is also unhealthy', [three(failing('unhealthy', 'unhealthy'))], 'is too old'],
  ['is beside a node that lacks another capability', [three(OLD, LACKS_NEXT)], 'is too old'],
  ['has the other capability', [three(ONLY_NEXT, LACKS_NEXT)], 'lacks `htfifo`'],
])('a failed run first warns about a node without htfifo that %s', (_, polls, state) => {
  const [first, ...others] = adviceAfter(polls)
  expect(first).toContain(`**\`kv2:9324\` ${state}`)
  expect(first).toMatch(WARNING)
  expect(others.join()).not.toMatch(WARNING)

  const advice = adviceAfter(polls, AT_RISK)
  expect(advice[0]).toMatch(/kv2.*orders\.fifo.*lost now/)
  expect(advice.join()).not.toMatch(/(?<!don't )upgrad(?!e can make the loss)/i)
})

test.each([
  ['offered', 'the other nodes are ready', [three(OLD)]],
  ['offered', 'another node is too old for `capability`', [three(OLD, LACKS_NEXT)]],
  ['offered', 'a node lacks only another capability', [three(LACKS_NEXT)]],
  ['withheld', 'a node lacks another capability, and one is down', [three(LACKS_NEXT, DOWN)]],
  ['withheld', 'another node is down', [three(OLD, DOWN)]],
  ['withheld', 'another node is unhealthy', [three(OLD, UNHEALTHY)]],
  ['withheld', 'a name does not resolve', [three(OLD, failing('unreachable', 'dns-error'))]],
  ['withheld', 'the old node is down', [three(OLD), three(DOWN)]],
  ['withheld', 'the address may be a load balancer', [three({}, OLD), three(OLD, OLD)]],
  ['withheld', 'a member was not probed', [reporting(['kv1', 'kv1', 'kv2', 'kv3'], three(OLD))]],
  ['withheld', 'the cluster may have split', [REBUILT]],
  [
    'withheld',
    'there are separate clusters',
    [REBUILT.with(0, listed('kv1', { members: membersAt('kv1') }))],
  ],
])('the upgrade is %s if %s', (result, _, polls) => {
  const offer = /(?<!don't )upgrad(?!e can make the loss)/i
  const advice = adviceAfter(polls).join()
  expect(offer.test(advice), advice).toBe(result === 'offered')
  if (result === 'withheld') expect(advice).toMatch(/don't upgrade.* until the other problems/i)
})

test.each([
  ['lacks only another capability', [three(LACKS_NEXT)]],
  ['was upgraded, and is now down', [three(OLD), three({}, LACKS_NEXT), three(DOWN, LACKS_NEXT)]],
  ['lacks htfifo in a run that passes', [three(ONLY_NEXT, DOWN)]],
])('there is no warning about a node that %s', (_, polls) => {
  expect(adviceAfter(polls, AT_RISK).join()).not.toMatch(WARNING)
})

test('the advice on an old node that went down says each thing once', () => {
  expect(adviceAfter([three(OLD), three(DOWN)])).toEqual([
    expect.stringMatching(/^(?!.*down).*kv2.*was too old/s),
    expect.stringMatching(/^(?!.*too old).*kv2.*is now down.*Don't rerun while it is down/),
  ])
})
