# shellcheck shell=bash disable=SC2154 # part of azure-deploy.sh
defaults+=("notaryName=notary$(random_hex 6)" database=azure-sql)
notary_states=$(jq -r '.[].properties | select(.parameters.notaryName).provisioningState' <<< "$deployments")
if [[ -z $notary_states && $has_notary == false ]]; then
  { is_given publicUrl && is_given tlsCertificate && { [ -n "$package" ] || is_given packageUrl || is_given notaryImage; }; } ||
    fail "A new notary needs, for example: publicUrl=https://notary.county.gov tlsCertificate=@portal.pem package=attestry.tgz."
  defaults+=(databaseGib=128)
  is_given passphrase || [ -s "$keys/notary.passphrase" ] || random_hex 24 > "$keys/notary.passphrase"
fi
# Until a deployment has succeeded, the key vault may lack the passphrase.
if [[ $notary_states != *Succeeded* && -s $keys/notary.passphrase ]] && ! is_given passphrase; then
  defaults+=("passphrase=@$keys/notary.passphrase")
  echo "Keep a copy of $keys/notary.passphrase in a safe. Without it, the notary's keys and backups are lost." >&2
fi
# The machine would prefer the last image to a new package.
if [ -n "$package" ] || is_given packageUrl; then is_given notaryImage || given+=(notaryImage=); fi

# The machine downloads the package from a private container, with a link that lasts a day.
upload_package() {
  local account url
  account=package$(az group show --name "$group" --query id --output tsv | cksum | tr -d ' ')
  az storage account create --resource-group "$group" --name "$account" --sku Standard_LRS --min-tls-version TLS1_2 \
    --allow-blob-public-access false --output none
  storage() { az storage "$@" --account-name "$account" --auth-mode key --only-show-errors; }
  storage container create --name packages --output none
  storage blob upload --container-name packages --name attestry.tgz --file "$package" --overwrite --output none
  url=$(storage blob generate-sas --container-name packages --name attestry.tgz --permissions r --https-only --full-uri \
    --expiry "$(jq -nr 'now + 86400 | todate')" --output tsv)
  given+=("packageUrl=$url")
}

# On a new notary, the invitation is the log's first entry, and so causes the first anchor.
invite_administrator() {
  az vm run-command invoke --resource-group "$group" --name notary --command-id RunShellScript --output json \
    --scripts "attestry staff invite --role administrator -- $(jq -nr --arg name "$administrator" '$name | @sh')" |
    jq -r '.value[].message'
}
