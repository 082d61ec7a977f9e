#!/bin/sh
# sh notarize.sh FILE RECORD: notarizes the file, keeps its proof, and asks whether to rely on it.
# It reads ATTESTRY_SERVER and ATTESTRY_TOKEN. RECORD must have no quotes or backslashes.
set -eu
file=$1 record=$2

member() { sed -n "s/.*\"$1\":\"\{0,1\}\([^\",}]*\).*/\1/p"; }

post() {
  path=$1 body=$2
  shift 2
  # curl tries again after a time-out, a 429 or a 503. The idempotency key makes that harmless.
  answer=$(printf %s "$body" | curl -sS --retry 3 --fail-with-body -H 'Content-Type: application/json' -d @- "$@" "$ATTESTRY_SERVER$path") ||
    { echo "refused: $answer" >&2; exit 1; }
}

sha256=$(sha256sum <"$file" | cut -c1-64)
post /v1/notarize "{\"sha256\":\"$sha256\",\"subject\":\"$record\"}" \
  -H "Authorization: Bearer $ATTESTRY_TOKEN" -H "Idempotency-Key: $sha256-$record"
proof=$(echo "$answer" | member proof)
echo "$proof" | base64 -d >"$file.proof"
echo "entry $(echo "$answer" | member entry)"

# A PDF may hold a proof that was revoked, so the server must see the PDF itself.
if [ "$(head -c 4 "$file")" = %PDF ]; then
  post /v1/verify/pdf "{\"pdf\":\"$(base64 <"$file" | tr -d '\n')\",\"proof\":\"$proof\"}"
else
  post /v1/verify "{\"sha256\":\"$sha256\",\"proof\":\"$proof\",\"hasNoProofInside\":true}"
fi
is_reliable=$(echo "$answer" | member isReliable)
echo "reliable: $is_reliable"
[ "$is_reliable" = true ]
