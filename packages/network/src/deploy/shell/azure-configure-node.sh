# shellcheck shell=bash
@CONFIGURE@
systemctl restart @SERVICES@
if ! command -v prometheus-node-exporter >/dev/null || ! command -v prometheus-alertmanager >/dev/null; then
  apt-get update
  DEBIAN_FRONTEND=noninteractive apt-get install --yes -o Dpkg::Options::=--force-confold prometheus-node-exporter prometheus-alertmanager
fi
# Azure gives the run command's protected parameters as variables.
jq -n '{ route: { receiver: "duty" }, receivers: [{ name: "duty", webhook_configs: [env.ALERT_WEBHOOK | select(. != "none") | { url: . }] }] }' |
  install -m 0400 -o prometheus /dev/stdin /etc/ledger/monitoring/alertmanager.yml
# A machine listed in earlierMachines has no backup disk until one is attached; its backups go to the system disk.
mountpoint --quiet @BACKUPS@ || attach 1 @BACKUPS@ ledger-backups
grow @BACKUPS@
sh /etc/ledger/schedule.sh
systemctl restart prometheus prometheus-node-exporter prometheus-alertmanager
await_program() {
  until docker exec "$1" bash -c "$2" 2>/dev/null; do sleep 5; done
}
@AWAIT_PROGRAMS@
