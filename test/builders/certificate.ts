import { execFileSync } from 'node:child_process'

/** A self-signed certificate. The options are those of `openssl req`. */
export function createCertificate(options = '-newkey ec -pkeyopt ec_paramgen_curve:prime256v1') {
  const args = `req -x509 ${options} -nodes -subj /CN=kv -keyout - -out -`
  const pem = `${execFileSync('openssl', args.split(' '), { stdio: ['ignore', 'pipe', 'ignore'] })}`
  return { key: pem, cert: pem }
}
