import { onTestFinished, vi } from 'vitest'
import { pollCluster } from '../../src/poll.ts'
import * as dns from '../../src/probe/dns.ts'
import { ProbeError } from '../../src/probe/errors.ts'
import * as raft from '../../src/probe/raft/query.ts'
import { describeVerdict } from '../../src/report/verdict-report.ts'
import { contextOf } from '../builders/inputs.ts'
import { HEALTH, LOOKUPS } from '../builders/scenarios.ts'
import { useVirtualClock } from '../helpers/virtual-clock.ts'

let clock = { now: 0 }
/** The nodes as they are in the current poll. */
let current = []

/** Until the test ends, the clock, DNS and the Raft ports are those of the simulation. */
export function useSimulation() {
  clock = useVirtualClock()
  const failure = { code: 'raft-unavailable', raftPort: 50_051, cause: { code: 'refused' } }
  const spies = [
    vi
      .spyOn(dns, 'resolveAddress')
      .mockImplementation(async (hostname) => findNode(current, { url: { hostname } })?.address),
    vi.spyOn(raft, 'queryMembers').mockImplementation(async ({ hostname }) => {
      const members = findNode(current, { url: { hostname } })?.members ?? []
      return members.length > 0 ? { members } : { members, failure }
    }),
  ]
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore()
  })
}

/**
 * Runs the gate's own loop against a scenario, one run at a time. Returns the verdict and report,
 * and the truth about the nodes in each poll that the gate made.
 */
export async function simulate(scenario, editPeers = (peers) => peers) {
  const { capability, queues, raftPort } = scenario
  const polls = []
  function startPoll() {
    current = describeNodes(scenario, scenario.polls[polls.length])
    polls.push(current)
  }
  startPoll()

  const peers = editPeers(listPeers(current))
  const context = contextOf({
    peers: peers.join(),
    capability,
    queues: queues.join(),
    'raft-port': raftPort,
    wait: '1h',
  })
  const { inputs } = context

  /** What the run would report if it were canceled during each poll's lookup. */
  const interim = []
  function onProbed(poll) {
    interim.push(poll)
    for (const node of poll.nodes)
      Object.assign(findNode(current, node) ?? {}, { isRequired: true })
    if (polls.length === scenario.polls.length) clock.now += inputs.waitMs
  }
  const verdict = await pollCluster(inputs, { connect }, { onProbed, onRetry: startPoll })
  const report = describeVerdict(verdict, context)
  return { scenario, peers, inputs, polls, interim, verdict, report }
}

/** The node that a probe of this URL reaches, if any. */
export const findNode = (nodes, { url }) =>
  nodes.find(({ name, address }) => [name, `alias-${name}`, address].includes(url.hostname))

/** The truth about each node during one poll. The run adds which requests reached it. */
function describeNodes(scenario, { states, closedRaftPorts, lookups, picks }) {
  const { balancer, secondClusterFrom, memberHosts, network, areRaftPortsOpen, raftPort } = scenario
  const nodes = scenario.nodes.map((node, n) => {
    const isThis = (index) => index % scenario.nodes.length === n
    const state = states.find(([index]) => isThis(index))?.[1] ?? 'ready'
    return {
      ...node,
      isListed: node.isListed || n === 0,
      cluster: n < secondClusterFrom ? 1 : 2,
      id: `n${n < secondClusterFrom ? n : n - secondClusterFrom}`,
      name: `kv${n}`,
      address: `${network}.${n + 1}`,
      container: `c${n}`,
      ownState: state,
      probedNames: new Set(),
      rechecks: [],
      isRaftPortOpen:
        areRaftPortsOpen &&
        raftPort !== 'none' &&
        !closedRaftPorts.some(isThis) &&
        !/frozen|noRoute/.test(state),
      lookupCounts: [0, 0],
      lookups: [0, 1].map(
        (queue) =>
          lookups.find(([index, other]) => isThis(index) && other === queue)?.[2] ?? 'partitioned',
      ),
    }
  })
  for (const [n, node] of nodes.entries()) {
    const cluster = nodes.filter(({ cluster }) => cluster === node.cluster)
    const backends = balancer === 'none' ? [node] : cluster
    const pick = (turn) => (balancer === 'random' ? picks[n + turn] : picks[n] + turn)
    node.backendStates = backends.map(({ ownState }) => ownState)
    node.stateAt = (turn) => node.backendStates[pick(turn) % backends.length]
    node.state = node.stateAt(0)

    const members = node.isRebuilt ? [node] : cluster
    node.members = node.isRaftPortOpen
      ? members.map((member) => ({ id: member.id, host: member[memberHosts] }))
      : []
  }
  return nodes
}

const listPeers = (nodes) =>
  nodes
    .filter(({ isListed }) => isListed)
    .flatMap((node) => [node[node.listedBy], ...(node.hasAlias ? [`alias-${node.name}`] : [])])

const connect = (target) => ({
  async send({ body }) {
    const node = findNode(current, target)
    if (!node) throw new ProbeError({ code: 'dns-error' })
    const answer = body ? lookUp(node, body) : probe(node, target.url.hostname)
    if (!Array.isArray(answer)) throw new ProbeError(answer)
    return { statusCode: answer[0], body: Buffer.from(answer[1]) }
  },
  close: () => undefined,
})

/** The first probe of each of a node's names gets its `state`. Any further one is a recheck. */
function probe(node, name) {
  const isFirst = !node.probedNames.has(name)
  node.probedNames.add(name)
  if (isFirst) return HEALTH[node.state]
  node.rechecks.push({ state: node.stateAt(node.rechecks.length + 1) })
  return HEALTH[node.rechecks.at(-1).state]
}

function lookUp(node, body) {
  const queue = body.includes('a.fifo') ? 0 : 1
  node.lookupCounts[queue]++
  const state = node.lookups[queue]
  if (state !== 'election') return LOOKUPS[state]
  // A node with an alias gets two lookups at once.
  return node.lookupCounts[queue] > 2 ? LOOKUPS.partitioned : LOOKUPS.noLeader
}
