# Updates mesosc's own code in the files of a running service: its libraries, or the scripts into which version 0.5 copied them.
# The daemon reads none of these files, so this requires the lock, but no permit.
#
# `archive` prints the tar archive of the new files, and `facts` the variables that describe the service. SERVICE.tar is the
# deployed archive.
#: reads records service

is_library() {
  [[ $1 == etc/mesosc/lib/* ]]
}

# Whether the deployed archive differs from the new one only in mesosc's own code. $1 is `DIGEST,SIZE:DIGEST,SIZE:DIGEST`: the
# digest of the new archive, and then the endings, of which one has to match the last SIZE bytes of the deployed archive.
# Libraries come first in an archive, so the first ending is everything after them. The second is the archive in the form of 0.5.
needs_only_scripts() {
  local ending endings
  IFS=, read -r -a endings <<<"$1"
  for ending in "${endings[@]:1}"; do
    [ "$(tail -c "${ending%:*}" "$records/$service.tar" | sha256sum)" != "${ending#*:}  -" ] || return 0
  done
  return 1
}

# $1 is the cluster that owns the service. Exits with 2 for a refusal, and 4 for a failure.
update_scripts() {
  local problem
  open_under_lock
  # former.tar shows an interrupted change, which requires a restart.
  if [ ! -e "$service.tar" ] || [ -e "$service.change/former.tar" ]; then
    echo "The files of $service have changed since the plan was made. [[Again]]."
    exit 2
  fi
  problem=$(replace_scripts "$1" 2>&1) && return
  explain "The scripts of $service could not be updated. It was not restarted." "$problem"
  echo "Fix the problem on this host, and [[again]]."
  exit 4
}

# The archive lists the libraries first, so the service can start after each rename. Until the end, SERVICE.next.tar shows that
# the replaced files are no drift. Files that are the same in both archives stay, because the daemon may have rewritten them.
replace_scripts() {
  local path list next=$service.next.tar
  write_atomically "$next" archive && list=$(contents "$next") || return
  while IFS= read -r path; do
    [[ $path != */ ]] || continue
    is_library "$path" || ! cmp -s <(tar -xOf "$service.tar" "$path") <(tar -xOf "$next" "$path") || continue
    replace_file "$next" "$path" || return
  done <<<"$list"
  write_atomically "$service.files" contents "$next" && sync && mv -f "$next" "$service.tar" &&
    write_atomically "$service.facts" facts && write_atomically "$service.owner" echo "$1" && sync
}

# A running shell keeps reading the previous file.
replace_file() {
  local staging=/${2%/*}/.mesosc-$service
  mkdir -p "$staging" && tar -C "$staging" -xpf "$1" "$2" && sync && mv -fT "$staging/$2" "/$2" && rm -rf "$staging"
}
