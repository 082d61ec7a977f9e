#!/bin/sh
@SECRETS@
mkdir -p @CONFIG@ @DATA@
cp -R /etc/ledger/@NAME@/. @CONFIG@
@FETCH_KEYS@
chown -R @USER@ @CONFIG@ @DATA@
sh /etc/ledger/hosts.sh
docker network inspect ledger >/dev/null 2>&1 || docker network create ledger
exec docker run @ARGUMENTS@
