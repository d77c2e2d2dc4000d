name: Test and deploy
# A new fork has had no push, so its owner starts the first deployment by hand.
on: [push, pull_request, workflow_dispatch]
# The runs of a branch take turns, so that an older commit is never deployed over a newer one. A run that is started by hand
# cancels the current one instead of waiting for it.
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'workflow_dispatch' }}
permissions:
  contents: read
jobs:
  # Together, these jobs run the stages of .ci/run. Each limit is at least 1.5 times what its stages and their builds take
  # without a cache on a slow machine with two cores. See docs/performance.md.
  test:
    # A deployment that is started by hand is published at once.
    if: >-
      github.event_name != 'workflow_dispatch'
      || github.ref != format('refs/heads/{0}', github.event.repository.default_branch)
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: tests and lints, options: '--skip slow,sweep,page,types,browser', minutes: 45 }
          - { name: sweeps, options: '--only slow,sweep', minutes: 30 }
          - { name: web app, options: '--only page,types,browser', minutes: 60 }
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    # Debian has Chromium, etcd and ZooKeeper as packages, which the tests install.
    container: rust:1.100-bookworm
    timeout-minutes: ${{ matrix.minutes }}
    steps:
      - uses: actions/checkout@v7
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ strategy.job-index }}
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
  pages:
    needs: test
    # Without a status function, this job would be skipped along with the tests.
    if: >-
      !cancelled()
      && github.ref == format('refs/heads/{0}', github.event.repository.default_branch)
      && (github.event_name == 'workflow_dispatch'
      || (github.event_name == 'push' && github.event.repository.has_pages && needs.test.result == 'success'))
    runs-on: ubuntu-latest
    timeout-minutes: 60
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    env:
      RUSTUP_TOOLCHAIN: '1.100'
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install 1.100 --profile minimal
      - uses: Swatinem/rust-cache@v2
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
          package-manager-cache: false
      - id: pages
        uses: actions/configure-pages@v6
      # A fork has no releases, so its manual links to those of the repository that it was forked from.
      - run: |
          QUORARIUM_UPSTREAM=$(gh api "repos/$GITHUB_REPOSITORY" --jq '.source.full_name // .full_name')
          export QUORARIUM_UPSTREAM
          cargo xtask dist --base "$FOLDER/"
        env:
          GH_TOKEN: ${{ github.token }}
          FOLDER: ${{ steps.pages.outputs.base_path }}
          QUORARIUM_URL: ${{ steps.pages.outputs.base_url }}/
      # A deployment replaces the whole site, but open tabs still fetch the files of the version that they loaded.
      - run: cargo xtask keep-deployed
        env:
          QUORARIUM_URL: ${{ steps.pages.outputs.base_url }}/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
      - id: deployment
        uses: actions/deploy-pages@v5
