#!/bin/bash
# Deploys this member's template, or deploys the template again. Needs az, jq and the role Owner.
#   bash deploy.sh FOLDER-OF-THE-NETWORK [NAME=VALUE…]
# NAME is a parameter of mainTemplate.json. Other parameters keep their last value. A VALUE like @portal.pem is read from
# that file. Three more names are this script's own:
#   group          the resource group of a first deployment
#   package        the file attestry-VERSION.tgz, for a new notary or an upgrade
#   administrator  a person who gets a link to sign in to the notary
set -euo pipefail
umask 077
fail() { echo "$* Nothing was deployed." >&2 && exit 1; }
random_hex() { od -An -N"$1" -tx1 /dev/urandom | tr -d ' \n'; }

here=$(dirname "$0")
template=$here/mainTemplate.json
keys=${1:?Name the folder of the network.}/keys/@MEMBER@
node_keys=$(sh "$here/keys.sh" "$1") || fail "$1 lacks the keys of @MEMBER@."
# Another chain's keys would replace the nodes' keys in the vault. For example, a plan of kind ethereum keeps a trial's keys.
[ ! -e "$1/genesis.json" ] || [ "$(jq .config.chainId "$1/genesis.json")" = @NETWORK_ID@ ] ||
  fail "$1 has the keys of another chain. Name $here/network if that exists, or else the folder that these files came from."
shift

group='' package='' administrator='' given=()
for argument; do
  name=${argument%%=*} value=${argument#*=}
  case $argument in
    group=*) group=$value ;;
    administrator=*) administrator=$value ;;
    package=*)
      package=$value
      tar -tzf "$package" > /dev/null || fail "$package is not a package (.tgz)."
      ;;
    *)
      [[ $argument == *=* && $(jq --arg name "$name" '.parameters | has($name)' "$template") == true ]] ||
        fail "The template has no parameter $name. Write each argument as NAME=VALUE."
      [[ $value != @* || -f ${value#@} ]] || fail "There is no file ${value#@}."
      given+=("$argument")
      ;;
  esac
done
is_given() { [[ " ${given[*]-}" == *" $1="* ]]; }

[ "$(az cloud show --query name --output tsv)" = @CLOUD@ ] || az cloud set --name @CLOUD@
az account show --output none 2> /dev/null || az login --output none

# The nodes' DNS names show where this member is deployed. In another member's group, the template would replace the
# firewall rules and the notary.
addresses=$(az network public-ip list --output json)
own_group=$(jq -r 'map(select(.dnsSettings.domainNameLabel | IN(@DNS_LABELS@))) | .[0].resourceGroup // ""' <<< "$addresses")
if [ -n "$own_group" ]; then
  [ "${group:-$own_group}" = "$own_group" ] || fail "@MEMBER@ is in the resource group $own_group. Leave out group."
  group=$own_group
else
  group=${group:-ledger-@MEMBER@}
  jq -e --arg group "$group" 'all(.resourceGroup | ascii_downcase != ($group | ascii_downcase))' <<< "$addresses" > /dev/null ||
    fail "The resource group $group has other machines. Name a new one, for example group=ledger-2."
fi
# shellcheck disable=SC2034 # the part for the notary uses it
has_notary=$(jq --arg group "$group" 'any(.resourceGroup == $group and .name == "notary")' <<< "$addresses")

# Azure remembers each deployment's parameters, except secrets. A new name keeps a deployment from erasing that history.
deployments='[]'
group_exists=$(az group exists --name "$group")
[ "$group_exists" = false ] || deployments=$(az deployment group list --resource-group "$group" --output json)
jq -e 'any(.[].properties; .parameters.nodeKeys and .provisioningState == "Running") | not' <<< "$deployments" > /dev/null ||
  fail "An earlier deployment to $group is still running. Wait until Azure's portal shows that it has ended."
last_values=$(jq --slurpfile template "$template" 'map(select(.properties.parameters.nodeKeys)) |
  max_by(.properties.timestamp).properties.parameters // {} | del(.deployedAt, .restore, .restoreOptions) |
  with_entries(select($template[0].parameters[.key] and (.value | has("value"))) | .value |= { value })' <<< "$deployments")
[[ -z $own_group || $last_values != '{}' ]] || is_given vaultName ||
  fail "Azure has no record of the last deployment to $group. Give vaultName and the other parameters as they were."

defaults=("vaultName=ledger$(random_hex 6)" adminUsername=ledger)
@PREPARE_NOTARY@
if [ "$(jq 'has("adminPublicKey")' <<< "$last_values")" = false ] && ! is_given adminPublicKey; then
  [ -e "$keys/ssh" ] || ssh-keygen -q -t ed25519 -N '' -C ledger -f "$keys/ssh"
  defaults+=("adminPublicKey=@$keys/ssh.pub")
fi

echo "Deploying to the resource group $group of $(az account show --query name --output tsv). This can take an hour." >&2
[ "$group_exists" = true ] || az group create --name "$group" --location @REGION@ --output none
[ -z "$package" ] || upload_package
az deployment group create --resource-group "$group" --name "ledger-$(random_hex 4)" --template-file "$template" \
  --no-prompt --output json --parameters "${defaults[@]}" @<(echo "$last_values") @<(echo "$node_keys") ${given[@]+"${given[@]}"} |
  jq -r '.properties.outputs | to_entries[] | "\(.key): \(.value.value | strings // tojson)"'
[ -z "$administrator" ] || invite_administrator
