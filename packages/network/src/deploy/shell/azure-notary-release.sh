# shellcheck shell=sh disable=SC2034,SC2154 # azure-secrets.sh sets $token and $vault; other scripts use the variables
@SECRETS@
# A release is a folder with what one deployment brought: scripts, settings, the image's name and secrets' versions.
# The link "current" leads to the one that runs, and "good" to the last one that became ready.
releases=/etc/notary-releases
release=$releases/current
data=/srv/notary
url='@URL@'

# Prints NAME/VERSION of a secret's newest version, or "none". A deployment that leaves a secret empty does not write it.
newest() {
  curl -sS --retry 5 -H "Authorization: Bearer $token" "$vault/secrets/$1?api-version=7.4" |
    jq -ers 'last | if .error.code == "SecretNotFound" then "none" else .id // empty | sub(".*/secrets/"; "") end' ||
    { echo "The key vault does not give the secret $1." >&2 && return 3; }
}
optional_secret() {
  version=$(newest "$1") || return
  if [ "$version" = none ]; then echo none; else secret "$version"; fi
}

# Prints a release's database. Its password may have changed since, but a failed deployment must not move it.
database_of() {
  own=$(secret "$(cat "$1/database.version")") && latest=$(secret database) || return
  [ "${latest##*@}" != "${own##*@}" ] || own=$latest
  echo "${own%/*}/$(cat "$1/database.name")"
}
# Prints nothing if the log is on the data disk, as after an upgrade that had to be undone.
database_in_use() { [ -e "$data/log.db" ] || database_of "$1"; }

# write_environment FILE DATABASE
write_environment() {
  passphrase=$(secret "$(cat "$release/passphrase.version")") || return
  printf '%s\n' "ATTESTRY_DATABASE=$2" "ATTESTRY_PASSPHRASE=$passphrase" 'AZURE_CLIENT_ID=@IDENTITY@' 'AZURE_AUTHORITY_HOST=@LOGIN@' > "$1"
}

# run_attestry FOLDER DATABASE ARGUMENT… runs a command of the release in a container of its own.
run_attestry() (
  folder=$1
  environment=$(mktemp /run/notary-command.XXXXXX)
  trap 'rm "$environment"' EXIT
  write_environment "$environment" "$2" || exit
  shift 2
  docker run --rm --env-file "$environment" @ADD_HOSTS@-v "$folder":/data "$(cat "$release/image")" "$@"
)

# Takes the vault's newest certificate for the release, if clients could use it.
accept_certificate() (
  version=$(newest tls) || exit
  [ "$version" != "$(cat "$release/tls.version" 2>/dev/null)" ] || exit 0
  folder=$(mktemp -d /run/notary-check.XXXXXX)
  trap 'rm -r "$folder"' EXIT
  secret "$version" > "$folder/tls.pem" && chown -R 1000:1000 "$folder" &&
    docker run --rm --network none -v "$folder":/tls:ro "$(cat "$release/image")" \
      up --check --public-url "$url" --tls-cert /tls/tls.pem --tls-key /tls/tls.pem > /dev/null &&
    echo "$version" > "$release/tls.version"
)

install_certificate() {
  accept_certificate || echo "The newest version of the secret tls is not used. The earlier one stays." >&2
  secret "$(cat "$release/tls.version")" > /run/notary/tls.new
  chown 1000:1000 /run/notary/tls.new
  cmp -s /run/notary/tls.new /run/notary/tls.pem || mv /run/notary/tls.new /run/notary/tls.pem
}
