#!/bin/bash
# shellcheck disable=SC2154 # settings.sh sets $version and $checksum
# Runs a Corda node with its bridge, and the notary where its settings are here: run.sh DATA_FOLDER. It needs a JDK 11.
# The first start downloads Corda and Quasar. Without internet put their jars into the data folder, or set MAVEN_REPOSITORY.
set -euo pipefail
umask 077
config=$(cd "$(dirname "$0")" && pwd)
cd "${1:?Name the data folder.}"
data=$PWD
source "$config/settings.sh"
fail() { echo "$*" >&2; exit 1; }

[[ -z ${JAVA_HOME:-} ]] || PATH=$JAVA_HOME/bin:$PATH
[[ $(javac -version 2>&1) == *"javac 11."* ]] || fail "Corda needs a JDK 11. Install one, and set JAVA_HOME in /etc/corda.env."

# Takes a path in the Maven repository and its SHA-256. Without a hash, the repository's published checksum is used.
download() {
  local url=${MAVEN_REPOSITORY:-https://repo.maven.apache.org/maven2}/$1 file=${1##*/} sum=$2 tool=sha256sum
  [[ -f $file ]] || { curl -fsSL -o "$file.part" "$url"; mv "$file.part" "$file"; }
  [[ -n $sum ]] || { sum=$(curl -fsSL "$url.sha1" | cut -c1-40); tool=sha1sum; }
  $tool --check --status <<<"$sum  $file" || fail "$data/$file has another checksum than $sum. Delete it, and start again."
}

libraries=$data/corda-$version
if [[ ! -d $libraries ]]; then
  download "net/corda/corda/$version/corda-$version.jar" "$checksum"
  # The node's own Quasar cannot read Java 11's classes.
  download co/paralleluniverse/quasar-core/0.8.0/quasar-core-0.8.0.jar 1e1075a2fa2e35717f803bbb03bb1d571e379c2b23c52077021ab2f5efc77c79
  rm -rf part && mkdir part
  (cd part && jar -xf "../corda-$version.jar" && rm quasar-core-*.jar && cp ../quasar-core-0.8.0.jar quasar.jar)
  mv part "$libraries"
fi

cordapp=$data/cordapp-$(sha256sum <"$config/cordapp.txt" | cut -c1-16)
if [[ ! -d $cordapp ]]; then
  rm -rf part && mkdir -p part/classes
  awk '$1 == "////" { close(file); file = "part/" $2; next } { print > file }' "$config/cordapp.txt"
  javac --release 8 -parameters -g:none -proc:none -encoding UTF-8 -cp "$libraries/*" -d part/classes part/*.java
  java -cp part/classes gov.attestry.corda.network.PackCordapp part/classes part
  mv part "$cordapp"
fi
echo "Every member must have this contract: $(sha256sum <"$cordapp/attestry-contracts.jar" | cut -c1-64)"

java=(java "${opened[@]}" -XX:+ExitOnOutOfMemoryError "-Dlog4j.configurationFile=$config/log4j.xml")
node=("${java[@]}" -Xmx1g "-javaagent:$libraries/quasar.jar=x($plain_code)" -cp "$libraries/*" net.corda.node.Corda)
tool=("${java[@]}" -Xmx300m -XX:TieredStopAtLevel=1 -cp "$cordapp/classes:$libraries/*")

roles=(node)
[[ ! -f $config/notary.conf ]] || roles=(notary node)
folders=()
for role in "${roles[@]}"; do
  install -D -m 0600 -t "$role/cordapps" "$cordapp"/*.jar
  cat "$config/$role.conf" >"$role/node.conf"
  folders+=("$config/$role.key" "$data/$role")
done
"${tool[@]}" gov.attestry.corda.network.PrepareNodes "$config/network.json" "${folders[@]}" -- "${node[@]}"

# A node with unfinished flows would not start with another version.
stop() {
  timeout 40 "${tool[@]}" gov.attestry.corda.bridge.Drain node/bridge.properties || true
  exit 0
}
trap stop TERM INT
trap 'kill $(jobs -p) 2>/dev/null || true; wait' EXIT
for role in "${roles[@]}"; do
  cat "$config/$role.properties" "$role/secrets.properties" >"$role/bridge.properties"
  "${node[@]}" --base-directory "$data/$role" --no-local-shell &
done
"${tool[@]}" gov.attestry.corda.bridge.Bridge node/bridge.properties &
wait -n || true
fail "A node or the bridge has ended. The lines above say why."
