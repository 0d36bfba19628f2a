#!/usr/bin/env bash
# Tells whether a cluster has partitioned queues, for the runbook. It only reads.
# Needs only bash 3.2, curl, and sqs.sh in the same directory.
[ -n "${BASH_VERSION:-}" ] || exec bash "$0" "$@" # As after "sh find-partitioned-queues.sh".
set -u
directory=.
[[ $0 != */* ]] || directory=${0%/*}
# shellcheck source=scripts/sqs.sh
source "$directory/sqs.sh" || exit 2

[[ $# -gt 0 && " $*" != *" -"* ]] || fail "Usage: $0 NODE...

Give every node of one cluster, separated by commas, spaces or newlines. The result is one of:
  partitioned: QUEUE   one line per partitioned queue (exit code 1)
  inconclusive         no leader with htfifo gave a complete answer (exit code 1)
  none                 there are no partitioned queues (exit code 0)

$NODE_HELP"

# On a terminal, shows one line until it is replaced.
show_progress() { [ ! -t 2 ] || printf '\r\033[K%s' "$1" >&2; }

is_leader() {
  request "$1" /sqs_leader_health && [ "$body" = ok ] && has_led=true && return
  if [ "$body" = 'not leader' ]; then
    is_elastickv=true
  else
    : "${problem:=/sqs_leader_health failed: ${error:-unexpected response}}"
  fi
  return 1
}

# Called only on a leader.
has_htfifo() {
  if request "$1" /sqs_health -H 'Accept: application/json'; then
    [[ $body == *'"htfifo"'* ]] && return
    is_old_leader=true
  else
    : "${problem:=/sqs_health failed: $error}"
  fi
  return 1
}

# The leader answers every call, and an old one reports a partitioned queue as an ordinary one.
# Only a node that is a new leader from the first call to the last can prove that there are none.
is_new_leader() { is_leader "$1" && has_htfifo "$1"; }

# call NODE ACTION JSON PATTERN fails, and sets $problem, unless the response matches the pattern.
call() {
  if ! sqs "$1" "$2" "$3"; then
    [[ $body != '{"__type":'* ]] || is_elastickv=true
    problem=$error
    return 1
  elif [[ ! $body =~ $4 ]]; then
    problem="$2 got an unexpected response$(quote_body)"
    return 1
  fi
  is_elastickv=true
}

# Adds a queue to $partitioned if a node calls it so. Fails without a definite answer.
check_queue() {
  local node=$1 queue=$2
  call "$node" GetQueueAttributes \
    "{\"QueueUrl\":\"http://sqs/$queue\",\"AttributeNames\":[\"PartitionCount\"]}" \
    '^[{]"Attributes":[{][}][}]$|"PartitionCount":"' || return 1
  [[ $body == *'"PartitionCount":"'* && $body != *'"PartitionCount":"1"'* ]] || return 0
  [[ $partitioned == *" $queue"$'\n'* ]] || partitioned+="partitioned: $queue"$'\n'
}

# Checks every FIFO queue through one node. Succeeds only if its answer is complete and trustworthy.
check_node() {
  local node=$1 is_trusted=true token='' count=0 page list words word
  local next_token='"NextToken":"([^"]+)"'
  show_progress "$node: listing queues"
  is_new_leader "$node" || is_trusted=false
  for ((page = 0; page < 100; page++)); do
    call "$node" ListQueues "{\"NextToken\":\"$token\"}" '"QueueUrls":[[].*[]][}]$' || return 1
    list=$body
    IFS='"' read -ra words <<< "$list" || return 1 # It needs a temporary file.
    for word in "${words[@]}"; do
      [[ $word == */*.fifo ]] || continue
      show_progress "$node: checking FIFO queue $((++count))"
      check_queue "$node" "${word##*/}" || return 1
      if $is_trusted; then is_new_leader "$node" || is_trusted=false; fi
    done
    if [[ ! $list =~ $next_token ]]; then
      $is_trusted && is_new_leader "$node"
      return
    fi
    token=${BASH_REMATCH[1]}
  done
  problem='gave up after 100 pages of queues'
  return 1
}

# Says why the result is inconclusive. The runbook has a row for each reason.
explain() {
  if ! $found_elastickv; then
    echo "No node answered like elastickv. Check the addresses and ports."
    local name
    for name in http_proxy https_proxy HTTPS_PROXY all_proxy ALL_PROXY; do
      [ -z "${!name:-}" ] || echo "$name is set, so curl may have used a proxy. To bypass it, run: unset $name"
    done
  elif ! $found_leader; then
    echo "None of these nodes says that it is the leader. List all nodes, and run this again in a minute."
  elif [ -n "$old_leader" ]; then
    echo "The leader, $old_leader, is too old to report partitions reliably."
  else
    echo "The check was incomplete. If a queue was deleted or the leader changed meanwhile, run it again."
  fi
}

read_nodes "$@"
read_credentials
partitioned='' has_proof=false has_unchecked_leader=false
found_elastickv=false found_leader=false old_leader=''
for node in "${nodes[@]}"; do
  # What the calls to this node have shown.
  is_elastickv=false has_led=false is_old_leader=false problem=''
  if check_node "$node"; then
    has_proof=true
  elif is_leader "$node"; then
    # If the cluster has split, one side's answer says nothing about the other.
    has_unchecked_leader=true
    has_htfifo "$node"
  fi
  show_progress ''
  [ -z "$problem" ] || printf '%s: %s\n' "$node" "$problem" >&2
  $is_elastickv || continue
  found_elastickv=true
  if $has_led; then found_leader=true; fi
  if $is_old_leader; then old_leader=$node; fi
done

if [ -n "$partitioned" ]; then
  printf '%s' "$partitioned"
elif $has_proof && ! $has_unchecked_leader; then
  echo none
  exit 0
else
  explain >&2
  echo inconclusive
fi
exit 1
