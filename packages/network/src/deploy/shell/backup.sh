#!/bin/sh
# shellcheck disable=SC2034 # the commands that are filled in use $data
# Copies the node's data into a folder: backup.sh FOLDER. It is stopped meanwhile: never back up two nodes at once.
# The timer runs backup.sh --daily FOLDER, which first checks the other nodes, keeps @KEPT@ copies, and tells Prometheus.
# backup.sh --resume starts the node again if a daily backup was killed, or the machine went down during it.
set -eu
umask 077
state=@STATE@
may_be_away=@MAY_BE_AWAY@
fail() { echo "$*" >&2; exit 1; }

report() {
  metrics=@METRICS@/$1.prom
  printf "$1{node=\"%s\"} $(date +%s)\n" @NODES@ > "$metrics.part"
  chmod 644 "$metrics.part"
  mv "$metrics.part" "$metrics"
}

check_others() {
  away=$(for address; do timeout 5 bash -c "exec 3<>/dev/tcp/$address" 2>/dev/null || echo "${address%/*}" & done; wait)
  [ "$(echo "$away" | wc -w)" -le "$may_be_away" ] ||
    fail "No backup: the network needs this node while others do not answer: $(echo "$away" | xargs)"
}

start() {
  rm -f "$file.part" || true
  @START@
  [ -z "$daily" ] || rm -f "$state/stopped"
}

resume() {
  [ -s "$state/stopped" ] || return 0
  read -r name file < "$state/stopped"
  start
}

# shellcheck disable=SC2317 # the lines that are filled in call it
back_up() {
  name=$1 data=$2 blocks=$(ulimit -f)
  file=$to/$name${daily:+-daily}-$(date -u +%Y%m%dT%H%M%SZ).tar
  if [ -n "$daily" ]; then
    @IS_RUNNING@ || fail "No backup: $name does not run, and would be started."
    blocks=$(df -Pk "$to" | awk 'NR == 2 { printf "%.0f", 2 * ($4 - @RESERVE@) }')
    [ "$blocks" -gt 0 ] || fail "No backup: $to has less than 2 GiB free."
    echo "$name $file" > "$state/stopped"
    sync "$state/stopped" "$state"
  fi
  trap start EXIT
  @STOP@
  (ulimit -f "$blocks" && @COPY@) > "$file.part" || fail "$name was not copied. See whether $to has room."
  sync "$file.part"
  mv "$file.part" "$file"
  trap - EXIT
  start
  sync "$to"
  [ -z "$daily" ] || printf '%s\n' "$to/$name"-daily-*Z.tar | head -n -@KEPT@ | xargs -r -d '\n' rm
}

trap 'exit 1' HUP INT TERM
here=$(dirname "$(readlink -f "$0")")
daily=
case ${1:-} in
  --resume) daily=yes; cd "$here"; resume; exit ;;
  --daily) daily=yes; shift; report @STARTED_METRIC@ ;;
esac
if [ -d "$state" ]; then
  exec 9< "$state"
  flock --nonblock 9 || fail "No backup: another one runs."
fi
to=$(cd "${1:?Name the folder for the backup.}" && pwd)
cd "$here"
if [ -n "$daily" ]; then
  rm -f "$state/stopped" # It is left from a start that failed. By now the operator decides about that node.
  check_others @OTHERS@
fi
@BACK_UP_PARTS@
[ -z "$daily" ] || report @SUCCEEDED_METRIC@
