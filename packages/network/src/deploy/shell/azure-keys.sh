#!/bin/sh
# Prints your keys as the template's parameters: sh keys.sh FOLDER-OF-THE-NETWORK
set -eu
cd "${1:?Name the folder of the network.}"
ls @FILES@ >/dev/null
cat <<END
{ @ACCOUNT_KEY@"nodeKeys": { "value": {
@NODE_KEYS@
} } }
END
