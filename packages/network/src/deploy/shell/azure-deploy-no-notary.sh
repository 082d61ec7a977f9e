# shellcheck shell=bash disable=SC2154 # part of azure-deploy.sh
[ -z "$package$administrator" ] || fail "These files have no notary. Write them with --with-notary."
# This template would remove the notary's firewall rules, and the next deployment would not know the notary's name.
[ "$has_notary" = false ] || fail "The resource group $group has a notary, and these files have none. Write them with --with-notary."
