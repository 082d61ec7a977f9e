#!/bin/sh
# A stand-in for systemctl. It notes what it is asked, and runs a node's unit to its end: as the unit's user, with the
# unit's variables and folders.
set -eu
echo "$*" >> /root/systemctl.log
[ "$1" != is-active ] || exit 3
[ "$1" = restart ] || exit 0
shift
for unit; do
  case $unit in ledger-*) continue ;; esac
  setting() { sed -n "s/^$1=//p" "/etc/systemd/system/$unit.service"; }
  user=$(setting User)
  for folder in $(setting StateDirectory); do install -d -o "$user" "/var/lib/$folder"; done
  cd "$(setting WorkingDirectory)"
  for step in ExecStartPre ExecStart; do
    command=$(setting $step)
    variables="$(setting Environment) $(grep -s ^JAVA_HOME= "$(setting EnvironmentFile | cut -c2-)" || true)"
    [ -z "$command" ] || eval "runuser -u $user -- env -i PATH=/usr/local/bin:/usr/bin $variables $command"
  done
done
