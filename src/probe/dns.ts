import { type LookupAddress, lookup } from 'node:dns'
import net from 'node:net'
import { ProbeError } from './errors.ts'

/** Prepares this process for asking many nodes, so that a slow lookup or a dead address does not delay the others. */
export function configureDns(nodeCount: number, timeoutMs: number): void {
  // A lookup that hangs holds a thread, and Node.js uses only half of its threads for lookups. Each node
  // is looked up three times at once: for its health, for its members, and to recognize its machine. On a
  // Node.js from before 22.18, this comes too late. Only the command may run on one.
  process.env.UV_THREADPOOL_SIZE ??= `${Math.max(32, 6 * nodeCount)}`
  // A silent name server is asked each second, until the time of the nodes is over. (Linux asks at most five
  // times.) By default, it would hold this process for 10 s.
  process.env.RES_OPTIONS ??= `timeout:1 attempts:${Math.ceil(timeoutMs / 1_000)}`
  net.setDefaultAutoSelectFamily(true) // Some switch it off in NODE_OPTIONS.
  // If a name has an IPv4 and an IPv6 address, each gets half of the time, and by default only 250 ms. With
  // the extra millisecond, the limit of the node is over first, which is reported as a timeout.
  net.setDefaultAutoSelectFamilyAttemptTimeout(Math.ceil(timeoutMs / 2) + 1)
}

/** Looks up the host of a connection. */
export const lookupHost: net.LookupFunction = (name, options, callback) =>
  lookup(name, { ...options, all: true, order: 'ipv4first' }, callback)

/** The same for a node without a front. Fails if its name stands for several machines: each could be another node. */
export const lookupNode: net.LookupFunction = (name, options, callback) =>
  lookup(name, { ...options, all: true, order: 'ipv4first' }, (error, addresses) => {
    if (!error && !isOneHost(addresses)) {
      const list = new Set(addresses.map(({ address }) => address))
      error = new ProbeError({ code: 'multiple-addresses', evidence: [...list].join(', ') })
    }
    callback(error, addresses)
  })

/**
 * Finds out which machine a host name stands for, so that two names of one machine are recognized. It is
 * its IP address; or the name itself, if that is unknown here or stands for several machines.
 */
export function resolveAddress(host: string, signal: AbortSignal): Promise<string | undefined> {
  const name = host.replace(/[[\]]/g, '') // A URL has brackets around an IPv6 address.
  return new Promise((resolve) => {
    signal.addEventListener('abort', () => resolve(undefined))
    lookup(name, { all: true, order: 'ipv4first' }, (_error, addresses = []) => {
      const [first] = addresses
      resolve(first && isOneHost(addresses) ? first.address : undefined)
    })
  })
}

/** A machine may have an IPv4 and an IPv6 address, and an address may be listed twice. */
function isOneHost(addresses: LookupAddress[]): boolean {
  const hosts = new Set(addresses.map(({ address }) => address))
  const families = new Set(addresses.map(({ family }) => family))
  return hosts.size === families.size
}
