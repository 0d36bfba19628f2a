import { beforeEach, expect, test } from 'vitest'
import { toGateResult } from '../src/output/result.ts'
import { hasMajority } from '../src/policy/queue-answers.ts'
import { HEALTH, scenarios } from './builders/scenarios.ts'
import { findNode, simulate, useSimulation } from './fakes/simulation.ts'
import { forAll } from './helpers/property.ts'

// The gate's rules, over random clusters. Each compares the gate's result with the simulated truth.

beforeEach(useSimulation)
const forAllRuns = forAll(scenarios, simulate)

/** Whether elastickv itself answers in a node's state. */
const answers = ({ state }) => HEALTH[state][0] === 200 && state !== 'otherService'
const advertises = (node, capability) =>
  answers(node) && HEALTH[node.state][1].includes(`"${capability}"`)
const lacks = (node, capability) => answers(node) && !advertises(node, capability)
const startsReady = (node, { capability }) =>
  advertises(node, capability) && !node.state.startsWith('unhealthy')
const failedRechecks = (node, { capability }) =>
  node.rechecks.filter((one) => lacks(one, capability))
const isReady = (node, inputs) =>
  startsReady(node, inputs) && failedRechecks(node, inputs).length === 0
const wasProbed = (node) => node?.probedNames.size > 0

/** The true state of each required node, in the last poll. */
const requiredNodes = ({ polls, verdict }) =>
  verdict.nodes.flatMap((node) => findNode(polls.at(-1), node) ?? [])

/** A node's state in the last poll in which it answered a probe. */
const lastAnswerOf = ({ name }, { polls }) =>
  polls.flat().findLast((node) => node.name === name && wasProbed(node) && answers(node))

/** The required nodes of a poll that were ready, in it or in the one before, and now lack the capability. */
const regressedNodes = ({ polls, inputs }, index) =>
  polls[index].filter((node, at) => {
    const before = polls[index - 1]?.[at]
    const wasReady = wasProbed(before) && isReady(before, inputs)
    const hasChanged = wasReady && node.isRequired && lacks(node, inputs.capability)
    return hasChanged || failedRechecks(node, inputs).length > 0
  })

/** The required nodes that lack `htfifo`, or did when they last answered. */
const oldNodes = (run) =>
  requiredNodes(run).filter((node) => {
    const last = lastAnswerOf(node, run)
    if (!last) return false
    const rechecks = failedRechecks(last, run.inputs)
    return (rechecks.length > 0 ? rechecks : [last]).some((one) => lacks(one, 'htfifo'))
  })

/** Whether listed nodes of both clusters have reported their members, under names that resolve. */
function hasSeenSeparateClusters({ scenario, polls }) {
  const reporters = polls.flat().filter(({ isListed, members }) => isListed && members.length > 0)
  const clusters = new Set(reporters.map(({ cluster }) => cluster))
  return scenario.memberHosts !== 'container' && clusters.size > 1
}

/** The queues that a required, ready node would have called partitioned in any of these polls. */
function findConfirmedQueues(polls, inputs) {
  const ready = polls.flat().filter((node) => node.isRequired && isReady(node, inputs))
  return inputs.queues.filter((_, n) => ready.some(({ lookups }) => lookups[n] === 'partitioned'))
}

const OFFERS_UPGRADE = /(?<!don't )upgrad(?!e can make the loss)/i

const isLossWarning = (item) => /#a-node-is-too-old/.test(item) && /lose messages|lost/.test(item)

test('a plain pass means that every listed node and every reported member is ready in that poll', () =>
  forAllRuns((run, given) => {
    given(run.verdict.outcome === 'passed')
    const nodes = run.polls.at(-1)
    const listed = nodes.filter(({ isListed }) => isListed)
    const hosts = listed.flatMap(({ members }) => members.map(({ host }) => host))
    const reported = nodes.filter(
      ({ name, address }) => hosts.includes(name) || hosts.includes(address),
    )
    const required = [...listed, ...reported, ...requiredNodes(run)]
    expect(required.filter((node) => !isReady(node, run.inputs))).toEqual([])
  }))

test('an old node behind a round-robin load balancer never gets a plain pass', () =>
  forAllRuns(({ scenario, polls, inputs, verdict }, given) => {
    const backends = polls.at(-1).flatMap((node) => (node.isListed ? node.backendStates : []))
    given(
      scenario.balancer === 'round-robin' &&
        backends.some((state) => lacks({ state }, inputs.capability)),
    )
    expect(verdict.outcome).not.toBe('passed')
  }))

test('only a listed node gets extra probes, and only in a last poll in which every node was ready', () =>
  forAllRuns((run, given) => {
    const rechecked = run.polls.flat().filter(({ rechecks }) => rechecks.length > 0)
    given(rechecked.length > 0)
    expect(rechecked).toEqual(run.polls.at(-1).filter(({ isListed }) => isListed))
    expect(rechecked.map(({ rechecks }) => rechecks.length)).toEqual(rechecked.map(() => 8))
    expect(requiredNodes(run).filter((node) => !startsReady(node, run.inputs))).toEqual([])
  }))

test('a pass that relies on `queues` has each confirmed in that poll, one cluster, and no node last seen not ready', () =>
  forAllRuns((run, given) => {
    given(run.verdict.outcome === 'passed-with-warning')
    const ready = requiredNodes(run).filter((node) => isReady(node, run.inputs))
    expect(run.inputs.queues).not.toEqual([])
    for (const queue of run.inputs.queues.keys()) {
      const states = ready.map(({ lookups }) => lookups[queue])
      expect(states.join()).toMatch(/partitioned|election/)
      expect(states.join()).not.toMatch(/missing|ordinary/)
    }
    expect(hasSeenSeparateClusters(run)).toBe(false)
    const lastAnswers = requiredNodes(run).flatMap((node) => lastAnswerOf(node, run) ?? [])
    expect(lastAnswers.filter((node) => !isReady(node, run.inputs))).toEqual([])
  }))

const EVERY_NODE = [...Array(7).keys()]

test.each([
  ['every node is down', { states: EVERY_NODE.map((n) => [n, 'refused']) }],
  [
    'a node is down and there is no leader',
    { states: [[0, 'refused']], lookups: EVERY_NODE.map((n) => [n, 0, 'noLeader']) },
  ],
])("an earlier poll's lookup never excuses a poll in which %s", (_, outage) =>
  forAllRuns(async ({ scenario, polls, inputs, verdict }, given) => {
    given(verdict.outcome === 'failed' && findConfirmedQueues(polls, inputs).length > 0)
    const last = { ...scenario.polls[0], ...outage }
    const run = await simulate({ ...scenario, polls: [...scenario.polls, last] })
    given(run.polls.length > polls.length)
    expect(run.verdict.outcome).not.toBe('passed-with-warning')
  }),
)

test('an unlisted member that is too old blocks for as long as the Raft ports stay quiet', () =>
  forAllRuns(async ({ scenario, polls: [nodes], inputs }, given) => {
    const isOld = (node) => node.isRequired && !node.isListed && lacks(node, inputs.capability)
    given(nodes.some(isOld))
    const [first] = scenario.polls
    const quiet = { ...first, closedRaftPorts: EVERY_NODE }
    const run = await simulate({ ...scenario, polls: [first, quiet, quiet, quiet] })
    expect(run.verdict.outcome).toBe('failed')
    expect(run.polls.map((poll) => poll.some(isOld))).toEqual([true, true, true, true])
  }))

test('with `raft-port` empty and member names that resolve, a healthy, fully listed cluster of two or more passes', () =>
  forAllRuns(async ({ scenario }, given) => {
    given(scenario.nodes.length > 1 && scenario.memberHosts !== 'container')
    const { verdict } = await simulate({
      ...scenario,
      nodes: scenario.nodes.map((node) => ({ ...node, isListed: true, isRebuilt: false })),
      secondClusterFrom: 7,
      raftPort: '',
      polls: [{ ...scenario.polls[0], states: [] }],
    })
    expect(verdict.outcome).toBe('passed')
  }))

test('a failed run first warns about message loss if a required node lacks htfifo, or did when it last answered', () =>
  forAllRuns((run, given) => {
    given(run.verdict.outcome === 'failed' && oldNodes(run).length > 0)
    expect(run.report.advice.filter(isLossWarning)).toEqual([run.report.advice[0]])
  }))

test('no other run warns about message loss', () =>
  forAllRuns((run, given) => {
    const hasSeenOldNode = run.polls
      .flat()
      .some(({ ownState }) => lacks({ state: ownState }, 'htfifo'))
    given(run.verdict.outcome !== 'failed' || !hasSeenOldNode)
    expect([...run.report.advice, ...run.report.warnings].filter(isLossWarning)).toEqual([])
  }))

test('a queue at risk is named in the first item, and then no item advises an upgrade', () =>
  forAllRuns((run, given) => {
    const atRisk = findConfirmedQueues(run.polls, run.inputs)
    given(run.verdict.outcome === 'failed' && oldNodes(run).length > 0 && atRisk.length > 0)
    expect(run.report.advice[0]).toSatisfy(isLossWarning)
    for (const name of atRisk) expect(run.report.advice[0]).toContain(name)
    expect(run.report.advice.join()).not.toMatch(OFFERS_UPGRADE)
  }))

test('no item advises an upgrade if a node is down or unhealthy, or may be split off or load-balanced', () =>
  forAllRuns((run, given) => {
    const isUp = (node) => answers(node) && !node.state.startsWith('unhealthy')
    const mayHaveSplit = hasSeenSeparateClusters(run) || /disagree/.test(run.report.headline)
    const hasRegressed = regressedNodes(run, run.polls.length - 1).length > 0
    given(!requiredNodes(run).every(isUp) || mayHaveSplit || hasRegressed)
    // The advice on an image under test says to read the runbook before upgrading.
    const advice = run.report.advice.filter((item) => !item.includes('testing an image'))
    expect(advice.join()).not.toMatch(OFFERS_UPGRADE)
  }))

test('the run ends in failure when an address is ready and then lacks the capability', () =>
  forAllRuns((run, given) => {
    const index = run.polls.findIndex((_, n) => regressedNodes(run, n).length > 0)
    given(index >= 0)
    expect([run.polls.length - 1, run.verdict.outcome]).toEqual([index, 'failed'])
    expect(run.report.advice.join()).toMatch(/rolled back.*load balancer/)
  }))

test('any other run fails only when `wait` is over, as when the node was down in between', () =>
  forAllRuns((run, given) => {
    const { polls, scenario, verdict } = run
    given(verdict.outcome === 'failed' && regressedNodes(run, polls.length - 1).length === 0)
    expect(polls).toHaveLength(scenario.polls.length)
  }))

test('every poll looks up every queue on every required node that is ready', () =>
  forAllRuns(({ polls, inputs }, given) => {
    given(inputs.queues.length > 0)
    const ready = polls.flat().filter((node) => node.isRequired && isReady(node, inputs))
    const isSkipped = ({ lookupCounts }) => inputs.queues.some((_, n) => lookupCounts[n] === 0)
    expect(ready.filter(isSkipped)).toEqual([])
  }))

test('a hotfix passes in the first poll if the queues exist and a minority is down, even during an election', () =>
  forAllRuns(async ({ scenario }, given) => {
    given(scenario.nodes.length > 2 && scenario.memberHosts !== 'container')
    const lookups = scenario.nodes.map((_, n) => [n, 0, 'election'])
    const poll = { ...scenario.polls[0], states: [[1, 'refused']], closedRaftPorts: [], lookups }
    const { verdict, polls } = await simulate({
      ...scenario,
      nodes: scenario.nodes.map((node) => ({ ...node, isListed: true, isRebuilt: false })),
      secondClusterFrom: 7,
      raftPort: '',
      balancer: 'none',
      queues: ['a.fifo', 'b.fifo'],
      polls: [poll, poll],
    })
    expect([verdict.outcome, polls.length]).toEqual(['passed-with-warning', 1])
  }))

test('a run that is canceled during a lookup fails, and names the queues that earlier polls found at risk', () =>
  forAllRuns((run, given) => {
    expect(run.interim.map(({ outcome }) => outcome)).toEqual(run.polls.map(() => 'failed'))
    const atRisk = findConfirmedQueues(run.polls.slice(0, -1), run.inputs)
    given(run.verdict.outcome === 'failed' && oldNodes(run).length > 0 && atRisk.length > 0)
    const shown = run.interim.at(-1).queues.filter(({ state }) => state === 'partitioned')
    expect(shown.map(({ name }) => name)).toEqual(expect.arrayContaining(atRisk))
  }))

/** The outcome, and every count in the headline, such as "2 of 3" and "1 down". */
const resultOf = ({ verdict, report }) => [
  verdict.outcome,
  ...(
    report.headline.replace(/`.*?`|\d+ more/g, '').match(/\b\d+ (of \d+|[a-z ]+)/gi) ?? []
  ).sort(),
]

test('reordering `peers` changes neither the outcome nor the counts', () =>
  forAllRuns(async (run, given) => {
    given(run.inputs.peers.length > 1)
    const { scenario } = run
    const keyOf = (peer) => scenario.shuffle[run.peers.indexOf(peer)]
    const shuffled = await simulate(scenario, (peers) =>
      peers.toSorted((a, b) => keyOf(a) - keyOf(b)),
    )
    expect(resultOf(shuffled)).toEqual(resultOf(run))
  }))

test('adding an alias changes neither the outcome nor the counts, nor whether a majority is up', () =>
  forAllRuns(async (run, given) => {
    const { scenario } = run
    given(run.polls[0].some(({ isListed, hasAlias }) => isListed && hasAlias))
    const plain = await simulate(scenario, (peers) =>
      peers.filter((peer) => !peer.startsWith('alias')),
    )
    expect(resultOf(run)).toEqual(resultOf(plain))
    expect(hasMajority(run.verdict)).toBe(hasMajority(plain.verdict))
  }))

test('the outcome, the headline, `all-advertise` and `--json` agree', () =>
  forAllRuns(({ report, inputs, verdict }) => {
    const { hasPassed, successOutput, toJson, outputs } = toGateResult(report, inputs, verdict)
    const json = JSON.parse(toJson())
    const areAllReady = JSON.parse(outputs.report).every(({ status }) => status === 'advertises')
    const title = report.headline.split(':')[0]
    expect([title, hasPassed, successOutput, areAllReady]).toEqual(
      {
        passed: ['Passed', true, 'all-advertise', true],
        'passed-with-warning': ['Passed with a warning', true, undefined, false],
        failed: ['Failed', false, undefined, false],
      }[verdict.outcome],
    )
    expect([json.outcome, json.message.split(':')[0]]).toEqual([verdict.outcome, title])
  }))
