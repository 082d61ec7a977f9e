# shellcheck shell=sh
set -eu
umask 077
vault='@VAULT@'
vault="${vault%/}"
identity='http://169.254.169.254/metadata/identity/oauth2/token?api-version=2018-02-01&client_id=@IDENTITY@'
resource="https://${vault#https://*.}"
token=$(curl -fsS --retry 10 --retry-all-errors -H Metadata:true "$identity&resource=$resource" | jq -r .access_token)
secret() {
  answer=$(curl -fsS --retry 5 -H "Authorization: Bearer $token" "$vault/secrets/$1?api-version=7.4") || return 3
  printf '%s' "$answer" | jq -r .value
}
