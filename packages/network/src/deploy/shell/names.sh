#!/bin/sh
# names.sh RULES FOLDER loads the firewall's rules, with the addresses that the other nodes' names have now. A name that
# is not found keeps its last addresses, which are in the folder.
set -eu
rules=$(
  cat "$1"
  # shellcheck disable=SC2043 # a list
  for name in @NAMES@; do
    found=$(getent ahostsv4 "$name" | awk '$2 == "STREAM" { print $1 }')
    if [ -n "$found" ]; then echo "$found" > "$2/$name" || true; else found=$(cat "$2/$name" 2>/dev/null || true); fi
    for address in $found; do echo "add element inet ledger named { $address }"; done
  done
)
echo "$rules" | nft -f -
@WRITE_HOSTS@
