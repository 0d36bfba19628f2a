import { MAX_QUEUES } from '../model.ts'
import { expectAtMost, expectUnique, parseList } from './list.ts'
import { expectMatch, InvalidValue, quote, type Warn } from './reader.ts'

const MAX_NAME_LENGTH = 80

/** Parses and joins lists of queues. A queue may repeat across lists, but not within one. */
export function parseQueues(lists: string[], warn: Warn): string[] {
  const names = lists.flatMap((list) => {
    const names = parseList(list, warn).map((item) => parseQueueName(lastPathSegment(item)))
    expectUnique(names)
    return names
  })
  const unique = [...new Set(names)]
  expectAtMost(MAX_QUEUES, unique, 'queues')
  return unique
}

/** Validates the name of a FIFO queue by elastickv's rules. */
export function parseQueueName(name: string): string {
  expectMatch(name, /^[\w-]+\.fifo$/, 'the name of a FIFO queue, such as orders.fifo')
  if (name.length <= MAX_NAME_LENGTH) return name
  throw new InvalidValue(
    `found ${quote(name)}, which has ${name.length} characters. elastickv allows at most ${MAX_NAME_LENGTH}`,
  )
}

// Strict, so that two URLs with an unknown separator can't be read as one.
const QUEUE_URL = /^https?:\/\/[\w.:[\]-]+(?:\/(?![^/]*\.fifo)[\w.-]+)*\/([\w.-]+)\/?$/i

/** SQS clients identify a queue by its URL. Anything else is returned as is. */
const lastPathSegment = (item: string): string => QUEUE_URL.exec(item)?.[1] ?? item
