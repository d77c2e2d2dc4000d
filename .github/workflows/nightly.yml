name: Nightly
on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  full:
    runs-on: ubuntu-latest
    # Debian has Chromium, etcd and ZooKeeper as packages, which the tests install.
    container: rust:1.95-bookworm
    # A full run takes well over four hours on two cores.
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v7
      - run: .ci/run --full
