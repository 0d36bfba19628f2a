import { isIP } from 'node:net'
import { NO_HISTORY, recall, remember } from '../../src/policy/history.ts'
import { decide, evaluate } from '../../src/policy/verdict.ts'

/** The probe result of a listed node. Unless changed, it is ready and its Raft port refuses. */
export function listed(address, { members = [], ...changes } = {}) {
  const url = new URL(address.includes('//') ? address : `http://${address}`)
  if (!address.includes(':')) url.port = '9324'
  const failure = { code: 'raft-unavailable', raftPort: 50_051, cause: { code: 'refused' } }
  return {
    name: '',
    url,
    isListed: true,
    resolvedAddress: isIP(url.hostname) ? url.hostname : undefined,
    proxy: undefined,
    health: { status: 'advertises', capabilities: ['htfifo'] },
    membership: members.length > 0 ? { members } : { members, failure },
    latencyMs: 4,
    ...changes,
  }
}

/** The probe result of a node that only discovery found. */
export const discovered = (address, changes) => listed(address, { isListed: false, ...changes })

/** The changes that make a node fail its health probe. */
export const failing = (status, code, details = {}, capabilities = []) => ({
  health: { status, capabilities, failure: { code, ...details } },
})

export const DOWN = failing('unreachable', 'refused')
export const TIMED_OUT = failing('timeout', 'response-timeout', { timeoutMs: 3_000 })
export const OLD = failing('legacy', 'too-old', { capability: 'htfifo' })
export const NO_CAPABILITY = failing('missing-capability', 'too-old', { capability: 'htfifo' })
export const LACKS_NEXT = failing(
  'missing-capability',
  'missing-capability',
  { capability: 'next' },
  ['htfifo'],
)
export const UNHEALTHY = failing('unhealthy', 'unhealthy', { body: 'starting' }, ['htfifo'])
export const BAD_GATEWAY = failing('http-error', 'server-error', { statusCode: 502 })
export const OTHER_SERVICE = failing('malformed', 'invalid-body', { body: '<html>' })

/** Members n1, n2 and so on at these hosts. `n3@kv1` sets the ID explicitly. */
export const membersAt = (...hosts) =>
  hosts.map((text, index) => {
    const [host, id = `n${index + 1}`] = text.split('@').reverse()
    return { id, host }
  })

/** Has every listed node report the members at these hosts. */
export const reporting = (hosts, nodes) =>
  nodes.map((node) =>
    node.isListed ? { ...node, membership: { members: membersAt(...hosts) } } : node,
  )

/** The verdict of the last of several polls. */
export function verdictAfter(polls, { mode = 'best-effort', queues = [] } = {}) {
  let history = NO_HISTORY
  const evaluations = polls.map((results) => {
    const probed = results.map((result) => recall(history, result))
    const evaluation = evaluate(probed, mode)
    history = remember(history, probed, evaluation.nodes)
    return evaluation
  })
  return decide(evaluations.at(-1), queues)
}

/** The verdict of one poll. */
export const verdictOf = (results, options) => verdictAfter([results], options)
