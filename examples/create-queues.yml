# Creates partitioned queues once every node is ready. Sends no credentials.
name: Create partitioned queues

on: workflow_dispatch

permissions: {}

env:
  QUEUES: orders.fifo, invoices.fifo # Names, not URLs.

jobs:
  create-queues:
    runs-on: self-hosted # Must reach port 9324 on every node.
    timeout-minutes: 15
    steps:
      - uses: your-org/htfifo-gate@v1
        id: gate
        with:
          peers: kv01.internal, kv02.internal, kv03.internal
          queues: ${{ env.QUEUES }}
          wait: 5m
      - name: Create the queues that don't exist yet
        if: steps.gate.outputs.all-advertise == 'true' # Otherwise, all of them exist.
        shell: bash
        env:
          URLS: ${{ join(fromJSON(steps.gate.outputs.report).*.url, ' ') }}
        run: |
          create() {
            for _ in {1..20}; do
              for url in $URLS; do # Without --raftSqsMap, only the leader accepts the call.
                response=$(curl -gsS --connect-timeout 2 --max-time 10 -w ' HTTP %{http_code}' "$url" \
                  -H 'X-Amz-Target: AmazonSQS.CreateQueue' \
                  -d '{"QueueName": "'"$1"'", "Attributes": {"FifoQueue": "true", "PartitionCount": "4"}}') || continue
                case $response in
                  *'HTTP 200') echo "$1 is ready."; return 0 ;;
                  *QueueNameExists*) echo "::warning::$1 already exists with other attributes, and was left unchanged."; return 0 ;;
                  *'HTTP 503') ;; # No leader yet, as after a restart.
                  *) break 2 ;;
                esac
              done
              sleep 3
            done
            echo "::error::Could not create $1: ${response//$'\n'/}"
            return 1
          }
          # The gate has validated the list, so split it on anything but letters, digits and `_.:/-`.
          for queue in ${QUEUES//[^[:alnum:]_.:\/-]/ }; do create "$queue"; done
