#!/bin/sh
# Runs a command beside the notary, as its administrator.
exec docker exec --interactive --env 'ATTESTRY_SERVER=@URL@:8080' --env NODE_EXTRA_CA_CERTS=/run/notary/tls.pem notary attestry "$@"
