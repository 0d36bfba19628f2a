import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { compileFunction } from 'node:vm'
import { afterAll, expect, test } from 'vitest'
import { parse } from 'yaml'
import { type Change, drawHistory, env, git, type PullRequest } from '../builders/git-history.ts'

const examples = Object.fromEntries(
  readdirSync('examples').map((name) => [
    `.github/workflows/${name}`,
    readFileSync(`examples/${name}`, 'utf8'),
  ]),
)
/** Reads a check, perhaps after somebody has changed what its first function prints. */
function readCheck(name: string, command?: string): Workflow {
  const text = examples[`.github/workflows/${name}.yml`] ?? ''
  const replaced = text.replace(/(?<=^ {10}print_\w+\(\) )\{.*?\}$/ms, `{ ${command}; }`)
  return parse(command ? replaced : text)
}
const queueCheck = readCheck('check-queue-changes')
const listCheck = readCheck('check-queue-changes', 'cat queues.txt')
const imageCheck = readCheck('check-elastickv-image')
const imageCheckWith = (command: string) => readCheck('check-elastickv-image', command)
const tagCheck = imageCheckWith('. ./.env; echo elastickv:$TAG')

const queue = (partitions: number, visibility = 30) =>
  `orders.fifo:\n  PartitionCount: ${partitions}\n  VisibilityTimeout: ${visibility}\n`
const orders = (text: string | null) => ({ 'queues/orders.yml': text })
const line = (visibility: number) => `{ PartitionCount: 2, VisibilityTimeout: ${visibility} }\n`
const others = (text: string) => ({ 'queues/all.yml': text })
const image = (tag: string) => ({ 'deploy/node.yml': `image: ghcr.io/bootjp/elastickv:${tag}\n` })

const newQueue = { 'queues/invoices.yml': queue(8) }
const movedQueue = { ...orders(null), ...others(line(30) + queue(4)) }
const feature = { 'src/shop.ts': 'open()\n' }
const gate = { '.github/actions/htfifo-gate/dist/gate/index.js': 'queues with a `PartitionCount`' }

const base = { ...orders(queue(4)), ...others(line(30)), ...image('old') }
const noQueue = { base: image('old') }
const lineEnds = { base: { ...image('old'), '.gitattributes': '* text', 'run.sh': 'ls\r\n' } }
const tag = { base: { '.env': 'TAG=old' } }
const list = { base: { 'queues.txt': 'orders\n' } }

/** The colour of a check, and what the pull request does, in words and in commits. */
const rows: [string, Workflow, string, Change[], Partial<PullRequest>?][] = [
  ['red', queueCheck, 'adds a partitioned queue', [newQueue]],
  ['red', queueCheck, 'adds one and goes on with other commits', [newQueue, feature]],
  ['red', queueCheck, 'adds the first one, with its folder', [newQueue], noQueue],
  ['red', queueCheck, 'adds one like another', [{ 'queues/bills.yml': queue(4) }]],
  ['red', queueCheck, 'adds one in code', [{ 'src/queue.ts': 'create({ PartitionCount: 8 })' }]],
  ['red', queueCheck, 'adds one in Terraform', [{ 'queues.tf': 'partition_count = 4' }]],
  ['red', queueCheck, 'adds one in Helm', [{ 'values.yaml': 'partitionCount: 4' }]],
  ['red', queueCheck, 'adds one by a command', [{ 'new.sh': 'create --partition-count 8' }]],
  ['red', queueCheck, 'adds one over two lines', [{ 'a.json': '"PartitionCount",\n"4"' }]],
  ['red', queueCheck, 'adds one by a variable', [{ 'new.yml': `PartitionCount: \${COUNT}` }]],
  ['red', queueCheck, 'adds one to a binary', [{ '.gitattributes': '* binary', ...newQueue }]],
  ['red', queueCheck, 'adds one after a Latin-1 letter', [{ 'a.ini': 'caf\xe9 PartitionCount=2' }]],
  ['red', queueCheck, 'stands behind such a one in the queue', [feature], { ahead: newQueue }],
  ['red', queueCheck, 'changes the PartitionCount of one', [orders(queue(8))]],
  ['red', listCheck, 'adds one to a list', [{ 'queues.txt': 'bills\norders\n' }], list],
  ['red', listCheck, 'brings the list', [{ 'queues.txt': 'orders\n' }]],

  ['green', queueCheck, 'has nothing to do with queues', [feature]],
  ['green', queueCheck, 'upgrades the nodes', [image('new')]],
  ['green', queueCheck, 'is opened while there is no partitioned queue', [feature], noQueue],
  ['green', queueCheck, 'deletes one', [orders(null)]],
  ['green', queueCheck, 'aligns one anew', [orders(queue(4).replaceAll(' ', '    '))]],
  ['green', queueCheck, 'changes anything else about one', [orders(queue(4, 60))]],
  ['green', queueCheck, 'changes anything else on the same line', [others(line(60))]],
  ['green', queueCheck, 'gives one a new name', [orders(queue(4).replace('orders', 'bills'))]],
  ['green', queueCheck, 'moves one into another file', [movedQueue]],
  ['green', queueCheck, 'marks all files as binary', [{ '.gitattributes': '* binary' }]],
  ['green', queueCheck, 'writes about them in Markdown', [{ 'docs/queues.md': queue(8) }]],
  ['green', listCheck, 'sorts the list, and deletes one', [{ 'queues.txt': 'orders\n' }], list],
  ['green', queueCheck, 'brings the examples', [examples]],
  ['green', queueCheck, 'copies the gate', [gate]],
  ['green', queueCheck, 'goes into a branch that adds one', [feature], { base: newQueue }],

  ['red', imageCheck, 'brings an old image', [image('older'), feature]],
  ['red', imageCheck, 'puts the old image back', [image('old')], { base: image('new') }],
  ['red', imageCheck, 'brings the first image, an old one', [image('old')], { base: feature }],
  ['red', tagCheck, 'brings an old image by its tag', [{ '.env': 'TAG=older' }], tag],
  ['green', imageCheck, 'brings a new image', [image('new')]],
  ['green', imageCheck, 'leaves the old image as it is', [feature]],
  ['green', imageCheck, 'corrects line ends', [{ 'run.sh': 'ls\n' }], lineEnds],
  ['green', tagCheck, 'leaves the old tag as it is', [feature], tag],
]
const temporary = mkdtempSync(join(tmpdir(), 'examples-'))
afterAll(() => rmSync(temporary, { recursive: true }))

// One repository has the branches of all pull requests, with their number in front.
const repository = join(temporary, 'repository')
const histories = rows.map(([, , , commits, more], n) =>
  drawHistory(`${n}`, { base, commits, ...more }),
)
git(temporary, 'init --quiet --initial-branch=main repository')
git(repository, 'fast-import --quiet', histories.join('\n'))

for (const [n, [colour, check, title]] of rows.entries()) {
  test(`${colour}: ${title}`, () => {
    const pullRequest = { base_ref: `${n}/base` }
    const mergeQueue = { event: { merge_group: { base_ref: `refs/heads/${n}/base` } } }
    const colours = [
      play(check, `${n}/merge`, pullRequest),
      play(check, `${n}/merge`, mergeQueue),
      play(check, `${n}/squash`, mergeQueue),
      play(check, `${n}/rebase`, mergeQueue),
    ].map(({ colour }) => colour)
    expect(colours).toEqual([colour, colour, colour, colour])
  })
}

/** Plays the pull request of a row, perhaps with another check, or after other commands. */
function playRow(title: string, check: Workflow, setup = '') {
  const n = rows.findIndex((row) => row.includes(title))
  return play(check, `${n}/merge`, { base_ref: `${n}/base` }, repository, setup)
}

test('the check of queues shows what it has found', () => {
  const { log } = playRow('adds a partitioned queue', queueCheck)
  expect(log).toMatch(/^::notice::.* PartitionCount: 8\b/m)
})

test('the check of queues warns if it finds none, because somebody may have mistyped a name', () => {
  const { colour, log } = playRow('has nothing to do with queues', listCheck)
  expect(log).toMatch(/^::warning::.*print_queues/m)
  expect(colour).toBe('green')
})

test('the new image starts on the data of the present one, which was stopped', () => {
  const { log } = playRow('brings an old image', imageCheck)
  expect(log.match(/^docker .*/gm)).toEqual([
    expect.stringMatching(/^docker run .* --name present .* --volume data:\S+ \S+:old /),
    'docker stop present',
    expect.stringMatching(/^docker run .* --name new .* --volume data:\S+ \S+:older /),
  ])
})

test('a first image starts alone', () => {
  const check = imageCheckWith('cut -c8- deploy/node.yml || echo null')
  const { log } = playRow('brings the first image, an old one', check)
  expect(log).toMatch(/^docker run .* --name new .*:old .*\n$/)
})

test('a present image that does not start is left out, with a warning', () => {
  const { colour, log } = playRow('brings an old image', imageCheck, 'curl() { return 7; }')
  expect(log).toMatch(/^::warning::\S+:old /m)
  expect(log).toMatch(/^docker rm --force present\ndocker run .*:older /m)
  expect(colour).toBe('red')
})

test.each([
  'true',
  'echo null',
  'echo :',
  'echo elastickv:',
  'echo elastickv:\\$TAG',
  'cat missing.txt',
  'echo elastickv:; echo redis:7',
])('if the image is printed by "%s", the check says which line to correct', (command) => {
  const { colour, log } = playRow('brings an old image', imageCheckWith(command))
  expect(log).toMatch(/^::error::.*print_image/m)
  expect(colour).toBe('failed')
})

test.for([queueCheck, imageCheck])('a check fails if git checkout does', (check) => {
  const broken = 'git() { if [ $1 = checkout ]; then return 128; fi; command git "$@"; }'
  expect(playRow('brings an old image', check, broken).colour).toBe('failed')
})

test.for([queueCheck, imageCheck])('a check fails if the clone is too shallow', (check) => {
  const shallow = mkdtempSync(join(temporary, 'shallow-'))
  const branches = 'refs/remotes/origin/0/*'
  git(shallow, 'init --quiet --initial-branch=main')
  git(shallow, `fetch --quiet --depth=1 ../repository ${branches}:${branches}`)
  expect(play(check, '0/merge', { base_ref: '0/base' }, shallow).colour).toBe('failed')
})

test.for([
  { name: 'no-new-queues-on-old-nodes', check: queueCheck },
  { name: 'no-old-elastickv-image', check: imageCheck },
])('$name can be required', ({ name, check: { on, jobs } }) => {
  // A filter would block pull requests, and a job that is skipped would count as passed.
  const types = ['opened', 'synchronize', 'reopened', 'edited']
  expect(on).toEqual({ pull_request: { types }, merge_group: null })
  expect(jobs).toEqual({ [name]: expect.not.objectContaining({ if: expect.anything() }) })
  expect(jobs[name]?.steps[0]?.with).toHaveProperty('fetch-depth', 0)
})

test.for([
  { leader: 'kv03.internal', status: 0 },
  { leader: 'nobody', status: 1 },
])('if $leader can create queues, the workflow ends with $status', ({ leader, status }) => {
  const text = examples['.github/workflows/create-partitioned-queues.yml'] ?? ''
  const job = parse(text).jobs['create-partitioned-queues']
  const commands = `curl() { [[ "$*" = *//${leader}:9324* ]] && echo "$*"; }; sleep() { true; }`
  const run = spawnSync('bash', ['-eo', 'pipefail', '-c', `${commands}\n${job.steps.at(-1).run}`], {
    env: { ...env, ...job.env },
    encoding: 'utf8',
  })
  const names = run.stdout.match(/(?<="QueueName": ")[^"]+/g) ?? []
  expect(names.join(', ')).toBe(status === 0 ? job.env.QUEUES : '')
  expect(run.status).toBe(status)
})

interface Workflow {
  on: object
  jobs: Record<string, { steps: Step[] }>
}

interface Step {
  id?: string
  if?: string
  uses?: string
  with?: object
  run?: string
  shell?: string
  env?: Record<string, string>
}

/** Plays the steps of a check on a branch, while all nodes run an old image. */
function play(check: Workflow, branch: string, github: object, folder = repository, setup = '') {
  git(folder, `checkout --quiet --force --detach origin/${branch}`)
  const output = join(temporary, 'output')
  const outputs: Record<string, { outputs: object }> = {}
  const scope = { github, steps: outputs, failure: () => false }
  const evaluate = (text: string) =>
    text.replace(/\$\{\{(.*?)\}\}/g, (_, expression) =>
      compileFunction(`return (${expression}) ?? ''`, [], { contextExtensions: [scope] })(),
    )
  const [job] = Object.values(check.jobs)
  let log = ''
  for (const step of job?.steps ?? []) {
    if (step.if && ['', 'false'].includes(evaluate(step.if))) continue
    if (step.uses?.includes('/htfifo-gate@')) {
      // The gate asks the nodes, or the image that was started last.
      const [image] = log.match(/(?<=elastickv:)\w+(?= \/app.*\s*$)/) ?? []
      return { colour: image === 'new' ? 'green' : 'red', log }
    }
    if (!step.run) continue

    writeFileSync(output, '')
    const variables = Object.entries(step.env ?? {}).map(([name, text]) => [name, evaluate(text)])
    // GitHub sets pipefail only if the step asks for bash.
    const options = step.shell === 'bash' ? '-eo pipefail' : '-e'
    const commands = 'docker() { echo "docker $*"; }; curl() { true; }'
    const script = `set ${options}; ${commands}; ${setup}\n${step.run}`
    const { status, stdout } = spawnSync('bash', ['--noprofile', '--norc', '-c', script], {
      cwd: folder,
      env: { ...env, GITHUB_OUTPUT: output, ...Object.fromEntries(variables) },
      encoding: 'utf8',
    })
    log += stdout
    if (status !== 0) return { colour: 'failed', log }
    const pairs = readFileSync(output, 'utf8').matchAll(/^(\w+)=(.*)$/gm)
    outputs[step.id ?? ''] = {
      outputs: Object.fromEntries([...pairs].map(([, name, value]) => [name, value])),
    }
  }
  return { colour: /^::(notice|warning)::/m.test(log) ? 'green' : 'green without a reason', log }
}
