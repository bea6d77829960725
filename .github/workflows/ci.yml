name: CI

on:
  push:
    branches: [main]
  pull_request:
  # New advisories appear without a change of ours.
  schedule:
    - cron: "17 4 * * 1"
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  run:
    name: .ci/run
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      # The `rust-version` of Cargo.toml. Debian, because Ubuntu has Chromium only as a snap.
      image: rust:1.100-bookworm
      # As root with all capabilities, tests can make networks, mount disks and start systemd. `--init` reaps what they kill.
      options: --privileged --init --shm-size=8g
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Prepare the container
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          rustup component add clippy rustfmt
          # Tests keep their folders in memory only if scripts can run there, which Docker forbids.
          mount -o remount,exec /dev/shm
          df -h . /dev/shm
      - uses: Swatinem/rust-cache@v2
        with:
          save-if: ${{ github.ref == 'refs/heads/main' }}
          cache-on-failure: true
      - run: .ci/run
      - name: Show the free space
        if: always()
        run: df -h . /dev/shm

  # The web app in browsers, and the Windows clients under Wine. These are built with MinGW, as in a release.
  cross:
    name: .ci/run --long ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        part: [web, windows]
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      image: rust:1.100-bookworm
      options: --privileged --init --shm-size=8g
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Prepare the container
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          rustup component add clippy
      # Without a cache, which would push that of the first job out of the repository's quota.
      - run: .ci/run --long ${{ matrix.part }}
      - name: Show the free space
        if: always()
        run: df -h .

  # The clients as `cargo install` builds them, and all tests that need no relay.
  native:
    strategy:
      fail-fast: false
      matrix:
        system: [windows-2025, macos-15]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: rustup default 1.100
      - uses: Swatinem/rust-cache@v2
        with:
          save-if: ${{ github.ref == 'refs/heads/main' }}
          cache-on-failure: true
      # In the default shell, because OpenSSL cannot be built with the perl of Git's bash.
      - run: cargo test --workspace --locked --no-fail-fast

  # The container of the first job has neither tool, so `.ci/run` skips these two checks there.
  lint:
    name: Dependencies and workflows
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: docker://rhysd/actionlint:1.7.12
      - uses: taiki-e/install-action@v2
        with:
          tool: cargo-deny@0.19
      - name: Check advisories, bans, licences and sources
        run: cargo deny --locked check
