# .ci/nightly, with one job for each stage, because GitHub stops a job after six hours.
name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  stages:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
      - id: list
        shell: bash
        run: echo "names=$(.ci/nightly --list | cut -d ' ' -f 1 | jq -cnR '[inputs]')" >>"$GITHUB_OUTPUT"

  nightly:
    needs: stages
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.stages.outputs.names) }}
    runs-on: ubuntu-latest
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26"
          cache-dependency-path: test/peers/**/go.sum
      - uses: mamba-org/setup-micromamba@v2
      # Each of etcd's tests runs in its own user and network namespace.
      - run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/nightly ${{ matrix.stage }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: results-${{ matrix.stage }}
          path: test/results
