#!/bin/sh
# Runs before the notary, in its image, with its arguments: copies the settings, restores, and tries an upgrade.
set -eu
umask 077
data=/data/notary
before=/data/before-upgrade
# The file lasts as long as the pod, whose restarts would otherwise fill the backups.
fail() { echo "$*" | tee /tmp/failure >&2 && exit 1; }
[ ! -e /tmp/failure ] || { cat /tmp/failure >&2 && exit 1; }

setting() { sed -n "s/^$1: *//p" /settings/settings.yaml | tr -d "'\""; }
location=$(setting backupTo)
location=${location:-/data/backups}
keys=$(setting backupKeys)
endpoint=$(setting backupEndpoint)
region=$(setting backupRegion)
credentials=$(setting backupCredentialsFile)
# The data folder, with its settings and secrets, may not exist yet.
restore() {
  if [ -n "$credentials" ]; then (cd /secrets && install -m 600 "$credentials" /tmp/credentials); fi
  attestry restore ${keys:+--keys "$keys"} ${endpoint:+--endpoint "$endpoint"} ${region:+--region "$region"} \
    ${credentials:+--credentials-file /tmp/credentials} "$@"
}
# A snapshot of damaged data counts, since an upgrade may be the cure.
back_up() { attestry backup --to "$location" --keys "${keys:-$location}" --json | tee /tmp/backup | grep -q '"snapshot"' || { cat /tmp/backup >&2 && false; }; }
has_keys() { [ -e "$data/keys/log-es256.pem" ]; }
# Stored records never change, and the caches are made again.
each_file() { from=$1 && shift && find "$from" -mindepth 1 -maxdepth 1 ! -name objects ! -name reserve ! -name '*.cache' -exec "$@" {} +; }

# Puts back the files from before a trial, unless the log has grown since.
undo_upgrade() {
  cmp -s "$before/log.mark" "$data/log.mark" || [ -e "$before.undoing" ] || return
  touch "$before.undoing" && each_file "$data" rm -r && each_file "$before" cp -a -t "$data" && sync &&
    mv "$before" "$before.tmp" && rm -r "$before.undoing" "$before.tmp"
}
rm -rf "$before.tmp"
# After a power cut the mark may be behind the log, so an undoing is only finished here, never begun.
if [ -e "$before.undoing" ] && [ -e "$before" ]; then undo_upgrade; fi
rm -rf "$before" "$before.undoing"

# A restore is carried out once, even if it stays in the values, or a rollback brings back a revision that had it.
request="$REVISION $RESTORE"
is_carried_out() { [ "$RESTORE" = "$(cat /data/restored 2>/dev/null)" ] || grep -qsxF "$request" /data/restores; }
if [ -n "$RESTORE" ] && is_carried_out; then
  echo "This restore was carried out before, and is not repeated."
elif [ -n "$RESTORE" ]; then
  ! has_keys || back_up || echo "The present data cannot be backed up." >&2
  rm -rf "$data.restored"
  (
    [ ! -e /secrets/database.secret ] || ATTESTRY_DATABASE=$(cat /secrets/database.secret)
    export ATTESTRY_DATABASE
    set -f
    # shellcheck disable=SC2086 # several options
    restore --data "$data.restored" $RESTORE
  ) || true # its report names damage
  [ -e "$data.restored/keys" ] && [ ! -e "$data.restored/restore.tmp" ] ||
    fail "The backup was not restored, and the data was left as it was."
  # A copy that lacks entries can be reopened under a new name, but the present data may have them.
  if [ -e "$data.restored/retired.txt" ] && { has_keys || ! grep -q '^This copy was restored with' "$data.restored/retired.txt"; }; then
    fail "$(cat "$data.restored/retired.txt") The data was left as it was. To use the copy anyway, add --successor NAME."
  fi
  [ ! -e "$data" ] || mv -v "$data" "$(mktemp -d /data/earlier-XXXXXX)"
  mv "$data.restored" "$data"
  echo "$IMAGE" > /data/image
fi
[ -z "$RESTORE" ] || echo "$request" >> /data/restores
printf '%s' "$RESTORE" > /data/restored
if ! has_keys && restore --list --from "$location" 2>/dev/null; then
  fail "The volume is empty, and the backups have a notary. Set the value restore."
fi
# Neither a prompt nor --passphrase-file could open such keys and their backups.
if ! has_keys && [ "$ATTESTRY_PASSPHRASE" != "$(printf '%s' "$ATTESTRY_PASSPHRASE" | tr -d '\r\n')" ]; then
  fail "The passphrase has a line break. Create the secret again without it, and delete this pod."
fi

install -d -m 700 "$data"
for file in /settings/settings.yaml /secrets/*.secret; do
  [ ! -e "$file" ] || install -m 600 "$file" "$data/"
done

if has_keys && [ "$IMAGE" != "$(cat /data/image 2>/dev/null)" ]; then
  back_up || fail "There is no upgrade without a backup. Nothing was changed."
  mkdir "$before.tmp"
  each_file "$data" cp -a -t "$before.tmp"
  sync
  mv "$before.tmp" "$before"
  # No client reaches this start, so the log has no reason to grow unless it succeeds.
  : > /tmp/trial
  attestry "$@" --host 127.0.0.1 --json >> /tmp/trial &
  trial=$!
  trap 'kill -KILL "$trial"' TERM # a rollback deletes the pod of a start that hangs
  until grep -q '"verifierKeys"' /tmp/trial; do
    if ! kill -0 "$trial" 2>/dev/null; then
      cat /tmp/trial >&2
      undo_upgrade || fail "The new version does not start, and has added to the log. See docs/operate/upgrade.md#roll-back-an-upgrade."
      fail "The new version does not start. The data folder is as it was, so you can roll back."
    fi
    sleep 1
  done
  trap - TERM
  mv "$before" "$before.tmp"
  kill "$trial"
  wait "$trial" || true
  rm -r "$before.tmp"
fi
echo "$IMAGE" > /data/image
