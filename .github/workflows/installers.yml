# Builds every installer, for the other workflows. Each is installed and passes the self-test on its own system before
# it becomes an artifact.
name: installers

on:
  workflow_call:

permissions:
  contents: read

defaults:
  run:
    # With pipefail, and on Windows too.
    shell: bash

jobs:
  npm:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: npm ci
      - run: mkdir out && npm pack --pack-destination out
      - working-directory: out
        run: for file in *.tgz; do sha256sum "$file" >"$file.sha256"; done
      # The next job tries this package on every system.
      - uses: actions/upload-artifact@v6
        with:
          name: package-npm
          path: out/quorum-lab-*
          if-no-files-found: error

  desktop:
    needs: npm
    strategy:
      fail-fast: false
      matrix:
        # An installer has the architecture of the runner that builds it.
        include:
          - { runner: macos-26, kinds: dmg }
          - { runner: macos-26-intel, kinds: dmg }
          - { runner: windows-2025, kinds: nsis }
          - { runner: ubuntu-24.04, kinds: deb tar.gz AppImage }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    env:
      # The signature is ad hoc, so there is no secret to keep from a pull request.
      CSC_FOR_PULL_REQUEST: "true"
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - run: npm ci
      - run: npm run installers -- ${{ matrix.kinds }}
      - uses: actions/download-artifact@v7
        with:
          name: package-npm
          path: out
      - if: runner.os != 'Linux'
        run: npm run test:installers -- desktop.trial package.trial
      # Ubuntu's restriction of user namespaces stays, as on a learner's computer. So the deb must open its window, and
      # the tar.gz and the AppImage must fall back to the browser.
      - if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo apt-get install -y desktop-file-utils fuse3 iproute2 libglib2.0-bin strace xvfb
          xvfb-run -a -s "-screen 0 1920x1080x24" npm run test:installers -- desktop.trial package.trial
      - uses: actions/upload-artifact@v6
        with:
          name: package-desktop-${{ matrix.runner }}
          path: |
            out/quorum-lab-*
            !out/*.blockmap
            !out/*.tgz*
          if-no-files-found: error

  cli:
    strategy:
      fail-fast: false
      matrix:
        # The archive contains the Node.js that builds it, so each architecture needs its own runner.
        include:
          - { arch: amd64, runner: ubuntu-24.04 }
          - { arch: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # The Node.js of nodejs.org needs libatomic, which many hosts lack.
      - uses: mamba-org/setup-micromamba@v3
      - run: |
          micromamba create -y -c conda-forge --override-channels -p "$RUNNER_TEMP/node" nodejs=26
          echo "$RUNNER_TEMP/node/bin" >>"$GITHUB_PATH"
      - run: echo "VERSION=$(node -p 'require("./package.json").version')" >>"$GITHUB_ENV"
      - run: npm ci
      - run: npm run installers -- cli
      - name: Run the self-test from the archive
        run: |
          tar -xzf out/quorum-lab-cli-*.tar.gz -C "$RUNNER_TEMP"
          "$RUNNER_TEMP/quorum-lab-cli/bin/quorum-lab" info --check
      - run: docker build -t "quorum-lab:$VERSION" .
      - name: Check a backup and run the self-test in the image
        run: |
          confined=(docker run --rm --interactive --read-only --tmpfs /tmp --network none --cap-drop ALL)
          "${confined[@]}" "quorum-lab:$VERSION" backup check - <test/backup/fixtures/plain.db.gz
          "${confined[@]}" --env XDG_DATA_HOME=/tmp/data "quorum-lab:$VERSION" info --check
      - name: Save the image
        working-directory: out
        run: |
          file="quorum-lab-image-$VERSION-linux-${{ matrix.arch }}.tar.gz"
          docker save "quorum-lab:$VERSION" | gzip >"$file"
          sha256sum "$file" >"$file.sha256"
      - uses: actions/upload-artifact@v6
        with:
          name: package-cli-${{ matrix.arch }}
          path: out/quorum-lab-*
          if-no-files-found: error
