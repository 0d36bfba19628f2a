import dns from 'node:dns'
import { expect, onTestFinished, vi } from 'vitest'
import { readCanaryInputs } from '../../src/canary/inputs.ts'
import { runSteps } from '../../src/canary/steps.ts'
import { configureDns } from '../../src/probe/dns.ts'
import { readerOf } from '../builders/inputs.ts'
import { FakeCanaryCluster } from '../fakes/canary-cluster.ts'
import { startCluster } from '../fakes/cluster.ts'
import { startFirewall } from '../fakes/firewall.ts'
import { multiHostTest as test } from '../helpers/multi-host.ts'

// Both are IPv4, so that the test needs no IPv6, and preferring one family can't pass it.
const DROPPED = { address: '127.0.0.8', family: 4 }
const OPEN = { address: '127.0.0.1', family: 4 }

test("every call falls back to a node's second address, even with a long `timeout`", async () => {
  const { port } = await startCluster(['ready'], { host: OPEN.address }, new FakeCanaryCluster())
  const firewall = await startFirewall([DROPPED.address], port)
  onTestFinished(firewall.stop)
  const lookup = vi
    .spyOn(dns, 'lookup')
    .mockImplementation((_name, _options, callback) =>
      setImmediate(callback, null, [DROPPED, OPEN]),
    )
  onTestFinished(() => lookup.mockRestore())

  const inputs = readCanaryInputs(readerOf({ peers: `kv:${port}`, timeout: '1m' }))
  configureDns(inputs.peers.length, inputs.timeoutMs) // The gate runs first, and does this.
  const { steps, queue } = await runSteps(inputs.peers, inputs, {
    leaderDeadline: 0,
    deletionRetryMs: 10_000,
    signal: new AbortController().signal,
  })
  expect(steps.filter(({ failure }) => failure)).toEqual([])
  expect(queue).toBe('deleted')
})
