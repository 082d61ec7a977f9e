# PostgreSQL on db-1, db-2 and db-3, with failover by Patroni (docs/set-up/several-notaries.md#survive-the-loss-of-a-machine). The same file on each of them; `npm run
# drill` runs it. What differs, and the passwords, are in the environment:
#
#   PATRONI_NAME=db-1  PATRONI_POSTGRESQL_CONNECT_ADDRESS=db-1:5432  PATRONI_RESTAPI_CONNECT_ADDRESS=db-1:8008
#   PATRONI_POSTGRESQL_BIN_DIR=/usr/lib/postgresql/15/bin
#   PATRONI_SUPERUSER_PASSWORD  PATRONI_REPLICATION_PASSWORD  PATRONI_RESTAPI_USERNAME  PATRONI_RESTAPI_PASSWORD
#   ATTESTRY_OWNER_PASSWORD (for database.sql)
scope: attestry

# Whoever can write to etcd controls the database. Keep it on a private network, or set PATRONI_ETCD3_PROTOCOL=https,
# PATRONI_ETCD3_CACERT, PATRONI_ETCD3_CERT and PATRONI_ETCD3_KEY.
etcd3:
  hosts: etcd-1:2379,etcd-2:2379,etcd-3:2379

restapi:
  listen: 0.0.0.0:8008

# Used once, when the cluster is created. Change `dcs` later with patronictl edit-config.
bootstrap:
  dcs:
    # A dead primary is replaced after ttl seconds. Patroni needs loop_wait + 2 * retry_timeout <= ttl.
    ttl: 20
    loop_wait: 2
    retry_timeout: 8
    # If only PostgreSQL crashes, a standby takes over at once: recovery could take longer.
    primary_start_timeout: 0
    # No commit without a standby, and only that standby takes over: a notary's receipt must never be lost.
    synchronous_mode: true
    synchronous_mode_strict: true
    postgresql:
      use_pg_rewind: true
      parameters:
        # A notary opens up to 40 connections.
        max_connections: 200
        wal_retrieve_retry_interval: 1s
        # The other standby replaces a synchronous one that has gone silent.
        wal_sender_timeout: 10s
        wal_receiver_timeout: 10s
  initdb:
    - encoding: UTF8
    - locale: C
    - data-checksums
  post_bootstrap: psql --no-psqlrc --set ON_ERROR_STOP=1 --file /etc/attestry/database.sql --dbname

postgresql:
  listen: 0.0.0.0:5432
  data_dir: /var/lib/postgresql/attestry
  pgpass: /var/lib/postgresql/attestry.pgpass
  # A new standby does not wait minutes for the primary's next checkpoint.
  basebackup:
    checkpoint: fast
  authentication:
    superuser:
      username: postgres
      sslmode: verify-ca
      sslrootcert: /etc/attestry/db-ca.pem
    replication:
      username: replicator
      sslmode: verify-ca
      sslrootcert: /etc/attestry/db-ca.pem
  parameters:
    # The certificate must have the name under which notaries reach the balancer. Only PostgreSQL's user may read the key.
    ssl: "on"
    ssl_cert_file: /etc/attestry/db-cert.pem
    ssl_key_file: /etc/attestry/db-key.pem
    password_encryption: scram-sha-256
    unix_socket_directories: ""
  pg_hba:
    - hostssl replication replicator all scram-sha-256
    - hostssl all all all scram-sha-256
