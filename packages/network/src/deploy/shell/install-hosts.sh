# shellcheck shell=sh
sed -i '/ # ledger$/d' /etc/hosts
{
@PRINT_HOSTS@
} | sed 's/$/ # ledger/' >> /etc/hosts
