# shellcheck shell=sh disable=SC2154 # part of azure-start-notary.sh, which sets $data
# The contract is there once the network has started.
if contract=$(secret contract 2>/dev/null); then
  printf '{"contract":"%s"}\n' "$contract" > "$data/@FILE@"
else
  set -- @ARGUMENTS_WITHOUT_LEDGER@
fi
