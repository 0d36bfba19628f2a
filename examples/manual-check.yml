# Checks a cluster on demand, and production daily to catch rollbacks. Under Settings → Environments,
# give each environment a variable ELASTICKV_NODES that lists all of its nodes.
# In a private repository, that needs a paid plan. Without one, remove `environment` from each job,
# and use repository variables: ${{ vars[format('{0}_NODES', inputs.environment || 'production')] }}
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
    environment:
      name: ${{ inputs.environment || 'production' }} # Scheduled runs have no inputs.
      # Records no deployment. Remove this line if the environment has custom protection rules, which
      # make it fail, or on GitHub Enterprise Server, where it isn't documented.
      deployment: false
    timeout-minutes: 15
    steps:
      - uses: your-org/htfifo-gate@v1
        with:
          peers: ${{ vars.ELASTICKV_NODES }}
          wait: 5m # A restarted node can take minutes to load its data.
