import fc from 'fast-check'
import { expect, test } from 'vitest'
import { InputError } from '../../src/model.ts'
import { inputsOf } from '../builders/inputs.ts'
import { forAll } from '../helpers/property.ts'

/** Ways to write node n, each with the URL it stands for. */
const NODES = [
  (n) => [`kv${n}`, `http://kv${n}:9324/`],
  (n) => [`10.0.0.${n}:9400`, `http://10.0.0.${n}:9400/`],
  (n) => [`[fd00::${n}]:9324`, `http://[fd00::${n}]:9324/`],
  (n) => [`n${n}=kv${n}`, `http://kv${n}:9324/`],
  (n) => [`kv${n}:50051=kv${n}:9324`, `http://kv${n}:9324/`],
  (n) => [`kv${n}/sqs_health`, `http://kv${n}:9324/`],
  (n) => [`https://proxy/kv${n}`, `https://proxy/kv${n}/`],
]

const always = () => true
const onInnerLine = (index, length) => index > 0 && index < length - 1

/** Ways to write a list, each with where a blank item remains visible. */
const FORMS = [
  ...[',', ', ', ' , ', ';', '; ', ',\n'].map((separator) => [
    (items) => items.join(separator),
    always,
  ]),
  [(items) => items.map((item) => `"${item}"`).join(', '), always],
  [(items) => items.map((item) => `'${item}'`).join(' '), always],
  [(items) => items.map((item) => `- ${item}`).join('\n'), always],
  [(items) => JSON.stringify(items), always],
  [
    (items) =>
      JSON.stringify(
        items.map((item) => item || null),
        null,
        2,
      ),
    always,
  ],
  [(items) => items.join('\n'), onInnerLine],
  [(items) => items.join(' '), () => false],
]

const ENCODINGS = [
  (text) => text,
  (text) => `${text}\n`,
  (text) => `\uFEFF${text.replaceAll('\n', '\r\n')}\r\n`,
]

const forAllLists = forAll(
  fc
    .tuple(
      fc.array(fc.constantFrom(...NODES), { minLength: 1, maxLength: 8 }),
      fc.constantFrom(...FORMS),
      fc.constantFrom(...ENCODINGS),
      fc.nat(),
    )
    .map(([writers, [format, isGapVisible], encode, position]) => {
      const nodes = writers.map((write, n) => write(n + 1))
      const items = nodes.map(([item]) => item)
      const gap = position % items.length
      return {
        text: encode(format(items)),
        urls: nodes.map(([, url]) => url),
        textWithGap: encode(format(items.with(gap, ''))),
        isGapVisible: isGapVisible(gap, items.length),
      }
    }),
)

test('every form of a list gives the same nodes', () =>
  forAllLists(({ text, urls }) => {
    const { peers, warnings } = inputsOf({ peers: text })
    expect([peers.map(({ url }) => url.href), warnings]).toEqual([urls, []])
  }))

function isNoticed(peers) {
  try {
    return inputsOf({ peers }).warnings.length > 0
  } catch (error) {
    return error instanceof InputError
  }
}

test('a blank item is an error or a warning wherever it is visible', () =>
  forAllLists(({ textWithGap, isGapVisible }, given) => {
    given(isGapVisible)
    expect(textWithGap).toSatisfy(isNoticed)
  }))
