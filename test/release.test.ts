import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { git } from './builders/git-history.ts'
import { readWorkflow, runStep } from './helpers/workflow.ts'

const { steps } = readWorkflow('.github/workflows/release.yml')
const moveStep = steps.find(({ name }) => name?.startsWith('Move v1'))

const temporary = mkdtempSync(join(tmpdir(), 'release-'))
afterAll(() => rmSync(temporary, { recursive: true }))

/** Runs the step against a bare repository in which each tag, `v1` included, has its own commit. */
function release(tag, otherTags) {
  const origin = mkdtempSync(join(temporary, 'origin-'))
  const commits = ['v1', tag, ...otherTags].map(
    (name, time) =>
      `commit refs/tags/${name}\ncommitter Test <test@example.com> ${time} +0000\ndata 0`,
  )
  git(origin, 'init --quiet --bare')
  git(origin, 'fast-import --quiet', commits.join('\n'))
  const previous = git(origin, 'rev-parse v1')

  // Like actions/checkout, this fetches only the released tag.
  const cwd = mkdtempSync(join(temporary, 'checkout-'))
  git(cwd, 'init --quiet')
  git(cwd, `remote add origin ${origin}`)
  git(cwd, `fetch --quiet --no-tags --depth=1 origin tag ${tag}`)
  git(cwd, `checkout --quiet ${tag}`)

  const result = runStep(moveStep, { cwd, env: { GITHUB_REF_NAME: tag } })
  return {
    ...result,
    previous,
    released: git(origin, `rev-parse ${tag}`),
    v1: git(origin, 'rev-parse v1'),
  }
}

test.each([
  ['v1.3.0', ['v1.2.0', 'v1.3.0-dev']],
  ['v1.3.0', ['v1.2.0', 'v1.4.0-rc.1']],
  ['v1.3.0', ['v1.4', 'v1.3.0.1', 'v1.4.0-for-v2.0.0', 'v1.x/v1.4.0']],
  ['v1.10.0', ['v1.9.0']],
  ['v1.2.1', ['v1.2.0', 'v2.0.0', 'v10.0.0']],
])('releasing %s moves v1 when the other tags are %j', (tag, otherTags) => {
  const { exitCode, v1, released } = release(tag, otherTags)
  expect({ exitCode, v1 }).toEqual({ exitCode: 0, v1: released })
})

test('a patch for an older version leaves v1 alone, and names the newer release', () => {
  const { exitCode, log, v1, previous } = release('v1.2.1', ['v1.3.0'])
  expect({ exitCode, v1 }).toEqual({ exitCode: 0, v1: previous })
  expect(log).toMatch(/^::notice::v1 stays at v1\.3\.0,/)
})
