# shellcheck shell=bash disable=SC2154,SC2034 # part of azure-configure-notary.sh
restored=$data.restored

# ask SECONDS DATABASE ARGUMENT… puts a command's JSON into $answer. It waits that long for a late role or a running backup.
ask() {
  local deadline=$((SECONDS + $1))
  shift
  while :; do
    answer=$(run_attestry "$data" "$@" --json | jq -cs 'last // {}') || answer='{}'
    [[ $(jq -r .error.code <<< "$answer") =~ ^(UNAVAILABLE_|CONFLICT_LOCKED) && $SECONDS -lt $deadline ]] || return 0
    sleep 10
  done
}
describe_error() { jq -r '.error.message // "The command gave no answer."' <<< "$answer"; }

# back_up SECONDS RELEASE sets $snapshot. A snapshot of damaged data counts, since an upgrade may be the cure.
back_up() {
  local database
  answer='{}'
  database=$(database_in_use "$2") &&
    ask "$1" "$database" backup --to "$(cat "$2/backups")" &&
    snapshot=$(jq -er .snapshot <<< "$answer")
}

# restore_aside FROM DATABASE OPTION… succeeds if the copy is whole, and lacks no entry that the backup or an option knows of.
restore_aside() {
  rm -rf "$restored" && install -d -m 0700 "$restored" && chown 1000:1000 "$restored" || return
  run_attestry "$restored" "$2" restore --from "$1" "${@:3}" >&2 || true # its report names damage
  [[ -e $restored/keys && ! -e $restored/restore.tmp && ! -e $restored/retired.txt ]]
}

# The records stay in Blob Storage, unless an earlier restore has taken them out of it.
keep_records=(--keep-object-store)
if [[ -e $data/vault.json && $(jq .objects "$data/vault.json") == null ]]; then keep_records=(); fi

# Moves the contents, since on the earliest machines the folder is the disk.
replace_data() {
  earlier=$(mktemp -d "$data.earlier-XXXXXX") &&
    find "$data" -mindepth 1 -maxdepth 1 -exec mv -t "$earlier" {} + &&
    find "$restored" -mindepth 1 -maxdepth 1 -exec mv -t "$data" {} + &&
    rmdir "$restored" &&
    echo "The former data folder is now $earlier. Delete it once all is well."
}

# The earlier version refuses tables that the new one has migrated. So the snapshot from before goes onto the data disk,
# and the database is left as it is. The second backup lets the restore see whether the new version has logged anything.
undo_migration() {
  local before=$snapshot name
  back_up 60 "$release" && restore_aside "$(cat "$release/backups")" '' --snapshot "$before" "${keep_records[@]}" || return
  # Nothing was withdrawn since that snapshot, so the copy is closed only if the original was.
  for name in admin.token unconfirmed.json; do
    rm -f "$restored/$name"
    [ ! -e "$data/$name" ] || cp -p "$data/$name" "$restored/" || return
  done
  replace_data
}

# Carries out the parameter "restore", while the notary is stopped.
restore_backup() {
  local from=$release target='' options=()
  [ "$RESTORE_OPTIONS" = none ] || read -ra options <<< "$RESTORE_OPTIONS"
  [ ! -e "$releases/good/backups" ] || from=$releases/good
  if has_keys; then back_up 60 "$from" || echo "The present data cannot be backed up. $(describe_error)"; fi
  [ "$restore" = machine ] || target=$database
  [ "$restore" != records ] || keep_records=()
  restore_aside "$(cat "$from/backups")" "$target" "${keep_records[@]}" "${options[@]}" || return
  # The database is newer than the backup's copy of its tables.
  [ "$restore" != machine ] || rm -f "$restored"/*.db "$restored"/*.db-{wal,shm}
  replace_data && rm -f "$releases/good" && echo "$restore_request" > "$releases/restored"
}
