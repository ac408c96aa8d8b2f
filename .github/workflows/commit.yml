name: Commit

on:
  push:
    branches: ["**"]
  pull_request:

permissions:
  contents: read

env:
  LANG: C.UTF-8

jobs:
  check:
    name: ${{ matrix.check }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - {check: lint}
          - {check: default}
          - {check: real}
          - {check: sweeps}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container:
      image: debian:12
      # The tests wait until killed processes are gone, so their parent must reap them.
      options: --init
    steps:
      # Without git, the next step would download the files without their history.
      - name: Install git and basic tools
        run: |
          apt-get update -q && apt-get install -q -y --no-install-recommends ca-certificates git procps python3
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          # The tests of upgrades read the rules of earlier releases from their commits.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v4
        with: {distribution: temurin, java-version: 25}
      - uses: actions/setup-node@v4
        with: {node-version: 26}
      - run: .ci/run ${{ matrix.check }}
