import type { Context, Verdict } from '../model.ts'
import { advise } from '../report/advice-list.ts'
import { CLUSTER_MESSAGES } from '../report/messages/cluster-failures.ts'
import { summarize } from '../report/messages/headline.ts'
import { statusOf } from '../report/messages/node-descriptions.ts'
import { STATUS } from '../report/messages/node-statuses.ts'
import type { Timeline } from '../report/report.ts'
import { toNumberedList } from '../report/text/markdown.ts'
import { nameNode } from '../report/text/names.ts'
import { formatDuration, formatSeconds } from '../report/text/numbers.ts'
import type { Log } from './log.ts'

/** Some CI systems kill a step that stays silent for ten minutes. */
const HEARTBEAT_MS = 60_000
const MAX_TIMELINE_ENTRIES = 100

/** Follows a run that has to wait. A run that ends with its first poll logs nothing here. */
export interface Progress {
  /** Takes each poll as soon as its probes have finished. */
  onProbed(poll: Verdict): void
  /** Takes each poll after which the run keeps waiting. */
  onRetry(poll: Verdict): void
  /** The last poll whose probes have finished. */
  lastPoll(): Verdict | undefined
  /** Ends the progress log. Returns the most recent state changes, if the run had to wait. */
  stop(): Timeline | undefined
}

/** Logs the advice once, each state change, a heartbeat, and on a terminal a live status line. */
export function trackProgress(context: Context, log: Log): Progress {
  const { capability, waitMs } = context.inputs
  const startedAt = performance.now()
  const elapsedMs = () => performance.now() - startedAt
  const timeLeft = () => `${formatSeconds(Math.max(0, waitMs - elapsedMs()))} left`
  const stamp = (text: string) => `[${formatSeconds(elapsedMs())}] ${text}`

  let states: States | undefined
  let lastPoll: Verdict | undefined
  let status = 'first poll in progress'
  let entries: string[] = []
  let entryCount = 0
  let nextHeartbeatMs = HEARTBEAT_MS

  function tick() {
    log.setStatusLine(`Waiting, ${timeLeft()}: ${status}`)
    if (elapsedMs() < nextHeartbeatMs) return
    nextHeartbeatMs += HEARTBEAT_MS
    log.write(stamp(`Still waiting, ${timeLeft()}: ${status}`))
  }
  const ticker = waitMs > 0 ? setInterval(tick, 1_000).unref() : undefined

  function onProbed(poll: Verdict) {
    lastPoll = poll
  }

  function onRetry(poll: Verdict) {
    lastPoll = poll
    status = summarize(poll, capability)
    if (!states) {
      log.write(`Waiting up to ${formatDuration(waitMs)}: ${status}`)
      log.write(`${toNumberedList(advise(poll, context))}\n`)
    }
    logChanges(poll)
    tick()
  }

  function logChanges(poll: Verdict) {
    const current = collectStates(poll)
    const changes = describeChanges(states, current).map(stamp)
    for (const change of changes) log.write(change)
    entries = [...entries, ...changes].slice(-MAX_TIMELINE_ENTRIES)
    entryCount += changes.length
    states = current
  }

  function stop(): Timeline | undefined {
    clearInterval(ticker)
    log.setStatusLine('')
    if (!states || !lastPoll) return undefined
    logChanges(lastPoll)
    log.write('')

    const omittedCount = entryCount - entries.length
    const omitted = omittedCount > 0 ? [`The log has ${omittedCount} earlier changes.`] : []
    return { elapsedMs: elapsedMs(), entries: [...omitted, ...entries] }
  }
  return { onProbed, onRetry, lastPoll: () => lastPoll, stop }
}

/** The name and state of each node by URL, and of the cluster while its membership check fails. */
type States = Map<string, { name: string; state: string; stateWhenRemoved: string }>

function collectStates({ nodes, clusterFailure }: Verdict): States {
  const states: States = new Map()
  for (const node of nodes)
    states.set(node.url.href, {
      name: nameNode(node),
      state: statusOf(node).label,
      stateWhenRemoved: 'No longer required',
    })
  if (clusterFailure) {
    const state = `Failed (${CLUSTER_MESSAGES[clusterFailure.code].problem()})`
    states.set('cluster', {
      name: 'Membership check',
      state,
      stateWhenRemoved: 'No longer failing',
    })
  }
  return states
}

/** After the first poll, lists only what is not ready. After later ones, lists every difference. */
function describeChanges(before: States | undefined, after: States): string[] {
  const changes: string[] = []
  for (const [key, { name, state }] of after) {
    const previous = before?.get(key)?.state
    if (!before && state === STATUS.ready.label) continue
    if (state !== previous) changes.push(`${name}: ${previous ? `${previous} → ` : ''}${state}`)
  }
  for (const [key, { name, state, stateWhenRemoved }] of before ?? [])
    if (!after.has(key)) changes.push(`${name}: ${state} → ${stateWhenRemoved}`)
  return changes
}
