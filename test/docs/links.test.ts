import { existsSync, globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { networkGuide, RUNBOOK_SECTIONS } from '../../src/report/text/inputs-and-links.ts'

/** Reads a page without its code blocks, where # starts a comment. */
const readPage = (file: string) => readFileSync(file, 'utf8').replace(/^ *```.*?^ *```$/gms, '')

/** Returns a page's explicit anchors, and those that GitHub generates for headings. */
function findAnchors(file: string): string[] {
  const named = [...readPage(file).matchAll(/<a name="([^"]+)">/g)].map(([, name = '']) => name)
  const headings = [...readPage(file).matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{M}\p{N}\p{Pc} -]/gu, '')
      .replaceAll(' ', '-'),
  )
  // GitHub appends -1 to the second of two identical headings.
  const numbered = headings.map((heading, index) => {
    const before = headings.slice(0, index).filter((other) => other === heading).length
    return before > 0 ? `${heading}-${before}` : heading
  })
  return [...named, ...numbered]
}

test.each(globSync(['*.md', 'docs/*.md', 'examples/*.md']))(
  'every relative link in %s resolves',
  (page) => {
    const links = [...readPage(page).matchAll(/\]\((?!https:)([^)#]*)#?([^)]*)\)/g)]
    const broken = links.filter(([, path = '', anchor = '']) => {
      const target = path ? join(dirname(page), path) : page
      return !existsSync(target) || (anchor && !findAnchors(target).includes(anchor))
    })
    expect(broken.map(([link]) => link)).toEqual([])
  },
)

test('the README keeps the anchors that earlier releases linked to', () => {
  const linked = [
    'raft-port',
    'canary',
    'block-pull-requests',
    'leaving-the-step-in',
    'quick-start',
    'inputs',
    'outputs',
    'limitations',
    'shipping-hotfixes-during-an-outage',
    'your-first-partitioned-queue',
    'why-not-elastickvs-own-check-or-curl',
  ]
  expect(findAnchors('README.md')).toEqual(expect.arrayContaining(linked))
})

test('the runbook has every section that a release links to', () => {
  expect(findAnchors('RUNBOOK.md')).toEqual(expect.arrayContaining([...RUNBOOK_SECTIONS]))
})

test('the page on network access is where releases link to', () => {
  expect(/\((.*)\)/.exec(networkGuide({ docsUrl: '.' }))[1]).toSatisfy(existsSync)
})
