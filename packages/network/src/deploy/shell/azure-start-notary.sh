#!/bin/sh
# shellcheck disable=SC2154 # azure-secrets.sh sets $identity
@SECRETS@
database=$(secret database)
passphrase=$(secret passphrase)
tls=$(secret tls)
entra=$(secret entra)
alerts=$(secret alerts)
data=/srv/notary
install -d -m 0700 /run/notary "$data"
printf '%s\n' "ATTESTRY_DATABASE=$database" "ATTESTRY_PASSPHRASE=$passphrase" 'AZURE_CLIENT_ID=@IDENTITY@' 'AZURE_AUTHORITY_HOST=@LOGIN@' > /run/notary/environment
printf '%s\n' "$tls" > /run/notary/tls.pem
cp -rn /etc/notary/. "$data/"
if [ "$entra" != none ]; then
  [ -e "$data/portal.json" ] || cp /etc/notary-optional/portal.json "$data/"
  printf '%s\n' "$entra" > "$data/entra.secret"
fi
notices=$(ALERTS=$alerts jq '. + ({ webhook: env.ALERTS } | select(.webhook != "none") // {})' /etc/notary-optional/notices.json)
[ "$notices" = '{}' ] || printf '%s\n' "$notices" > "$data/notices.json"
@RENEW_FILES@
@FETCH_KEYS@
set -- @ARGUMENTS@
@FETCH_CONTRACT@
registry='@REGISTRY@'
if [ -n "$registry" ] && ! docker image inspect '@IMAGE@' >/dev/null 2>&1; then
  # The registry exchanges the machine's token for one of its own (azure.github.io/acr/AAD-OAuth.html).
  access=$(curl -fsS --retry 5 -H Metadata:true "$identity&resource=@MANAGER@" | jq -j .access_token |
    curl -fsS -d "grant_type=access_token&service=$registry" --data-urlencode access_token@- "https://$registry/oauth2/exchange")
  printf '%s' "$access" | jq -j .refresh_token |
    docker --config /run/notary-registry login --username 00000000-0000-0000-0000-000000000000 --password-stdin "$registry"
  docker --config /run/notary-registry pull '@IMAGE@'
  rm -r /run/notary-registry
fi
chown -R 1000:1000 "$data" /run/notary
host=$(echo '@URL@' | sed 's#^https://##; s#[:/].*##')
exec docker run --name notary --no-healthcheck -p 443:8080 --add-host "$host:127.0.0.1" --env-file /run/notary/environment \
  @ADD_HOSTS@-v /run/notary:/run/notary:ro -v "$data":/data '@IMAGE@' "$@"
