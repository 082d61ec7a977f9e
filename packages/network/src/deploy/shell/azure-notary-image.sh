# shellcheck shell=bash disable=SC2154 # part of azure-configure-notary.sh
has_image() { docker image inspect "$1" >/dev/null 2>&1; }

pull_image() {
  local access
  if [ -z "$registry" ]; then docker pull "$1"; return; fi
  # The registry exchanges the machine's token for one of its own (azure.github.io/acr/AAD-OAuth.html).
  access=$(curl -fsS --retry 5 -H Metadata:true "$identity&resource=@MANAGER@" | jq -j .access_token |
    curl -fsS -d "grant_type=access_token&service=$registry" --data-urlencode access_token@- "https://$registry/oauth2/exchange") &&
    printf '%s' "$access" | jq -j .refresh_token |
    docker --config /run/notary-registry login --username 00000000-0000-0000-0000-000000000000 --password-stdin "$registry" &&
    docker --config /run/notary-registry pull "$1" &&
    rm -r /run/notary-registry
}

# The name follows from the content, so a new package at the same address is built too.
build_image() {
  local folder=$release/build
  curl -fsS --proto '=https' --location --retry 5 --output "$folder/attestry.tgz" "$PACKAGE_URL" ||
    refuse "The machine cannot download packageUrl. It must be an HTTPS address that needs no sign-in, and has not expired."
  tar -tzf "$folder/attestry.tgz" >/dev/null 2>&1 || refuse "packageUrl does not lead to a package (.tgz)."
  image=localhost/attestry:$(cat "$folder/Dockerfile" "$folder/attestry.tgz" | sha256sum | cut -c 1-16)
  if ! has_image "$image"; then
    # Docker is retiring its older builder, which is the only one in docker.io.
    docker buildx version >/dev/null 2>&1 || { apt-get update && apt-get install --yes docker-buildx; } >/dev/null || true
    docker build --tag "$image" "$folder" || refuse "The image cannot be built."
  fi
  rm "$folder/attestry.tgz"
}

image='@IMAGE@' registry='@REGISTRY@'
if [ -n "$image" ]; then
  pull_until=$((SECONDS + 900))
  until has_image "$image" || pull_image "$image"; do
    # A registry's role takes effect late.
    [[ -n $registry && $SECONDS -lt $pull_until ]] || refuse "The machine cannot pull $image."
    sleep 20
  done
elif [ "$PACKAGE_URL" != none ]; then
  build_image
else
  image=$(cat "$releases/current/image" 2>/dev/null) || refuse "Give packageUrl or notaryImage."
fi
echo "$image" > "$release/image"
