import type { Inputs } from '../model.ts'
import {
  type Evaluation,
  type Failure,
  isReady,
  type NodeFailureCode,
  type RequiredNode,
} from '../model.ts'
import { kindOf } from '../policy/failures.ts'
import { endpointOf } from '../policy/identity.ts'
import { formatDuration } from '../probe/deadline.ts'
import { describeSetting, fill } from './format.ts'
import { MEMBERSHIP_MESSAGES, MESSAGES } from './messages.ts'
import { addressWithPort, nameEach } from './names.ts'
import { quote } from './text.ts'

type MembershipWarning = Omit<Failure, 'code'> & { code: keyof typeof MEMBERSHIP_MESSAGES }

/** Picks the message about unverified membership, if one applies. */
export function findWarning({
  nodes,
  discovery,
  clusterFailure,
}: Evaluation): MembershipWarning | undefined {
  const raftFailure = nodes[0]?.membership.failure
  if (clusterFailure) return { ...raftFailure, ...clusterFailure }
  const isUp =
    nodes.some(isReady) && nodes.every(({ failure }) => !failure || kindOf(failure) === 'outage')
  if (discovery !== 'unavailable' || !isUp) return undefined
  return {
    ...raftFailure,
    code: new Set(nodes.map(endpointOf)).size > 1 ? 'only-list' : 'only-runner',
  }
}

/** Says what was seen of a failure. Goes on after the address of a node, as in "refused the connection". */
export const describeFailure = (failure: Failure): string =>
  fill(MESSAGES[failure.code].seen, collectEvidence(failure))

/** Says in a sentence what is not certain about the cluster. */
export const describeWarning = (warning: MembershipWarning): string =>
  fill(MEMBERSHIP_MESSAGES[warning.code].seen, collectEvidence(warning))

const collectEvidence = ({ evidence = '', members, cause }: Omit<Failure, 'code'>) => ({
  evidence: quote(
    shorten(members?.map(({ id, host }) => `${id} at ${host}`).join(', ') ?? evidence),
  ),
  cause: cause ? describeFailure(cause) : '',
})

/** Says what is not certain about the cluster, and what to do first. */
export const explainWarning = (warning: MembershipWarning): string =>
  `${describeWarning(warning)} ${fill(MEMBERSHIP_MESSAGES[warning.code].first, {})}`

/** Groups the nodes by the code of their failure, in the order in which people should act. */
export function groupByCause(nodes: RequiredNode[]): [NodeFailureCode, RequiredNode[]][] {
  const groups = (Object.keys(MESSAGES) as NodeFailureCode[]).map(
    (code): [NodeFailureCode, RequiredNode[]] => [
      code,
      nodes.filter(({ failure }) => failure?.code === code),
    ],
  )
  return groups.filter(([, group]) => group.length > 0)
}

/** Explains each failure: which nodes have it, what was seen, and the first step. */
export function explainFailures(nodes: RequiredNode[], inputs: Inputs): string[] {
  return groupByCause(nodes).map(([cause, group]) => {
    // What was seen may differ from node to node, for example by an HTTP status.
    const nodesBySeen = new Map<string, RequiredNode[]>()
    for (const node of group) {
      const seen = node.failure ? describeFailure(node.failure) : ''
      nodesBySeen.set(seen, [...(nodesBySeen.get(seen) ?? []), node])
    }
    const sentences = [...nodesBySeen].map(([seen, nodes]) => `${nameEach(nodes)} ${seen}.`)
    return [...sentences, fill(MESSAGES[cause].first, collectFacts(group, inputs))].join(' ')
  })
}

/** What the first step for a group of nodes may mention: names, and lines to paste. */
function collectFacts(nodes: RequiredNode[], { timeoutMs }: Inputs): Record<string, string> {
  const hosts = nodes.map(({ url }) => url.hostname)
  const addresses = nodes.map(({ url }) => addressWithPort(url))
  // The line replaces the setting of the runner, so it has to contain that.
  const known = (process.env.no_proxy || process.env.NO_PROXY || '').split(',').filter(Boolean)
  return {
    hosts: [...new Set(hosts)].map(quote).join(', '),
    httpAddresses: quote(addresses.map((address) => `http://${address}`).join(', ')),
    httpsAddresses: quote(addresses.map((address) => `https://${address}`).join(', ')),
    noProxy: quote(`no_proxy: ${[...known, ...hosts].join()}`),
    // If port 9324 was asked, and failed, nobody is told to try it.
    usualSqsPort: nodes.some(({ url }) => url.port === '9324') ? '' : ', which is usually 9324',
    longerTimeout: describeSetting('timeout', formatDuration(3 * timeoutMs)),
  }
}

/** Cuts what is longer than a line or two, such as the members of a large cluster. */
const shorten = (text: string): string => (text.length > 200 ? `${text.slice(0, 199)}…` : text)
