# shellcheck shell=bash
@CONFIGURE@
chmod 755 /usr/local/bin/attestry
# Azure gives the run command's protected parameters as variables. The service waits for this image.
image='@IMAGE@'
if [[ "$image" == localhost/* ]] && ! docker image inspect "$image" >/dev/null 2>&1; then
  [ "$PACKAGE_URL" != none ] || { echo "Give packageUrl or notaryImage." >&2 && exit 1; }
  folder=$(mktemp -d)
  curl -fsS --proto '=https' --location --retry 5 --output "$folder/attestry.tgz" "$PACKAGE_URL"
  docker build --tag "$image" --file /etc/notary-image/Dockerfile "$folder"
  rm -r "$folder"
fi
# The first start waits for the database, and for Azure to apply the roles. The portal's name may not point here yet.
until curl -fsk --max-time 20 --connect-to ::127.0.0.1:443 --output /dev/null '@URL@/readyz'; do
  if [ "$SECONDS" -gt 3300 ]; then
    echo "The notary is not ready. Its last lines:" >&2
    journalctl --unit notary --lines 30 --output cat --no-pager >&2
    exit 1
  fi
  sleep 10
done
