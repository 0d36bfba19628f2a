import { getInput, isDebug } from '@actions/core'
import type { Invocation } from '../model.ts'
import { InputReader } from './reader.ts'

/** Reads the inputs that the runner passes to an action. */
export const createActionReader = (): InputReader =>
  new InputReader({ valuesOf: (name) => [getInput(name)], labelOf: (name) => name })

/** A run as a workflow step. */
export const invokedAsAction = (): Invocation => ({
  isCli: false,
  isJson: false,
  isVerbose: isDebug(),
})
