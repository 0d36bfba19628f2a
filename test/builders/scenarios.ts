import fc from 'fast-check'

/** What a node does with a health probe in each state: a status and a body, or a failure. */
export const HEALTH = {
  ready: [200, '{"status":"ok","capabilities":["htfifo","next"]}'],
  onlyHtfifo: [200, '{"status":"ok","capabilities":["htfifo"]}'],
  onlyNext: [200, '{"status":"ok","capabilities":["next"]}'],
  empty: [200, '{"status":"ok","capabilities":[]}'],
  legacy: [200, 'ok'],
  unhealthy: [200, '{"status":"starting","capabilities":["htfifo","next"]}'],
  unhealthyAndOld: [200, '{"status":"starting","capabilities":[]}'],
  otherService: [200, '<html>'],
  badGateway: [502, 'Bad Gateway'],
  refused: { code: 'refused' },
  reset: { code: 'reset' },
  frozen: { code: 'response-timeout', timeoutMs: 3_000 },
  noRoute: { code: 'connect-failed', error: 'connect EHOSTUNREACH' },
}

/** What a node does with a queue lookup. */
export const LOOKUPS = {
  partitioned: [200, '{"Attributes":{"PartitionCount":"4"}}'],
  ordinary: [200, '{"Attributes":{}}'],
  missing: [400, '{"message":"queue does not exist"}'],
  wrongKey: [403, '{"__type":"InvalidClientTokenId"}'],
  forbidden: [403, 'Forbidden'],
  throttled: [429, 'slow down'],
  noLeader: [503, '{"message":"no raft leader currently available"}'],
  timeout: { code: 'response-timeout', timeoutMs: 3_000 },
}

/** The first value half of the time or more, because most features are usually off. */
const usually = (value, ...others) =>
  fc.oneof({ weight: 2, arbitrary: fc.constant(value) }, fc.constantFrom(...others))

const node = fc.record({
  isListed: usually(true, true, false),
  listedBy: fc.constantFrom('name', 'address'),
  hasAlias: usually(false, false, true),
  /** Whether it was rebuilt as a single-node cluster, while the others still list it. */
  isRebuilt: fc.nat(24).map((number) => number === 12),
})

/** An index into the nodes, which wraps around. */
const index = fc.nat(6)

/** During an `election`, a lookup fails at first, and then finds the queue partitioned. */
const lookup = fc.constantFrom('election', ...Object.keys(LOOKUPS))

/** What differs in one poll from a cluster whose nodes are ready and whose queues exist. */
const poll = fc.record({
  states: fc.array(fc.tuple(index, fc.constantFrom(...Object.keys(HEALTH))), { maxLength: 3 }),
  /** The random choices of the load balancers. */
  picks: fc.array(fc.nat(6), { minLength: 16, maxLength: 16 }),
  closedRaftPorts: fc.array(index, { maxLength: 2 }),
  lookups: fc.array(fc.tuple(index, fc.nat(1), lookup), { maxLength: 3 }),
})

/** One or two clusters of up to seven nodes in all, the gate's inputs, and up to four polls. */
const anyScenario = fc.record({
  nodes: fc.array(node, { minLength: 1, maxLength: 7 }),
  /** The nodes from this index on form a second cluster, with the same Raft IDs. */
  secondClusterFrom: usually(7, 1, 2, 3),
  /** How members are reported. Container names don't resolve on the runner. */
  memberHosts: fc.constantFrom('name', 'address', 'container'),
  network: usually('10.0.0', '127.0.0'),
  areRaftPortsOpen: fc.boolean(),
  /** Whether each node's SQS address is really a load balancer for its whole cluster. */
  balancer: usually('none', 'round-robin', 'round-robin', 'random'),
  raftPort: usually('', '50051', 'none'),
  capability: usually('htfifo', 'next'),
  queues: fc.constantFrom([], ['a.fifo'], ['a.fifo', 'b.fifo']),
  /** Another order for `peers`, which has at most 14 entries. */
  shuffle: fc.shuffledSubarray([...Array(14).keys()], { minLength: 14 }),
  polls: fc.array(poll, { minLength: 1, maxLength: 4 }),
})

const rolloutState = fc.constantFrom('ready', 'legacy', 'refused')

/**
 * One cluster in which two nodes change versions and restart, and one of them may be known only
 * through discovery. What depends on earlier polls would be too rare in the other scenarios.
 */
const rollout = fc
  .tuple(
    anyScenario,
    fc.boolean(),
    fc.array(fc.tuple(poll, rolloutState, rolloutState), { minLength: 2, maxLength: 4 }),
  )
  .map(([scenario, isListed, polls]) => ({
    ...scenario,
    nodes: [true, isListed, true, true, true].map((isListed) => ({
      ...scenario.nodes[0],
      isListed,
      isRebuilt: false,
    })),
    secondClusterFrom: 7,
    areRaftPortsOpen: true,
    polls: polls.map(([poll, second, third]) => ({
      ...poll,
      states: [
        [1, second],
        [2, third],
      ],
    })),
  }))

export const scenarios = fc.oneof(anyScenario, rollout)
