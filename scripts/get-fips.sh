#!/bin/sh
# For the tests of FIPS mode: puts the FIPS provider of Debian 13 (OpenSSL 3.5) and its configuration into .nodes/fips.
# It needs apt and openssl, and installs nothing on the machine.
set -eu
folder=$(cd "$(dirname "$0")/.." && mkdir -p .nodes/fips && cd .nodes/fips && pwd -P)
[ ! -f "$folder/openssl.cnf" ] || exit 0
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mkdir -p lists/partial
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | head -1)
echo "deb [target=Packages signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror trixie main" >sources.list
set -- -qq -o Dir::Etc::sourcelist="$work/sources.list" -o Dir::Etc::sourceparts=- -o Dir::State::lists="$work/lists" -o Dir::Cache="$work"
apt-get "$@" update
apt-get "$@" download openssl-provider-fips
dpkg -x openssl-provider-fips_*.deb .
cp usr/lib/*/ossl-modules/fips.so "$folder"
openssl fipsinstall -quiet -module "$folder/fips.so" -out "$folder/fipsmodule.cnf"
echo "module = $folder/fips.so" >>"$folder/fipsmodule.cnf"
cat >"$folder/openssl.cnf" <<END
nodejs_conf = init
.include $folder/fipsmodule.cnf
[init]
providers = providers
alg_section = algorithms
[providers]
fips = fips_sect
base = base_sect
[base_sect]
activate = 1
[algorithms]
default_properties = fips=yes
END
