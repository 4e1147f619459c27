# Every test file, after each merge and for a release.
name: test-all

on:
  push:
    branches: [main]
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  all:
    uses: ./.github/workflows/stages.yml
    with:
      stages: '["all:1/4", "all:2/4", "all:3/4", "all:4/4"]'
