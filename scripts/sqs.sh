#!/usr/bin/env bash
# Calls elastickv's SQS API, for the runbook. Needs only bash 3.2 and curl.
set -u
export LC_ALL=C # Makes ${#body} count bytes.

NODE_HELP="A node is HOST or HOST:PORT. The default port is 9324.

If elastickv requires authentication, set HTFIFO_ACCESS_KEY_ID to a key from its
--sqsCredentialsFile. The secret is prompted for, unless HTFIFO_SECRET_ACCESS_KEY is set.
Set HTFIFO_REGION if --sqsRegion isn't us-east-1."

fail() {
  echo "$1" >&2
  exit 2
}

# Sets $signing to the curl options that sign a request, or to nothing without credentials.
read_credentials() {
  local id=${HTFIFO_ACCESS_KEY_ID:-} secret=${HTFIFO_SECRET_ACCESS_KEY:-} version
  signing=
  version=$(curl --version) || fail "This script needs curl."
  [ -n "$id$secret" ] || return 0
  [ -n "$id" ] || fail "HTFIFO_SECRET_ACCESS_KEY is set, but HTFIFO_ACCESS_KEY_ID isn't."

  # Older versions don't sign Content-Length, so elastickv would reject even the right key.
  local pattern='^curl ([0-9]+)[.]([0-9]+)'
  if [[ $version =~ $pattern ]] && ((BASH_REMATCH[1] * 1000 + BASH_REMATCH[2] < 7086)); then
    fail "Signing needs curl 7.86 or later, but this is ${BASH_REMATCH[0]}. Use a machine with a newer one,
such as Debian 12 or Ubuntu 24.04, or run this command again inside a container:
  docker run --rm -it --network host -v \"\$PWD:/work\" -w /work buildpack-deps:bookworm-curl"
  fi

  if [ -z "$secret" ] && [ -t 0 ]; then
    read -rsp "Secret for $id: " secret
    echo >&2
  fi
  [ -n "$secret" ] || fail "HTFIFO_ACCESS_KEY_ID is set, but HTFIFO_SECRET_ACCESS_KEY isn't."
  local user=$id:$secret
  user=${user//\\/\\\\}
  signing="user = \"${user//\"/\\\"}\""$'\n'"aws-sigv4 = aws:amz:${HTFIFO_REGION:-us-east-1}:sqs"
}

# request NODE PATH [CURL_OPTION...] prints the response body. Fails unless the status is 200.
request() {
  local address=$1 path=$2 response
  shift 2
  [[ ${address##*]} == *:* ]] || address=$address:9324
  if response=$(curl -q -gsS --max-time 10 -w '%{http_code}' "$@" "http://$address$path" 2>&1); then
    local body=${response%???} status=${response: -3}
    printf '%s\n' "${body%$'\n'}"
    [ "$status" = 200 ]
  else
    printf '%s\n' "${response%$'\n'*}"
    return 1
  fi
}

# sqs NODE ACTION JSON prints the response, or an error on stderr.
sqs() {
  local node=$1 action=$2 body=$3 response
  # The secret goes through a pipe, because other users can read a process's arguments.
  if response=$(printf '%s\n' "$signing" | request "$node" / --config - --data-raw "$body" \
    -H "X-Amz-Target: AmazonSQS.$action" -H 'Content-Type: application/x-amz-json-1.0' \
    -H "Content-Length: ${#body}"); then
    printf '%s\n' "$response"
  else
    printf '%s: %s failed: %s\n' "$node" "$action" "$response" >&2
    return 1
  fi
}

# find-partitioned-queues.sh sources this file for its functions.
if [ "${BASH_SOURCE[0]}" = "$0" ]; then
  [[ $# -eq 3 && $1 != -* ]] || fail "Usage: $0 NODE ACTION JSON

Calls an SQS action on a node, and prints the response. For example:
  $0 kv01.internal ListQueues '{}'

$NODE_HELP"
  read_credentials
  sqs "$@"
fi
