import { createActionReader, invokedAsAction } from '../inputs/action.ts'
import { readContext } from '../inputs/context.ts'
import { runLifecycle } from '../lifecycle.ts'
import { trackProgress } from '../output/progress.ts'
import { pollCluster } from '../poll.ts'
import { connectDirectly } from '../probe/direct.ts'
import { describeCancellation, describeVerdict } from '../report/verdict-report.ts'
import { readCanaryInputs } from './inputs.ts'
import { isProven } from './model.ts'
import { describeResult, toGateRow, toLogEntry, toStepRow } from './report.ts'
import { runSteps } from './steps.ts'

const invocation = invokedAsAction()

await runLifecycle(invocation, async ({ publisher, onCancel, deferInterruptions }) => {
  publisher.maskInput('access-key-id')
  publisher.maskInput('secret-access-key')
  publisher.setOutput('proven', false)

  const inputs = readCanaryInputs(createActionReader())
  publisher.warn(inputs.warnings)

  const context = { ...readContext(inputs, invocation), inputs }
  const progress = trackProgress(context, publisher.log)
  onCancel(() => ({
    report: describeCancellation(progress.lastPoll(), context, progress.stop()),
  }))

  const leaderDeadline = performance.now() + inputs.waitMs
  // Like the canary's own calls, its gate bypasses the runner's proxy.
  const network = { connect: connectDirectly, trace: publisher.trace }
  const gate = await pollCluster(inputs, network, progress)
  const timeline = progress.stop()
  if (gate.outcome !== 'passed') return { report: describeVerdict(gate, context, timeline) }

  publisher.log.write(toLogEntry(toGateRow(gate, inputs)))
  const result = await runSteps(gate.nodes, inputs, {
    leaderDeadline,
    deletionRetryMs: 5_000, // An election takes 3 s, and the runner kills a canceled step after 10 s.
    signal: deferInterruptions(), // An interrupted run must still delete its queue.
    onStep: (step) => publisher.log.write(toLogEntry(toStepRow(step, gate, inputs))),
  })

  const report = describeResult(result, gate, context, timeline)
  return isProven(result) ? { report, hasPassed: true, successOutput: 'proven' } : { report }
})
