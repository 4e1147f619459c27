# What only real macOS and Windows can show, and the installers whose tools have to be fetched.
name: platforms

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  platforms:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - run: npm ci
      - run: npm test -- test/platforms

  installers:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest, ubuntu-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    env:
      # the signature is ad hoc, so there is no secret to keep from a pull request
      CSC_FOR_PULL_REQUEST: "true"
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - run: npm ci
      - run: npm run installers
      - if: runner.os != 'Linux'
        run: npm run test:installers
      - if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo apt-get install -y desktop-file-utils iproute2 libglib2.0-bin strace xvfb
          # Chromium's sandbox in the AppImage and the tar.gz needs user namespaces
          sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
          xvfb-run -a -s "-screen 0 1920x1080x24" npm run test:installers
      - uses: actions/upload-artifact@v4
        with:
          name: installers-${{ runner.os }}
          path: out/quorum-lab-*
