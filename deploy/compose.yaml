# A notary that serves HTTPS. Set up as in docs/set-up/deploy.md#with-docker-compose.
name: attestry

x-attestry: &attestry
  image: attestry
  pull_policy: never
  init: true
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  ulimits: { core: 0 }
  secrets: [passphrase]
  logging: { driver: local }

services:
  notary:
    <<: *attestry
    restart: unless-stopped
    stop_grace_period: 30s
    command:
      - up
      - --host=0.0.0.0
      - --public-url=https://${NOTARY_HOST:?set it to the public host name}
      - --tls-cert=/tls/cert.pem
      - --tls-key=/tls/key.pem
      - --passphrase-file=/run/secrets/passphrase
      - --no-ledger
      - --backup-to=/backup
      - --backup-keep=168
    ports: ["443:8080"]
    # Commands in the container, and the image's health check, reach the notary by the name in its certificate.
    extra_hosts: ["${NOTARY_HOST}:127.0.0.1"]
    environment:
      ATTESTRY_SERVER: https://${NOTARY_HOST}:8080
      ATTESTRY_SERVER_CERT: /tls/cert.pem
      NODE_EXTRA_CA_CERTS: /tls/cert.pem
    # The folder, not its files: a renewed certificate is then seen at SIGHUP.
    volumes: ["data:/data", "./tls:/tls:ro", "${BACKUP_FOLDER:-/mnt/backup/attestry}:/backup"]

  # The notary backs itself up. For a further snapshot, as before an upgrade: docker compose run --rm backup
  backup:
    <<: *attestry
    profiles: [tools]
    command: [backup, --to=/backup, --keep=168, --passphrase-file=/run/secrets/passphrase]
    healthcheck: { disable: true }
    volumes: ["data:/data", "${BACKUP_FOLDER:-/mnt/backup/attestry}:/backup"]

volumes:
  data:

secrets:
  passphrase:
    file: ./passphrase
