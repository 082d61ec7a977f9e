# A notary in a container: docker build --tag attestry . (docs/set-up/install.md#container says how to run it)
ARG NODE_VERSION=26.15.1

FROM node:${NODE_VERSION}-slim AS build
WORKDIR /source
COPY . .
RUN npm pack --pack-destination /tmp
WORKDIR /opt/attestry
# Without the local ledger, which is for trying out.
RUN npm install --omit=optional --ignore-scripts /tmp/attestry-*.tgz && node_modules/.bin/attestry --version

FROM node:${NODE_VERSION}-slim
# For redacting. --build-arg FFMPEG=no leaves it out.
ARG FFMPEG=yes
RUN if [ "$FFMPEG" != no ]; then \
      apt-get update && apt-get install --yes --no-install-recommends ffmpeg && rm -r /var/lib/apt/lists/*; \
    fi
COPY --from=build /opt/attestry/ /opt/attestry/
RUN install --directory --owner=1000 --group=1000 --mode=700 /data
USER 1000:1000
ENV PATH=/opt/attestry/node_modules/.bin:$PATH \
    ATTESTRY_DATA=/data \
    XDG_CACHE_HOME=/tmp
VOLUME /data
EXPOSE 8080
HEALTHCHECK --start-period=30s CMD ["attestry", "status"]
ENTRYPOINT ["attestry"]
CMD ["up", "--host", "0.0.0.0", "--no-ledger"]
