# shellcheck shell=sh
found=$(
@PRINT_HOSTS@
)
# The file is replaced whole, and only if it changes.
{ grep -v ' # ledger$' /etc/hosts; echo "$found" | sed '/./!d; s/$/ # ledger/'; } > /etc/hosts.ledger
chmod 644 /etc/hosts.ledger
if cmp -s /etc/hosts.ledger /etc/hosts; then rm /etc/hosts.ledger; else mv /etc/hosts.ledger /etc/hosts; fi
