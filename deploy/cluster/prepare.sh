#!/bin/sh
# prepare.sh HOST: makes the folder secrets/ for compose.yaml or the chart (docs/set-up/several-notaries.md#run-a-cluster-in-containers).
set -eu
host=${1:?give the public host name, such as notary.example.gov}
case $host in *[!a-z0-9.-]*) echo "$host is not a host name in lower case." >&2 && exit 2 ;; esac
[ ! -e secrets ] || { echo "secrets/ exists already. A running cluster needs it as it is." >&2 && exit 1; }

umask 077
draft=$(mktemp -d secrets.XXXXXX)
trap 'rm -rf "$draft"' EXIT
mkdir "$draft/notary" "$draft/database" "$draft/balancer"
password() { openssl rand -hex 24; }

# One certificate serves all three databases, since notaries reach them by the balancer's name. It is its own authority.
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 3650 -subj /CN=balancer \
  -addext subjectAltName=DNS:balancer,DNS:db-1,DNS:db-2,DNS:db-3 \
  -keyout "$draft/database/db-key.pem" -out "$draft/database/db-cert.pem" 2>"$draft/errors" ||
  { cat "$draft/errors" >&2 && exit 1; }
rm "$draft/errors"
cp "$draft/database/db-cert.pem" "$draft/database/db-ca.pem"
cp "$draft/database/db-cert.pem" "$draft/notary/db-ca.pem"

owner=$(password)
cat >"$draft/database/settings" <<END
ATTESTRY_OWNER_PASSWORD=$owner
PATRONI_SUPERUSER_PASSWORD=$(password)
PATRONI_REPLICATION_PASSWORD=$(password)
PATRONI_RESTAPI_USERNAME=patroni
PATRONI_RESTAPI_PASSWORD=$(password)
END
cat >"$draft/notary/settings" <<END
ATTESTRY_DATABASE='postgres://attestry_owner:$owner@balancer/attestry?sslrootcert=/secrets/db-ca.pem'
# Options of attestry up. Put your witnesses and ledgers in place of --no-ledger.
OPTIONS='--origin=$host/log --public-url=https://$host --no-ledger'
END
password >"$draft/notary/passphrase"

mv "$draft" secrets
echo "Made secrets/. Keep a copy of secrets/notary/passphrase elsewhere: backups cannot be decrypted without it."
echo "Now write the certificate chain and the key of $host into secrets/balancer/cert-and-key.pem."
