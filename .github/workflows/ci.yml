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
    timeout-minutes: 180
    env:
      CACHED_PATHS: |
        ~/.cargo/bin
        ~/.cargo/registry
        ~/.cargo/.crates.toml
        ~/.cargo/.crates2.json
        target
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - name: Restore tools and crates from earlier runs
        id: cache
        uses: actions/cache/restore@v5
        with:
          path: ${{ env.CACHED_PATHS }}
          key: ${{ runner.os }}-${{ hashFiles('Cargo.lock', 'rust-toolchain.toml', 'crates/xtask/src/tools.rs') }}
          restore-keys: ${{ runner.os }}-
      - run: sudo apt-get update && sudo apt-get install --yes webkit2gtk-driver xvfb xauth dbus-x11
      - id: tests
        run: bash .ci/run
        # Twice the slowest run, and short of the job's limit, so that the cache is still saved.
        timeout-minutes: 150
      - uses: actions/upload-artifact@v6
        with:
          name: dist
          path: dist
          include-hidden-files: true
          if-no-files-found: error
          retention-days: 3
      - run: node web/publish/pack.mjs "$GITHUB_REF_NAME" target/release-files
        if: startsWith(github.ref, 'refs/tags/v')
      - uses: actions/upload-artifact@v6
        if: startsWith(github.ref, 'refs/tags/v')
        with:
          name: release
          path: target/release-files
      # Every run can read the caches of main. Those of other refs would only evict them.
      - name: Save tools and crates, also after a failure
        if: ${{ !cancelled() && github.ref == 'refs/heads/main' && steps.tests.outcome != 'skipped' && steps.cache.outputs.cache-hit != 'true' }}
        uses: actions/cache/save@v5
        with:
          path: ${{ env.CACHED_PATHS }}
          # A cache cannot be replaced, so a failed run leaves the exact key to a complete one.
          key: ${{ steps.cache.outputs.cache-primary-key }}${{ steps.tests.outcome == 'failure' && '-partial' || '' }}

  # The earlier versions that have no release to download. crates/xtask/src/baseline.rs lists them.
  list-versions:
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    outputs:
      versions: ${{ steps.list.outputs.versions }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - id: list
        # Two commands, because `echo` would hide a failure of the first.
        run: |
          versions=$(cargo xtask site --list)
          echo "versions=$versions" >> "$GITHUB_OUTPUT"
        env:
          GH_TOKEN: ${{ github.token }}

  build-version:
    needs: list-versions
    # An empty matrix is an error.
    if: needs.list-versions.outputs.versions != '[]'
    strategy:
      # The others still fill their caches if one fails.
      fail-fast: false
      matrix:
        include: ${{ fromJSON(needs.list-versions.outputs.versions) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      # Only the finished directory, which depends on nothing but its commit.
      - id: cache
        uses: actions/cache@v5
        with:
          path: target/versions
          key: version-${{ matrix.version }}-${{ matrix.commit }}
      - run: cargo xtask site --build "$VERSION"
        if: steps.cache.outputs.cache-hit != 'true'
        env:
          VERSION: ${{ matrix.version }}
      - uses: actions/upload-artifact@v6
        with:
          name: version-${{ matrix.version }}
          path: target/versions
          include-hidden-files: true
          if-no-files-found: error
          retention-days: 3

  site:
    needs: [test, list-versions, build-version]
    # By default, this would be skipped whenever there is no version to build.
    if: >-
      !cancelled() && needs.test.result == 'success' && needs.list-versions.result == 'success'
      && (needs.build-version.result == 'success' || needs.build-version.result == 'skipped')
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    outputs:
      artifact: ${{ steps.artifact.outputs.name }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - uses: actions/download-artifact@v7
        with:
          name: dist
          path: dist
      - uses: actions/download-artifact@v7
        if: needs.build-version.result == 'success'
        with:
          pattern: version-*
          merge-multiple: true
          path: target/versions
      - run: cargo xtask site --assemble
        env:
          GH_TOKEN: ${{ github.token }}
      # A re-run keeps the earlier artifacts, and deploy-pages rejects two of one name.
      - id: artifact
        run: echo "name=github-pages-$GITHUB_RUN_ATTEMPT" >> "$GITHUB_OUTPUT"
      - uses: actions/upload-pages-artifact@v5
        with:
          name: ${{ steps.artifact.outputs.name }}
          path: target/site
          include-hidden-files: true
          retention-days: 3

  # Screenshots for reviewers. A deployment does not wait for them.
  shots:
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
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
          node-version: 26
      # No cache, so that the tools are installed as on a new machine.
      - run: cargo xtask test
      - run: cargo xtask test --from smoke
      # The job `test` can only imitate how npm is installed on Windows.
      - run: node --test tests/browser/publishing/npm.test.mjs

  release:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: test
    runs-on: ubuntu-24.04
    timeout-minutes: 15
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
      - name: Create the release, or complete an existing one
        run: |
          tag=$GITHUB_REF_NAME
          if ! is_draft=$(gh release view "$tag" --json isDraft --jq .isDraft); then
            gh release create "$tag" files/* --notes-file notes.md
          elif [ "$is_draft" = true ]; then
            # An interrupted `create` leaves a draft, which the site would leave out.
            gh release upload "$tag" --clobber files/*
            gh release edit "$tag" --draft=false
          else
            # Published files are never replaced, because a version's directory is permanent.
            published=$(gh release view "$tag" --json assets --jq '.assets[].name')
            for file in files/*; do
              grep -qxF "${file#files/}" <<< "$published" || gh release upload "$tag" "$file"
            done
          fi
      # The github-pages environment rejects deployments from tags, so a run on main publishes it.
      - run: gh workflow run ci.yml --ref main

  publish:
    needs: site
    # A skipped build-version would skip this job too, although `site` has run.
    if: ${{ !cancelled() && needs.site.result == 'success' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5
        with:
          artifact_name: ${{ needs.site.outputs.artifact }}
