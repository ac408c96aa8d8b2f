name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

env:
  LANG: C.UTF-8

jobs:
  packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    container:
      image: debian:12
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 25}
      - run: .ci/release "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v4
        with:
          name: drover-${{ github.ref_name }}
          if-no-files-found: error
          path: |
            target/drover_*_all.deb
            target/drover-*.noarch.rpm
            target/drover-*.tar.gz
            target/SHA256SUMS
