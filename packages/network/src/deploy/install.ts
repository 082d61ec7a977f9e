/** The script that installs a node on a machine with systemd. All that can fail comes before the first change. */
import { basename } from "node:path";
import type { Distribution, Program } from "./deployment.ts";
import { type Alias, printHosts } from "./machines.ts";

export function installScript(programs: readonly Program[], aliases: readonly Alias[]): string {
  const named = programs.flatMap(({ installed }) => installed.distribution ?? []);
  const distributions = [...new Map(named.map((one) => [one.url, one])).values()];
  const units = programs.map(({ product }) => product).join(" ");
  const disk = programs.reduce((sum, { needs }) => sum + needs.disk, 0);
  return `#!/bin/sh
# Checks this machine, installs the node, starts it and schedules its backups. Run it as root, and again when these files change.
# A download is checked against $SHA256, or else against the checksum that its makers publish.
set -eu
cd "$(dirname "$0")"
fail() { echo "$*" >&2; exit 1; }

for tool in curl nft ss; do command -v $tool >/dev/null || fail "$tool is missing. Install curl, nftables and iproute2."; done
[ "$(timedatectl show --property NTPSynchronized --value)" = yes ] || fail "The clock is not synchronized. Install and start chrony."
free=$(df -Pk /var/lib | awk 'NR == 2 { print int($4 / 1048576) }')
[ "$free" -ge 2 ] || fail "/var/lib has less than 2 GiB free. Give it ${disk} GiB."
check_ports() {
  if systemctl is-active --quiet "$1"; then return; fi
  shift
  for port; do [ -z "$(ss -Hltn "sport = :$port")" ] || fail "Port $port is taken. Stop what listens there: ss -ltnp"; done
}
${programs.map(({ product, ports }) => `check_ports ${product} ${ports.map(({ number }) => number).join(" ")}`).join("\n")}
${distributions.map(download).join("\n")}
nft --check -f firewall.nft

systemctl stop ${units} 2>/dev/null || true
${distributions.map(unpack).join("\n")}
cp -R etc/. /etc/
${programs.map(handOver).join("\n")}
${aliases.length === 0 ? "" : writeHosts(aliases)}cp firewall.nft /etc/ledger-firewall.nft
cp ./*.service /etc/systemd/system/
systemctl daemon-reload
systemctl enable ledger-firewall ${units}
systemctl restart ledger-firewall ${units}
sh schedule.sh
`;
}

/** A machine without internet is given the file beside the script. */
function download({ url, checksum }: Distribution): string {
  const file = basename(url);
  const known = checksum?.startsWith("https:") ? `$(curl -fsSL ${checksum} | cut -c1-64)` : checksum;
  return `sum=\${SHA256:-${known ?? ""}}
[ -n "$sum" ] || fail "There is no checksum for ${file}. Agree on one with the other members, and set SHA256."
[ -f ${file} ] || { curl -fSL -o ${file}.part ${url}; mv ${file}.part ${file}; }
echo "$sum  ${file}" | sha256sum --check --status || fail "${file} has another checksum than $sum. Delete it, and try again."`;
}

function unpack({ url, folder, isWrapped }: Distribution): string {
  const file = basename(url);
  if (!file.endsWith(".tar.gz")) return `install -D -m 0644 ${file} ${folder}/${file}`;
  return `mkdir -p ${folder}\ntar -xzf ${file} --no-same-owner -C ${folder}${isWrapped === true ? " --strip-components 1" : ""}`;
}

function handOver({ installed: { user, config } }: Program): string {
  return `id ${user} >/dev/null 2>&1 || useradd --system --shell /usr/sbin/nologin ${user}\nchown -R ${user} ${config}`;
}

function writeHosts(aliases: readonly Alias[]): string {
  return `sed -i '/ # ledger$/d' /etc/hosts\n{\n${printHosts(aliases)}\n} | sed 's/$/ # ledger/' >> /etc/hosts\n`;
}
