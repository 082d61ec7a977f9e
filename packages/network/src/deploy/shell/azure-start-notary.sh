#!/bin/sh
#shellcheck disable=SC2154 # the functions set the variables
. /etc/notary-releases/current/functions
database=$(database_in_use "$release")
entra=$(optional_secret entra)
alerts=$(optional_secret alerts)
install -d -m 0700 /run/notary "$data"
write_environment /run/notary/environment "$database"
install_certificate
[ ! -d "$release/files" ] || cp -R "$release/files/." "$data/"
# The notary keeps its classes of records in this file too.
[ -e "$data/vault.json" ] || cp "$release/vault.json" "$data/"

# The deployment decides the provider's application. Its roles, and other providers, stay as they were edited.
# Unedited roles from before there was a group for registrars get that group, once.
application='@APPLICATION@'
if [ -n "$application" ]; then
  [ -e "$data/portal.json" ] || cp "$release/portal.json" "$data/"
  is_first=true
  [ ! -e "$data/registrars.deployed" ] || is_first=false
  jq --argjson isFirst "$is_first" --slurpfile deployed "$release/portal.json" '$deployed[0].providers[0] as $entra | .providers |= (. // [] |
    map(if $isFirst and .id == "entra" and .roles == ($entra.roles | del(."Attestry.Registrar")) then .roles = $entra.roles else . end) |
    if any(.id == "entra") then map(if .id == "entra" then . + ($entra | { issuer, clientId }) else . end) else . + [$entra] end)' \
    "$data/portal.json" > "$data/portal.tmp"
  mv "$data/portal.tmp" "$data/portal.json"
  touch "$data/registrars.deployed"
  printf '%s\n' "$entra" > "$data/entra.secret"
elif [ -e "$data/entra.secret" ] && [ -e "$data/portal.json" ]; then
  jq 'del(.providers[]? | select(.id == "entra"))' "$data/portal.json" > "$data/portal.tmp"
  mv "$data/portal.tmp" "$data/portal.json"
  rm "$data/entra.secret"
fi

# Notices that a deployment has set up end with it. A file that somebody wrote by hand stays.
notices=$(ALERTS=$alerts jq '. + ({ webhook: env.ALERTS } | select(.webhook != "none") // {})' "$release/notices.json")
if [ "$notices" != '{}' ]; then
  printf '%s\n' "$notices" | tee "$data/notices.deployed" > "$data/notices.json"
elif cmp -s "$data/notices.deployed" "$data/notices.json"; then
  rm "$data/notices.deployed" "$data/notices.json"
fi
@FETCH_KEYS@
set -- @ARGUMENTS@
@FETCH_CONTRACT@
[ ! -e "$release/options" ] || while read -r option; do set -- "$@" "$option"; done < "$release/options"
chown -R 1000:1000 "$data" /run/notary
exec docker run --name notary --no-healthcheck -p 443:8080 --add-host "${url#https://}:127.0.0.1" --env-file /run/notary/environment \
  @ADD_HOSTS@-v /run/notary:/run/notary:ro -v "$data":/data "$(cat "$release/image")" "$@"
