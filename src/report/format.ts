import { isOnGitHub } from './log.ts'
import { quote } from './text.ts'

/** Replaces each word in braces by the fact of that name, and {raft-port: none} by how people write that setting here. */
export function fill(text: string, facts: Record<string, string>): string {
  return text.replace(/\{([\w-]+)(?:: (.+?))?\}/g, (_, name: string, value?: string) => {
    if (value) return describeSetting(name, value)
    const fact = name === 'runbook' ? findRunbook() : facts[name]
    if (fact === undefined) throw new Error(`There is no fact called ${name}.`)
    return fact
  })
}

/** Writes an input as in a workflow, or as an option of the command. */
export const describeSetting = (name: string, value: string): string =>
  quote(isOnGitHub() ? `${name}: ${value}` : `--${name} ${value}`)

/** Finds the newest runbook: on the server and in the repository that this action comes from, if the runner names them. */
function findRunbook(): string {
  const { GITHUB_SERVER_URL, GITHUB_ACTION_REPOSITORY } = process.env
  const repository = GITHUB_ACTION_REPOSITORY
    ? `${GITHUB_SERVER_URL}/${GITHUB_ACTION_REPOSITORY}`
    : 'https://github.com/your-org/htfifo-gate'
  return `${repository}/blob/v1/RUNBOOK.md`
}
