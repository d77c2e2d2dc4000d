name: Release
on:
  push:
    tags: ['v*']
permissions:
  contents: read
env:
  RUSTUP_TOOLCHAIN: '1.95'
defaults:
  run:
    shell: bash
jobs:
  build:
    strategy:
      matrix:
        include:
          # An older Linux, so that its programs run on later ones. It also builds what is the same everywhere.
          - { os: ubuntu-22.04, flags: '' }
          - { os: macos-latest, flags: --programs }
          - { os: windows-latest, flags: --programs }
    runs-on: ${{ matrix.os }}
    permissions:
      contents: read
      pages: read
    steps:
      # Scenarios and lessons are compiled in as they are.
      - run: git config --global core.autocrlf false
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - run: rustup toolchain install 1.95 --profile minimal
      - name: The tag is the version
        run: grep -qxF "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
      - name: The page is where GitHub Pages has it, if it is switched on
        run: |
          if url=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .html_url); then
            echo "QUORARIUM_URL=$url" >> "$GITHUB_ENV"
          fi
        env:
          GH_TOKEN: ${{ github.token }}
      - run: cargo xtask release ${{ matrix.flags }}
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.os }}
          path: release
  publish:
    needs: build
    runs-on: ubuntu-latest
    permissions:
      contents: write
    env:
      HAS_NPM_TOKEN: ${{ secrets.NPM_TOKEN != '' }}
      HAS_CARGO_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN != '' }}
    steps:
      - uses: actions/checkout@v4
      - run: rustup toolchain install 1.95 --profile minimal
      - uses: actions/download-artifact@v4
        with:
          path: target/built
      - name: One release, with the checksums of all machines
        run: |
          mkdir release
          find target/built -type f ! -name SHA256SUMS -exec cp {} release \;
          cat target/built/*/SHA256SUMS > release/SHA256SUMS
          (cd release && sha256sum --check SHA256SUMS)
          gh release create "$GITHUB_REF_NAME" --notes-file release/RELEASE-NOTES.md release/*
        env:
          GH_TOKEN: ${{ github.token }}
      - if: env.HAS_NPM_TOKEN == 'true'
        run: |
          npm config set "//$(npm config get registry | cut -d/ -f3)/:_authToken" "$NPM_TOKEN"
          npm publish ./release/quorarium-*.tgz
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
      - if: env.HAS_CARGO_TOKEN == 'true'
        run: cargo publish -p quorarium-engine -p quorarium -p mdbook-quorarium
        env:
          CARGO_REGISTRY_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN }}
