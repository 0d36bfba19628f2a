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
])('a failed run warns about a node without htfifo that %s', (_, polls, state) => {
  expect(adviceAfter(polls).filter((item) => WARNING.test(item))).toEqual([
    expect.stringContaining(`**\`kv2:9324\` ${state}`),
  ])

  const advice = adviceAfter(polls, AT_RISK)
  expect(advice[0]).toMatch(/kv2.*orders\.fifo.*lost now/)
  expect(advice.join()).not.toMatch(/(?<!don't )upgrad(?!e can make the loss)/i)
})

test.each([
  ['an old node', REBUILT],
  [
    'a node that lacks another capability',
    [
      ...REBUILT.with(1, { ...REBUILT[1], health: listed('kv2').health }),
      listed('kv3', LACKS_NEXT),
    ],
  ],
])('no item advises upgrading %s while the cluster may have split', (_, nodes) => {
  const advice = adviceAfter([nodes]).join()
  expect(advice).toMatch(/may have split.*don't upgrade/is)
  expect(advice).not.toMatch(/(?<!don't )upgrad(?!e can make the loss)/i)
})

test.each([
  ['lacks only another capability', [three(LACKS_NEXT)]],
  ['was upgraded, and is now down', [three(OLD), three({}, LACKS_NEXT), three(DOWN, LACKS_NEXT)]],
  ['lacks htfifo in a run that passes', [three(ONLY_NEXT, DOWN)]],
])('there is no warning about a node that %s', (_, polls) => {
  expect(adviceAfter(polls, AT_RISK).join()).not.toMatch(WARNING)
})
