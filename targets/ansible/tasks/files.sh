# Exchanges the files of a service for others: all of them, or none if a step fails.
#
# The new files are unpacked near their places first, so the exchange itself only renames files, and needs no more room on the disk.
# Links to the old ones stay until all new ones are in place. Both wait in hidden directories, which no program takes for options.

# Writes what a command prints to a file: all of it, or nothing.
store() {
  local file=$1
  shift
  "$@" >"$file.part" && mv -f "$file.part" "$file"
}

# Prints those of the files that exist.
print() {
  local file
  for file; do
    [ ! -e "$file" ] || cat "$file" || return
  done
}

# Lists what is in an archive. Directories always end with a slash.
contents() (
  set -o pipefail
  LC_ALL=C tar -tvf "$1" | sed -E 's/^(.)[^ ]+( +[^ ]+){4} /\1/; s/^d(.*[^/])$/d\1\//; s/^(l.*) -> .*/\1/; s/^.//'
)

# Lists the paths of the service: those that it has, those that an interrupted run may have given it, and those of files that would
# win over the new ones. Files come before their directories.
own_paths() (
  set -o pipefail
  { print "$service.files" "$work/tried" && strays "$(<"$work/new.files")" && winners; } | sort -ru
)

there_is() {
  [ -e "/$1" ] || [ -L "/$1" ]
}

# Replaces the files of the service with those of an archive. Returns 99 if neither these nor those are complete.
place() {
  local path list
  local -a paths new_paths=() old_paths=() made=() gone=()
  local -A wanted=() leaves=() near=()
  store "$work/new.files" contents "$1" && store "$work/own" own_paths || return
  store "$work/tried" print "$work/tried" "$work/new.files" || return
  # Services share files, so others may still need some of them.
  for list in "$work/new.files" *.files; do
    if [ "$list" = "$service.files" ] || [ ! -e "$list" ]; then continue; fi
    mapfile -t paths <"$list" || return
    for path in "${paths[@]}"; do wanted[/$path]=yes; done
  done
  mapfile -t new_paths <"$work/new.files" && mapfile -t paths <"$work/own" || return
  for path in "${paths[@]}"; do
    if [ -z "$path" ] || [ -n "${wanted[/$path]-}" ] || ! there_is "${path%/}"; then continue; fi
    # What was switched off stays off.
    [ "$(readlink "/$path")" != /dev/null ] || continue
    [[ $1 != new/* ]] || ! is_still_named "$path" || continue
    old_paths+=("$path")
    leaves[/$path]=yes
  done
  if [ ${#old_paths[@]} = 0 ] && is_in_place "$1"; then return 0; fi
  for path in "${old_paths[@]}" "${new_paths[@]}"; do near[$path]=$(directory_near "$path") || return; done
  rm -rf "${near[@]}"
  if unpack "$1" && swap; then
    rm -rf "${near[@]}"
    return 0
  fi
  undo_swap || return 99
  rm -rf "${near[@]}"
  return 1
}

# Whether a new setting has the path of a deployed file. An imported cluster file has the paths of private keys, but not their contents.
is_still_named() {
  [[ ${record-} == *[\"/]"/$1\""* ]] && grep -qsxF -e "$1" "$service.files"
}

# An interrupted exchange has left hidden directories, which the next one removes.
is_in_place() {
  [ -z "${resumed-}" ] && [ -s "$work/new.files" ] && tar --compare -f "$1" -C / >/dev/null 2>&1
}

# A hidden directory on the same file system. Those that the service no longer needs may go.
directory_near() {
  local directory=/${1%/}
  while directory=${directory%/*}; [ ! -d "$directory/" ] || [ -n "${leaves[$directory/]-}" ]; do :; done
  echo "$directory/.mesosc-$service"
}

unpack() {
  for path in "${new_paths[@]}"; do
    case $path in */) continue ;; esac
    mkdir -p "${near[$path]}/new" && tar -C "${near[$path]}/new" -xpf "$1" "$path" || return
  done
  # A file that was renamed before its content is on the disk is empty after a power cut.
  sync
}

swap() {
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
  if [ -d "/$1" ] || ! there_is "$1"; then return; fi
  # Some file systems have no links.
  mkdir -p "${kept%/*}" && { ln -P "/$1" "$kept" 2>/dev/null || cp -a "/$1" "$kept"; }
}

make_directory() {
  if [ -d "$1/" ]; then return; fi
  make_directory "${1%/*}" && mkdir "$1" && made=("$1/" "${made[@]}")
}

undo_swap() {
  local result=0
  # The newest comes first, so directories are empty when it is their turn.
  for path in "${made[@]}"; do
    case $path in */) rmdir "$path" ;; *) rm -f "$path" ;; esac || result=1
  done
  for path in "${gone[@]}"; do
    mkdir -p "/${path%/*}" && mv -fT "${near[$path]}/old/$path" "/$path" || result=1
  done
  return $result
}

# Packs those of the files in a list that exist, without directories.
pack() {
  store "$1.paths" existing_files "$2" && tar -C / -cf "$1.part" -T "$1.paths" && mv -f "$1.part" "$1"
}

existing_files() {
  local path paths
  mapfile -t paths <"$1" || return
  for path in "${paths[@]}"; do
    if [ -L "/${path%/}" ] || { there_is "$path" && [ ! -d "/$path" ]; }; then printf '%s\n' "$path" || return; fi
  done
}
