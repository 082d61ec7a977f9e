#!/bin/sh
# Takes a snapshot of each disk while the nodes run. The cluster needs a default VolumeSnapshotClass.
set -eu
# shellcheck disable=SC2043 # a list
for name in @PROGRAMS@; do
  kubectl create --filename - <<END
apiVersion: snapshot.storage.k8s.io/v1
kind: VolumeSnapshot
metadata: { name: $name-$(date -u +%Y%m%d-%H%M%S) }
spec: { source: { persistentVolumeClaimName: data-$name-0 } }
END
done
