# shellcheck shell=bash disable=SC2154 # the parts set the variables; Azure sets those of the protected parameters
@CONFIGURE@
# Azure may not run a script again whose text is unchanged.
: 'deployed at @DEPLOYED_AT@'
. /etc/notary-releases/incoming/functions
fail() { echo "$*" >&2 && exit 1; }
refuse() { fail "$* The notary was left as it was."; }
has_keys() { [ -e "$data/keys/log-es256.pem" ]; }
@BACKUPS@

# switch_to RELEASE returns 1 if the notary does not start, and 2 if it runs but registers nothing.
switch_to() {
  local deadline=$((SECONDS + 1200)) folder
  folder=$(readlink -f "$1")
  systemctl stop notary && ln -sfn "$folder" "$releases/current" &&
    install -m 0755 "$folder/notary" "$folder/notary-renew" /usr/local/sbin/ &&
    install -m 0755 "$folder/attestry" /usr/local/bin/ && sync && systemctl start notary || return 1
  until probe readyz; do
    if ! systemctl is-active --quiet notary; then
      # Only a first start waits for Azure to apply roles, and only if the notary says that trying again may help.
      [[ ! -e $releases/good && $(systemctl show --property ExecMainStatus --value notary) != [12] ]] || return 1
    fi
    if [ "$SECONDS" -gt "$deadline" ]; then probe healthz && return 2 || return 1; fi
    sleep 2
  done
}
# The portal's name may not point here yet.
probe() { curl -fsk --max-time 5 --connect-to ::127.0.0.1:443 --output /dev/null "$url/$1"; }

# A machine from before there were releases has its scripts, which name their image and settings themselves.
if [[ ! -e $releases/current && -e /usr/local/sbin/notary ]]; then
  mkdir -p "$releases/earlier"
  for file in /usr/local/sbin/notary-renew /usr/local/bin/attestry; do cat "$file" > "$releases/earlier/${file##*/}" || true; done
  sed 's#^database=$(secret database)$#database=$([ -e /srv/notary/log.db ] || secret database)#' /usr/local/sbin/notary > "$releases/earlier/notary"
  ln -sfn "$releases/earlier" "$releases/good"
  ln -sfn "$releases/earlier" "$releases/current"
fi
for folder in "$releases"/release-*; do
  [[ $folder -ef $releases/current || $folder -ef $releases/good ]] || rm -rf "$folder"
done
release=$(mktemp -d "$releases/release-XXXXXX")
mv -T "$releases/incoming" "$release"
install -d -m 0700 "$data"
chown 1000:1000 "$data"

# All that can be refused comes before the notary is stopped.
application='@APPLICATION@' restore='@RESTORE@'
[[ $url =~ ^https://[a-z0-9.-]+$ ]] || refuse "publicUrl must look like https://notary.county.gov, in lower case."
[[ $application =~ ^([0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12})?$ ]] || refuse "entraApplication is not a client id."
until newest passphrase >/dev/null; do
  [ "$SECONDS" -lt 1800 ] || refuse "The machine's identity may not read the key vault's secrets."
  sleep 10
done
# require_secret SECRET PARAMETER
require_secret() {
  local value
  value=$(optional_secret "$1")
  [ "$value" != none ] || refuse "Give $2: the key vault does not have it yet."
}
require_secret passphrase passphrase
require_secret tls tlsCertificate
require_secret database databasePassword
@REQUIRE_NOTICE_SECRETS@
[ -z "$application" ] || require_secret entra entraSecret
for name in passphrase database; do newest "$name" > "$release/$name.version"; done
echo '@DATABASE_NAME@' > "$release/database.name"
echo '@BACKUPS_URL@' > "$release/backups"
read -ra start_options <<< "$START_OPTIONS"
[ "$START_OPTIONS" = none ] || printf '%s\n' "${start_options[@]}" > "$release/options"
passphrase=$(secret passphrase)
has_keys || [ "${#passphrase}" -ge 12 ] || refuse "The passphrase needs 12 characters or more."

database=$(database_of "$release")
former_database=$database
[ ! -e "$releases/good/database.name" ] || former_database=$(database_of "$releases/good")
# A restore is carried out once, even if it stays in the parameter file.
restore_request="$restore $RESTORE_OPTIONS ${database##*@}"
[ "$restore" != no ] || rm -f "$releases/restored"
[ "$restore_request" != "$(cat "$releases/restored" 2>/dev/null)" ] || restore=no
case $restore in
  no) [ "${database##*@}" = "${former_database##*@}" ] ||
    refuse "The notary's database is ${former_database##*@}. Keep database and databaseName, or move it with restore=database." ;;
  machine) ! has_keys || refuse "The data disk has a notary, so restore=machine does not apply." ;;
  *) [[ ! -e $releases/good/database.name || ${database##*@} != "${former_database##*@}" ]] ||
    refuse "A restore needs an empty database. Give a new databaseName." ;;
esac

@IMAGE@
accept_certificate || refuse "tlsCertificate cannot be used, or the package is older than 0.4.0."

# Trying an image again that never became ready is no upgrade, and there may be nothing to back up yet.
former=$releases/good
[ -e "$former" ] || former=$releases/current
snapshot=
if [ "$restore" != no ]; then
  systemctl stop notary
  if ! restore_backup; then
    [ ! -e "$releases/current" ] || systemctl start notary
    refuse "The backup was not restored. If the report says that it filled the database, give another databaseName next time."
  fi
elif ! has_keys; then
  ask 1200 '' restore --list --from "$(cat "$release/backups")"
  case $(jq -r '.error.code // if .snapshot then "found" else "unknown" end' <<< "$answer") in
    USAGE_FILE) ;;
    found) refuse "The data disk is empty, and the backups have a notary. Set the parameter restore." ;;
    *) refuse "The backups cannot be read. $(describe_error)" ;;
  esac
elif [ "$image" != "$(cat "$former/image" 2>/dev/null)" ]; then
  # The first backup does the work while the notary runs. The second one lacks nothing.
  back_up 900 "$release" || refuse "There is no upgrade without a backup. $(describe_error)"
  systemctl stop notary
  back_up 60 "$release" || { systemctl start notary; refuse "There is no upgrade without a backup. $(describe_error)"; }
  echo "Snapshot $snapshot is from before the upgrade."
fi

# A start changes the providers of sign-in, which may have been edited.
[ ! -e "$data/portal.json" ] || cp -p "$data/portal.json" "$release/portal.before"
status=0
switch_to "$release" || status=$?
if [ "$status" = 0 ]; then
  ln -sfn "$release" "$releases/good"
  echo "The notary is ready."
  exit
fi
echo "The notary's last lines:" >&2
journalctl --unit notary --lines 15 --output cat --no-pager >&2
[ "$status" = 1 ] || fail "The notary runs, but registers nothing yet. attestry status says why."
[ -e "$releases/good" ] || fail "The notary does not start."
systemctl stop notary
[ ! -e "$release/portal.before" ] || cp -p "$release/portal.before" "$data/portal.json"
if switch_to "$releases/good" || [ $? = 2 ]; then
  fail "The notary did not start, so it runs again as before this deployment.${snapshot:+ Check its data: attestry audit}"
fi
if [ -n "$snapshot" ] && systemctl stop notary && undo_migration && { switch_to "$releases/good" || [ $? = 2 ]; }; then
  fail "The new version did not start, and has changed the database. The earlier one runs again, with its log on the data disk." \
    "To move the log into a database, deploy a version that starts, with restore=database and a new databaseName."
fi
systemctl start notary
fail "The notary does not start, nor does it as it was before. Remove the cause, and deploy again."
