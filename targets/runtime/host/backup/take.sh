# Takes a backup. The daemon's part defines `identify_data`, which sets `data_id` and may set `founded`; `select_files`, which adds
# the members and may set `loadable`; and `check_unchanged`.
#: reads archive cluster daemon data_id directories ensemble history_after last_mount load_problem loadable names node prefix
#: reads service sizes sources stale stopped to version work zxid
#: sets archive began data_id founded history_after load_problem loadable names sizes sources stopped unchanged work zxid

# take REASON [ID]: sets `archive`, and prunes the older ones.
take() {
  local reason=$1 id=${2-} began selected copied zxid="" stale="" stopped="" loadable="" load_problem="" unchanged="The older backups are unchanged."
  local data_id="" founded="" history_after=""
  require_mounts "$to" "${directories[@]}"
  require_destination
  attempt "can't create the directory $to: %s." create_destination
  if [ -n "$id" ] && find_by_id "$id"; then
    echo "Keeping the backup that was already taken for $id."
    return
  fi

  work=$to/.$prefix.$service.part
  has_free_space $((1 << 20)) || make_room
  attempt "can't write to $to: %s. $unchanged" create_work
  [[ $(stat -c %a -- "$work/archive") == ?00 ]] ||
    fail "the file system of $to ignores permissions, so other users could read the backups. Mount it with file_mode=0600 or fmask=177."
  name_archive
  select_files
  find_history
  selected=$(milliseconds)
  add_properties
  require_space
  attempt "can't write the archive to $to: %s. $unchanged" write_members "$work/archive"
  copied=$(milliseconds)
  attempt "can't complete the archive in $to: %s. $unchanged" verify_copy
  release 0
  attempt "can't create $archive: %s. $unchanged" publish
  rm -rf -- "$work"
  work=""
  # The size is rounded up, so that a small backup doesn't look empty.
  echo "Copied $(megabytes $(($(size_of "$archive") + (1 << 20) / 10)))${zxid:+ up to transaction $zxid} in $((copied - selected)) ms," \
    "and compared the copy in $(($(milliseconds) - copied)) ms."
  print_verdict
  remember_mount
  prune "$reason" "${loadable:-unknown}"
}

print_verdict() {
  case $loadable in
    yes) echo "Verified: ZooKeeper loads the backup." ;;
    no) echo "ZooKeeper can't load the backup: $load_problem." ;;
    unknown | disagrees) echo "Not verified: $load_problem." ;;
  esac
}

# Other services may need the parent directories.
create_destination() {
  (umask 022 && mkdir -p -- "${to%/*}/") && mkdir -p -- "$to"
}

# The lock shows that an existing directory is left over from a backup that was killed. A default ACL overrides the umask.
create_work() {
  rm -rf -- "$work" && mkdir -m 700 -- "$work" && : >"$work/archive" || return
  chmod 600 -- "$work/archive" 2>/dev/null || true
}

# A source that has changed explains a difference, so it is reported first.
verify_copy() {
  local errors status
  errors=$(seal_archive "$work/archive" 2>&1)
  status=$?
  check_unchanged || return
  [ "$status" = 0 ] || { echo "${errors:-the copy differs from the data}" && return 1; }
}

# Before coreutils 8.24, sync ignores the directory and flushes everything.
publish() {
  mv -T -- "$work/archive" "$archive" && { sync "$to" 2>/dev/null || sync; }
}

require_mounts() {
  local directory answer
  for directory; do
    answer=$(missing_mount "$directory")
    case $? in
      1) ;;
      0) fail "$answer is not mounted, and $directory depends on it. Mount the file system." ;;
      *) fail "can't check that the file system of $directory is mounted: $answer" ;;
    esac
  done
}

# A destination that doesn't exist is new, unless it has disappeared with a file system or with the target of a link.
require_destination() {
  local path=$to
  require_last_mount
  while [ -n "$path" ] && [ ! -e "$path" ]; do
    [ ! -L "$path" ] || fail "$path links to $(readlink -- "$path"), which doesn't exist. Mount its file system, or correct the link."
    path=${path%/*}
  done
}

# ZFS datasets and manual mounts aren't in fstab, so the mount point of the last backup counts too.
require_last_mount() {
  local last_to point mount
  { IFS= read -r last_to && IFS= read -r point; } 2>/dev/null <"$last_mount" && [ "$last_to" = "$to" ] || return 0
  mount=$(mount_holding "$point") || fail "can't check that $point is mounted."
  [ "${mount#* }" = "$point" ] ||
    fail "$point is not mounted, and the last backup was saved there. Mount the file system, or delete $last_mount if it is gone for good."
}

remember_mount() {
  local mount
  mount=$(mount_holding "$(readlink -m -- "$to")") && printf '%s\n' "$to" "${mount#* }" >"$last_mount"
}

# Sets `began` and `archive`.
name_archive() {
  local suffix=-$reason
  [ "$reason" != scheduled ] || suffix=""
  while began=$(date +%s) && archive=$to/$prefix-$(name_time "$began")$suffix.tar && [ -e "$archive" ]; do sleep 1; done
}

# The properties are the first member, but depend on the others.
add_properties() {
  local key text="" format=1 time
  time=$(iso_time "$began")
  for key in format daemon cluster ensemble node version zxid time reason id stale stopped loadable load_problem data_id history_after; do
    [ -z "${!key}" ] || text+=$key=${!key}$'\n'
  done
  add_text backup.properties "$text"
  names=("${names[@]: -1}" "${names[@]:0:${#names[@]}-1}")
  sources=("${sources[@]: -1}" "${sources[@]:0:${#sources[@]}-1}")
  sizes=("${sizes[@]: -1}" "${sizes[@]:0:${#sizes[@]}-1}")
}

# A file system that also holds the data must keep room for another snapshot, and for the logs that the server preallocates.
require_space() {
  local size needed directory why=""
  size=$(members_size)
  needed=$((size + (1 << 20)))
  for directory in "${directories[@]}"; do
    [ "$(stat -L -c %d -- "$directory")" = "$(stat -L -c %d -- "$to")" ] || continue
    needed=$((2 * size + (256 << 20))) why=", including room for the data of $service on the same file system"
  done
  has_free_space "$needed" || make_room
  has_free_space "$needed" ||
    fail "$to has $(megabytes "$(free_space)") free, but the backup needs $(megabytes "$needed")$why. $unchanged Lower \`keep\`, or free some space. Archives from before a restore or an empty start are never pruned."
}

has_free_space() {
  local free
  free=$(free_space) || fail "can't read the free space in $to."
  [ "$free" -ge "$1" ]
}

free_space() {
  local product
  product=$(stat -f -c '%a * %S' -- "$to") && echo $((product))
}

# After `keep` was lowered, the surplus archives may be what fills the disk.
make_room() {
  local deleted
  find_history
  deleted=$(stopped="" prune scheduled) || fail "can't delete the backups beyond \`keep\` in $to."
  [ -z "$deleted" ] || { echo "$deleted" && unchanged="Only the backups beyond \`keep\` were deleted."; }
}

megabytes() {
  echo "$(($1 * 10 >> 20))" | sed 's/.$/.&/; s/^\./0./; s/$/ MB/'
}

milliseconds() {
  echo $(($(date +%s%N) / 1000000))
}

name_time() {
  date -u -d "@$1" +%Y%m%dT%H%M%SZ
}

iso_time() {
  date -u -d "@$1" +%Y-%m-%dT%H:%M:%SZ
}
