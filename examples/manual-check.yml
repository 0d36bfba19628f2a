# Checks a cluster on demand, and production daily to catch rollbacks. Under Settings → Environments,
# give each environment a variable ELASTICKV_NODES that lists all of its nodes.
name: Check elastickv nodes

on:
  workflow_dispatch:
    inputs:
      environment:
        description: The cluster to check
        type: choice
        options: [production, staging]
  schedule:
    - cron: "17 6 * * *"

permissions: {}

jobs:
  check-elastickv-nodes:
    runs-on: self-hosted # Must reach port 9324 on every node.
    environment: ${{ inputs.environment || 'production' }} # Scheduled runs have no inputs.
    timeout-minutes: 15
    steps:
      - uses: your-org/htfifo-gate@v1
        with:
          peers: ${{ vars.ELASTICKV_NODES }}
          wait: 5m # A restarted node can take minutes to load its data.
