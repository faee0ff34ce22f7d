# Moves the data of a stopped service to the directories that its new files specify.
#
# `directories` has one line per directory setting. `data` has a matching line with the subdirectory that holds the data, and
# patterns for its file names. Two settings can name the same directory, and an optional one can be `unset`.
# For a ZooKeeper server:
#
#   directories   data                           the files
#   /srv/zk       version-2 snapshot.* *Epoch*   the snapshots and epoch files in /srv/zk/version-2
#   /srv/zk-log   version-2 log.*                the logs in /srv/zk-log/version-2
#
# Before each start, the service's start guard lists these directories in SERVICE.data, and later refuses to start if one of them
# is empty.
#: environment data_id
#: reads began data directories records service user work
#: sets found stamp
#: internal data_dirs

# The start guard creates this file in each data directory, so that none is ever empty. The first one has the ID that all members
# share.
stamp=mesosc.id

# Calls a function for each data directory: FUNCTION FROM TO PATTERNS. $2 and $3 are two values of `directories`. For a move of
# the logs to /data/zk-log, the call is `FUNCTION /srv/zk-log/version-2 /data/zk-log/version-2 'log.*'`. If nothing moves, the
# caller passes the same directories twice.
each_data_dir() {
  local part source target parts=$data$'\n' sources=$2$'\n' targets=$3$'\n' line_end=$'\n'
  while [ -n "$parts" ]; do
    part=${parts%%"$line_end"*} source=${sources%%"$line_end"*} target=${targets%%"$line_end"*}
    parts=${parts#*"$line_end"} sources=${sources#*"$line_end"} targets=${targets#*"$line_end"}
    # Early versions of mesosc stored an empty line for a setting that isn't set. The first directory applies then.
    source=${source:-${2%%"$line_end"*}} target=${target:-${3%%"$line_end"*}}
    [[ -n $part && $source == /* && $target == /* ]] || continue
    [ "${part%% *}" = . ] || source=$source/${part%% *} target=$target/${part%% *}
    "$1" "${source%/}" "${target%/}" "${part#* }" || return
  done
}

# Fills `found` with the files in a directory that match the patterns.
find_data() {
  local path pattern
  local -a patterns
  found=()
  read -ra patterns < <(printf '%s\n' "$2")
  for pattern in "${patterns[@]}"; do
    for path in "$1"/$pattern; do [ ! -e "$path" ] || [ "$path" = "$1/$stamp" ] || found+=("$path"); done
  done
}

copy_data_dir() {
  local copy=$2/.mesosc-$service
  local -a found
  if [ ! -d "$1" ] || [ "$1" -ef "$2" ]; then return 0; fi
  # An interrupted run may have copied some of the data. With swapped arguments, `remove_copied_data` deletes those copies from TO.
  remove_copied_data "$2" "$1" "$3" && mkdir_like "$1" "$2" && move_aside "$2" "$3" || return
  find_data "$1" "$3"
  [ ${#found[@]} -gt 0 ] || return 0
  mkdir "$copy" || return
  # On the same file system, hard links are enough.
  cp -al -t "$copy" "${found[@]}" 2>/dev/null || { rm -rf "$copy" && mkdir "$copy" && cp -a -t "$copy" "${found[@]}"; } || return
  mv -t "$2" "$copy"/* && rmdir "$copy"
}

# Other users get no access, even if $1 allows it: a parent may have protected $1, as /var/lib/zookeeper does in Debian's package.
mkdir_like() {
  [ -d "$2" ] || { mkdir -p "$2" && chown --reference="$1" "$2" && chmod --reference="$1" "$2" && chmod o= "$2"; }
}

# Data that an earlier service left in the directory may still be needed.
move_aside() {
  local -a found
  find_data "$1" "$2"
  [ ${#found[@]} -gt 0 ] || return 0
  mkdir_like "$1" "$1.$began" && mv --backup=numbered -t "$1.$began" "${found[@]}"
}

# Removes the files from FROM that were copied to TO. Files that differ from the copy are kept.
remove_copied_data() {
  local path
  local -a found
  if [ ! -d "$1" ] || [ "$1" -ef "$2" ]; then return 0; fi
  find_data "$1" "$3"
  for path in "${found[@]}"; do
    if [ "$path" -ef "$2/${path##*/}" ] || diff -rq "$path" "$2/${path##*/}" >/dev/null 2>&1; then rm -rf "$path"; fi
  done
  rm -rf "$1/.mesosc-$service"
  [ "$(ls -A "$1")" != "$stamp" ] || rm -f "$1/$stamp"
  rmdir "$1" 2>/dev/null
  return 0
}

# Renames TO to TO.$began, and creates it again, because a new member must not start with the data of an earlier service. If
# TO.$began exists, an interrupted run has already done that. Whatever TO has received since is then moved to TO.$began-unused.
empty_data_dir() {
  local aside=$2.$began
  [ -d "$2" ] || return 0
  if [ -e "$aside" ]; then discard_data_dir "$@"; else mv -T "$2" "$aside"; fi && mkdir_like "$aside" "$2"
}

# The leftovers of a failed first start must not be mistaken for a member's data.
discard_data_dir() {
  [ ! -d "$2" ] || rmdir "$2" 2>/dev/null || mv -T --backup=numbered "$2" "$2.$began-unused"
}

undo_empty_data_dir() {
  local aside=$2.$began
  [ ! -d "$aside" ] || { discard_data_dir "$@" && mv -T "$aside" "$2"; }
}

print_user() {
  printf '%s\n' "${user-}"
}

chown_data_dir() {
  [ ! -d "$2" ] || chown -R -- "$user:$(id -g -- "$user")" "$2"
}

# Makes the service's user the owner of its data.
chown_data() {
  [ -z "${user-}" ] || each_data_dir chown_data_dir "$directories" "$directories"
}

print_moved_aside() {
  local path
  for path in "$2.$began"*; do
    [ ! -e "$path" ] || echo "The earlier data was moved to $path. Remove it if you don't need it."
  done
}

list_kept_data() {
  local path
  local -a data_dirs=()
  each_data_dir add_data_dir "$directories" "$directories"
  for path in "${data_dirs[@]}"; do ! has_entries "$path" || echo "kept $service $path"; done
}

# Reports the data directories that a reboot erases, as on a tmpfs (status 0 of `volatile_storage`), or for which that is unknown
# (status 2).
list_volatile_data() {
  local path reason
  local -a data_dirs=()
  each_data_dir add_data_dir "$directories" "$directories"
  for path in "${data_dirs[@]}"; do
    has_entries "$path" || continue
    reason=$(volatile_storage "$path")
    case $? in
      0) echo "storage $service volatile $path: $reason" ;;
      2) echo "storage $service unknown $path: $reason" ;;
    esac
  done
}

print_directories() {
  printf '%s\n' "${directories-}"
}

# Prints the current data directories. An interrupted change may have moved the data.
data_directories() {
  if [ -e "$work/directories" ]; then cat "$work/directories"; else with_deployed_variables print_directories; fi
}

# Prints `present`, or a problem and its path: `unmounted`, `lost` since the last start, `none`, or `unknown`.
# $1 has the current directories. The mounts of the new ones are checked too, because the data is about to move there.
data_state() {
  local directory found first
  local -a data_dirs=() current recorded=()
  each_data_dir add_data_dir "$1" "$1"
  current=("${data_dirs[@]}") first=${data_dirs[0]-}
  each_data_dir add_data_dir "$directories" "$directories"
  for directory in "${data_dirs[@]}"; do
    found=$(missing_mount "$directory")
    case $? in
      0) echo "unmounted $found"; return ;;
      1) ;;
      *) echo "unknown $found"; return ;;
    esac
  done
  if [ -e "$records/$service.data" ] && ! mapfile -t recorded <"$records/$service.data"; then
    echo "unknown can't read $records/$service.data"
    return
  fi
  for directory in "${recorded[@]}"; do has_entries "$directory" || { echo "lost $directory"; return; }; done
  for directory in "${current[@]}"; do [ -d "$directory" ] || { echo "none $directory"; return; }; done
  if [ -e "$first/$stamp" ] && ! cat "$first/$stamp" &>/dev/null; then echo "unknown can't read $first/$stamp"; return; fi
  if has_entries "$first"; then echo present; else echo "none $first"; fi
}

has_entries() {
  local path
  [ -d "$1" ] || return
  for path in "$1"/* "$1"/.[!.]* "$1"/..?*; do
    if [ -e "$path" ] || [ -L "$path" ]; then return 0; fi
  done
  return 1
}

add_data_dir() {
  local path
  for path in "${data_dirs[@]}"; do [ "$path" != "$1" ] || return 0; done
  data_dirs+=("$1")
}

first_data_dir() {
  local -a data_dirs=()
  each_data_dir add_data_dir "$1" "$1"
  printf '%s\n' "${data_dirs[0]-}"
}

read_data_id() {
  local id
  read -r id 2>/dev/null <"$(first_data_dir "$1")/$stamp" && [ -n "$id" ] && echo "$id"
}

# A member with a different ID has the data of another cluster.
write_data_id() {
  local directory
  if [ -z "${data_id-}" ] || [ -z "$data" ]; then return 0; fi
  directory=$(first_data_dir "$directories")
  [ ! -d "$directory" ] || write_atomically "$directory/$stamp" echo "$data_id"
}

# Deletes the start guard's marker, so that the next start counts as a first one. The guard then writes a new marker.
forget_marker() {
  rm -f "$records/$service.data"
}
