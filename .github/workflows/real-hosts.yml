# GitHub's runners cannot run this stage (test/real-hosts/README.md), so it fails until the repository's variable
# REAL_HOSTS_RUNNER names a runner that can. It has a workflow of its own, so that its failure hides no other failure.
name: real-hosts

on:
  schedule:
    - cron: "47 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  real-hosts:
    uses: ./.github/workflows/stages.yml
    with:
      stages: '["real-hosts"]'
      runner: ${{ vars.REAL_HOSTS_RUNNER || 'ubuntu-latest' }}
