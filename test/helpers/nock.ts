import nock from 'nock'
import { onTestFinished } from 'vitest'

// Importing nock intercepts every request, but other test files in this thread need real sockets.
nock.restore()

/** Intercepts requests until the test ends. Use an IP address: nock doesn't intercept DNS. */
export function intercept(origin, options) {
  nock.activate()
  onTestFinished(() => {
    nock.cleanAll()
    nock.restore()
  })
  return nock(origin, options)
}
