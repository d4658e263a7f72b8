# Every step is a verb of `cargo xtask`, so that what runs here also runs at home.
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          # The semver step and the site need the commit of release 0.2.0.
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - name: Keep tools and crates from earlier runs
        uses: actions/cache@v4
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
      - run: cargo deny check advisories
      - name: Fetch earlier releases, which stay in their folders
        if: github.event_name == 'push'
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          mkdir -p target/releases
          for tag in $(gh release list --json tagName --jq '.[].tagName'); do
            gh release download "$tag" --pattern site.tar.gz --output - | tar --extract --gzip --directory target/releases
          done
      # Builds dist/ anew, which is published below.
      - run: cargo xtask shots
      - uses: actions/upload-artifact@v4
        with:
          name: shots
          path: tests/shots
      - name: Pack the release
        if: startsWith(github.ref, 'refs/tags/v')
        run: |
          version=${GITHUB_REF_NAME#v}
          mkdir -p target/release-files
          tar --create --gzip --file target/release-files/site.tar.gz --directory dist "$version"
          cp dist/playground.html target/release-files/
          npm pack --ignore-scripts --pack-destination target/release-files
          sed "1,/^## $version/d; /^## /,\$d" CHANGELOG.md > target/notes.md
      - uses: actions/upload-artifact@v4
        if: startsWith(github.ref, 'refs/tags/v')
        with:
          name: release
          path: |
            target/release-files
            target/notes.md
      - uses: actions/upload-pages-artifact@v4
        if: github.event_name == 'push'
        with:
          path: dist

  release:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: test
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: release
      - env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh release create "$GITHUB_REF_NAME" release-files/* --notes-file notes.md

  publish:
    if: github.event_name == 'push'
    needs: test
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v4
