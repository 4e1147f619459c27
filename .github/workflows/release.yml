# Builds the command-line archive and its image for amd64 and arm64. For a tag, it attaches them to a draft release,
# if every test file passes. No image is pushed to a registry.
name: release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test-all:
    uses: ./.github/workflows/test-all.yml

  build:
    strategy:
      matrix:
        # The archive contains the Node.js that builds it, so each architecture needs its own runner.
        include:
          - { arch: amd64, runner: ubuntu-24.04 }
          - { arch: arm64, runner: ubuntu-24.04-arm }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    defaults:
      run:
        # With pipefail.
        shell: bash
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - run: echo "VERSION=$(node -p 'require("./package.json").version')" >>"$GITHUB_ENV"
      - name: Check that the tag names this version
        if: github.ref_type == 'tag'
        run: test "$GITHUB_REF_NAME" = "v$VERSION"
      - run: npm ci
      - run: npm run installers -- cli
      - run: docker build -t "quorum-lab:$VERSION" .
      - name: Check a backup in the image
        run: |
          docker run --rm --interactive --read-only --tmpfs /tmp --network none --cap-drop ALL \
            "quorum-lab:$VERSION" backup check - <test/backup/fixtures/plain.db.gz
      - name: Save the image
        working-directory: out
        run: |
          file="quorum-lab-image-$VERSION-linux-${{ matrix.arch }}.tar.gz"
          docker save "quorum-lab:$VERSION" | gzip >"$file"
          sha256sum "$file" >"$file.sha256"
      - uses: actions/upload-artifact@v4
        with:
          name: linux-${{ matrix.arch }}
          path: out/quorum-lab-*
          if-no-files-found: error

  draft:
    if: github.ref_type == 'tag'
    needs: [test-all, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          merge-multiple: true
      - run: sha256sum --check ./*.sha256
      - run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --title "$GITHUB_REF_NAME" --notes "See CHANGELOG.md." quorum-lab-*
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
