# shellcheck shell=sh
# select_program UNIT USER CONFIG JAVA_VARIABLE names the program that the functions below try, and makes its user.
select_program() {
  unit=$1 user=$2 settings=$3.env java_variable=$4
  id "$user" >/dev/null 2>&1 || useradd --system --shell /usr/sbin/nologin "$user"
  java_home=$(read_setting JAVA_HOME)
  path=$(read_setting PATH)
}
read_setting() { sed -n "s/^$1=//p" "$settings" 2>/dev/null | tail -n 1 | tr -d "\"'"; }
# The unit has its own user and environment, not this shell's.
as_unit() (
  cd /
  runuser -u "$user" -- env -i "PATH=${path:-$PATH}" ${java_home:+"JAVA_HOME=$java_home"} ${java_variable:+"$java_variable"} "$@" </dev/null
)
# check_runtime COMMAND OLDEST NEWEST DESCRIPTION
check_runtime() {
  case $1 in
    java*) variable=JAVA_HOME output=$(as_unit "${java_home:+$java_home/bin/}$1" -version 2>&1) || true ;;
    *) variable=PATH output=$(as_unit "$1" --version 2>&1) || true ;;
  esac
  found=$(echo "$output" | sed -nE 's/^(.* version "|javac |v|)([0-9]+).*/\2/p' | head -n 1)
  if [ "${found:-0}" -ge "$2" ] && [ "$found" -le "${3:-$found}" ]; then return; fi
  echo "$output" >&2
  finds="finds $found"
  [ -n "$found" ] || finds="the user $user finds none"
  fail "$unit needs $4, and $finds. Install it for all users; if it is not the default, set $variable in $settings."
}
check_java_folder() {
  install -d -o "$user" "${1%/*}"
  as_unit sh -c 'mkdir -p "$1" && echo "#!/bin/sh" > "$1/trial" && chmod 700 "$1/trial" && "$1/trial" && rm "$1/trial"' sh "$1" ||
    fail "$unit loads libraries from its own folder, but no code can run in $1. Mount ${1%/*} without noexec."
}
try_program() {
  output=$(as_unit "$@" 2>&1) || { echo "$output" >&2; fail "$unit does not run here as the user $user. Nothing was stopped."; }
}
# The downloads are tried in folders of their own, since the node may be running from the installed ones.
remove_trials() { rm -rf @TRIAL_FOLDERS@; }
remove_trials
trap remove_trials EXIT
@UNPACK@
@TRY_PROGRAMS@
remove_trials
