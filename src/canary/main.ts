import { pollCluster } from '../poll.ts'
import { sendDirectly } from '../probe/http.ts'
import { setOutput } from '../report/log.ts'
import { reportProblems, reportVerdict, startProgress } from '../report/report.ts'
import { readCanaryInputs } from './inputs.ts'
import { isProven, reportOutcome } from './report.ts'
import { runSteps } from './steps.ts'

// Nothing is proven until every step has succeeded, however this process ends.
process.exitCode = 1

try {
  setOutput('proven', false)
  const inputs = readCanaryInputs()
  const leaderDeadline = performance.now() + inputs.waitMs
  // Like the calls of the canary itself, this uses no proxy.
  const gate = await pollCluster(inputs, sendDirectly, startProgress(inputs))
  if (gate.outcome === 'passed') {
    // From here on, a cancelled run has to delete the queue before it ends.
    const end = new AbortController()
    const cancel = () => end.abort()
    process.on('SIGINT', cancel).on('SIGTERM', cancel)

    // An election takes 3 s, and GitHub's runner kills a cancelled step after 10 s.
    const limits = { leaderDeadline, deletionMs: 5_000 }
    const outcome = await runSteps(gate, inputs, limits, end.signal)
    reportOutcome(outcome, gate, inputs)
    if (isProven(outcome)) {
      setOutput('proven', true)
      process.exitCode = 0
    }
  } else reportVerdict(gate, inputs)
} catch (error) {
  reportProblems(error as Error)
}
