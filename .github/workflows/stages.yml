# Runs stages of .ci/run or .ci/nightly for the other workflows, each on a computer of its own.
name: stages

on:
  workflow_call:
    inputs:
      script:
        type: string
        default: .ci/nightly
      stages:
        description: a JSON array of the stages' names
        type: string
        required: true
      runner:
        type: string
        default: ubuntu-latest

permissions:
  contents: read

jobs:
  stage:
    name: ${{ matrix.stage }}
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(inputs.stages) }}
    runs-on: ${{ inputs.runner }}
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      # Its cache saves most of the time that the reference programs take to build.
      - uses: actions/setup-go@v6
        with:
          go-version: "1.27"
          cache-dependency-path: test/peers/**/go.sum
      - uses: mamba-org/setup-micromamba@v3
      # Some tests run in a user and network namespace of their own. Only Ubuntu has this setting.
      - run: sudo sysctl --ignore kernel.apparmor_restrict_unprivileged_userns=0
      - run: '"$SCRIPT" "$STAGE"'
        env:
          SCRIPT: ${{ inputs.script }}
          STAGE: ${{ matrix.stage }}
      - if: failure()
        id: results
        run: echo "name=results-${STAGE//[:\/]/-}" >>"$GITHUB_OUTPUT"
        env:
          STAGE: ${{ matrix.stage }}
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: ${{ steps.results.outputs.name }}
          path: test/results
