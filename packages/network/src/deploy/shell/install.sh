#!/bin/sh
# Checks this machine, installs the node, starts it and schedules its backups. Run it as root, and again when these files change.
# A download is checked against $SHA256, or else against the checksum that its makers publish.
set -eu
cd "$(dirname "$0")"
fail() { echo "$*" >&2; exit 1; }

for tool in curl nft ss; do command -v $tool >/dev/null || fail "$tool is missing. Install curl, nftables and iproute2."; done
[ "$(timedatectl show --property NTPSynchronized --value)" = yes ] || fail "The clock is not synchronized. Install and start chrony."
free=$(df -Pk /var/lib | awk 'NR == 2 { print int($4 / 1048576) }')
[ "$free" -ge 2 ] || fail "/var/lib has less than 2 GiB free. Give it @DISK@ GiB."
check_ports() {
  if systemctl is-active --quiet "$1"; then return; fi
  shift
  for port; do [ -z "$(ss -Hltn "sport = :$port")" ] || fail "Port $port is taken. Stop what listens there: ss -ltnp"; done
}
@CHECK_PORTS@
@CHECK_JAVA@
@DOWNLOAD@
nft --check -f firewall.nft

systemctl stop @UNITS@ 2>/dev/null || true
@UNPACK@
cp -R etc/. /etc/
hand_over() {
  id "$1" >/dev/null 2>&1 || useradd --system --shell /usr/sbin/nologin "$1"
  chown -R "$1" "$2"
}
@HAND_OVER@
cp firewall.nft /etc/ledger-firewall.nft
cp names.sh /etc/ledger-names.sh
cp ./*.service ledger-names.timer /etc/systemd/system/
systemctl daemon-reload
systemctl enable ledger-firewall ledger-names.timer @UNITS@
systemctl restart ledger-firewall ledger-names ledger-names.timer @UNITS@
sh schedule.sh
await_program() {
  for _ in $(seq 120); do
    if bash -c "$2" 2>/dev/null; then return; fi
    sleep 5
  done
  fail "$1 is installed, but does not answer after ten minutes. See why: journalctl --unit $1"
}
@AWAIT_PROGRAMS@
