import { expect, test } from 'vitest'
import { toGateResult } from '../src/output/result.ts'
import { hasMajority } from '../src/policy/queue-answers.ts'
import { isWorthRetrying } from '../src/policy/verdict.ts'
import { HEALTH, scenarios } from './builders/scenarios.ts'
import { findNode, simulate } from './fakes/simulation.ts'
import { forAll } from './helpers/property.ts'

// The gate's rules, over random clusters. Each compares the gate's result with the simulated truth.

const forAllRuns = forAll(scenarios.map((scenario) => simulate(scenario)))

/** Whether elastickv itself answers in a node's state. */
const answers = ({ state }) => HEALTH[state][0] === 200 && state !== 'otherService'
const advertises = (node, capability) =>
  answers(node) && HEALTH[node.state][1].includes(`"${capability}"`)
const isReady = (node, { capability }) =>
  advertises(node, capability) && !node.state.startsWith('unhealthy')

/** The true state of each required node, in the last poll. */
const requiredNodes = ({ polls, verdict }) =>
  verdict.nodes.flatMap((node) => findNode(polls.at(-1), node) ?? [])

/** A node's states in the polls that must have probed it, oldest first. */
const statesOf = ({ name, isListed }, { polls }) =>
  (isListed ? polls : polls.slice(-1)).map((nodes) => nodes.find((node) => node.name === name))

const lastAnswerOf = (node, run) => statesOf(node, run).findLast(answers)

/** The required nodes that lack `htfifo`, or did when they last answered. */
const oldNodes = (run) =>
  requiredNodes(run).filter((node) => {
    const last = lastAnswerOf(node, run)
    return last && !advertises(last, 'htfifo')
  })

/** Whether listed nodes of both clusters have reported their members, under names that resolve. */
function hasSeenSeparateClusters({ scenario, polls }) {
  const reporters = polls.flat().filter(({ isListed, members }) => isListed && members.length > 0)
  const clusters = new Set(reporters.map(({ cluster }) => cluster))
  return scenario.memberHosts !== 'container' && clusters.size > 1
}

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

test('a pass that relies on `queues` has each confirmed in that poll, one cluster, and no node last seen not ready', () =>
  forAllRuns((run, given) => {
    given(run.verdict.outcome === 'passed-with-warning')
    const ready = requiredNodes(run).filter((node) => isReady(node, run.inputs))
    expect(run.inputs.queues).not.toEqual([])
    for (const queue of run.inputs.queues.keys()) {
      const states = ready.map(({ lookups }) => lookups[queue])
      expect(states).toContain('partitioned')
      expect(states.join()).not.toMatch(/missing|ordinary/)
    }
    expect(hasSeenSeparateClusters(run)).toBe(false)
    const lastAnswers = requiredNodes(run).flatMap((node) => lastAnswerOf(node, run) ?? [])
    expect(lastAnswers.filter((node) => !isReady(node, run.inputs))).toEqual([])
  }))

test('with `raft-port` empty and member names that resolve, a healthy, fully listed cluster of two or more passes', () =>
  forAllRuns(({ scenario }, given) => {
    given(scenario.nodes.length > 1 && scenario.memberHosts !== 'container')
    const { verdict } = simulate({
      ...scenario,
      nodes: scenario.nodes.map((node) => ({ ...node, isListed: true, isRebuilt: false })),
      secondClusterFrom: 7,
      raftPort: '',
      polls: [{ ...scenario.polls[0], states: [] }],
    })
    expect(verdict.outcome).toBe('passed')
  }))

test('a failed run warns about message loss if a required node lacks htfifo, or did when it last answered', () =>
  forAllRuns((run, given) => {
    given(run.verdict.outcome === 'failed' && oldNodes(run).length > 0)
    expect(run.report.advice.filter(isLossWarning)).toHaveLength(1)
  }))

test('no other run warns about message loss', () =>
  forAllRuns((run, given) => {
    const hasSeenOldNode = run.polls
      .flat()
      .some((node) => answers(node) && !advertises(node, 'htfifo'))
    given(run.verdict.outcome !== 'failed' || !hasSeenOldNode)
    expect([...run.report.advice, ...run.report.warnings].filter(isLossWarning)).toEqual([])
  }))

test('a queue at risk is named in the first item, and then no item advises an upgrade', () =>
  forAllRuns((run, given) => {
    const confirmers = (queue) =>
      run.polls
        .flat()
        .filter(
          (node) =>
            node.isListed && isReady(node, run.inputs) && node.lookups[queue] === 'partitioned',
        )
    const atRisk = run.inputs.queues.filter((_, queue) => confirmers(queue).length > 0)
    given(run.verdict.outcome === 'failed' && oldNodes(run).length > 0 && atRisk.length > 0)
    expect(run.report.advice[0]).toSatisfy(isLossWarning)
    for (const name of atRisk) expect(run.report.advice[0]).toContain(name)
    expect(run.report.advice.join()).not.toMatch(/(?<!don't )upgrad(?!e can make the loss)/i)
  }))

test('no item advises an upgrade while the cluster may have split', () =>
  forAllRuns((run, given) => {
    given(hasSeenSeparateClusters(run) || /disagree/.test(run.report.headline))
    expect(run.report.advice.join()).not.toMatch(/(?<!don't )upgrad(?!e can make the loss)/i)
  }))

test('the wait ends in failure when an address is ready in one poll and lacks the capability in the next', () =>
  forAllRuns((run, given) => {
    const { polls, inputs, verdict, report } = run
    const hasRegressed = (node, before) =>
      node.isListed &&
      isReady(before, inputs) &&
      answers(node) &&
      !advertises(node, inputs.capability)
    const index = polls.findIndex((nodes, n) =>
      nodes.some((node, at) => n > 0 && hasRegressed(node, polls[n - 1][at])),
    )
    given(index >= 0)
    expect([polls.length - 1, verdict.outcome, isWorthRetrying(verdict)]).toEqual([
      index,
      'failed',
      false,
    ])
    expect(report.advice.join()).toMatch(/rolled back.*load balancer/)
  }))

test('the wait goes on if no node has just lost the capability, as when it was down in between', () =>
  forAllRuns(({ polls, inputs, verdict }, given) => {
    const hasRegressed = (node, at) =>
      polls.length > 1 &&
      isReady(polls.at(-2)[at], inputs) &&
      answers(node) &&
      !advertises(node, inputs.capability)
    given(verdict.outcome === 'failed' && !polls.at(-1).some(hasRegressed))
    expect(isWorthRetrying(verdict)).toBe(true)
  }))

/** The outcome, and every count in the headline, such as "2 of 3" and "1 down". */
const resultOf = ({ verdict, report }) => [
  verdict.outcome,
  ...(
    report.headline.replace(/`.*?`|\d+ more/g, '').match(/\b\d+ (of \d+|[a-z ]+)/gi) ?? []
  ).sort(),
]

test('reordering `peers` changes neither the outcome nor the counts', () =>
  forAllRuns((run, given) => {
    given(run.inputs.peers.length > 1)
    const { scenario } = run
    const keyOf = (peer) => scenario.shuffle[run.peers.indexOf(peer)]
    const shuffled = simulate(scenario, (peers) => peers.toSorted((a, b) => keyOf(a) - keyOf(b)))
    expect(resultOf(shuffled)).toEqual(resultOf(run))
  }))

test('adding an alias changes neither the outcome nor the counts, nor whether a majority is up', () =>
  forAllRuns((run, given) => {
    const { scenario } = run
    given(run.polls[0].some(({ isListed, hasAlias }) => isListed && hasAlias))
    const plain = simulate(scenario, (peers) => peers.filter((peer) => !peer.startsWith('alias')))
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
