name: CI
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true
jobs:
  # The job without an area runs the gate.
  ci:
    name: ${{ matrix.area || 'gate' }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        area: ['', web, explain, scripts, apps, check, search, engine, package, scenarios]
    container:
      image: node:26-bookworm
      # The tests create network namespaces, and --binary switches off address space randomisation.
      options: --privileged --init
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/debian
      - run: bash .ci/run ${{ matrix.area }}
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: results of ${{ matrix.area || 'the gate' }}
          path: build/ci-results.tsv
  # The README's two commands. These jobs have not run yet, so they do not block a change.
  readme:
    strategy:
      fail-fast: false
      matrix:
        os: [macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    continue-on-error: true
    defaults:
      run:
        working-directory: My Projects/faultline
    steps:
      - uses: actions/checkout@v5
        with:
          path: My Projects/faultline
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: npm ci
      - run: npm start
      - run: npm test
