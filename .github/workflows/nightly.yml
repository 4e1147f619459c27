# .ci/nightly, with one job for each stage, because GitHub stops a job after six hours.
name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
      # real-hosts.yml runs the stage that is left out here.
      - id: list
        shell: bash
        run: echo "names=$(.ci/nightly --list | cut -d ' ' -f 1 | jq -cnR '[inputs] - ["real-hosts"]')" >>"$GITHUB_OUTPUT"

  nightly:
    needs: list
    uses: ./.github/workflows/stages.yml
    with:
      stages: ${{ needs.list.outputs.names }}
