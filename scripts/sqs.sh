#!/usr/bin/env bash
# Calls elastickv's SQS API, for the runbook. Needs only bash 3.2 and curl.
[ -n "${BASH_VERSION:-}" ] || exec bash "$0" "$@" # As after "sh sqs.sh".
set -uf
export LC_ALL=C # Makes ${#json} count bytes.

NODE_HELP="A node is HOST, HOST:PORT or a URL, with an optional label, as in n1=kv01. The default port
is 9324, except in a URL.

If elastickv requires authentication, set HTFIFO_ACCESS_KEY_ID to a key from its
--sqsCredentialsFile. The secret is prompted for, unless HTFIFO_SECRET_ACCESS_KEY is set.
Set HTFIFO_REGION if --sqsRegion isn't us-east-1."

fail() {
  echo "$1" >&2
  exit 2
}

# Sets $nodes to the items of a list, separated by commas or whitespace. Exits if any is invalid.
read_nodes() {
  local list='' item empty_item=', *,'
  for item in "$@"; do
    [[ $item == *[![:space:]]* ]] || item=,
    list+=" ${item//[[:space:]]/ }"
  done
  list=${list//;/,}
  [[ ! ,$list, =~ $empty_item ]] || fail "The node list has an empty item. Is a variable unset?"
  nodes=()
  for item in ${list//,/ }; do
    resolve_url "$item" || fail "Found \"$item\", expected a node such as kv01, kv01:9324, n1=kv01 or http://kv01:9324"
    nodes+=("$item")
  done
}

# Sets $url to a node's base URL, without a trailing slash. Fails if the node can't be an address.
resolve_url() {
  local address=$1 label='^[][:alnum:]_.:[-]+='
  local pattern='^(https?://)?([^/@]+@)?([[:alnum:]_][[:alnum:]_.-]*|\[[[:alnum:]:.%]+\])(:[0-9]{1,5})?(/[^?#]*)?$'
  [[ ! $address =~ $label ]] || address=${address#*=}
  address=${address%/}
  [[ ${address%/sqs_health} =~ $pattern ]] || return 1
  local scheme=${BASH_REMATCH[1]} user=${BASH_REMATCH[2]} host=${BASH_REMATCH[3]}
  local port=${BASH_REMATCH[4]} path=${BASH_REMATCH[5]}
  [ -n "$scheme$port" ] || port=:9324
  url=${scheme:-http://}$user$host$port$path
  # curl would read a stray port, as in "kv01 9324", as an IP address.
  [[ $host == *[!0-9]* ]] && { [ -z "$port" ] || ((10#${port#:} >= 1 && 10#${port#:} <= 65535)); }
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

# request NODE PATH [CURL_OPTION...] sets $body. Unless the status is 200, it sets $error and fails.
request() {
  local node=$1 path=$2 response curl_error=$'curl: [(][0-9]+[)][^\n]*'
  shift 2
  resolve_url "$node"
  body='' error='curl failed'
  # The secret goes through a pipe, because other users can read a process's arguments.
  if ! response=$(printf '%s\n' "${curl_config:-}" |
    curl -q -gsS --max-time 10 -w '%{http_code}' --config - "$@" "$url$path" 2>&1); then
    [[ ! $response =~ $curl_error ]] || error=${BASH_REMATCH[0]}
    return 1
  fi
  body=${response%???}
  body=${body%$'\n'}
  local status=${response: -3}
  error=''
  [ "$status" = 200 ] || error="HTTP $status$(quote_body)"
  [ -z "$error" ]
}

# Prints a colon and elastickv's message, or a short text. Prints nothing for a page of HTML.
quote_body() {
  local text='' message='"message": ?"((\\.|[^"\\])*)"' type='"__type": ?"([[:alnum:].#]+)"'
  if [[ $body == '{'* && $body =~ $message ]]; then
    text=${BASH_REMATCH[1]:0:300}
    [[ ! $body =~ $type ]] || text+=" (${BASH_REMATCH[1]})"
  elif [[ ${#body} -le 100 && $body != *'<'* ]]; then
    text=$body
  fi
  printf '%s' "${text:+: ${text//[[:cntrl:]]/ }}"
}

# sqs NODE ACTION JSON sends a request to the SQS API, and sets $body and $error likewise.
sqs() {
  local node=$1 action=$2 json=$3 curl_config=$signing # Only these requests are signed.
  request "$node" / --data-raw "$json" -H "X-Amz-Target: AmazonSQS.$action" \
    -H 'Content-Type: application/x-amz-json-1.0' -H "Content-Length: ${#json}" && return
  error="$action failed: $error"
  return 1
}

# find-partitioned-queues.sh sources this file for its functions.
if [ "${BASH_SOURCE[0]}" = "$0" ]; then
  [[ $# -eq 3 && $1 != -* ]] || fail "Usage: $0 NODE ACTION JSON

Calls an SQS action on a node, and prints the response. For example:
  $0 kv01.internal ListQueues '{}'

$NODE_HELP"
  read_nodes "$1"
  [ ${#nodes[@]} -eq 1 ] || fail "Found ${#nodes[@]} nodes, expected one."
  read_credentials
  if ! sqs "${nodes[0]}" "$2" "$3"; then
    printf '%s: %s\n' "${nodes[0]}" "$error" >&2
    exit 1
  fi
  printf '%s\n' "$body"
fi
