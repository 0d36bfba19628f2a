import { InputError } from '../model.ts'

/** Where inputs come from: the runner or the command line. */
export interface InputSource {
  /** Every value given for an input. Only a repeated CLI option has more than one. */
  valuesOf(name: string): string[]
  /** What the user calls the input. */
  labelOf(name: string): string
}

/** Receives a remark about a value that is valid but suspicious. */
export type Warn = (message: string) => void

/** Thrown by a parser. The message says what is wrong, without naming the input. */
export class InvalidValue extends Error {}

/** Parses inputs and collects their errors, so that the user sees all of them at once. */
export class InputReader {
  readonly source: InputSource
  readonly errors: string[] = []
  readonly warnings: string[] = []

  constructor(source: InputSource) {
    this.source = source
  }

  /** Parses all values of a list input. After an error, returns a placeholder. */
  readAll<T>(name: string, placeholder: T, parse: (values: string[], warn: Warn) => T): T {
    const label = this.source.labelOf(name)
    const values = this.source.valuesOf(name).map((value) => value.trim())
    try {
      return parse(values, (message) => this.warnings.push(`${label}: ${message}`))
    } catch (error) {
      if (!(error instanceof InvalidValue)) throw error
      this.reject(name, error.message)
      return placeholder
    }
  }

  /** Parses the last value of an input. An empty value means the default. */
  read<T>(name: string, defaultValue: string, parse: (text: string) => T): T {
    return this.readAll(name, parse(defaultValue), (values) => parse(values.at(-1) || defaultValue))
  }

  /** Records an error about an input. */
  reject(name: string, message: string): void {
    this.errors.push(`${this.source.labelOf(name)}: ${message}`)
  }

  /** Throws an `InputError` if any input was invalid. */
  throwErrors(): void {
    if (this.errors.length > 0) throw new InputError(this.errors)
  }
}

/** Quotes a value for an error message: truncated, and with invisible characters spelled out. */
export function quote(value: string): string {
  const redacted = value.replace(/^.*@/s, '…@') // What precedes an @ may be a password.
  const text = redacted.length > 100 ? `${redacted.slice(0, 99)}…` : redacted
  return `"${text.replace(/\p{C}/gu, (char) => `\\u{${char.codePointAt(0)?.toString(16)}}`)}"`
}

/** Returns the text if it matches the pattern. */
export function expectMatch(text: string, pattern: RegExp, expected: string): string {
  if (pattern.test(text)) return text
  throw new InvalidValue(`found ${quote(text)}, expected ${expected}`)
}
