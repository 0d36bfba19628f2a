import { isDebug } from '@actions/core'
import { Command, CommanderError, Option } from 'commander'
import { InputError, type Inputs, type Invocation, VERSION } from '../model.ts'
import { DEFAULTS, readInputs } from './inputs.ts'
import { InputReader, quote } from './reader.ts'

/** One option for each input in `action.yml`, except the credentials. */
const OPTIONS: Record<string, [argument: string, description: string]> = {
  peers: ['nodes', 'the nodes, as an option'],
  timeout: ['duration', 'timeout per node'],
  wait: ['duration', 'keep polling until the gate passes, up to this long'],
  queues: [
    'names',
    'partitioned queues that the release creates; once all exist, a node that is down is only a warning',
  ],
  region: ['region', 'region for signing the queue lookup'],
  'default-port': ['port', 'SQS port of nodes listed without one'],
  'raft-port': [
    'ports',
    'require every node to report its members on these ports, or "none" to skip discovery',
  ],
  capability: ['name', 'capability that every node must advertise'],
}

/** Credentials come from the environment, because other users can read a process's arguments. */
const VARIABLES: Record<string, string> = {
  'access-key-id': 'HTFIFO_ACCESS_KEY_ID',
  'secret-access-key': 'HTFIFO_SECRET_ACCESS_KEY',
}

const EPILOG = `
Example:
  htfifo-gate kv01 kv02 kv03 --wait 5m

Environment:
  ${Object.values(VARIABLES).join(', ')}  credentials for the queue lookup

Exit codes: 0 passed, 1 failed, 2 invalid options`

/** Parses the command line, and exits after `--help` or `--version`. Errors wait for `readInputs`. */
export function parseCommandLine(argv: string[]): Invocation & { readInputs: () => Inputs } {
  const command = defineCommand()
  const usageError = parse(command, argv)
  const { json = false, verbose = isDebug() } = command.opts()
  return {
    isCli: true,
    isJson: json,
    isVerbose: verbose,
    readInputs() {
      const error = checkNodeVersion() ?? rejectCredentialOptions(argv) ?? usageError
      if (error) throw new InputError([error])
      return readInputs(createReader(command, argv))
    },
  }
}

function defineCommand(): Command {
  const command = new Command('htfifo-gate')
    .description('Fails unless every elastickv node advertises htfifo on /sqs_health.')
    .argument('[nodes...]', 'every node of the cluster: host, host:port or URL')
  const defaults: Record<string, string> = DEFAULTS
  for (const [name, [argument, description]] of Object.entries(OPTIONS)) {
    const suffix = defaults[name] ? ` (default: ${defaults[name]})` : ''
    command.option(`--${name} <${argument}>`, description + suffix, collect)
  }
  return command
    .option('--json', 'print the result as JSON, and progress on stderr')
    .option('--verbose', 'log requests and responses on stderr')
    .version(VERSION, '--version', 'print the version')
    .helpOption('-h, --help', 'print this help')
    .addHelpText('after', EPILOG)
    .exitOverride()
}

const collect = (value: string, previous: string[] = []): string[] => [...previous, value]

/** Returns the usage error, if there is one. */
function parse(command: Command, argv: string[]): string | undefined {
  let helpOrVersion = ''
  command.configureOutput({
    outputError: () => undefined,
    writeOut(text) {
      helpOrVersion += text
    },
  })
  try {
    command.parse(argv, { from: 'user' })
    return undefined
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error
    if (isHostOption(command))
      return '-h prints the help, and takes no node. List the nodes without it, as in: htfifo-gate kv01 kv02 kv03'
    if (error.exitCode === 0) {
      process.stdout.write(helpOrVersion)
      process.exit(0)
    }
    // The value of a misspelled --option=value may be a secret.
    return error.message
      .replace(/^error: /, '')
      .replace(/=.*'/s, "'")
      .replaceAll('\n', ' ')
  }
}

/** In `psql` and `redis-cli`, `-h kv01` names the host. Exiting 0 there would look like a pass. */
function isHostOption(command: Command): boolean {
  const { args } = command
  const hasNode = args.some((word) => !word.startsWith('-')) || 'peers' in command.opts()
  return hasNode && args.includes('-h') && !args.includes('--help')
}

function createReader(command: Command, argv: string[]): InputReader {
  const optionValues = (name: string): string[] =>
    command.getOptionValue(new Option(`--${name}`).attributeName()) ?? []
  const reader = new InputReader({
    labelOf: (name) => VARIABLES[name] ?? (name === 'peers' ? name : `--${name}`),
    valuesOf(name) {
      const variable = VARIABLES[name]
      if (variable) return [process.env[variable] ?? '']
      return name === 'peers'
        ? joinPeers(command.args, optionValues(name), argv)
        : optionValues(name)
    },
  })

  for (const argument of command.args) {
    const queue = /(?:^|[\s,;/])([\w-]+\.fifo)(?:$|[\s,;])/.exec(argument)?.[1]
    if (queue)
      reader.reject(
        'peers',
        `${quote(queue)} looks like a queue. Separate queues with commas, as in --queues a.fifo,b.fifo`,
      )
  }
  return reader
}

/** The positional arguments form one list, because the shell splits `kv01, kv02` into two. */
function joinPeers(args: string[], lists: string[], argv: string[]): string[] {
  if (args.length === 0) return lists
  // Empty quotes keep an empty argument visible, as in: kv01 "$KV02" kv03
  const positional = args.map((argument) => argument.trim() || '""').join(' ')
  const isOptionFirst =
    argv.findIndex((word) => word.startsWith('--peers')) < argv.indexOf(args[0] ?? '')
  return isOptionFirst ? [...lists, positional] : [positional, ...lists]
}

/** Checks the raw arguments, because a secret could be parsed as a node or a value, and echoed. */
function rejectCredentialOptions(argv: string[]): string | undefined {
  const name = Object.keys(VARIABLES).find((name) =>
    argv.some((word) => word.startsWith(`--${name}`)),
  )
  return (
    name && `--${name} is not an option. Set the environment variable ${VARIABLES[name]} instead`
  )
}

/** Matches `engines` in `package.json`. Other versions lack `URL.parse`, or are too old for undici. */
function checkNodeVersion(): string | undefined {
  const [major = 0, minor = 0, patch = 0] = process.versions.node.split('.').map(Number)
  const version = major * 1e6 + minor * 1e3 + patch
  const isSupported = version >= (major === 20 ? 20_018_001 : 22_001_000)
  return isSupported
    ? undefined
    : `htfifo-gate needs Node.js 22.1 or later, or 20.x from 20.18.1, but this is ${process.version}`
}
