/** The script that stops a node, copies its data into a folder, and starts it again: by hand, or every day. */
import { type Machine, openPorts } from "../machines.ts";
import { backupMetrics, textfileFolder } from "./alerts.ts";
import { keptBackups } from "./turns.ts";

/** Shell commands, which may use `$name` and `$data` of the current part. */
export interface Copier {
  /** Each is stopped and archived once the previous one is running again. */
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
    isRunning: units.map((unit) => `systemctl is-active --quiet ${unit}`).join(" && "),
    stop: `systemctl stop ${units.join(" ")}`,
    copy: `tar --create --directory "$data" ${folders.join(" ")}`,
    start: `systemctl start ${units.join(" ")}`,
  };
}

/** The lock for all backups. Its file `stopped` names the part that a daily backup still has to restart. */
export const stateFolder = "/var/lib/ledger-backup";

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
  // Every kind tolerates (n - 1) / 3 of its n nodes being down, and this node counts as the first.
  const mayBeAway = Math.max(0, Math.floor(others.length / 3) - 1);
  return `#!/bin/sh
# Copies the node's data into a folder: backup.sh FOLDER. It is stopped meanwhile: never back up two nodes at once.
# The timer runs backup.sh --daily FOLDER, which first looks at the other nodes, keeps ${keptBackups} copies, and tells Prometheus.
# backup.sh --resume starts what that left stopped, if it was killed or the machine went down.
set -eu
umask 077
state=${stateFolder}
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

start() {
  rm -f "$file.part" || true
  ${copier.start}
  [ -z "$daily" ] || rm -f "$state/stopped"
}

resume() {
  [ -s "$state/stopped" ] || return 0
  read -r name file < "$state/stopped"
  start
}

back_up() {
  name=$1 data=$2 blocks=$(ulimit -f)
  file=$to/$name\${daily:+-daily}-$(date -u +%Y%m%dT%H%M%SZ).tar
  if [ -n "$daily" ]; then
    ${copier.isRunning} || fail "No backup: $name does not run, and would be started."
    blocks=$(df -Pk "$to" | awk 'NR == 2 { printf "%.0f", 2 * ($4 - ${reserve}) }')
    [ "$blocks" -gt 0 ] || fail "No backup: $to has less than 2 GiB free."
    echo "$name $file" > "$state/stopped"
    sync "$state/stopped" "$state"
  fi
  trap start EXIT
  ${copier.stop}
  (ulimit -f "$blocks" && ${copier.copy}) > "$file.part" || fail "$name was not copied. See whether $to has room."
  sync "$file.part"
  mv "$file.part" "$file"
  trap - EXIT
  start
  sync "$to"
  [ -z "$daily" ] || printf '%s\\n' "$to/$name"-daily-*Z.tar | head -n -${keptBackups} | xargs -r -d '\\n' rm
}

trap 'exit 1' HUP INT TERM
here=$(dirname "$(readlink -f "$0")")
daily=
case \${1:-} in
  --resume) daily=yes; cd "$here"; resume; exit ;;
  --daily) daily=yes; shift; report ${backupMetrics.started} ;;
esac
if [ -d "$state" ]; then
  exec 9< "$state"
  flock --nonblock 9 || fail "No backup: another one runs."
fi
to=$(cd "\${1:?Name the folder for the backup.}" && pwd)
cd "$here"
if [ -n "$daily" ]; then
  rm -f "$state/stopped" # of a start that failed: by now the operator decides
  ${["check_others", ...addresses].join(" ")}
fi
${copier.parts.map(({ name, data }) => `back_up ${name} ${data}`).join("\n")}
[ -z "$daily" ] || report ${backupMetrics.succeeded}
`;
}
