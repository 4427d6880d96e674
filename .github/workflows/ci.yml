name: CI

on:
  push:
    branches: [main]
  pull_request:
  # These two also audit the packages: every Monday, and on request.
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  linux:
    name: ${{ matrix.part }} on Linux
    strategy:
      fail-fast: false
      matrix:
        part: [live, page, sources, classroom, logs, verdicts, judges, servers, clusters, package]
    runs-on: ubuntu-latest
    timeout-minutes: 45
    # .ci/run installs Debian's browsers and servers, which needs root. The runner itself is Ubuntu,
    # whose packages differ, and its user is not root.
    container:
      image: node:26-bookworm
      # The init process reaps the servers that tests kill. Browsers need the shared memory.
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # The checks of installing clone the checkout, which Git refuses if another user owns it.
      - name: Take ownership of the checkout and the home folder
        run: chown -R root:root "$GITHUB_WORKSPACE" "$HOME"
      - run: bash .ci/run ${{ matrix.part }}

  quick:
    name: Quick tests on ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm test

  audit:
    name: Known vulnerabilities
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      # The packages that the product bundles are `devDependencies` too.
      - run: npm audit --include=dev
