# Tests of users, files and disks. Each comment has the test's arguments, then its outcomes besides `ok` and `unknown`.
#
# For example, `test_user zookeeper` reports `ok` or `missing`. From run.sh come `outcome WORD [DETAIL]`, which reports a result,
# and `limited`, which runs a command with a timeout. After `become_exactly USER`, `user_test` runs `test` as that user.
# A test that calls `needs_root`, or that reports nothing, is `unknown`.

# user NAME [created]: missing
#
# With `created`, the service creates a missing user, which requires useradd.
test_user() {
  # `id` can't tell a missing user from a directory service that is down, but neither can the init system.
  if limited id -u -- "$1" >/dev/null; then outcome ok
  elif [ $? != 1 ]; then return
  elif [ -n "$2" ] && has_command useradd; then outcome ok
  else outcome missing
  fi
}

# login ID: taken NAME
#
# ID is the numeric user of a container image, which owns the service's data and keys. A user of the host with the same ID could
# read those files. That is accepted if the user's shell prevents a login. getent exits with 2 if there is no such user.
test_login() {
  local entry
  entry=$(limited getent passwd "$1") || [ $? = 2 ] || return
  if [[ -z $entry || $entry == */nologin || $entry == */false ]]; then outcome ok; else outcome taken "${entry%%:*}"; fi
}

# access PATH USER read|execute|enter: missing, denied
test_access() {
  require_path "$1" && become_exactly "$2" || return
  if [ "$3" = execute ]; then user_test -f "$1" -a -x "$1"
  elif [ "$3" = enter ]; then user_test -d "$1" -a -x "$1"
  elif [ -d "$1" ]; then user_test -r "$1" -a -x "$1"
  else user_test -r "$1"
  fi
  case $? in
    0) outcome ok ;;
    1) outcome denied ;;
  esac
}

# Fails after reporting the outcome `missing`, or unknown if a directory above $1 is closed to the current user.
require_path() {
  local above
  [ ! -e "$1" ] || return 0
  above=$(nearest_existing "$1")
  if [ -d "$above" ] && [ ! -x "$above" ]; then needs_root; else outcome missing; fi
  return 1
}

# Prints $1 if it exists, or else the closest path above it that does.
nearest_existing() {
  local path=$1
  while [ ! -e "$path" ] && [[ $path == /?* ]]; do path=${path%/*}; done
  printf %s "${path:-/}"
}

# directory PATH USER CREATOR: not-directory PATH, read-only, closed PATH, unwritable PATH
#
# The user must be able to write to the directory once it exists. If CREATOR is `root`, root creates it and makes the user its
# owner. With `root-if-empty`, root does that only if it has no files. With `user`, the user creates it.
test_directory() {
  local found above
  found=$(nearest_existing "$1")
  [ -d "$found" ] || { outcome not-directory "$found"; return; }
  if [ ! -w "$found" ] && is_read_only "$found"; then outcome read-only; return; fi
  become_exactly "$2" || return
  # This is for a subdirectory, such as /var/lib/zookeeper/version-2. Its parent may be closed to the user now, but root will
  # give the parent to the user too. A separate call, with `root`, tests whether the user can reach the parent.
  if [ "$3" = root-if-empty ] && { [ "$found" != "$1" ] || is_empty "$1"; }; then outcome ok; return; fi
  above=$found
  [ "$found" != "$1" ] || above=${1%/?*}/
  user_test -x "$above"
  if [ $? = 1 ]; then outcome closed "${above%/}"
  elif [ "$3" = root ]; then outcome ok
  elif user_test -w "$found" -a -x "$found"; then outcome ok
  elif [ $? = 1 ]; then outcome unwritable "$found"
  fi
}

is_read_only() {
  local mount
  mount=$(mount_holding "$(readlink -m -- "$1")") || return
  [[ ,$(mount_field "${mount#* }" options), == *,ro,* ]]
}

is_empty() {
  local first
  first=$(find "$1/" -mindepth 1 -maxdepth 1 ! -name lost+found ! -name mesosc.id -print -quit) && [ -z "$first" ]
}

# misplaced DIRECTORY PATTERN SERVICE DATA_DIRECTORY...: missing, found
#
# Files that the rollout moves don't count: those of an interrupted change, or of a service with other data directories.
test_misplaced() {
  local first record=/var/lib/mesosc/$3
  require_file "$1" || return
  first=$(limited find "$1/" -mindepth 1 -maxdepth 1 -name "$2" -print -quit) || return
  if [ -z "$first" ] || [ -e "$record.change" ]; then outcome ok
  elif [ -d "${record%/*}" ] && [ ! -x "${record%/*}" ]; then needs_root
  elif [ -e "$record.facts" ] && [ "$(cat "$record.data")" != "$(printf '%s\n' "${@:4}")" ]; then outcome ok
  else outcome found
  fi
}

# mount DIRECTORY: missing MOUNT_POINT
test_mount() {
  local answer
  answer=$(missing_mount "$1")
  case $? in
    0) outcome missing "$answer" ;;
    1) outcome ok ;;
    *) outcome unknown "$answer" ;;
  esac
}

# storage DIRECTORY [SERVICE LINE FORMER BELOW]: volatile REASON, unidentified REASON, moves REASON
#
# Tests whether DIRECTORY survives a reboot. If it may not, the outcome depends on whether the rollout would move data there from
# a directory that isn't known to be volatile:
#
#                              no such move (a warning)   such a move
#   a reboot erases it         volatile                   moves (an error)
#   its storage is not known   unidentified               unknown
#
# The optional arguments locate the current data. With `/dev/shm/zk/version-2 zookeeper 1 /var/lib/zookeeper /version-2`, the
# current dataDir is line 1 of `directories` in zookeeper.facts, which the last rollout stored, or else /var/lib/zookeeper. If its
# subdirectory version-2 has files on a disk, the result is `moves`, with the reason "/dev/shm is in memory (tmpfs)".
test_storage() {
  local reason former stays=volatile moves=moves
  # The status is 0 for volatile storage, 1 for persistent storage, and 2 if the storage can't be identified.
  reason=$(volatile_storage "$1")
  case $? in
    1) outcome ok; return ;;
    2) stays=unidentified moves=unknown ;;
  esac
  # shellcheck disable=SC2016 # The second shell expands it.
  former=$(bash -c '. "$0" && echo "$directories"' "/var/lib/mesosc/$2.facts" | sed -n "${3:-1}p")
  former=${former:-$4}
  if [[ -z $former || $former$5 == "$1" || ! -d $former$5 ]] || is_empty "$former$5" || volatile_storage "$former$5" >/dev/null; then
    outcome "$stays" "$reason"
  else outcome "$moves" "$reason"
  fi
}

# space DIRECTORY USER PERCENT MEGABYTES: full, no-inodes, low FREE_SPACE
#
# The space is low if it is below both limits.
test_space() {
  local numbers free
  numbers=$(limited stat -f -c '%S %b %f %a %c %d' -- "$(nearest_existing "$1")") || { outcome unknown "can't query its file system"; return; }
  # shellcheck disable=SC2206 # They are numbers.
  numbers=($numbers)
  local size=${numbers[0]} blocks=${numbers[1]} inodes=${numbers[4]} free_inodes=${numbers[5]}
  # Only root can use the reserved blocks.
  if [ "$2" = root ]; then free=${numbers[2]}; else free=${numbers[3]}; fi
  if ((blocks == 0)); then outcome unknown "its file system reports no size"
  elif ((free == 0)); then outcome full
  elif ((inodes > 0 && free_inodes == 0)); then outcome no-inodes
  elif ((free * 100 < blocks * $3 && free * size >> 20 < $4)); then outcome low "$((free * size >> 20)) MB"
  else outcome ok
  fi
}

# backup_space TO PREFIX KEEP DATA_DIRECTORY...: short MESSAGE if a lower KEEP makes room, or else small MESSAGE
#
# Tests whether the next backup fits into the directory TO, after the oldest archives beyond KEEP are deleted. It is assumed to be
# as large as the last one. Like backup/take.sh, this requires 1 MB more than that. On a file system that also has the service's
# data, it requires twice the size and 256 MB, so that the data has room to grow.
test_backup_space() {
  local sizes free needed directory existing shortage kept last=0
  [[ ! -d $1 || -r $1 ]] || { needs_root; return; }
  existing=$(nearest_existing "$1")
  mapfile -t sizes < <(prunable_sizes "$1/$2"-[0-9]???????T??????Z.tar)
  kept=${#sizes[@]}
  ((kept == 0)) || last=${sizes[kept - 1]}
  free=$(limited stat -f -c '%a * %S' -- "$existing") || { outcome unknown "can't query its file system"; return; }
  free=$((free)) needed=$((last + 1024 * 1024))
  for directory in "${@:4}"; do
    [ "$(limited stat -L -c %d -- "$directory")" != "$(limited stat -L -c %d -- "$existing")" ] || needed=$((2 * last + 256 * 1024 * 1024))
  done
  for (( ; kept > $3; kept--)); do free=$((free + sizes[${#sizes[@]} - kept])); done
  ((free < needed)) || { outcome ok; return; }
  shortage="the next one needs $(((needed >> 20) + 1)) MB, but only $((free >> 20)) MB are free"
  for (( ; kept > 1 && free < needed; kept--)); do free=$((free + sizes[${#sizes[@]} - kept])); done
  if ((free < needed)); then outcome small "$shortage"; else outcome short "$shortage; it fits with keep = $kept"; fi
}

# Prints the sizes of the archives that have the same history as the last argument, which is the newest archive. A restore, or a
# start without data, begins a new history. Archives from before it are never pruned, so they free no space (backup/history.sh).
prunable_sizes() {
  local file current
  current=$(history_of "${!#}")
  for file; do
    [ "$(history_of "$file")" != "$current" ] || limited stat -c %s -- "$file"
  done
}

history_of() {
  limited tar -x -O --force-local -f "$1" --occurrence backup.properties 2>/dev/null | grep -E '^(data_id|history_after)='
}
