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
#: reads data directories link records service user
#: sets stamp

# The start guard creates this file in each data directory, so that none is ever empty. The first one has the ID that all members
# share.
stamp=mesosc.id

# each_data_dir FUNCTION SOURCES TARGETS [ARGUMENT…]: calls `FUNCTION FROM TO PATTERNS ARGUMENT…` for each data directory.
# SOURCES and TARGETS are two values of `directories`. For a move of the logs to /data/zk-log, the call is
# `FUNCTION /srv/zk-log/version-2 /data/zk-log/version-2 'log.*'`. If nothing moves, the caller passes the same directories twice.
each_data_dir() {
  local part source target parts=$data$'\n' sources=$2$'\n' targets=$3$'\n' line_end=$'\n'
  while [ -n "$parts" ]; do
    part=${parts%%"$line_end"*} source=${sources%%"$line_end"*} target=${targets%%"$line_end"*}
    parts=${parts#*"$line_end"} sources=${sources#*"$line_end"} targets=${targets#*"$line_end"}
    # Early versions of mesosc stored an empty line for a setting that isn't set. The first directory applies then.
    source=${source:-${2%%"$line_end"*}} target=${target:-${3%%"$line_end"*}}
    [[ -n $part && $source == /* && $target == /* ]] || continue
    [ "${part%% *}" = . ] || source=$source/${part%% *} target=$target/${part%% *}
    "$1" "${source%/}" "${target%/}" "${part#* }" "${@:4}" || return
  done
}

# with_data_files DIRECTORY PATTERNS COMMAND…: runs the command with the matching files as further arguments, if there are any.
with_data_files() {
  local path pattern
  local -a globs found=()
  read -ra globs < <(printf '%s\n' "$2")
  for pattern in "${globs[@]}"; do
    for path in "$1"/$pattern; do [ ! -e "$path" ] || [ "$path" = "$1/$stamp" ] || found+=("$path"); done
  done
  [ ${#found[@]} = 0 ] || "${@:3}" "${found[@]}"
}

# copy_data_dir FROM TO PATTERNS BEGAN, where BEGAN is the start time of the change, such as 20270108-133500.
copy_data_dir() {
  local from=$1 to=$2 patterns=$3 began=$4
  if [ ! -d "$from" ] || [ "$from" -ef "$to" ]; then return 0; fi
  # An interrupted run may have copied some of the data. With swapped arguments, `remove_copied_data` deletes those copies from TO.
  remove_copied_data "$to" "$from" "$patterns" && mkdir_like "$from" "$to" || return
  # Data that an earlier service left in the directory may still be needed.
  with_data_files "$to" "$patterns" move_aside "$to" "$to.$began" && with_data_files "$from" "$patterns" copy_into "$to"
}

# copy_into DIRECTORY FILE…
copy_into() {
  local copy=$1/.mesosc-$service
  mkdir "$copy" || return
  # On the same file system, hard links are enough.
  cp -al -t "$copy" "${@:2}" 2>/dev/null || { rm -rf "$copy" && mkdir "$copy" && cp -a -t "$copy" "${@:2}"; } || return
  mv -t "$1" "$copy"/* && rmdir "$copy"
}

# Other users get no access, even if $1 allows it: a parent may have protected $1, as /var/lib/zookeeper does in Debian's package.
mkdir_like() (
  [ ! -d "$2" ] || return 0
  mkdir -p "$2" && enter_to_give "$(stat -Lc %u "$1")" "$2" && chown --reference="$1" . && chmod --reference="$1" . && chmod o= .
)

# enter_to_give UID DIRECTORY. A link that the service's user could have made must lead into a directory that UID already owns.
enter_to_give() {
  enter_directory "$2"
  case $? in 0) return ;; 3) ;; *) return 1 ;; esac
  cd -P "$2" && [ "$(stat -c %u ..)" = "$1" ] && return
  echo "$2 is behind the symbolic link $link, which another user could have made. Check its target, and give that to the service's user." >&2
  return 1
}

# replace_data_file FILE COMMAND…: writes the command's output. The service's user could have left a link under either name.
replace_data_file() {
  local part=${1%/*}/.mesosc.part
  rm -f "$part" && (set -C && "${@:2}" >"$part") && mv -fT "$part" "$1"
}

# move_aside DIRECTORY ASIDE FILE…
move_aside() {
  mkdir_like "$1" "$2" && mv --backup=numbered -t "$2" "${@:3}"
}

# Removes the files from FROM that were copied to TO. Files that differ from the copy are kept.
remove_copied_data() {
  if [ ! -d "$1" ] || [ "$1" -ef "$2" ]; then return 0; fi
  with_data_files "$1" "$3" remove_if_copied "$2"
  rm -rf "$1/.mesosc-$service"
  [ "$(ls -A "$1")" != "$stamp" ] || rm -f "$1/$stamp"
  rmdir "$1" 2>/dev/null
  return 0
}

# remove_if_copied TO FILE…
remove_if_copied() {
  local path
  for path in "${@:2}"; do
    if [ "$path" -ef "$1/${path##*/}" ] || diff -rq "$path" "$1/${path##*/}" >/dev/null 2>&1; then rm -rf "$path"; fi
  done
}

# Renames TO to TO.BEGAN, and creates it again, because a new member must not start with the data of an earlier service. If
# TO.BEGAN exists, an interrupted run has already done that. Whatever TO has received since is then moved to TO.BEGAN-unused.
# This function and the next two take the arguments of `copy_data_dir`.
empty_data_dir() {
  local to=$2 aside=$2.$4
  [ -d "$to" ] || return 0
  if [ -e "$aside" ]; then discard_data_dir "$@"; else mv -T "$to" "$aside"; fi && mkdir_like "$aside" "$to"
}

# The leftovers of a failed first start must not be mistaken for a member's data.
discard_data_dir() {
  local to=$2 began=$4
  [ ! -d "$to" ] || rmdir "$to" 2>/dev/null || mv -T --backup=numbered "$to" "$to.$began-unused"
}

undo_empty_data_dir() {
  local to=$2 aside=$2.$4
  [ ! -d "$aside" ] || { discard_data_dir "$@" && mv -T "$aside" "$to"; }
}

print_user() {
  printf '%s\n' "${user-}"
}

# Leaves a link alone. The start guard takes over the data behind it if only root could have made the link.
chown_data_dir() (
  [ -d "$2" ] && [ ! -L "$2" ] || return 0
  enter_to_give "$(id -u -- "$user")" "$2" && chown -R -- "$user:$(id -g -- "$user")" .
)

# Makes the service's user the owner of its data.
chown_data() {
  [ -z "${user-}" ] || each_data_dir chown_data_dir "$directories" "$directories"
}

# Takes the arguments of `copy_data_dir`.
print_moved_aside() {
  local to=$2 began=$4 path
  for path in "$to.$began"*; do
    [ ! -e "$path" ] || echo "The earlier data was moved to $path. Remove it if you don't need it."
  done
}

list_kept_data() {
  local path
  local -a data_dirs
  mapfile -t data_dirs < <(list_data_dirs "$directories")
  for path in "${data_dirs[@]}"; do ! has_entries "$path" || echo "kept $service $path"; done
}

# Reports the data directories that a reboot erases, as on a tmpfs (status 0 of `volatile_storage`), or for which that is unknown
# (status 2).
list_volatile_data() {
  local path reason
  local -a data_dirs
  mapfile -t data_dirs < <(list_data_dirs "$directories")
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
  local work=$records/$service.change
  if [ -e "$work/directories" ]; then cat "$work/directories"; else with_deployed_variables print_directories; fi
}

# Prints `present`, or a problem and its path: `unmounted`, `lost` since the last start, `none`, or `unknown`.
# $1 has the current directories. The mounts of the new ones are checked too, because the data is about to move there.
data_state() {
  local directory found first
  local -a current data_dirs recorded=()
  mapfile -t current < <(list_data_dirs "$1")
  mapfile -t data_dirs < <(list_data_dirs "$1" "$directories")
  first=${current[0]-}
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

# Lists the data directories for each given value of `directories`, without repetitions: `/srv/zk/version-2`.
list_data_dirs() {
  local each path listed=$'\n'
  for each; do
    while IFS= read -r path; do
      [[ $listed == *$'\n'"$path"$'\n'* ]] || listed+=$path$'\n'
    done < <(each_data_dir print_data_dir "$each" "$each")
  done
  printf %s "${listed#$'\n'}"
}

print_data_dir() {
  printf '%s\n' "$1"
}

first_data_dir() {
  local all
  all=$(each_data_dir print_data_dir "$1" "$1")
  printf '%s\n' "${all%%$'\n'*}"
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
  [ ! -d "$directory" ] || replace_data_file "$directory/$stamp" echo "$data_id"
}

# Deletes the start guard's marker, so that the next start counts as a first one. The guard then writes a new marker.
forget_marker() {
  rm -f "$records/$service.data"
}
