# The two images of a cluster (docs/set-up/several-notaries.md#run-a-cluster-in-containers). Both run as user 1000.

# The project's own image, with the driver for PostgreSQL.
FROM attestry AS notary
USER 0
RUN attestry install postgres
COPY --chmod=755 start.sh /usr/local/bin/start
USER 1000:1000
# A folder inside the volume, so that the notary sets its permissions.
ENV ATTESTRY_DATA=/data/notary
ENTRYPOINT ["start"]
CMD ["notary"]

# PostgreSQL, Patroni, etcd and HAProxy, in the versions with which the drill ran.
FROM debian:12-slim AS services
RUN groupadd --gid 1000 postgres && \
    useradd --uid 1000 --gid 1000 --home-dir /var/lib/postgresql --create-home postgres && \
    apt-get update && \
    apt-get install --yes --no-install-recommends postgresql-15 patroni python3-etcd etcd-server haproxy && \
    rm -rf /var/lib/apt/lists /var/lib/postgresql/15 && \
    install --directory --owner=1000 --group=1000 /data
COPY --chmod=644 patroni.yml database.sql haproxy.cfg /etc/attestry/
RUN chmod 755 /etc/attestry && \
    ln --symbolic /secrets/db-ca.pem /secrets/db-cert.pem /secrets/db-key.pem /secrets/cert-and-key.pem /etc/attestry/
COPY --chmod=755 start.sh /usr/local/bin/start
USER 1000:1000
ENTRYPOINT ["start"]
