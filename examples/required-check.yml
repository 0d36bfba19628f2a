# Blocks pull requests that change queue definitions until every node is ready.
name: Check queue changes

on: # Don't add `paths`: a required check that never starts blocks the pull request.
  pull_request: # Not pull_request_target, which sees no changes and would always pass.
    types: [opened, synchronize, reopened, edited] # `edited` covers a new base branch.
  merge_group:

permissions:
  contents: read

env:
  # The files and directories that define your queues, separated by spaces or newlines.
  # Prefer directories, so that new files count. With `infra/queues.tf`, adding infra/invoices.tf skips the gate.
  # Also list symlink targets and the modules that these files use. Otherwise, changing them skips the gate.
  # Don't include the deployment of elastickv itself, or this check would block its upgrade.
  # `*` also matches subdirectories, so `infra/*.tf` includes infra/elastickv/main.tf.
  # `:!PATH` excludes a path, as in `infra :!infra/elastickv`.
  QUEUE_PATHS: queues infra/queues.tf

jobs:
  no-new-queues-on-old-nodes: # Don't add `if` or `needs`: either can skip it, which counts as passed.
    runs-on: self-hosted # Must reach port 9324 on every node.
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - name: Detect changes to queue definitions
        id: queues
        shell: bash
        env:
          BASE: ${{ github.base_ref || github.event.merge_group.base_ref }}
        run: |
          fail() { echo "::error::$1"; exit 1; }
          list_changes() { git diff --name-only --ignore-submodules=none "$@" -- "${paths[@]}"; }
          read -ra paths <<< "${QUEUE_PATHS//[$'\r\n']/ }"
          # Rewrites `**/` to `*`: in Git, unlike in GitHub's `paths`, `a/**/b` doesn't match a/b.
          for i in "${!paths[@]}"; do
            [[ ${paths[i]} == :* ]] || paths[i]=${paths[i]//\*\*\//*}
          done
          git ls-files --error-unmatch -- "${paths[@]:-}" > /dev/null ||
            fail "Fix QUEUE_PATHS in this workflow: each path must match a committed file."
          # Lists matching files by diffing against the empty tree: in older Git, `ls-files` excludes too much.
          files=$(list_changes "$(git hash-object -t tree /dev/null)" HEAD)
          [ -n "$files" ] ||
            fail "Fix QUEUE_PATHS in this workflow: its exclusions leave no committed file. Check for a stray space after ':!', or exclude less."
          changes=$(list_changes "refs/remotes/origin/${BASE#refs/heads/}...HEAD") ||
            fail "Could not compare with the base branch. Check that the checkout has fetch-depth: 0."
          echo "Changed in $QUEUE_PATHS: ${changes:-nothing}"
          if [ -n "$changes" ]; then echo "changed=true" >> "$GITHUB_OUTPUT"; fi
      - uses: your-org/htfifo-gate@v1 # Repeat this step for each cluster.
        if: steps.queues.outputs.changed
        with:
          peers: kv01.internal, kv02.internal, kv03.internal
          wait: 5m
