# The gate, before a change lands.
name: test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  gate:
    uses: ./.github/workflows/stages.yml
    with:
      script: .ci/run
      stages: '["scripts", "test", "e2e"]'

  # The README's command, on a computer without the reference programs.
  npm-test:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: npm ci
      - run: npm test
