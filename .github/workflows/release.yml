name: Release
on:
  push:
    tags: ['v*']
  # A run that is started by hand is a dry run, even on a tag: it skips only the steps that publish.
  workflow_dispatch:
permissions:
  contents: read
concurrency: release-${{ github.ref }}
env:
  RUSTUP_TOOLCHAIN: '1.100'
defaults:
  run:
    shell: bash
jobs:
  prepare:
    runs-on: ubuntu-latest
    permissions:
      contents: read
      pages: read
    outputs:
      url: ${{ steps.pages.outputs.url }}
    steps:
      - uses: actions/checkout@v7
      - name: Check that the tag matches the version
        if: github.event_name == 'push'
        run: grep -qxF "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
      - name: Look up the GitHub Pages URL, if Pages is enabled
        id: pages
        run: |
          if url=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .html_url); then
            echo "url=$url" >> "$GITHUB_OUTPUT"
          fi
        env:
          GH_TOKEN: ${{ github.token }}

  build:
    needs: prepare
    strategy:
      fail-fast: false
      matrix:
        include:
          # The container's glibc is older than the runner's, so the programs run on more distributions.
          # This job also builds the files that are the same on every system.
          - { os: ubuntu-latest, container: 'rust:1.100-bookworm', flags: '' }
          # This runner has an Arm processor, so there is no program for Intel Macs.
          - { os: macos-latest, container: '', flags: --programs }
          - { os: windows-latest, container: '', flags: --programs }
    runs-on: ${{ matrix.os }}
    container: ${{ matrix.container }}
    steps:
      # The release notes need `git log`, and Git rejects a checkout that the container's user does not own.
      - if: matrix.container != ''
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - run: rustup toolchain install 1.100 --profile minimal
      # The page is bundled with esbuild, and the container has no Node.js.
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
          package-manager-cache: false
      - run: cargo xtask release ${{ matrix.flags }}
        env:
          QUORARIUM_URL: ${{ needs.prepare.outputs.url }}
      - run: .github/smoke-test.sh release
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.os }}
          path: release
          overwrite: true

  # Each job below publishes to one place and skips what is already there, so it is safe to rerun.
  github:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: built
      - name: Collect the files and checksums of all systems
        run: |
          mkdir release
          find built -type f ! -name SHA256SUMS -exec cp {} release \;
          cat built/*/SHA256SUMS > release/SHA256SUMS
          cd release
          sha256sum --check SHA256SUMS
      - name: Publish the release
        if: github.event_name == 'push'
        run: |
          tag=$GITHUB_REF_NAME
          prerelease=false
          if [[ $tag == *-* ]]; then prerelease=true; fi
          case $(gh release view "$tag" --json isDraft --jq .isDraft) in
            false) echo "$tag is already published." ;;
            true)
              # An interrupted upload leaves a draft behind.
              gh release upload "$tag" --clobber release/*
              gh release edit "$tag" --draft=false --prerelease="$prerelease"
              ;;
            *) gh release create "$tag" --verify-tag --prerelease="$prerelease" --notes-file release/RELEASE-NOTES.md release/* ;;
          esac
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}

  npm:
    if: vars.PUBLISH_NPM == 'true' || github.event_name == 'workflow_dispatch'
    needs: build
    runs-on: ubuntu-latest
    permissions:
      id-token: write
    steps:
      # Trusted publishing needs npm 11.5.1 or later, which comes with Node.js 26.
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
          package-manager-cache: false
      - uses: actions/download-artifact@v8
        with:
          name: ubuntu-latest
      - name: Check that the package installs
        run: npm install --prefix "$RUNNER_TEMP/installed" "$PWD"/quorarium-*.tgz
      - name: Publish the package
        if: github.event_name == 'push'
        run: |
          version=${GITHUB_REF_NAME#v}
          if [[ $(npm view "quorarium@$version" version) == "$version" ]]; then
            echo "quorarium $version is already published."
          elif [[ $version == *-* ]]; then
            npm publish "./quorarium-$version.tgz" --tag next
          else
            npm publish "./quorarium-$version.tgz"
          fi

  crates:
    if: vars.PUBLISH_CRATES == 'true' || github.event_name == 'workflow_dispatch'
    needs: [prepare, build]
    runs-on: ubuntu-latest
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install 1.100 --profile minimal
      - uses: actions/setup-node@v7
        with:
          node-version: '26'
          package-manager-cache: false
      - run: cargo xtask link-crates && cargo xtask pack-page
        env:
          QUORARIUM_URL: ${{ needs.prepare.outputs.url }}
      # The token expires after 30 minutes, so the crates are compiled before it is requested.
      - name: Check that the packaged crates compile
        run: cargo package --allow-dirty -p quorarium-engine -p quorarium-core -p quorarium -p mdbook-quorarium
      - id: auth
        if: github.event_name == 'push'
        uses: rust-lang/crates-io-auth-action@v1
      - name: Publish the crates
        if: github.event_name == 'push'
        run: |
          for crate in quorarium-engine quorarium-core quorarium mdbook-quorarium; do
            id=$(cargo pkgid -p "$crate")
            version=${id##*[#@]}
            if cargo info --registry crates-io "$crate@$version" > /dev/null; then
              echo "$crate $version is already published."
            else
              cargo publish --allow-dirty --no-verify -p "$crate"
            fi
          done
        env:
          CARGO_REGISTRY_TOKEN: ${{ steps.auth.outputs.token }}
