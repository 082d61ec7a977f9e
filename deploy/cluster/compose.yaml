# Three notaries behind a balancer, on PostgreSQL with failover. Set up as in docs/set-up/several-notaries.md#run-a-cluster-in-containers.
name: attestry-cluster

x-container: &container
  pull_policy: never
  restart: unless-stopped
  stop_grace_period: 30s
  init: true
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  ulimits: { core: 0 }
  logging: { driver: local }

x-notary: &notary
  <<: *container
  image: attestry-notary
  networks: [front]
  environment: { BALANCER_ADDRESSES: 172.30.0.200 }

x-database: &database
  <<: *container
  image: attestry-services
  command: [database]
  networks: [database, etcd]
  shm_size: 256m

x-etcd: &etcd
  <<: *container
  image: attestry-services
  command: [etcd]
  networks: [etcd]

services:
  balancer:
    <<: *container
    image: attestry-services
    command: [balancer]
    ports: ["443:443"]
    sysctls: { net.ipv4.ip_unprivileged_port_start: 443 }
    networks: { front: { ipv4_address: 172.30.0.200 }, database: {} }
    volumes: ["./secrets/balancer:/secrets:ro"]

  notary-1: { <<: *notary, hostname: notary-1, volumes: ["notary-1:/data", "./secrets/notary:/secrets:ro"] }
  notary-2: { <<: *notary, hostname: notary-2, volumes: ["notary-2:/data", "./secrets/notary:/secrets:ro"] }
  notary-3: { <<: *notary, hostname: notary-3, volumes: ["notary-3:/data", "./secrets/notary:/secrets:ro"] }

  db-1: { <<: *database, hostname: db-1, volumes: ["db-1:/var/lib/postgresql", "./secrets/database:/secrets:ro"] }
  db-2: { <<: *database, hostname: db-2, volumes: ["db-2:/var/lib/postgresql", "./secrets/database:/secrets:ro"] }
  db-3: { <<: *database, hostname: db-3, volumes: ["db-3:/var/lib/postgresql", "./secrets/database:/secrets:ro"] }

  etcd-1: { <<: *etcd, hostname: etcd-1, volumes: ["etcd-1:/data"] }
  etcd-2: { <<: *etcd, hostname: etcd-2, volumes: ["etcd-2:/data"] }
  etcd-3: { <<: *etcd, hostname: etcd-3, volumes: ["etcd-3:/data"] }

networks:
  front:
    ipam: { config: [{ subnet: 172.30.0.0/24, ip_range: 172.30.0.0/25 }] }
  database: { internal: true }
  # Anybody who can reach etcd controls the database, so only the database containers can reach it.
  etcd: { internal: true }

volumes: { notary-1: {}, notary-2: {}, notary-3: {}, db-1: {}, db-2: {}, db-3: {}, etcd-1: {}, etcd-2: {}, etcd-3: {} }
