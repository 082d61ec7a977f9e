#!/bin/sh
# Looks up the other nodes' addresses for Compose. Run it before the first start, and when one of them changes.
set -eu
cd "$(dirname "$0")"
{
@PRINT_HOSTS@
} | awk '{ for (at = 2; at <= NF; at++) print $at "=" $1 }' > .env
