name: Nightly
on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: full, options: '--full' }
          - { name: searches, options: '--only find' }
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    # Debian has Chromium, etcd and ZooKeeper as packages, which the tests install.
    container: rust:1.100-bookworm
    # This is at least 1.5 times what docs/performance.md gives for a slow machine with two cores.
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v7
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ matrix.name }}
      # Debian's Node.js is too old for the linters, and its Go does not report the line of a panic.
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
          package-manager-cache: false
      - uses: actions/setup-go@v7
        with:
          go-version: stable
          cache: false
      - run: .ci/run ${{ matrix.options }}
