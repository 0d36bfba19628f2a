import { execFileSync } from 'node:child_process'

/** A commit: the new content of each file, the commit ID of a submodule, or null to delete it. */
export type Change = Record<string, string | { submodule: string } | null>

export interface PullRequest {
  /** The base branch when the pull request is opened. */
  base: Change
  commits: Change[]
  /** The change ahead of it in the merge queue. */
  ahead?: Change
}

export const env = {
  PATH: process.env.PATH,
  // Isolate the tests from the developer's settings.
  LANG: 'C.UTF-8',
  GIT_CONFIG_GLOBAL: '/dev/null',
  GIT_CONFIG_SYSTEM: '/dev/null',
}

/** Runs git with the isolated environment, and returns its output. */
export function git(directory: string, command: string, input = '') {
  return execFileSync('git', command.split(' '), { cwd: directory, env, input, encoding: 'utf8' })
}

/**
 * Returns a fast-import stream for a pull request and the commits GitHub creates to test it, as
 * branches of origin: NAME/base, NAME/merge (the pull request, or a merge queue that merges),
 * NAME/squash and NAME/rebase (the other merge queue methods).
 */
export function buildHistory(name: string, { base, commits, ahead = {} }: PullRequest): string {
  const all = Object.assign({}, ...commits)
  return [
    commit(`${name}/base`, base),
    commit(`${name}/head`, {}, `${name}/base`),
    ...commits.map((change) => commit(`${name}/head`, change)),
    // Someone else adds a queue before the check starts. While it runs, they delete that queue and
    // upgrade the nodes.
    commit(`${name}/base`, { 'queues/others.yml': 'PartitionCount: 2\n' }),
    commit(`${name}/ahead`, ahead, `${name}/base`),
    commit(`${name}/merge`, all, `${name}/ahead`, `${name}/head`),
    commit(`${name}/squash`, all, `${name}/ahead`),
    commit(`${name}/rebase`, {}, `${name}/ahead`),
    ...commits.map((change) => commit(`${name}/rebase`, change)),
    commit(`${name}/base`, {
      'queues/others.yml': null,
      'deploy/node.yml': 'image: ghcr.io/bootjp/elastickv:new\n',
    }),
    // A tag with the same name as the base branch must not be mistaken for it.
    `reset refs/tags/origin/${name}/base\nfrom refs/remotes/origin/${name}/merge`,
  ].join('\n')
}

/** A commit for git fast-import. It extends its branch, or starts it from the given parents. */
function commit(branch: string, change: Change, ...parents: string[]) {
  const files = Object.entries(change).map(([path, content]) => {
    if (content === null) return `D ${path}`
    if (typeof content === 'object') return `M 160000 ${content.submodule} ${path}`
    return `M 100644 inline ${path}\ndata ${content.length}\n${content}`
  })
  return [
    `commit refs/remotes/origin/${branch}`,
    'committer Test <test@example.com> 0 +0000',
    'data 0',
    ...parents.map((parent, i) => `${i ? 'merge' : 'from'} refs/remotes/origin/${parent}`),
    ...files,
  ].join('\n')
}
