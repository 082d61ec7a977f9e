# shellcheck shell=sh disable=SC2154 # part of backup.sh, which sets $data
{
  # RocksDB never changes a .sst or .blob file. So Besu can start again once those are linked, and the rest is copied.
  links=$data/.besu-backup
  trap 'rm -rf "$links"' EXIT
  if rm -rf "$links" && mkdir "$links" && cp -al "$data/besu" "$links" 2>/dev/null &&
    find "$links" -type f ! -name '*.sst' ! -name '*.blob' -exec \
      sh -ec 'for file; do cp -p "$file" "$file.copy"; mv "$file.copy" "$file"; done' sh {} +; then
    @START@ >&2
    # tar returns 1 if Besu deletes its own link to a file meanwhile.
    tar --create --warning=no-file-changed --directory "$links" besu || [ $? = 1 ]
  else
    # For example, Besu's folder is a disk of its own.
    tar --create --directory "$data" besu
  fi
}
