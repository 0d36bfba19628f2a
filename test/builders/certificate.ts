import { execFileSync } from 'node:child_process'

/** A certificate that nobody signed. */
export function createCertificate() {
  const words =
    'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=kv -keyout - -out -'
  const pem = `${execFileSync('openssl', words.split(' '), { stdio: ['ignore', 'pipe', 'ignore'] })}`
  return { key: pem, cert: pem }
}
