# shellcheck shell=bash
@CONFIGURE@
# The first start waits for the database, and for Azure to apply the roles. The portal's name may not point here yet.
until curl -fsk --max-time 20 --connect-to ::127.0.0.1:443 --output /dev/null '@URL@/readyz'; do
  if [ "$SECONDS" -gt 3300 ]; then
    echo "The notary is not ready. Its last lines:" >&2
    journalctl --unit notary --lines 30 --output cat --no-pager >&2
    exit 1
  fi
  sleep 10
done
