# Sourced by the shell launchers. It does what `chooseNode` of choose-node.mjs does, without starting JavaScript.

# Replaces the pinned Node in $node with the machine's, if that is a later release of the same major version.
# $1 is the pinned version, like v26.1.0.
choose_node() {
  other_folders=$PATH:
  while [ -n "$other_folders" ]; do
    machine_node=${other_folders%%:*}/node
    other_folders=${other_folders#*:}
    case $machine_node in */node_modules/.bin/node | [!/]*) continue ;; esac
    [ -f "$machine_node" ] && [ -x "$machine_node" ] || continue
    if is_later_release "$("$machine_node" --version 2>/dev/null </dev/null)" "$1"; then node=$machine_node; fi
    return
  done
}

is_later_release() {
  case $1 in v*[!0-9.]*) return 1 ;; "${2%%.*}".?*.?*) ;; *) return 1 ;; esac
  set -- "${1#*.}" "${2#*.}"
  [ "${1%.*}" -gt "${2%.*}" ] || { [ "${1%.*}" -eq "${2%.*}" ] && [ "${1#*.}" -gt "${2#*.}" ]; }
}
