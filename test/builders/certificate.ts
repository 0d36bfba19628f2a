import { execFileSync } from 'node:child_process'

/** A self-signed certificate. */
export function createCertificate() {
  const args =
    'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=kv -keyout - -out -'
  const pem = `${execFileSync('openssl', args.split(' '), { stdio: ['ignore', 'pipe', 'ignore'] })}`
  return { key: pem, cert: pem }
}
