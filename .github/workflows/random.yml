# CI always tries the same seeds. This tries new ones, and blocks nothing.
name: Random tests

on:
  schedule:
    - cron: "17 2 * * 6"
  workflow_dispatch:
    inputs:
      seed:
        description: The first seed. Leave it empty for a new one.

permissions:
  contents: read

jobs:
  full:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { scale: 10, steps: "" }
          # The protocol's random runs need no browser, so there can be many more.
          - { scale: 100, steps: slow }
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      # The tests of embedding hosts install mdBook with it.
      - uses: mamba-org/setup-micromamba@v3
      - run: cargo xtask test --full ${{ matrix.steps }}
        env:
          DYNAMO_SEED: ${{ inputs.seed || github.run_id }}
          DYNAMO_SCALE: ${{ matrix.scale }}
