import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { buildHistory, git } from '../builders/git-history.ts'
import { readWorkflow, runStep } from '../helpers/workflow.ts'

const workflow = readWorkflow('examples/required-check.yml')
const [checkout, detect, gate] = workflow.steps

const base = {
  'queues/staging/orders.yml': 'PartitionCount: 4',
  'queues/production/bills.yml': 'PartitionCount: 4',
  'infra/queues.tf': 'partitions = 1',
  'deploy/node.yml': 'image: elastickv:old',
}
const newQueue = { 'queues/invoices.yml': 'partitions: 8' }
const feature = { 'src/kafka.go': 'partitionCount := 3' }
const move = (to) => ({ 'queues/staging/orders.yml': null, [to]: 'PartitionCount: 4' })

const PULL_REQUESTS = [
  ['gated', 'adds a queue', [newQueue]],
  ['gated', 'adds a queue in an earlier commit', [newQueue, feature]],
  ['gated', 'raises a Terraform variable', [{ 'infra/queues.tf': 'partitions = 8' }]],
  ['gated', 'renames a queue', [move('queues/staging/sales.yml')]],
  ['gated', 'promotes a queue to production', [move('queues/production/orders.yml')]],
  ['gated', 'adds a queue marked as binary', [{ '.gitattributes': '* binary', ...newQueue }]],
  ['gated', 'is behind a new queue in the merge queue', [feature], { ahead: newQueue }],
  ['skipped', 'mentions partitions in unrelated code', [feature]],
  ['skipped', 'upgrades the nodes', [{ 'deploy/node.yml': 'image: elastickv:new' }]],
  [
    'error',
    'moves the definitions out of QUEUE_PATHS',
    [{ 'infra/queues.tf': null, 'infra/sqs.tf': 'partitions = 8' }],
  ],
]

const TOP = 'infra/queues.tf'
const NESTED = 'infra/modules/sqs/main.tf'
const NODES = 'infra/elastickv/main.tf'
const ALL_EXCLUDED = '::error::Fix QUEUE_PATHS in this workflow: its exclusions leave no'

// The result, QUEUE_PATHS, the file that the pull request changes or adds, and the committed files.
const PATTERNS = [
  ['gated', 'infra/**/*.tf', TOP, [TOP, NESTED]],
  ['gated', 'infra/**/*.tf', TOP, [TOP]],
  ['gated', '**/queues/**', 'queues/a.yml', ['queues/a.yml', 'apps/b/queues/b.yml']],
  ['gated', '**/queues/**', 'apps/b/queues/b.yml', ['queues/a.yml', 'apps/b/queues/b.yml']],
  ['gated', 'infra/**/*.tf **/queues/**/*.yml', 'queues/a.yml', [TOP, 'apps/b/queues/c/b.yml']],
  ['gated', 'queues/*.yml', 'queues/prod/b.yml', ['queues/a.yml']],
  ['gated', ':(glob)infra/**/*.tf', NESTED, [TOP, NESTED]],
  ['gated', 'infra :!infra/**/main.tf', 'infra/domain.tf', [TOP, NODES]],
  ['gated', 'infra/modules/sqs :!*.md', NESTED, [TOP, NESTED, NODES]],
  ['skipped', 'infra/**/*.tf', 'infra/notes.md', [TOP, NESTED]],
  ['skipped', 'infra :!infra/elastickv', NODES, [TOP, NESTED, NODES]],
  ['::error::Fix QUEUE_PATHS', 'infra/**/*.tf infro/**/*.tf', TOP, [TOP, NESTED]],
  [ALL_EXCLUDED, 'infra :! infra/elastickv', TOP, [TOP, NESTED, NODES]],
  [ALL_EXCLUDED, 'infra/modules :!infra', NESTED, [TOP, NESTED, NODES]],
]

const temporary = mkdtempSync(join(tmpdir(), 'examples-'))
afterAll(() => rmSync(temporary, { recursive: true }))
const repository = join(temporary, 'repository')
git(temporary, 'init --quiet --initial-branch=main repository')
const histories = [
  ...PULL_REQUESTS.map(([, , commits, options], n) =>
    buildHistory(`${n}`, { base, commits, ...options }),
  ),
  ...PATTERNS.map(([, , changed, committed], n) =>
    buildHistory(`pattern-${n}`, {
      base: Object.fromEntries(committed.map((file) => [file, 'old'])),
      commits: [{ [changed]: 'new' }],
    }),
  ),
  buildHistory('submodule', {
    base: {
      '.gitmodules': '[submodule "queues"]\npath = queues\nignore = all',
      queues: { submodule: '1'.repeat(40) },
    },
    commits: [{ queues: { submodule: '2'.repeat(40) } }],
  }),
]
git(repository, 'fast-import --quiet', histories.join('\n'))

/** Runs the detection step on a branch. Returns `gated`, `skipped` or the error annotation. */
function detectOn(branch, BASE, { cwd = repository, env } = {}) {
  git(cwd, `checkout --quiet --force --detach refs/remotes/origin/${branch}`)
  const GITHUB_OUTPUT = join(temporary, 'output')
  writeFileSync(GITHUB_OUTPUT, '')
  const { exitCode, log } = runStep(detect, {
    cwd,
    env: { ...workflow.env, BASE, GITHUB_OUTPUT, ...env },
  })
  if (exitCode !== 0) return log
  return readFileSync(GITHUB_OUTPUT, 'utf8') === 'changed=true\n' ? 'gated' : 'skipped'
}

for (const [n, [result, title]] of PULL_REQUESTS.entries())
  test(`for a pull request that ${title}, the result is "${result}"`, () => {
    const inMergeQueue = ['merge', 'squash', 'rebase'].map((method) =>
      detectOn(`${n}/${method}`, `refs/heads/${n}/base`),
    )
    for (const actual of [detectOn(`${n}/merge`, `${n}/base`), ...inMergeQueue])
      expect(actual).toContain(result)
  })

test.each([
  ['', /^::error::Fix QUEUE_PATHS/],
  ['queues typo', /^::error::Fix QUEUE_PATHS/],
  ['infra\nqueues\n', /^gated$/],
  ['queues\r\ninfra', /^gated$/],
  ['infra\r\nqueues\r\n:!queues/invoices.yml\r\n', /^skipped$/],
  ['queues/*.yml', /^gated$/],
])('with QUEUE_PATHS set to %j, the result matches %s', (QUEUE_PATHS, result) => {
  expect(detectOn('0/merge', '0/base', { env: { QUEUE_PATHS } })).toMatch(result)
})

for (const [n, [result, QUEUE_PATHS, changed, committed]] of PATTERNS.entries())
  test(`with ${QUEUE_PATHS} and the files ${committed}, the result for ${changed} is "${result}"`, () => {
    const env = { QUEUE_PATHS }
    expect(detectOn(`pattern-${n}/merge`, `pattern-${n}/base`, { env })).toContain(result)
  })

test('a change to a submodule with `ignore = all` is gated', () => {
  const env = { QUEUE_PATHS: 'queues' }
  expect(detectOn('submodule/merge', 'submodule/base', { env })).toBe('gated')
})

test('a shallow clone is an error that says what to fix', () => {
  const cwd = mkdtempSync(join(temporary, 'shallow-'))
  const branches = 'refs/remotes/origin/0/*'
  git(cwd, 'init --quiet --initial-branch=main')
  git(cwd, `fetch --quiet --depth=1 ../repository ${branches}:${branches}`)
  expect(detectOn('0/merge', '0/base', { cwd })).toMatch(/^::error::.*fetch-depth: 0/)
})

test('the gate runs whenever the detection step says so', () => {
  expect(checkout.with['fetch-depth']).toBe(0)
  expect(gate.if).toBe(`steps.${detect.id}.outputs.changed`)
})

test.each([
  ['required-check', 'no-new-queues-on-old-nodes'],
  ['image-check', 'no-old-elastickv-image'],
])('%s always runs, so %s can be a required check', (file, name) => {
  const { on, jobs } = readWorkflow(`examples/${file}.yml`)
  expect(Object.keys(on)).toEqual(['pull_request', 'merge_group'])
  expect(JSON.stringify(on)).not.toMatch(/paths|branches/)
  expect(jobs).toEqual({ [name]: expect.not.objectContaining({ if: expect.anything() }) })
})
