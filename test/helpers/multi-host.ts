import { inject, test } from 'vitest'

/** A test that needs loopback addresses other than 127.0.0.1. It is skipped where there are none. */
export const multiHostTest = test.skipIf(!inject('hasAddresses'))
