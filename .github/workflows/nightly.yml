name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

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
          # The lab, systemd, container engines and a fresh Debian need namespaces and mounts.
          - {check: exhaustive, minutes: 300, options: --init --privileged}
          - {check: days, minutes: 180, options: --init}
          - {check: seeds, minutes: 90, options: --init}
          - {check: reverts, minutes: 60, options: --init}
          - {check: releases, minutes: 60, options: --init}
          - {check: slow, minutes: 90, options: --init}
          - {check: packages, minutes: 60, options: --init --privileged}
          - {check: systemd, minutes: 60, options: --init --privileged}
          - {check: containers, minutes: 60, options: --init --privileged}
          - {check: lab, minutes: 120, options: --init --privileged}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ matrix.minutes }}
    container:
      image: debian:12
      options: ${{ matrix.options }}
    steps:
      # Without git, the next step would download the files without their history.
      - name: Install git and basic tools
        run: |
          apt-get update -q && apt-get install -q -y --no-install-recommends ca-certificates git procps python3
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          # The tests of earlier releases read their commits.
          fetch-depth: 0
          persist-credentials: false
      - run: .ci/nightly ${{ matrix.check }}
