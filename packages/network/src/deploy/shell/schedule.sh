#!/bin/sh
# Schedules backup.sh to run every day at @TIME@ UTC. Run it as root, and again when these files change.
set -eu
cd "$(dirname "$0")"
install -d -m 0700 @BACKUPS@
install -d -m 0755 @METRICS@ @STATE@
@INSTALL_SCRIPT@
install -m 0644 ledger-backup.service ledger-backup-resume.service ledger-backup.timer /etc/systemd/system/
systemctl daemon-reload
systemctl enable ledger-backup.timer ledger-backup-resume.service
systemctl restart ledger-backup.timer
echo "Backups go to @BACKUPS@ every day at @TIME@ UTC. Their alerts need prometheus-node-exporter."
