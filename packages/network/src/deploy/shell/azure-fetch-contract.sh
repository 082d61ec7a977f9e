# shellcheck shell=sh disable=SC2154 # part of azure-start-notary.sh, which sets $data
# The contract exists once the network has started. It is a parameter of the template, or a secret of the vault.
contract='@CONTRACT@'
if [ -n "$contract" ] || contract=$(secret contract 2>/dev/null); then
  printf '{"contract":"%s"}\n' "$contract" > "$data/@FILE@"
else
  set -- @ARGUMENTS_WITHOUT_LEDGER@
fi
