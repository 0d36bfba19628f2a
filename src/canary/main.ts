import { createActionReader, invokedAsAction } from '../inputs/action.ts'
import { readContext } from '../inputs/context.ts'
import { trackProgress } from '../output/progress.ts'
import { Publisher } from '../output/publisher.ts'
import { pollCluster } from '../poll.ts'
import { connectDirectly } from '../probe/direct.ts'
import { describeVerdict } from '../report/verdict-report.ts'
import { readCanaryInputs } from './inputs.ts'
import { isProven } from './model.ts'
import { describeResult, toGateRow, toLogEntry, toStepRow } from './report.ts'
import { runSteps } from './steps.ts'

// Fail closed: however the process ends, nothing is proven until every step has succeeded.
process.exitCode = 1

const invocation = invokedAsAction()
const publisher = new Publisher(invocation)

try {
  publisher.maskInput('access-key-id')
  publisher.maskInput('secret-access-key')
  publisher.setOutput('proven', false)
  const inputs = readCanaryInputs(createActionReader())
  publisher.warn(inputs.warnings)

  const context = { ...readContext(inputs, invocation), inputs }
  const leaderDeadline = performance.now() + inputs.waitMs
  const progress = trackProgress(context, publisher.log)
  // Like the canary's own calls, its gate bypasses the runner's proxy.
  const network = { connect: connectDirectly, trace: publisher.trace }
  const gate = await pollCluster(inputs, network, progress.onPoll)
  const timeline = progress.timeline()

  if (gate.outcome === 'passed') {
    // From here on, a canceled run must delete the queue before it exits.
    const controller = new AbortController()
    const cancel = () => controller.abort()
    process.on('SIGINT', cancel).on('SIGTERM', cancel)

    publisher.log.write(toLogEntry(toGateRow(gate, inputs)))
    const result = await runSteps(gate.nodes, inputs, {
      leaderDeadline,
      deletionRetryMs: 5_000, // An election takes 3 s, and the runner kills a canceled step after 10 s.
      signal: controller.signal,
      onStep: (step) => publisher.log.write(toLogEntry(toStepRow(step, gate, inputs))),
    })
    publisher.publish(describeResult(result, gate, context, timeline))
    if (isProven(result)) {
      publisher.setOutput('proven', true)
      process.exitCode = 0
    }
  } else publisher.publish(describeVerdict(gate, context, timeline))
} catch (error) {
  publisher.publishError(error)
}
