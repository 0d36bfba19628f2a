// The baseline: the gate's health probes, and nothing else.
const http = require('node:http')

for (const url of process.argv.slice(2))
  http.get(url, { agent: false, headers: { accept: 'application/json' } }, (response) => {
    let body = ''
    response.on('data', (chunk) => {
      body += chunk
    })
    response.on('end', () => {
      if (!JSON.parse(body).capabilities.includes('htfifo')) process.exitCode = 1
    })
  })
