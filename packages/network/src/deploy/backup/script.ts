/** The script that stops a node, copies its data into a folder, and starts it again: by hand, or every day. */
import { type Machine, openPorts } from "../machines.ts";
import { backupMetrics, textfileFolder } from "./alerts.ts";
import { keptBackups } from "./turns.ts";

/** Shell commands, which may use `$name` and `$data` of the part in hand. */
export interface Copier {
  /** Each is stopped and copied into one archive, after the one before runs again. */
  readonly parts: readonly { readonly name: string; readonly data: string }[];
  readonly isRunning: string;
  readonly stop: string;
  /** Prints a tar archive. */
  readonly copy: string;
  readonly start: string;
}

/** A machine whose programs are units of systemd. @param folders of their data, below `parent` */
export function unitCopier(name: string, units: readonly string[], parent: string, folders: readonly string[]): Copier {
  return {
    parts: [{ name, data: parent }],
    isRunning: `systemctl is-active --quiet ${units.join(" ")}`,
    stop: `systemctl stop ${units.join(" ")}`,
    copy: `tar --create --directory "$data" ${folders.join(" ")}`,
    start: `systemctl start ${units.join(" ")}`,
  };
}

/** KiB that a daily backup leaves free: the node may have its data on the same disk. */
const reserve = 2 * 2 ** 20;

/** @param own the nodes that it copies @param others those on other machines */
export function backupScript(copier: Copier, own: readonly Machine[], others: readonly Machine[]): string {
  const addresses = others.flatMap(({ host, programs }) =>
    programs
      .flatMap(openPorts)
      .slice(0, 1)
      .map(({ number }) => `${host}/${number}`),
  );
  // Every kind goes on without (n - 1) / 3 of its n nodes, and this one is the first of them.
  const mayBeAway = Math.max(0, Math.floor(others.length / 3) - 1);
  return `#!/bin/sh
# Copies the node's data into a folder: backup.sh FOLDER. It is stopped meanwhile: never back up two nodes at once.
# The timer runs backup.sh --daily FOLDER, which first looks at the other nodes, keeps ${keptBackups} copies, and tells Prometheus.
set -eu
umask 077
fail() { echo "$*" >&2; exit 1; }

report() {
  metrics=${textfileFolder}/$1.prom
  printf "$1{node=\\"%s\\"} $(date +%s)\\n" ${own.map(({ name }) => name).join(" ")} > "$metrics.part"
  chmod 644 "$metrics.part"
  mv "$metrics.part" "$metrics"
}

check_others() {
  away=$(for address; do timeout 5 bash -c "exec 3<>/dev/tcp/$address" 2>/dev/null || echo "\${address%/*}" & done; wait)
  [ "$(echo "$away" | wc -w)" -le ${mayBeAway} ] ||
    fail "No backup: the network needs this node while others do not answer: $(echo "$away" | xargs)"
}

start() { ${copier.start}; }

back_up() {
  name=$1 data=$2 blocks=$(ulimit -f)
  file=$to/$name\${daily:+-daily}-$(date -u +%Y%m%dT%H%M%SZ).tar
  if [ -n "$daily" ]; then
    ${copier.isRunning} || fail "No backup: $name does not run, and would be started."
    blocks=$(df -Pk "$to" | awk 'NR == 2 { printf "%.0f", 2 * ($4 - ${reserve}) }')
    [ "$blocks" -gt 0 ] || fail "No backup: $to has less than 2 GiB free."
  fi
  trap 'rm -f "$file.part"; start' EXIT
  ${copier.stop}
  (ulimit -f "$blocks" && ${copier.copy}) > "$file.part" || fail "$name was not copied. See whether $to has room."
  mv "$file.part" "$file"
  trap - EXIT
  start
  sync "$file"
  [ -z "$daily" ] || printf '%s\\n' "$to/$name"-daily-*Z.tar | head -n -${keptBackups} | xargs -r -d '\\n' rm
}

trap 'exit 1' HUP INT TERM
daily=
if [ "\${1:-}" = --daily ]; then
  daily=yes
  shift
  report ${backupMetrics.started}
  ${["check_others", ...addresses].join(" ")}
fi
to=$(cd "\${1:?Name the folder for the backup.}" && pwd)
cd "$(dirname "$(readlink -f "$0")")"
${copier.parts.map(({ name, data }) => `back_up ${name} ${data}`).join("\n")}
[ -z "$daily" ] || report ${backupMetrics.succeeded}
`;
}
