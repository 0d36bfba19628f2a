import type { Context } from '../../model.ts'
import { codeSpan } from './markdown.ts'

/** Writes an input the way the user would: `wait: 5m` in a workflow, `--wait 5m` in the CLI. */
export function input({ isCli }: Context, name: string, value?: string): string {
  if (name === 'peers' && isCli) return 'the node list'
  const label = isCli ? `--${name}` : name
  return codeSpan(value ? `${label}${isCli ? '' : ':'} ${value}` : label)
}

/** Names the machine that the gate runs on. */
export const runner = ({ isCli }: Context): string => (isCli ? 'this machine' : 'this runner')

/** The runbook's sections. Released versions link to them, so never rename one. */
export const RUNBOOK_SECTIONS = [
  'a-node-is-too-old',
  'a-node-is-down',
  'the-sqs-port-is-closed',
  'restart-or-upgrade-nodes',
  'a-raft-port-does-not-answer',
  'a-node-is-not-in-the-cluster',
  'elastickv-refuses-to-create-the-queue',
  'a-queue-is-not-partitioned',
  'a-queue-loses-or-repeats-messages',
] as const

/** The anchor of a runbook section. */
export type RunbookSection = (typeof RUNBOOK_SECTIONS)[number]

/** Links to a section of the runbook. */
export const runbook = ({ docsUrl }: Context, section: RunbookSection): string =>
  `[Runbook](${docsUrl}/RUNBOOK.md#${section})`

/** Links to the page on VPNs, tunnels and proxies. Released versions link to it, so never move it. */
export const networkGuide = ({ docsUrl }: Context): string =>
  `[Network access](${docsUrl}/docs/network.md)`
