import { MAX_WAVES } from '../../src/model.ts'
import { NO_HISTORY, recall, remember } from '../../src/policy/history.ts'
import { planNextWave } from '../../src/policy/membership/discovery.ts'
import { addQueueStates, NO_LOOKUPS, recordLookup } from '../../src/policy/queue-history.ts'
import { decide, evaluate, isWorthRetrying } from '../../src/policy/verdict.ts'
import { parseHealth } from '../../src/probe/health.ts'
import { parseLookup } from '../../src/probe/queue-lookup.ts'
import { describeVerdict } from '../../src/report/verdict-report.ts'
import { contextOf } from '../builders/inputs.ts'
import { HEALTH, LOOKUPS } from '../builders/scenarios.ts'

/**
 * Plays a scenario through the gate's pure code, without a network or a clock. Returns the verdict
 * and report, and the truth about the nodes in each poll that the gate made.
 */
export function simulate(scenario, editPeers = (peers) => peers) {
  const { capability, queues, raftPort } = scenario
  const peers = editPeers(listPeers(describeNodes(scenario, scenario.polls[0])))
  const context = contextOf({
    peers: peers.join(),
    capability,
    queues: queues.join(),
    'raft-port': raftPort,
  })
  const { inputs } = context

  const polls = []
  let [history, lookups, verdict] = [NO_HISTORY, NO_LOOKUPS]
  for (const changes of scenario.polls) {
    const nodes = describeNodes(scenario, changes)
    polls.push(nodes)

    const probed = []
    for (let wave = inputs.peers, count = 0; count < MAX_WAVES; count++) {
      probed.push(...wave.map((target) => recall(history, probe(target, nodes, capability))))
      wave = planNextWave(probed, inputs)
    }
    const evaluation = evaluate(probed, inputs.raft.mode)
    history = remember(history, probed, evaluation.nodes)
    lookups = recordLookup(lookups, queues, lookUp(evaluation, nodes, queues))
    verdict = addQueueStates(decide(evaluation, lookups.latest), lookups)
    if (!isWorthRetrying(verdict)) break
  }
  const report = describeVerdict(verdict, context)
  // fast-check prints a counterexample with this method.
  return {
    scenario,
    peers,
    inputs,
    polls,
    verdict,
    report,
    toString: () => JSON.stringify(scenario),
  }
}

/** The node that a probe of this URL reaches, if any. */
export const findNode = (nodes, { url }) =>
  nodes.find(({ name, address }) => [name, `alias-${name}`, address].includes(url.hostname))

/** The truth about each node during one poll. */
function describeNodes(scenario, { states, closedRaftPorts, lookups }) {
  const { secondClusterFrom, memberHosts, network, areRaftPortsOpen, raftPort } = scenario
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
      state,
      isRaftPortOpen:
        areRaftPortsOpen &&
        raftPort !== 'none' &&
        !closedRaftPorts.some(isThis) &&
        !/frozen|noRoute/.test(state),
      lookups: [0, 1].map(
        (queue) =>
          lookups.find(([index, other]) => isThis(index) && other === queue)?.[2] ?? 'partitioned',
      ),
    }
  })
  for (const node of nodes) {
    const members = node.isRebuilt
      ? [node]
      : nodes.filter(({ cluster }) => cluster === node.cluster)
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

function probe(target, nodes, capability) {
  const node = findNode(nodes, target)
  const members = node?.members ?? []
  const failure = { code: 'raft-unavailable', raftPort: 50_051, cause: { code: 'refused' } }
  return {
    ...target,
    resolvedAddress: node?.address,
    health: parseHealth(toExchange(node ? HEALTH[node.state] : { code: 'dns-error' }), capability),
    membership: members.length > 0 ? { members } : { members, failure },
    latencyMs: 4,
  }
}

const lookUp = (evaluation, nodes, queues) =>
  evaluation.nodes
    .filter(({ health }) => health.status === 'advertises')
    .flatMap((node) =>
      queues.map((name, n) => ({
        name,
        node,
        ...parseLookup(toExchange(LOOKUPS[findNode(nodes, node).lookups[n]])),
      })),
    )

const toExchange = (answer) =>
  Array.isArray(answer)
    ? { response: { statusCode: answer[0], body: Buffer.from(answer[1]) } }
    : { failure: answer }
