# Updates mesosc's own code in the files of a running service: its libraries.
# The daemon reads none of these files, so this requires the lock, but no permit.
#
# `archive` prints the tar archive of the new files, and `facts` the variables that describe the service. SERVICE.tar is the
# deployed archive.
#: reads records service

is_library() {
  [[ $1 == etc/mesosc/lib/* ]]
}

# Whether the deployed archive differs from the new one only in its libraries. $1 is `DIGEST,SIZE:DIGEST`: the digest of the new
# archive, and that of its last SIZE bytes, which are everything after the libraries. A service without libraries has only the first.
needs_only_scripts() {
  local ending=${1#*,}
  [[ $1 == *,* ]] && [ "$(tail -c "${ending%:*}" "$records/$service.tar" | sha256sum)" = "${ending#*:}  -" ]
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

# The service can start after each rename. Until the end, SERVICE.next.tar shows that the replaced libraries are no drift.
replace_scripts() {
  local path list next=$service.next.tar
  write_atomically "$next" archive && list=$(contents "$next") || return
  while IFS= read -r path; do
    [[ $path != */ ]] || continue
    is_library "$path" || continue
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
