#!/bin/sh
# What the containers run: start.sh ROLE [ARGUMENT…]. A container's host name tells which of the three it is.
set -eu
role=$1
shift
name=$(uname -n)
if [ -f /secrets/settings ]; then
  set -a
  # shellcheck source=/dev/null
  . /secrets/settings
  set +a
fi

case $role in
  etcd)
    exec etcd --name "$name" --data-dir /data/etcd --auto-compaction-retention 1h \
      --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls "http://$name:2379" \
      --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls "http://$name:2380" \
      --initial-cluster etcd-1=http://etcd-1:2380,etcd-2=http://etcd-2:2380,etcd-3=http://etcd-3:2380
    ;;
  database)
    export PATRONI_NAME="$name" PATRONI_POSTGRESQL_BIN_DIR=/usr/lib/postgresql/15/bin
    export PATRONI_POSTGRESQL_CONNECT_ADDRESS="$name:5432" PATRONI_RESTAPI_CONNECT_ADDRESS="$name:8008"
    exec patroni /etc/attestry/patroni.yml
    ;;
  balancer)
    cp /etc/attestry/haproxy.cfg /tmp/haproxy.cfg
    # HAProxy's resolver ignores the search domains that Kubernetes needs. There a service keeps its address anyway.
    [ -z "${KUBERNETES_SERVICE_HOST-}" ] || sed -i 's/ resolvers system init-addr libc,none//' /tmp/haproxy.cfg
    exec haproxy -W -db -f /tmp/haproxy.cfg
    ;;
  notary)
    # Only the first notary may make keys, and only until there is a join file. The others fail until then.
    if [ "$name" != notary-1 ] || [ -e /secrets/notary.join ]; then export ATTESTRY_JOIN=/secrets/notary.join; fi
    # shellcheck disable=SC2086 # several options
    exec attestry up --host 0.0.0.0 --trust-proxy "$BALANCER_ADDRESSES" --security-log - \
      --passphrase-file /secrets/passphrase $OPTIONS
    ;;
  attestry) # another command, with the notary's settings
    ATTESTRY_PASSPHRASE=$(cat /secrets/passphrase) exec attestry "$@"
    ;;
  *) echo "There is no role $role." >&2 && exit 2 ;;
esac
