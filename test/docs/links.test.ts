import { existsSync, globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { FAILURES } from '../../src/canary/failures.ts'
import { MEMBERSHIP_MESSAGES, MESSAGES } from '../../src/report/messages.ts'

/** Reads a page without its blocks of code, where a # begins a comment. */
const readPage = (file: string) => readFileSync(file, 'utf8').replace(/^ *```.*?^ *```$/gms, '')

/** Finds the anchors of a page: those that it names itself, and those that GitHub gives to its headings. */
function findAnchors(file: string): string[] {
  const named = [...readPage(file).matchAll(/<a name="([^"]+)">/g)].map(([, name = '']) => name)
  const headings = [...readPage(file).matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{M}\p{N}\p{Pc} -]/gu, '')
      .replaceAll(' ', '-'),
  )
  // The second heading with the same words ends with -1.
  const numbered = headings.map((heading, index) => {
    const before = headings.slice(0, index).filter((other) => other === heading).length
    return before > 0 ? `${heading}-${before}` : heading
  })
  return [...named, ...numbered]
}

test.each(globSync(['*.md', 'canary/*.md', 'docs/*.md', 'examples/*.md']))(
  'each link of %s leads to a file, and to a heading in it',
  (page) => {
    const links = [...readPage(page).matchAll(/\]\((?!https:)([^)#]*)#?([^)]*)\)/g)]
    const broken = links.filter(([, path = '', anchor = '']) => {
      const target = path ? join(dirname(page), path) : page
      return !existsSync(target) || (anchor && !findAnchors(target).includes(anchor))
    })
    expect(broken.map(([link]) => link)).toEqual([])
  },
)

test('the README still has the places that people have linked', () => {
  const linked = ['raft-port', 'canary', 'block-pull-requests']
  expect(findAnchors('README.md')).toEqual(expect.arrayContaining(linked))
})

test('the runbook has each section that the actions link to, in this version or an older one', () => {
  // Released versions keep their links. So add new sections here, but never remove or rename one.
  const released = [
    'a-node-is-too-old',
    'a-node-is-down',
    'restart-or-upgrade-nodes',
    'a-node-is-not-in-the-cluster',
    'elastickv-refuses-to-create-the-queue',
    'a-queue-loses-or-repeats-messages',
  ]
  const causes = [
    ...Object.values(MESSAGES),
    ...Object.values(MEMBERSHIP_MESSAGES),
    ...Object.values(FAILURES),
  ]
  const linked = causes.flatMap(({ first }) =>
    [...first.matchAll(/\{runbook\}#([\w-]+)/g)].map(([, anchor]) => anchor),
  )
  expect(linked).toContain('a-node-is-down')
  expect(released).toEqual(expect.arrayContaining(linked))
  expect(findAnchors('RUNBOOK.md')).toEqual(expect.arrayContaining(released))
})
