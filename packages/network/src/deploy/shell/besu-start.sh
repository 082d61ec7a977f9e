#!/bin/bash
# Besu forgets a peer whose name does not resolve when it starts. So once such a name resolves, Besu is stopped, and
# whatever runs this script starts it again.
resolves() { getent ahostsv4 "$1" >/dev/null; }
unknown=()
# shellcheck disable=SC2043 # a list
for name in @NAMES@; do resolves "$name" || unknown+=("$name"); done
stop_when_found() {
  while sleep 15 && kill -0 $$ 2>/dev/null; do
    for name in "${unknown[@]}"; do
      resolves "$name" || continue
      echo "$name has an address now. Besu restarts to connect to it."
      kill $$
      return
    done
  done
}
[ ${#unknown[@]} -eq 0 ] || stop_when_found &
# Besu must be able to write to its list of senders, if it has one. So it gets a copy in its data folder.
@COPY_SENDERS@
exec /opt/besu/bin/besu "$@"
