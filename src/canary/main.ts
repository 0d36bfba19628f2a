import { createActionReader, invokedAsAction } from '../inputs/action.ts'
import { pollCluster } from '../poll.ts'
import { connectDirectly } from '../probe/http.ts'
import { readContext } from '../report/context.ts'
import { trackProgress } from '../report/progress.ts'
import { describeVerdict } from '../report/report.ts'
import { Reporter } from '../report/reporter.ts'
import { readCanaryInputs } from './inputs.ts'
import { isProven } from './model.ts'
import { describeResult, toGateRow, toLogEntry, toStepRow } from './report.ts'
import { runSteps } from './steps.ts'

// Fail closed: however the process ends, nothing is proven until every step has succeeded.
process.exitCode = 1

const invocation = invokedAsAction()
const reporter = new Reporter(invocation)

try {
  reporter.maskInput('access-key-id')
  reporter.maskInput('secret-access-key')
  reporter.setOutput('proven', false)
  const inputs = readCanaryInputs(createActionReader())
  reporter.warn(inputs.warnings)

  const context = { ...readContext(inputs, invocation), inputs }
  const leaderDeadline = performance.now() + inputs.waitMs
  const progress = trackProgress(context, reporter.log)
  // Like the canary's own calls, its gate bypasses the runner's proxy.
  const network = { connect: connectDirectly, trace: reporter.trace }
  const gate = await pollCluster(inputs, network, progress.onPoll)
  const timeline = progress.timeline()

  if (gate.outcome === 'passed') {
    // From here on, a canceled run must delete the queue before it exits.
    const controller = new AbortController()
    const cancel = () => controller.abort()
    process.on('SIGINT', cancel).on('SIGTERM', cancel)

    reporter.log.write(toLogEntry(toGateRow(gate, inputs)))
    const result = await runSteps(gate.nodes, inputs, {
      leaderDeadline,
      deletionRetryMs: 5_000, // An election takes 3 s, and the runner kills a canceled step after 10 s.
      signal: controller.signal,
      onStep: (step) => reporter.log.write(toLogEntry(toStepRow(step, gate, inputs))),
    })
    reporter.publish(describeResult(result, gate, context, timeline))
    if (isProven(result)) {
      reporter.setOutput('proven', true)
      process.exitCode = 0
    }
  } else reporter.publish(describeVerdict(gate, context, timeline))
} catch (error) {
  reporter.publishError(error)
}
