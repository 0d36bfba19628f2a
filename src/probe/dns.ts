import { ADDRCONFIG, type LookupAddress, type LookupAllOptions, lookup } from 'node:dns'
import net from 'node:net'
import { ProbeError } from './errors.ts'

/** Shared by every lookup, so that a node's identity comes from the same addresses as its connection. */
const LOOKUP_OPTIONS: LookupAllOptions = {
  all: true,
  order: 'ipv4first',
  // Outside Windows, sockets default to ADDRCONFIG, which omits AAAA records only if the runner has
  // no IPv6 address apart from the loopback. glibc counts the automatic fe80:: address as one.
  hints: process.platform === 'win32' ? 0 : ADDRCONFIG,
}

/** Tunes the process so that one slow lookup or dead address doesn't delay other nodes. */
export function configureDns(nodeCount: number, timeoutMs: number): void {
  // A hanging lookup blocks a libuv thread, and only half of the pool serves lookups. Each node
  // needs three at once: health, Raft and identity. Before Node.js 22.18, this has no effect.
  process.env.UV_THREADPOOL_SIZE ??= `${Math.max(32, 6 * nodeCount)}`
  // Retry every second until the timeout (glibc caps this at five attempts). By default, an
  // unresponsive name server would keep the process alive for 10 s.
  process.env.RES_OPTIONS ??= `timeout:1 attempts:${Math.ceil(timeoutMs / 1_000)}`
  configureAddressFallback(timeoutMs)
}

/** Gives each address of a dual-stack host half of the timeout, on every later connection. */
export function configureAddressFallback(timeoutMs: number): void {
  net.setDefaultAutoSelectFamily(true) // NODE_OPTIONS may have disabled it.
  // The default of 250 ms is too short for a distant node. The extra millisecond lets the caller's
  // deadline expire first, so the result is reported as a timeout.
  net.setDefaultAutoSelectFamilyAttemptTimeout(Math.ceil(timeoutMs / 2) + 1)
}

/** A socket `lookup` that prefers IPv4. */
export const lookupAnyHost: net.LookupFunction = (name, options, callback) =>
  lookup(name, { ...options, ...LOOKUP_OPTIONS }, callback)

/** A socket `lookup` that rejects a name shared by several hosts, since each could be a different node. */
export const lookupSingleHost: net.LookupFunction = (name, options, callback) =>
  lookup(name, { ...options, ...LOOKUP_OPTIONS }, (error, addresses) => {
    if (!error && !isSingleHost(addresses)) {
      const distinct = new Set(addresses.map(({ address }) => address))
      error = new ProbeError({ code: 'multiple-addresses', addresses: [...distinct] })
    }
    callback(error, addresses)
  })

/** Resolves a URL's host name to the address of a single host, or to undefined. Never rejects. */
export function resolveAddress(hostname: string, signal: AbortSignal): Promise<string | undefined> {
  return new Promise((resolve) => {
    signal.addEventListener('abort', () => resolve(undefined))
    lookup(stripBrackets(hostname), LOOKUP_OPTIONS, (_error, addresses = []) =>
      resolve(isSingleHost(addresses) ? addresses[0]?.address : undefined),
    )
  })
}

/** URLs put brackets around IPv6 addresses, and sockets don't. */
export const stripBrackets = (hostname: string): string => hostname.replace(/[[\]]/g, '')

/** One host can have an address of each family, and the resolver may repeat an address. */
function isSingleHost(addresses: LookupAddress[]): boolean {
  const distinct = new Set(addresses.map(({ address }) => address))
  const families = new Set(addresses.map(({ family }) => family))
  return distinct.size === families.size
}
