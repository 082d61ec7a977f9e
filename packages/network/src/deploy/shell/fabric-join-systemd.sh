#!/bin/sh
# Joins this machine's nodes to the channel, using Fabric's own programs. Run it once, or use attestry network up.
set -eu
cd "$(dirname "$0")"
base64 -d first-block.base64 > first.block

join_node() {
  tls=/etc/fabric/orderer/tls
  curl --fail-with-body --silent --show-error --cacert "$tls/members.crt" --cert "$tls/server.crt" --key "$tls/server.key" \
    --resolve "$1:$2:127.0.0.1" --form config-block=@first.block "https://$1:$2/participation/v1/channels"
  set -a
  . /etc/fabric/peer.env
  CORE_PEER_MSPCONFIGPATH=$PWD/$3/admin/msp /opt/fabric/bin/peer channel join --blockpath first.block
}

@JOIN_NODES@
