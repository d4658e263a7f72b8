# Advisories appear without any change to this repository, so no other workflow waits for this one.
name: Advisories

on:
  push:
    branches: [main]
  pull_request:
    paths: [Cargo.lock, deny.toml]
  schedule:
    - cron: "23 5 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  advisories:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - name: Install cargo-deny, and check licences and sources
        run: cargo xtask lint deny
      - run: cargo deny --locked check advisories
