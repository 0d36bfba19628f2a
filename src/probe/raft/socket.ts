import { once } from 'node:events'
import { connect, type Socket } from 'node:net'
import { setImmediate, setTimeout as sleep } from 'node:timers/promises'
import type { Deadline } from '../deadline.ts'
import { lookupAnyHost, stripBrackets } from '../dns.ts'
import { ProbeError } from '../errors.ts'

/** A node's Raft port, and how long to wait for it. */
export interface RaftPort {
  hostname: string
  port: number
  timeoutMs: number
  /** Resolves with the health probe. Without a path, the port gets its whole timeout to accept. */
  provenPath?: Promise<ProvenPath | undefined> | undefined
}

/** A direct network path to a node, which its health response has proved to work. */
export interface ProvenPath {
  address: string
  latencyMs: number
}

const GRACE_MS = 50

/**
 * Connects to a Raft port, or rejects. Most firewalls drop packets to it silently, so once the path
 * is proven, a port that hasn't accepted gets a second attempt, which makes up for one lost packet.
 * If neither succeeds within twice the health latency plus 50 ms, the port is firewalled.
 * Aborting the signal closes every socket.
 */
export async function connectToRaftPort(
  { hostname, port, timeoutMs, provenPath }: RaftPort,
  signal: AbortSignal,
  onFirstAttempt: () => void,
): Promise<Socket> {
  const attempt = (host: string) => startAttempt(host, port, { signal, timeoutMs })

  const first = attempt(stripBrackets(hostname))
  await first.started
  onFirstAttempt()
  const path = await Promise.race([first.accepted.then(() => undefined), provenPath])
  if (!path) return first.accepted

  const second = attempt(path.address)
  await second.started
  // On a dual-stack host, the first attempt may yet succeed after the second was refused.
  const either = Promise.race([first.accepted, second.accepted.catch(() => first.accepted)])
  return Promise.race([either, giveUpAfter(2 * path.latencyMs + GRACE_MS, signal)])
}

interface Attempt {
  /** Resolves when DNS is done and the first packet leaves, or when the attempt has failed. */
  started: Promise<unknown>
  accepted: Promise<Socket>
}

function startAttempt(host: string, port: number, { signal, timeoutMs }: Deadline): Attempt {
  const socket = connect({
    host,
    port,
    signal,
    lookup: lookupAnyHost,
    // On a dual-stack host, leave the first address time for one retransmission.
    autoSelectFamilyAttemptTimeout: Math.ceil(0.75 * timeoutMs),
  })
  socket.on('error', () => undefined) // The attempt that isn't used ends with an abort.
  const accepted = once(socket, 'connect').then(() => socket)
  const started = Promise.race([once(socket, 'connectionAttempt'), accepted]).catch(() => undefined)
  return { started, accepted }
}

async function giveUpAfter(timeoutMs: number, signal: AbortSignal): Promise<never> {
  await sleep(timeoutMs, undefined, { signal })
  // Timers fire before pending connect events, so after a stall, an open port would look firewalled.
  await setImmediate()
  throw new ProbeError({ code: 'connect-failed', timeoutMs })
}
