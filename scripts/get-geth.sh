#!/usr/bin/env bash
# Builds the geth that some tests of packages/ledger use if it is present (about ten minutes on two cores). Needs Go and
# a C compiler. 1.13.15 is the last geth that can run a chain by itself in every mode, without a consensus client.
# With the argument "current" it builds the one for proof of stake instead.
set -euo pipefail
cd "$(dirname "$0")/.."
if [ "${1-}" = current ]; then
  CGO_ENABLED=0 GOBIN="$PWD/.nodes/current-geth" exec go install -p 1 github.com/ethereum/go-ethereum/cmd/geth@v1.17.10
fi
# One of its dependencies links to internals of Go's runtime, which Go 1.23 and later allow only with this flag.
GOBIN="$PWD/.nodes" go install -p 1 -ldflags=-checklinkname=0 github.com/ethereum/go-ethereum/cmd/geth@v1.13.15
