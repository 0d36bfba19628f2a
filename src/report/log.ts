import * as core from '@actions/core'
import { toLine } from './text.ts'

/** Only GitHub's runner reads outputs and annotations. Anywhere else, the log is plain text. */
export const isOnGitHub = (): boolean => Boolean(process.env.GITHUB_OUTPUT)

/** Writes text to the log, and keeps each of its lines from being a command of a CI system. */
export function log(text: string): void {
  for (const line of text.split('\n')) core.info(toLine(line))
}

/** Sets an output of the step, if there is one. */
export function setOutput(name: string, value: unknown): void {
  if (isOnGitHub()) core.setOutput(name, value)
}
