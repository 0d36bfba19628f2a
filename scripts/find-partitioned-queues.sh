#!/usr/bin/env bash
# Tells whether a cluster has partitioned queues, for the runbook. It only reads.
# Needs only bash 3.2, curl, and sqs.sh in the same directory.
set -u
directory=.
[[ $0 != */* ]] || directory=${0%/*}
# shellcheck source=scripts/sqs.sh
source "$directory/sqs.sh" || exit 2

[[ $# -gt 0 && " $*" != *" -"* ]] || fail "Usage: $0 NODE...

Give every node of one cluster. The result is one of:
  partitioned: QUEUE   one line per partitioned queue (exit code 1)
  inconclusive         no leader with htfifo gave a complete answer (exit code 1)
  none                 there are no partitioned queues (exit code 0)

$NODE_HELP"

is_leader() { [ "$(request "$1" /sqs_leader_health)" = ok ]; }
has_htfifo() { [[ $(request "$1" /sqs_health -H 'Accept: application/json') == *'"htfifo"'* ]]; }

# The leader answers every call, and an old one reports a partitioned queue as an ordinary one.
# Only a node that is a new leader from the first call to the last can prove that there are none.
is_new_leader() { is_leader "$1" && has_htfifo "$1"; }

# Adds a queue to $partitioned if a node calls it so. Fails without a definite answer.
check_queue() {
  local node=$1 queue=$2 answer
  answer=$(sqs "$node" GetQueueAttributes \
    "{\"QueueUrl\":\"http://sqs/$queue\",\"AttributeNames\":[\"PartitionCount\"]}") || return 1
  case $answer in
    '{"Attributes":{}}' | *'"PartitionCount":"1"'*) ;;
    *'"PartitionCount":"'*) [[ $partitioned == *" $queue"$'\n'* ]] || partitioned+="partitioned: $queue"$'\n' ;;
    *) reject "$node" "$answer" ;;
  esac
}

reject() {
  printf '%s: unexpected response: %s\n' "$1" "$2" >&2
  return 1
}

# Checks every FIFO queue through one node. Succeeds only if its answer is complete and trustworthy.
check_node() {
  local node=$1 is_trusted=true token='' page list words word
  local next_token='"NextToken":"([^"]+)"'
  is_new_leader "$node" || is_trusted=false
  for ((page = 0; page < 100; page++)); do
    list=$(sqs "$node" ListQueues "{\"NextToken\":\"$token\"}") || return 1
    [[ $list == *'"QueueUrls":['*']}' ]] || reject "$node" "$list" || return 1
    IFS='"' read -ra words <<< "$list" || return 1 # It needs a temporary file.
    for word in "${words[@]}"; do
      [[ $word == */*.fifo ]] || continue
      check_queue "$node" "${word##*/}" || return 1
      if $is_trusted; then is_new_leader "$node" || is_trusted=false; fi
    done
    if [[ ! $list =~ $next_token ]]; then
      $is_trusted && is_new_leader "$node"
      return
    fi
    token=${BASH_REMATCH[1]}
  done
  echo "$node: gave up after 100 pages of queues" >&2
  return 1
}

read_credentials
partitioned='' has_proof=false has_unchecked_leader=false
for node in "$@"; do
  if check_node "$node"; then
    has_proof=true
  elif is_leader "$node"; then
    # If the cluster has split, one side's answer says nothing about the other.
    has_unchecked_leader=true
    has_htfifo "$node" || echo "$node: is the leader, but too old to report partitions reliably" >&2
  fi
done

if [ -n "$partitioned" ]; then
  printf '%s' "$partitioned"
elif $has_proof && ! $has_unchecked_leader; then
  echo none
  exit 0
else
  echo inconclusive
fi
exit 1
