import { expect, test } from 'vitest'
import { InputError } from '../../src/model.ts'
import { inputsOf } from '../builders/inputs.ts'

const CASES = 1_000

/** A seeded Lehmer generator. */
function createPicker(seed) {
  let state = seed
  return (choices) => {
    state = (state * 48_271) % 2_147_483_647
    return choices[state % choices.length]
  }
}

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

function* generate(seed) {
  const pick = createPicker(seed)
  for (let count = 0; count < CASES; count++) {
    const nodes = Array.from({ length: pick([1, 2, 3, 5, 8]) }, (_, n) => pick(NODES)(n + 1))
    const [[format, isGapVisible], encode] = [pick(FORMS), pick(ENCODINGS)]
    yield {
      nodes,
      isGapVisible,
      write: (items) => encode(format(items)),
      gap: pick([...nodes.keys()]),
    }
  }
}

test('every form of a list gives the same nodes', () => {
  for (const { nodes, write } of generate(1)) {
    const text = write(nodes.map(([item]) => item))
    const { peers, warnings } = inputsOf({ peers: text })
    expect([peers.map(({ url }) => url.href), warnings], text).toEqual([
      nodes.map(([, url]) => url),
      [],
    ])
  }
})

test('a blank item is an error or a warning wherever it is visible', () => {
  const isNoticed = (peers) => {
    try {
      return inputsOf({ peers }).warnings.length > 0
    } catch (error) {
      return error instanceof InputError
    }
  }
  const texts = [...generate(2)]
    .filter(({ nodes, gap, isGapVisible }) => isGapVisible(gap, nodes.length))
    .map(({ nodes, gap, write }) => write(nodes.map(([item]) => item).with(gap, '')))
  expect(texts.length).toBeGreaterThan(CASES / 2)
  expect(texts.filter((text) => !isNoticed(text))).toEqual([])
})
