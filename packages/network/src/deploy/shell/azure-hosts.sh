#!/bin/sh
# Other members' machines may come later. The file is written in place, so that running containers see it.
umask 022
hosts=$(
echo 127.0.0.1 localhost
@PRINT_HOSTS@
)
echo "$hosts" > /etc/ledger/hosts
