#!/bin/sh
@SECRETS@
database=$(secret database)
passphrase=$(secret passphrase)
tls=$(secret tls)
entra=$(secret entra)
data=/srv/notary
install -d -m 0700 /run/notary "$data"
printf '%s\n' "ATTESTRY_DATABASE=$database" "ATTESTRY_PASSPHRASE=$passphrase" 'AZURE_CLIENT_ID=@IDENTITY@' 'AZURE_AUTHORITY_HOST=@LOGIN@' > /run/notary/environment
printf '%s\n' "$tls" > /run/notary/tls.pem
cp -rn /etc/notary/. "$data/"
printf '%s\n' "$entra" > "$data/entra.secret"
@RENEW_FILES@
@FETCH_KEY@
set -- @ARGUMENTS@
@FETCH_CONTRACT@
chown -R 1000:1000 "$data" /run/notary
exec docker run --name notary --no-healthcheck -p 443:8080 --env-file /run/notary/environment \
  @ADD_HOSTS@-v /run/notary:/run/notary:ro -v "$data":/data '@IMAGE@' "$@"
