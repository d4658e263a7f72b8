# The logic is in `cargo xtask` and web/publish, so that it can be run and tested locally.
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    # Pinned, because package names change: 26.04 has webkitgtk-webdriver for webkit2gtk-driver.
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          # The semver step and the site need earlier commits.
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - name: Keep tools and crates from earlier runs
        uses: actions/cache@v5
        with:
          path: |
            ~/.cargo/bin
            ~/.cargo/registry
            ~/.cargo/.crates.toml
            ~/.cargo/.crates2.json
            target
          key: ${{ runner.os }}-${{ hashFiles('Cargo.lock', 'rust-toolchain.toml', 'crates/xtask/src/tools.rs') }}
          restore-keys: ${{ runner.os }}-
      - run: sudo apt-get update && sudo apt-get install --yes webkit2gtk-driver xvfb xauth dbus-x11
      - run: bash .ci/run
      - uses: actions/upload-artifact@v6
        with:
          name: dist
          path: dist
          retention-days: 3
      - run: node web/publish/pack.mjs "$GITHUB_REF_NAME" target/release-files
        if: startsWith(github.ref, 'refs/tags/v')
      - uses: actions/upload-artifact@v6
        if: startsWith(github.ref, 'refs/tags/v')
        with:
          name: release
          path: target/release-files
      - run: cargo xtask site
        if: github.ref == 'refs/heads/main'
        env:
          GH_TOKEN: ${{ github.token }}
      - uses: actions/upload-pages-artifact@v5
        if: github.ref == 'refs/heads/main'
        with:
          path: target/site

  # Screenshots for reviewers. A deployment does not wait for them.
  shots:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - uses: actions/download-artifact@v7
        with:
          name: dist
          path: dist
      - run: npm ci --ignore-scripts
      - run: node tests/browser/shots.mjs
      - uses: actions/upload-artifact@v6
        if: ${{ !cancelled() }}
        with:
          name: shots
          path: tests/shots

  # The README's test command, which also builds the page as `cargo xtask serve` does.
  platforms:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      # No cache, so that the tools are installed as on a new machine.
      - run: cargo xtask test
      - run: cargo xtask test --from smoke

  release:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: test
    runs-on: ubuntu-24.04
    permissions:
      actions: write
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" files/* --notes-file notes.md
      # The github-pages environment rejects deployments from tags, so a run on main publishes it.
      - run: gh workflow run ci.yml --ref main

  publish:
    if: github.ref == 'refs/heads/main'
    needs: test
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5
