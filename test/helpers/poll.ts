import { readInputs } from '../../src/inputs/inputs.ts'
import { InputReader } from '../../src/inputs/reader.ts'
import type { Inputs } from '../../src/model.ts'
import { pollCluster } from '../../src/poll.ts'
import { sendDirectly } from '../../src/probe/http.ts'
import { toJson } from '../../src/report/outputs.ts'
import type { FakeCluster } from '../fakes/cluster.ts'

/** Inputs that wait for every answer, however busy the machine is. Without a Raft port, it is none. */
export function inputsFor(
  peers: string,
  { port = 9324, raftPort = 0 }: Partial<FakeCluster>,
): Inputs {
  const texts: Record<string, string> = {
    peers,
    timeout: '10s',
    'default-port': `${port}`,
    'raft-port': `${raftPort || 'none'}`,
  }
  return readInputs(new InputReader((name) => texts[name] ?? ''))
}

/** Asks the nodes of a list and those that they know. Returns a line for each, as in the output report. */
export async function ask(
  list: string,
  cluster: Partial<FakeCluster>,
  changes: Partial<Inputs> = {},
) {
  const inputs = { ...inputsFor(list, cluster), ...changes }
  const nodes: { name: string; status: string }[] = JSON.parse(
    toJson(await pollCluster(inputs, sendDirectly)),
  )
  return nodes.map(({ name, status }) => `${name} ${status}`)
}

/** The change that lets nodes be silent about the members of their cluster. */
export const tryRaft = ({ raftPort = 0 }: Partial<FakeCluster>): Partial<Inputs> => ({
  raft: { mode: 'best-effort', ports: [raftPort] },
})
