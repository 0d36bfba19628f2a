import { readFileSync } from 'node:fs'
import { Command } from 'commander'
import { parse } from 'yaml'
import type { Inputs } from '../model.ts'
import { readInputs } from './inputs.ts'
import { InputReader } from './reader.ts'

/** Takes the inputs from the command line. Ends the process after --help and after a mistake. */
export function readArguments(): Inputs {
  const action = parse(readFileSync(new URL('../../action.yml', import.meta.url), 'utf8'))
  const { peers, ...options } = action.inputs
  const command = new Command('htfifo-gate')
    .description(action.description)
    .argument('<peers...>', peers.description)
    // 0 after --help, otherwise 2.
    .exitOverride(({ exitCode }) => process.exit(exitCode && 2))

  // An older Node.js would fail later, with words that nobody understands.
  if (isOlder(process.versions.node, OLDEST_NODE))
    command.error(
      `htfifo-gate needs Node.js ${OLDEST_NODE} or newer, but this is ${process.version}`,
    )

  for (const name in options)
    command.option(`--${name} <value>`, options[name].description, options[name].default)
  command.parse()
  const texts = new Map<string, string>()
  for (const option of command.options)
    texts.set(option.name(), command.getOptionValue(option.attributeName()))
  try {
    return readInputs(
      new InputReader((name) =>
        name === 'peers' ? joinNodes(command.args) : (texts.get(name) ?? ''),
      ),
    )
  } catch (error) {
    return command.error((error as Error).message)
  }
}

const OLDEST_NODE = '20.18.1'

/** Compares versions such as 18.20.4 and 20.18.1. */
const isOlder = (version: string, other: string): boolean =>
  version.localeCompare(other, 'en', { numeric: true }) < 0

/** Joins arguments such as `kv01,kv02` and `kv03` to one list. */
function joinNodes(args: string[]): string {
  // In `kv01 "$KV02" kv03`, for example.
  if (args.some((arg) => !arg.trim()))
    throw new Error('found an empty argument, expected a node. Is a variable not set?')
  return args.join(' ')
}
