name: Pages
on:
  push:
    branches: [main]
permissions:
  contents: read
  pages: write
  id-token: write
concurrency: pages
env:
  RUSTUP_TOOLCHAIN: '1.95'
jobs:
  pages:
    runs-on: ubuntu-latest
    environment: github-pages
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install 1.95 --profile minimal
      - id: pages
        uses: actions/configure-pages@v6
      - run: cargo xtask dist --base "$FOLDER/"
        env:
          FOLDER: ${{ steps.pages.outputs.base_path }}
          QUORARIUM_URL: ${{ steps.pages.outputs.base_url }}/
      # A deployment replaces the whole site, but open tabs still fetch the files of the version that they loaded.
      - run: cargo xtask keep-deployed
        env:
          QUORARIUM_URL: ${{ steps.pages.outputs.base_url }}/
      - uses: actions/upload-pages-artifact@v5
        with:
          path: site
      - uses: actions/deploy-pages@v5
