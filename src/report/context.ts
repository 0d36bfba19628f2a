import type { Inputs, Invocation } from '../model.ts'
import { code } from './text.ts'

/** What messages need to know about the run. */
export interface Context {
  inputs: Inputs
  isCli: boolean
  runbookUrl: string
  /** The runner's `no_proxy` entries. */
  noProxy: string[]
}

/** Collects the context from the environment. */
export function readContext(inputs: Inputs, { isCli }: Invocation): Context {
  const { GITHUB_SERVER_URL, GITHUB_ACTION_REPOSITORY, no_proxy, NO_PROXY } = process.env
  const repository = GITHUB_ACTION_REPOSITORY
    ? `${GITHUB_SERVER_URL}/${GITHUB_ACTION_REPOSITORY}`
    : 'https://github.com/your-org/htfifo-gate'
  const noProxy = (no_proxy || NO_PROXY || '').split(',').filter(Boolean)
  return { inputs, isCli, runbookUrl: `${repository}/blob/v1/RUNBOOK.md`, noProxy }
}

/** Writes an input the way the user would: `wait: 5m` in a workflow, `--wait 5m` in the CLI. */
export function input({ isCli }: Context, name: string, value?: string): string {
  if (name === 'peers' && isCli) return 'the node list'
  const label = isCli ? `--${name}` : name
  return code(value ? `${label}${isCli ? '' : ':'} ${value}` : label)
}

/** The runbook's sections. Released versions link to them, so never rename one. */
export const RUNBOOK_SECTIONS = [
  'a-node-is-too-old',
  'a-node-is-down',
  'restart-or-upgrade-nodes',
  'a-node-is-not-in-the-cluster',
  'elastickv-refuses-to-create-the-queue',
  'a-queue-loses-or-repeats-messages',
] as const

/** The anchor of a runbook section. */
export type RunbookSection = (typeof RUNBOOK_SECTIONS)[number]

/** Links to a section of the runbook. */
export const runbook = ({ runbookUrl }: Context, section: RunbookSection): string =>
  `[Runbook](${runbookUrl}#${section})`
