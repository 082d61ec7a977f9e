# The gate, in parts that run at the same time. .ci/run says what each part does.
name: Gate

on:
  pull_request:
  push:
    branches: [main]
  workflow_call:
    inputs:
      release:
        description: Run the tier for releases, which includes the gate's tests.
        type: boolean
        default: false

permissions: {}

concurrency:
  group: gate-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  gate:
    name: ${{ matrix.part }}
    strategy:
      fail-fast: false
      matrix:
        part: [checks, quick, 1/4, 2/4, 3/4, 4/4]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: read
    # .ci/tools needs root and Debian 12. This Node only starts npm: the lockfile pins the one that runs the tests.
    container:
      image: node:26-bookworm
      options: --init --shm-size=2g # tests kill processes, and wait until they are gone
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0 # earlier releases are built from their commits
          persist-credentials: false
      - name: Own the clone, or git refuses it
        run: chown -R root:root .
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
      - uses: actions/setup-go@b7ad1dad31e06c5925ef5d2fc7ad053ef454303e # v7.0.0
        with:
          go-version-file: packages/server/interop/go/go.mod
          cache: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: 25
      - name: Run the part
        run: .ci/run ${RELEASE:+--release} "$PART"
        env:
          RELEASE: ${{ inputs.release && 'yes' || '' }}
          PART: ${{ matrix.part }}
