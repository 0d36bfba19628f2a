import { createHash, createHmac } from 'node:crypto'

const sha256 = (text) => createHash('sha256').update(text).digest('hex')
const hmac = (key, text) => createHmac('sha256', key).update(text).digest()

/** Verifies a signature by elastickv's rules. Returns its 403 response, or nothing if it is valid. */
export function verifySignature({ headers }, body, { id, secret, region = 'us-east-1' }) {
  const reject = (__type, message) => [403, { __type, message }]
  const match = /Credential=(.+?)\/(.+?), SignedHeaders=(.+?), Signature=(\w+)/.exec(
    headers.authorization,
  )
  if (!match) return reject('MissingAuthenticationToken', 'missing Authorization header')

  const [, keyId, scope, signedHeaders, signature] = match
  if (!scope.endsWith(`/${region}/sqs/aws4_request`))
    return reject('SignatureDoesNotMatch', 'credential scope region does not match server region')
  if (keyId !== id) return reject('InvalidClientTokenId', 'unknown access key')

  const names = signedHeaders.split(';')
  const lines = names.map((name) => `${name}:${headers[name]}`)
  const canonical = ['POST', '/', '', ...lines, '', signedHeaders, sha256(JSON.stringify(body))]
  const toSign = ['AWS4-HMAC-SHA256', headers['x-amz-date'], scope, sha256(canonical.join('\n'))]
  const expected = hmac(scope.split('/').reduce(hmac, `AWS4${secret}`), toSign.join('\n'))
  const hasRightHeaders = names.includes('content-length') && !names.includes('user-agent')
  if (!hasRightHeaders || expected.toString('hex') !== signature)
    return reject('SignatureDoesNotMatch', 'request signature does not match')
}
