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
# grow FOLDER lets the file system of a data disk fill that disk, which may have been enlarged.
grow() {
  device=$(findmnt --noheadings --output SOURCE --mountpoint "$1") || return 0
  disk=$(lsblk --noheadings --nodeps --output PKNAME "$device")
  # growpart returns 1 if the partition fills the disk already.
  { [ -z "$disk" ] || growpart "/dev/$disk" 1 >/dev/null || [ $? = 1 ]; } && resize2fs "$device" >/dev/null 2>&1 && return
  echo "The file system at $1 could not be enlarged. Run growpart and resize2fs on $device." >&2
}
for folder in /srv /srv/ledger /srv/notary; do grow "$folder"; done
