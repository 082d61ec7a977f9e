# shellcheck shell=sh
# A machine without internet is given the file beside this script.
sum=${SHA256:-@CHECKSUM@}
[ -n "$sum" ] || fail "There is no checksum for @FILE@. Agree on one with the other members, and set SHA256."
[ -f @FILE@ ] || { curl -fSL -o @FILE@.part @URL@; mv @FILE@.part @FILE@; }
echo "$sum  @FILE@" | sha256sum --check --status || fail "@FILE@ has another checksum than $sum. Delete it, and try again."
