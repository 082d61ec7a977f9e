#!/bin/sh
# Takes a snapshot of each machine's data disk while it runs. Needs Azure's command line.
set -eu
group=${1:?Name the resource group.}
# shellcheck disable=SC2043 # a list
for name in @MACHINES@; do
  show() { az vm show --resource-group "$group" --name "$name" --query "$1" --output tsv; }
  az snapshot create --resource-group "$group" --name "$name-$(date -u +%Y%m%d-%H%M%S)" --incremental true \
    --location "$(show location)" --source "$(show 'storageProfile.dataDisks[0].managedDisk.id')" --output none
done
