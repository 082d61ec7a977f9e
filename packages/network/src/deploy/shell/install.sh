#!/bin/sh
# Checks this machine, installs the node, starts it and schedules its backups. Run it as root, and again when these files change.
# A download is checked against $SHA256, or else against the checksum that its makers publish.
set -eu
# Hardened machines give root another umask. The path is that of systemd's units.
umask 022
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C
unset CDPATH TAR_OPTIONS
cd "$(dirname "$0")"
fail() { echo "$*" >&2; exit 1; }

for tool in curl nft ss tar runuser; do command -v $tool >/dev/null || fail "$tool is missing. Install curl, nftables, iproute2, tar and util-linux."; done
[ "$(timedatectl show --property NTPSynchronized --value)" = yes ] || fail "The clock is not synchronized. Install and start chrony."
free=$(df -Pk /var/lib | awk 'NR == 2 { print int($4 / 1048576) }')
[ "$free" -ge 2 ] || fail "/var/lib has less than 2 GiB free. Give it @DISK@ GiB."
check_ports() {
  if systemctl is-active --quiet "$1"; then return; fi
  shift
  for port; do [ -z "$(ss -Hltn "sport = :$port")" ] || fail "Port $port is taken. Stop what listens there: ss -ltnp"; done
}
@CHECK_PORTS@
@DOWNLOAD@
nft --check -f firewall.nft
@TRIAL@

systemctl stop @UNITS@ 2>/dev/null || true
@UNPACK@
cp -R etc/. /etc/
# The copies have the modes that these files got on their way here.
hand_over() {
  [ "${2%/*}" = /etc ] || chmod 755 "${2%/*}"
  chown -R "$1" "$2"
  chmod -R u+rwX,go= "$2"
}
@HAND_OVER@
install -m 0644 firewall.nft /etc/ledger-firewall.nft
install -m 0644 names.sh /etc/ledger-names.sh
install -m 0644 ./*.service ledger-names.timer /etc/systemd/system/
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
