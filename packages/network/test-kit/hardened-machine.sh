#!/bin/sh
# hardened-machine.sh ROOT SCRIPT runs a script as root of a hardened machine: its umask is 077, and /tmp is noexec.
# Run it in new namespaces. ROOT becomes the root folder, with this machine's /usr, read-only, and none of its users.
set -eu
cd "$1"
mkdir -p usr dev proc tmp opt root var/lib etc/systemd/system etc/pam.d local/bin local/sbin
chmod 755 . usr dev opt var var/lib etc local local/bin local/sbin
for name in bin sbin lib lib64; do ln -sfn "usr/$name" "$name"; done
mount --bind /usr usr
mount -o remount,bind,ro usr
mount --bind local usr/local
for name in null urandom random; do touch "dev/$name" && mount --bind "/dev/$name" "dev/$name"; done
mount -t proc proc proc
mount -t tmpfs -o noexec,mode=1777 tmpfs tmp
if [ ! -e etc/passwd ]; then
  echo 'root:x:0:0::/root:/bin/sh' > etc/passwd
  echo 'root:x:0:' > etc/group
  printf 'USERGROUPS_ENAB yes\nUMASK 077\n' > etc/login.defs
  printf '%s sufficient pam_permit.so\n' auth account session > etc/pam.d/runuser
  chmod 644 etc/passwd etc/group
  cp -a /etc/alternatives etc/
fi
ip link set lo up
exec env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin chroot . sh -c "umask 077; $2"
