import { mkdtempDisposableSync, readFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { runStep } from '../helpers/workflow.ts'

const [, yaml] = /^## SSH tunnels$.*?^```yaml$(.*?)^```$/ms.exec(
  readFileSync('docs/network.md', 'utf8'),
)
// Nothing listens on these ports, whereas a developer's machine may well use 9001.
const [step] = parse(yaml)
const run = step.run.replace('port=9001', 'port=1')

test('the step that opens SSH tunnels runs in bash, which its port check needs', () => {
  expect(step.shell).toBe('bash')
})

// OpenSSH's own messages. A server's login banner goes to the same log.
test.each([
  ['continues', 'ssh: connect to host kv02.internal port 22: Connection refused'],
  ['continues', 'ssh: connect to host kv02.internal port 22: Connection timed out'],
  ['continues', 'ssh: connect to host kv02.internal port 22: No route to host'],
  ['continues', 'ssh: connect to host kv02.internal port 22: Host is down'], // macOS
  ['continues', 'channel 0: open failed: connect failed: Connection refused'], // Through a bastion host.
  ['continues', 'Connection timed out during banner exchange'],
  ['fails', 'deploy@kv02.internal: Permission denied (publickey).'],
  ['fails', 'Idle sessions are timed out. deploy@kv02.internal: Permission denied (publickey).'],
  ['fails', 'Host key verification failed.'],
  ['fails', 'ssh: Could not resolve hostname kv02.internal: Name or service not known'],
])('the step that opens SSH tunnels %s after "%s"', (result, error) => {
  using directory = mkdtempDisposableSync(join(tmpdir(), 'ssh-'))
  // As with `LogLevel QUIET` in the user's configuration, ssh is silent unless the step overrides it.
  const fail = `[[ $* != *LogLevel=INFO* ]] || echo '${error}' >&2; return 255`
  const stubs = `ssh() { [[ $* != *kv02* ]] || { ${fail}; }; }`
  expect(runStep({ run }, { env: { RUNNER_TEMP: directory.path }, stubs })).toEqual({
    exitCode: result === 'fails' ? 1 : 0,
    log: `${error}\n`,
  })
})
