#!/bin/sh
#shellcheck disable=SC2154 # the functions set the variables
# Runs a command beside the notary, as its administrator. While the notary is down, it runs on the notary's data.
if [ "$(docker inspect --format '{{.State.Running}}' notary 2>/dev/null)" = true ]; then
  exec docker exec --interactive --env 'ATTESTRY_SERVER=@URL@:8080' --env ATTESTRY_SERVER_CERT=/run/notary/tls.pem notary attestry "$@"
fi
. /etc/notary-releases/current/functions
database=$(database_in_use "$release")
run_attestry "$data" "$database" "$@"
