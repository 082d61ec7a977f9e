#!/bin/bash
#shellcheck disable=SC2154 # a notary's functions set its variables
set -eu
umask 022
cloud-init status --wait >/dev/null || true
@ATTACH@
# The earlier template ran Besu as the unit "ledger", with the disk at /srv/ledger. The notary's unit and folder are
# unchanged.
if [ -f /etc/systemd/system/ledger.service ]; then
  apt-get update
  DEBIAN_FRONTEND=noninteractive apt-get install --yes prometheus
  systemctl disable --now ledger
  [ -d /srv/ledger/besu ] || mv /srv/ledger/data /srv/ledger/besu
  rm /etc/systemd/system/ledger.service
fi
mkdir -p @FOLDERS@
@WRITE_FILES@
systemctl daemon-reload
systemctl enable @SERVICES@
