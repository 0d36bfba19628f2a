import { globSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

/** A shell word, including its escaped and quoted parts. */
const WORD = /(?:\\.|'[^']*'|"(?:\\.|[^"\\])*"|[^\s;&|()])+/gs

/** Returns the `sh` blocks that have a comment, which is a word that starts with #. */
function findCommentedBlocks(markdown) {
  const blocks = [...markdown.matchAll(/```sh\n(.*?)```/gs)].map(([, block]) => block)
  return blocks.filter((block) => block.match(WORD)?.some((word) => word.startsWith('#')))
}

// By default, interactive zsh doesn't recognize comments. Their words become arguments.
test.each(globSync(['*.md', 'docs/*.md', 'examples/*.md']))(
  'no sh block in %s has a comment',
  (page) => {
    expect(findCommentedBlocks(readFileSync(page, 'utf8'))).toEqual([])
  },
)

test.each([
  ['npm start # Runs the demo.', true],
  ['# Runs the demo.\nnpm start', true],
  ["curl -o 'scripts/#1.sh'", false],
  ["echo 'issue #1'", false],
])('%j has a comment: %s', (command, hasComment) => {
  const listItem = `1. Run:\n\n   \`\`\`sh\n   ${command}\n   \`\`\`\n`
  expect(findCommentedBlocks(listItem)).toHaveLength(hasComment ? 1 : 0)
})
