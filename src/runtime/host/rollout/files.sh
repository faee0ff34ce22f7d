# Replaces the files of a service: all of them, or none if a step fails.
#
# The new files are first unpacked next to their destinations, so the swap only renames files, and needs no disk space. Hard links
# to the old files remain until the swap is complete. Both sets are in hidden directories, which no daemon reads as options.
#
# Paths in lists have no first slash. The current directory is /var/lib/mesosc, where SERVICE.files lists the files of each
# deployed service. WORK is the directory of the current change, in which `new.files` lists the new paths, and `tried` those of
# all attempts so far.
#: reads record service
#: internal gone made

# write_atomically FILE COMMAND…
write_atomically() {
  local file=$1
  shift
  "$@" >"$file.part" && mv -f "$file.part" "$file"
}

cat_existing() {
  local file
  for file; do
    [ ! -e "$file" ] || cat "$file" || return
  done
}

# Lists the paths in an archive. Directories always end with a slash.
contents() (
  set -o pipefail
  LC_ALL=C tar -tvf "$1" | sed -E 's/^(.)[^ ]+( +[^ ]+){4} /\1/; s/^d(.*[^/])$/d\1\//; s/^(l.*) -> .*/\1/; s/^.//'
)

# own_paths WORK: lists the service's deployed files, the files of an interrupted run, and files that would override the new
# ones. Files come before their directories.
# `unmanaged_options` are extra files in a directory where each file is an option, such as /etc/mesos-master. `overriding_files`
# take precedence from elsewhere, such as a systemd drop-in.
own_paths() (
  set -o pipefail
  new_files=$(<"$1/new.files")
  { cat_existing "$service.files" "$1/tried" && unmanaged_options "$new_files" && overriding_files && own_links "$new_files"; } | sort -ru
)

# Lists the runlevel links if the SysV script in place is a generated one, or if the new files $1 have such links. Otherwise,
# the links belong to a package's script, and stay.
own_links() {
  if has_own_script || has_runlevel_links "$1"; then runlevel_links; fi
}

exists() {
  [ -e "/$1" ] || [ -L "/$1" ]
}

# place ARCHIVE [WORK]: replaces the files of the service. Returns 99 if neither the old nor the new set is complete.
# ARCHIVE is new/SERVICE.tar for a deployment, and another one for a rollback or a removal. WORK defaults to SERVICE.change.
#
# Bash before 4.3 can't pass arrays by reference, so the functions below share these:
#
#   new_paths   the paths in the archive
#   old_paths   the paths to remove; `leaves` has the same paths as a set
#   near        the staging directory of each path, such as /etc/.mesosc-zookeeper
#   made        the files and directories that the swap has created, which `undo_swap` removes
#   gone        the files that the swap has removed or replaced, which `undo_swap` puts back
place() {
  local work=${2:-$service.change} path list
  local -a paths new_paths=() old_paths=() made=() gone=()
  local -A wanted=() leaves=() near=()
  write_atomically "$work/new.files" contents "$1" && write_atomically "$work/own" own_paths "$work" || return
  write_atomically "$work/tried" cat_existing "$work/tried" "$work/new.files" || return
  # Services share files, so others may still need some of them.
  for list in "$work/new.files" *.files; do
    if [ "$list" = "$service.files" ] || [ ! -e "$list" ]; then continue; fi
    mapfile -t paths <"$list" || return
    for path in "${paths[@]}"; do wanted[/$path]=yes; done
  done
  mapfile -t new_paths <"$work/new.files" && mapfile -t paths <"$work/own" || return
  for path in "${paths[@]}"; do
    if [ -z "$path" ] || [ -n "${wanted[/$path]-}" ] || ! exists "${path%/}"; then continue; fi
    # A masked unit stays masked.
    [ "$(readlink "/$path")" != /dev/null ] || continue
    [[ $1 != new/* ]] || ! is_still_named "$path" || continue
    old_paths+=("$path")
    leaves[/$path]=yes
  done
  for path in "${old_paths[@]}" "${new_paths[@]}"; do near[$path]=$(directory_near "$path") || return; done
  rm -rf "${near[@]}"
  if [ ${#old_paths[@]} = 0 ] && [ ${#new_paths[@]} != 0 ] && is_in_place "$1"; then return 0; fi
  if unpack "$1" && swap; then
    rm -rf "${near[@]}"
    return 0
  fi
  undo_swap || return 99
  rm -rf "${near[@]}"
  return 1
}

# Whether a new setting refers to a deployed file. An imported cluster file has the paths of private keys, but not their contents.
# For `etc/zk/key.pem`, the new configuration (the JSON in $record) must have `"/etc/zk/key.pem"` or `"file:///etc/zk/key.pem"`.
is_still_named() {
  [[ ${record-} == *[\"/]"/$1\""* ]] && grep -qsxF -e "$1" "$service.files"
}

# Whether each file of the archive $1 is on the host, with the same content, mode, owner and modification time.
is_in_place() {
  tar --compare -f "$1" -C / >/dev/null 2>&1
}

# Prints a hidden staging directory on the same file system, outside any directory that is being removed.
directory_near() {
  local directory=/${1%/}
  while directory=${directory%/*}; [ ! -d "$directory/" ] || [ -n "${leaves[$directory/]-}" ]; do :; done
  echo "$directory/.mesosc-$service"
}

unpack() {
  local path
  for path in "${new_paths[@]}"; do
    case $path in */) continue ;; esac
    mkdir -p "${near[$path]}/new" && tar -C "${near[$path]}/new" -xpf "$1" "$path" || return
  done
  # A file that was renamed before its content is on the disk is empty after a power cut.
  sync
}

swap() {
  local path
  for path in "${old_paths[@]}" "${new_paths[@]}"; do keep "$path" || return; done
  for path in "${old_paths[@]}"; do
    case $path in
      */) rmdir "/$path" 2>/dev/null ;;
      *) rm -f "/$path" && gone+=("$path") || return ;;
    esac
  done
  for path in "${new_paths[@]}"; do
    make_directory "/${path%/*}" || return
    case $path in */) continue ;; esac
    mv -fT "${near[$path]}/new/$path" "/$path" || return
    if [ -e "${near[$path]}/old/$path" ] || [ -L "${near[$path]}/old/$path" ]; then gone+=("$path"); else made=("/$path" "${made[@]}"); fi
  done
}

keep() {
  local kept=${near[$1]}/old/$1
  if [ -d "/$1" ] || ! exists "$1"; then return; fi
  # Some file systems don't support hard links.
  mkdir -p "${kept%/*}" && { ln -P "/$1" "$kept" 2>/dev/null || cp -a "/$1" "$kept"; }
}

make_directory() {
  if [ -d "$1/" ]; then return; fi
  make_directory "${1%/*}" && mkdir "$1" && made=("$1/" "${made[@]}")
}

undo_swap() {
  local path result=0
  # The newest path comes first, so each directory is empty by the time it is removed.
  for path in "${made[@]}"; do
    case $path in */) rmdir "$path" ;; *) rm -f "$path" ;; esac || result=1
  done
  for path in "${gone[@]}"; do
    mkdir -p "/${path%/*}" && mv -fT "${near[$path]}/old/$path" "/$path" || result=1
  done
  return $result
}

# pack ARCHIVE LIST: archives the existing files that the file LIST names, without directories.
pack() {
  write_atomically "$1.paths" existing_files "$2" && tar -C / -cf "$1.part" -T "$1.paths" && mv -f "$1.part" "$1"
}

existing_files() {
  local path paths
  mapfile -t paths <"$1" || return
  for path in "${paths[@]}"; do
    if [ -L "/${path%/}" ] || { exists "$path" && [ ! -d "/$path" ]; }; then printf '%s\n' "$path" || return; fi
  done
}
