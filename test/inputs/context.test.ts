import { expect, test, vi } from 'vitest'
import { readContext } from '../../src/inputs/context.ts'
import { runbook } from '../../src/report/text/inputs-and-links.ts'
import { inputsOf } from '../builders/inputs.ts'

test("the context has the runbook of the action's own repository, and the runner's no_proxy", ({
  onTestFinished,
}) => {
  vi.stubEnv('GITHUB_SERVER_URL', 'https://git.corp.example')
  vi.stubEnv('GITHUB_ACTION_REPOSITORY', 'infra/gate')
  vi.stubEnv('no_proxy', 'localhost,.corp')
  onTestFinished(() => void vi.unstubAllEnvs())
  const context = readContext(inputsOf(), { isCli: false })
  expect(runbook(context, 'a-node-is-down')).toContain(
    '(https://git.corp.example/infra/gate/blob/v1/RUNBOOK.md#a-node-is-down)',
  )
  expect(context.noProxy).toEqual(['localhost', '.corp'])
})
