import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/** A module in webpack's statistics. */
export interface Module {
  name: string
  /** Empty if it was dropped, or concatenated into another module. */
  chunks: unknown[]
  /** The modules concatenated into this one. */
  modules?: Module[]
}

/** Some Apache-licensed packages ship no license file. TypeScript's is the unmodified text. */
const APACHE_LICENSE = 'node_modules/typescript/LICENSE.txt'

/** Lists every bundled package above its license text. Throws if a package has none. */
export function formatLicenses(modules: Module[]): string {
  const packages = findPackageDirectories(modules).map(readPackage)
  return [...Map.groupBy(packages, ({ text }) => text)]
    .map(([text, group]) => `${group.map(({ title }) => title).join('\n')}\n\n${text}\n`)
    .join(`\n${'='.repeat(80)}\n\n`)
}

function findPackageDirectories(modules: Module[]): string[] {
  const directories = modules
    .filter(({ chunks }) => chunks.length > 0)
    .flatMap((module) => module.modules ?? module)
    .flatMap(({ name }) => /^\..*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(name) ?? [])
  return [...new Set(directories)].sort()
}

function readPackage(directory: string): { title: string; text: string } {
  const { name, license } = JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8'))
  const paths = readdirSync(directory)
    .filter((file) => /^(licen[cs]e|notice)/i.test(file))
    .map((file) => join(directory, file))
  if (paths.length === 0 && license.includes('Apache-2.0')) paths.push(APACHE_LICENSE)
  if (paths.length === 0) throw new Error(`${name} has no license file`)

  const text = paths.map((path) => readFileSync(path, 'utf8').trim()).join('\n\n')
  return { title: `Package: ${name}, ${license}`, text: text.replaceAll('\r', '') }
}
