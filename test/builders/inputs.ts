import { readInputs } from '../../src/inputs/inputs.ts'
import { InputReader } from '../../src/inputs/reader.ts'

/** A reader for inputs as a workflow would set them. An array stands for a repeated CLI option. */
export const readerOf = (values) =>
  new InputReader({
    valuesOf: (name) => [values[name] ?? ''].flat().map(String),
    labelOf: (name) => name,
  })

/** Validated inputs. */
export const inputsOf = (values = {}) => readInputs(readerOf({ peers: 'kv01', ...values }))

/** The context for messages in an action. */
export const contextOf = (values, changes = {}) => ({
  inputs: inputsOf(values),
  isCli: false,
  docsUrl: 'https://github.com/your-org/htfifo-gate/blob/v1',
  noProxy: [],
  ...changes,
})
