import { expect, test } from 'vitest'
import {
  DOWN,
  discovered,
  LACKS_NEXT,
  listed,
  membersAt,
  OLD,
  reporting,
  TIMED_OUT,
} from '../builders/nodes.ts'
import { summaryOf } from '../helpers/summary.ts'

const members = membersAt('kv01', 'kv02')
const many = (length, changesOf) =>
  Array.from({ length }, (_, n) => listed(`kv${n + 1}`, changesOf(n + 1)))
const queues = [{ name: 'orders.fifo', state: 'partitioned' }]

test('the summary of each kind of result matches its snapshot', async () => {
  const summaries = {
    'No Raft port answers': summaryOf([listed('kv01'), listed('kv02')]),
    'A single node on the loopback': summaryOf([listed('127.0.0.1')]),
    'A single node elsewhere': summaryOf([listed('kv01')]),
    'Container names': summaryOf(reporting(['c1'], [listed('kv01'), discovered('c1', DOWN)])),
    'No node answers': summaryOf([listed('kv01', DOWN), listed('kv02', TIMED_OUT)], {
      mode: 'off',
    }),
    'A node was rebuilt alone': summaryOf([
      listed('kv01', { members }),
      listed('kv02', { members: members.slice(1) }),
    ]),
    'An old node and an unprobed member': summaryOf(
      reporting(['kv01', 'kv01', 'kv02'], [listed('kv01'), listed('kv02', OLD)]),
    ),
    'Another capability': summaryOf([listed('kv01', LACKS_NEXT)], {
      values: { capability: 'next' },
    }),
    'Several outages, and the queues exist': summaryOf(
      many(5, (n) => ({ 4: DOWN, 5: TIMED_OUT })[n]),
      { queues },
    ),
    'Many nodes': summaryOf(many(12, (n) => (n === 12 ? DOWN : n > 5 ? OLD : {}))),
  }
  const page = Object.entries(summaries).map(([title, summary]) => `# ${title}\n\n${summary}`)
  await expect(page.join('\n')).toMatchFileSnapshot('../snapshots/summaries.md')
})

test('with 50 nodes, the failures and the advice are in the first 20 lines', () => {
  const lines = summaryOf(many(50, (n) => (n === 50 ? DOWN : n > 20 ? OLD : {}))).split('\n')
  expect(lines.slice(0, 20).join('\n')).toMatch(
    /^\| `kv21:9324` \| ❌ Too old.*^1\. .*too old.*^2\. .*kv50/ms,
  )
})

const unhealthyWith = (text) => ({
  health: { status: 'unhealthy', capabilities: [text], failure: { code: 'unhealthy', body: text } },
})

test.each(['`', '|', '\\|', '漢'])(
  '1,000 nodes that answer with a flood of %s stay under 1 MiB',
  (text) => {
    const nodes = many(1_000, (n) => ({
      name: `n${n}`.padEnd(300, 'x'),
      ...unhealthyWith(text.repeat(500)),
    }))
    expect(Buffer.byteLength(summaryOf(nodes))).toBeLessThan(1024 * 1024)
  },
)

test('text from the network stays in its code span and its cell', () => {
  const summary = summaryOf([listed('kv01', unhealthyWith('a|b\\|c\n`d` <img> @e'))])
  const span = '`` a\\|b\\ \\|c `d` <img> @e ``'
  expect(summary).toContain(
    `| ❌ Unhealthy | ${span} | 4 ms | Reported a status other than \`ok\`: ${span} |\n`,
  )
})
