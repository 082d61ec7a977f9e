# shellcheck shell=sh
# The unit has its own environment, not this shell's.
java_home=$(sed -n 's/^JAVA_HOME=//p' @SETTINGS@ 2>/dev/null | tr -d "\"'")
java=$("${java_home:+$java_home/bin/}java" -version 2>&1 | sed -n 's/.* version "\([0-9]*\).*/\1/p')
needed=@VERSION@
[ "${java:-0}" -ge "$needed" ] || fail "The node needs Java $needed or later, and finds ${java:-none}. Install it; if it is not the default, set JAVA_HOME in @SETTINGS@."
