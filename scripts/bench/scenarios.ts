/** A healthy fake cluster, and what its Raft port does. */
export interface Scenario {
  raft: 'refusing' | 'answering' | 'firewalled'
  hosts: string[]
  /** How many times each program runs. */
  runs: number
}

const TABLE: [nodes: number, raft: Scenario['raft'], runs: number][] = [
  [3, 'refusing', 51],
  [3, 'answering', 31],
  [3, 'firewalled', 31],
  [50, 'refusing', 11],
  [50, 'answering', 11],
  [50, 'firewalled', 11],
  [500, 'refusing', 5],
  [500, 'answering', 5],
]

/** Each scenario has its own loopback range, so all of them use the default ports. */
export const SCENARIOS: Scenario[] = TABLE.map(([length, raft, runs], range) => ({
  raft,
  runs,
  hosts: Array.from(
    { length },
    (_, n) => `127.${70 + range}.${Math.floor(n / 250)}.${(n % 250) + 1}`,
  ),
}))
