#!/bin/sh
# Joins this machine's nodes to the channel, using Fabric's own programs. Run it once, or use attestry network up.
set -eu
cd "$(dirname "$0")"
docker compose up --detach --wait
base64 -d first-block.base64 > first.block

join_node() {
  tls=$1/tls
  curl --fail-with-body --silent --show-error --cacert "$tls/members.crt" --cert "$tls/server.crt" --key "$tls/server.key" \
    --resolve "$1:$2:127.0.0.1" --form config-block=@first.block "https://$1:$2/participation/v1/channels"
  docker compose run --rm --no-deps -T -v "$PWD/$3/admin:/admin:ro" -v "$PWD/first.block:/first.block:ro" \
    -e CORE_PEER_MSPCONFIGPATH=/admin/msp "$1-peer" peer channel join --blockpath /first.block
}

@JOIN_NODES@
