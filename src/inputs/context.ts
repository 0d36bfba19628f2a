import type { Context, Inputs, Invocation } from '../model.ts'

/** Collects the context from the environment. */
export function readContext(inputs: Inputs, { isCli }: Invocation): Context {
  const { GITHUB_SERVER_URL, GITHUB_ACTION_REPOSITORY, no_proxy, NO_PROXY } = process.env
  const repository = GITHUB_ACTION_REPOSITORY
    ? `${GITHUB_SERVER_URL}/${GITHUB_ACTION_REPOSITORY}`
    : 'https://github.com/your-org/htfifo-gate'
  const noProxy = (no_proxy || NO_PROXY || '').split(',').filter(Boolean)
  return { inputs, isCli, docsUrl: `${repository}/blob/v1`, noProxy }
}
