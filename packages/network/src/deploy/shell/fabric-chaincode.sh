#!/bin/sh
# sh start.sh DATA ADDRESS ID. Needs Node 24 or later, and npm's registry at the first start.
set -eu
mkdir -p "$1"
cp -f "$(dirname "$0")"/* "$1"
cd "$1"
if ! cmp -s package-lock.json installed.json; then
  npm ci --ignore-scripts --no-audit --no-fund --cache .npm
  cp -f package-lock.json installed.json
fi
exec node node_modules/fabric-shim/cli.js server --chaincode-address "$2" --chaincode-id "$3"
