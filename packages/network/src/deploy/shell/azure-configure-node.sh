# shellcheck shell=bash
@CONFIGURE@
if ! command -v prometheus-node-exporter >/dev/null; then
  apt-get update
  DEBIAN_FRONTEND=noninteractive apt-get install --yes -o Dpkg::Options::=--force-confold prometheus-node-exporter
fi
# A machine listed in earlierMachines has no backup disk until one is attached; its backups go to the system disk.
if [ -e @DEVICE@ ] && ! mountpoint --quiet @BACKUPS@; then
  blkid --probe @DEVICE@ >/dev/null || mkfs.ext4 -q -L ledger-backups @DEVICE@
  mkdir -p @BACKUPS@
  grep -q ' @BACKUPS@ ' /etc/fstab || echo 'LABEL=ledger-backups @BACKUPS@ ext4 defaults,nofail 0 2' >> /etc/fstab
  mount @BACKUPS@
fi
sh /etc/ledger/schedule.sh
systemctl restart prometheus prometheus-node-exporter
await_program() {
  until docker exec "$1" bash -c "$2" 2>/dev/null; do sleep 5; done
}
@AWAIT_PROGRAMS@
