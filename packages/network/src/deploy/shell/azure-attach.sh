# shellcheck shell=bash
# attach LUN FOLDER LABEL mounts a data disk, and formats it if it is blank. Its path depends on the machine's size.
attach() {
  for disk in "/dev/disk/azure/scsi1/lun$1" "/dev/disk/azure/data/by-lun/$1"; do
    [ -e "$disk" ] || continue
    blkid --probe "$disk" >/dev/null || mkfs.ext4 -q -L "$3" "$disk"
    mkdir -p "$2"
    grep -q "[[:space:]]$2[[:space:]]" /etc/fstab || echo "LABEL=$3 $2 ext4 defaults,nofail 0 2" >> /etc/fstab
    mount "$2"
    return
  done
}
is_mounted() { mountpoint --quiet /srv || mountpoint --quiet /srv/ledger || mountpoint --quiet /srv/notary; }
if ! is_mounted && [ -z "$(ls -A /srv)" ]; then
  # The first start has listed the disk under a path that machines with NVMe lack.
  [ -e /dev/disk/azure/scsi1/lun0 ] || sed -i '\#^/dev/disk/azure/scsi1/lun0#d' /etc/fstab
  attach 0 /srv data
fi
if ! is_mounted; then
  echo "The data disk is not mounted at /srv. Attach it at LUN 0, and move to it whatever /srv holds." >&2
  exit 1
fi
