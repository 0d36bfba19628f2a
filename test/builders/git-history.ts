import { execFileSync } from 'node:child_process'

/** What a commit changes: the new text of each file, or null if the file is deleted. */
export type Change = Record<string, string | null>

export interface PullRequest {
  /** What the base branch has when the pull request is opened. */
  base: Change
  commits: Change[]
  /** What stands before it in the merge queue. */
  ahead?: Change
}

export const env = {
  PATH: process.env.PATH,
  // The tests do not depend on the settings of whoever runs them.
  LANG: 'C.UTF-8',
  GIT_CONFIG_GLOBAL: '/dev/null',
  GIT_CONFIG_SYSTEM: '/dev/null',
}

/** Each letter of the input is one byte, so that a file can have any bytes. */
export function git(folder: string, command: string, input = '') {
  execFileSync('git', command.split(' '), { cwd: folder, env, input: Buffer.from(input, 'latin1') })
}

/**
 * Writes the history of a pull request, with the commits that GitHub makes to test it. They are
 * branches of origin: NAME/merge is for the pull request itself and for a merge queue that merges,
 * NAME/squash and NAME/rebase are for the other merge queues. NAME/base is the base branch.
 */
export function drawHistory(name: string, { base, commits, ahead = {} }: PullRequest): string {
  const all = Object.assign({}, ...commits)
  return [
    commit(`${name}/base`, base),
    commit(`${name}/head`, {}, `${name}/base`),
    ...commits.map((change) => commit(`${name}/head`, change)),
    // Others merge a queue before the pull request is tested. While it is tested, they delete that
    // queue and upgrade the nodes.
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
    // Somebody pushes a tag that is called like the base branch.
    `reset refs/tags/origin/${name}/base\nfrom refs/remotes/origin/${name}/merge`,
  ].join('\n')
}

/** A commit for git fast-import. It continues its branch, or begins it on top of the parents. */
function commit(branch: string, change: Change, ...parents: string[]) {
  const files = Object.entries(change).map(([path, text]) =>
    text === null ? `D ${path}` : `M 100644 inline ${path}\ndata ${text.length}\n${text}`,
  )
  return [
    `commit refs/remotes/origin/${branch}`,
    'committer Somebody <somebody@example.com> 0 +0000',
    'data 0',
    ...parents.map((parent, i) => `${i ? 'merge' : 'from'} refs/remotes/origin/${parent}`),
    ...files,
  ].join('\n')
}
