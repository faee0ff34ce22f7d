# Unpacks and verifies a backup next to the data directories, while the server still runs.
#
# BACKUP is the SHA-256 of the archive's SHA256SUMS, and EPOCH the ZooKeeper epoch that the restored data gets. SNAPSHOTS and LOGS
# are the two version-2 directories, and $staged is the suffix of their unpacked copies, `.mesosc-restore`.
#
# Each copy gets the file $restored_mark with the epoch, which shows that it is complete. `end_restore_command` and `advance_to`
# print `report SERVICE restore BACKUP EPOCH PHASE` and exit with 0. `refuse_restore` exits with 2.
#: environment log_bytes snapshot_bytes
#: reads load_user records restored_mark service staged

# restore_stage BACKUP EPOCH [FILE]: without FILE, the archive is on standard input.
restore_stage() {
  local backup=$1 epoch=$2 file=${3:--} phase snapshots logs problem
  open_restore "$backup" "$epoch"
  phase=$(member_phase "$backup" "$epoch")
  { IFS= read -r snapshots; IFS= read -r logs; } < <(list_targets)
  case $phase in
    started | finished) end_restore_command ;;
    # The backup was already unpacked. If that copy is intact, nothing is left to do. If it was lost, it is unpacked again.
    ?*) ! require_restored_data "$phase" "$epoch" "$snapshots" "$logs" >/dev/null || end_restore_command ;;
  esac
  # A server whose data is in a later epoch may hold writes from after this restore.
  refuse_later_epoch "$epoch"
  problem=$(check_targets "$snapshots" "$logs" 2>&1) || refuse_restore "The backup can't be unpacked on this host:" "$problem"
  problem=$(unpack_backup "$file" "$backup" "$snapshots" "$logs" 2>&1) || refuse_staging "$problem" "$snapshots" "$logs"
  problem=$({ give_staged "$snapshots" && give_staged "$logs"; } 2>&1) || refuse_staging "$problem" "$snapshots" "$logs"
  require_loadable "$snapshots" "$logs"
  problem=$(complete_staged "$epoch" "$snapshots" "$logs" 2>&1) || refuse_staging "$problem" "$snapshots" "$logs"
  advance_to "$backup" "$epoch" staged
}

# refuse_staging PROBLEM SNAPSHOTS LOGS
refuse_staging() {
  remove_staged "$2" "$3"
  refuse_restore "The backup can't be unpacked on this host:" "$1"
}

# require_loadable SNAPSHOTS LOGS
# Loads the copy with ZooKeeper's own code, as the user $load_user. `load_verdict` prints `VERDICT ZXID TIME REASON`:
#
#   yes       the data loads
#   no        it doesn't, so the backup is recorded as unloadable
#   limited   the data is intact, but jute.maxbuffer is too low for it, so the restore is refused without blaming the backup
#   disagrees the data loads, but differs from a leader's. The operator has chosen this side, so the restore continues
#   unknown   the restore continues, because the software may only be installed later, and there may be no other backup
require_loadable() {
  local snapshots=$1 logs=$2 verdict reason
  read -r verdict _ _ reason < <(load_verdict "$snapshots$staged" "$logs$staged" "$(staged_property zxid)")
  # Up to mesosc 0.11, an archive that only disagrees could get the verdict `no`, with this reason.
  if [[ $verdict == unknown && $(staged_property loadable) == no && $(staged_property load_problem) != "a digest shows that"* ]]; then
    verdict=no reason=$(staged_property load_problem)
  fi
  [[ $verdict != yes && $verdict != disagrees ]] || return 0
  [ "$verdict" != unknown ] || { echo "unverified $reason"; return; }
  remove_staged "$snapshots" "$logs"
  [ "$verdict" != limited ] || refuse_restore "ZooKeeper couldn't start with the backup: $reason."
  echo "unloadable $reason"
  remember_unloadable "$reason"
  refuse_restore "ZooKeeper can't load the backup: $reason."
}

# The load check runs as $load_user, which can be the ID of a container's user, and may not exist yet.
give_staged() (
  local id
  id=$(id -u -- "${load_user-}" 2>/dev/null) || id=${load_user-}
  [[ ! $id =~ ^[0-9]+$ ]] || { enter_to_give "$id" "$1$staged" && chown -R "$id" .; }
)

staged_property() {
  sed -n "s/^$1=//p" "$service.restore/archive/backup.properties"
}

# Updates the catalog (backup/catalog.sh), and lists this server's archives for mesosc_rollout/restore/unloadable.py.
remember_unloadable() {
  local reason=$1 script=/etc/mesosc/$service-backup.sh
  mkdir -p backup && echo "$(staged_property node) $(staged_property time) no $reason" >>"backup/$service.verdicts"
  awk '{ last[$1 " " $2] = $3 } END { for (each in last) if (last[each] == "no") print "rejected", each }' "backup/$service.verdicts"
  [ ! -e "$script" ] || timeout 20 bash "$script" list 2>/dev/null </dev/null | sed 's/^/catalog /'
}

# check_targets SNAPSHOTS LOGS
check_targets() {
  local now target
  now=$(data_state "$(data_directories)")
  case $now in
    unmounted*) echo "${now#* } is not mounted."; return 1 ;;
    unknown*) echo "Its mounts can't be checked: ${now#* }"; return 1 ;;
  esac
  for target; do
    if [[ $(mount_holding "$target") == *" $target" ]]; then
      echo "$target is a mount point, so it can't be moved aside. Mount the disk at ${target%/*} instead."
      return 1
    fi
  done
}

# unpack_backup FILE BACKUP SNAPSHOTS LOGS, where FILE is the archive or `-`.
unpack_backup() {
  local file=$1 backup=$2 snapshots=$3 logs=$4 listed=$records/$service.restore/archive
  # This replaces the staged files of any other restore.
  rm -rf "$service.restore" && mkdir -p "$listed" && flush "$records" && remove_staged "$snapshots" "$logs" || return
  # shellcheck disable=SC2174 # only the data is private, so the mode needn't apply to parent directories
  mkdir -p -m 750 "$snapshots$staged" "$logs$staged" && check_space "$snapshots" "$logs" || return
  # The members lose their directories, so none can be written elsewhere. The checksums decide instead of the exit status, because
  # tar fails if a pattern matches nothing, and a server without clients has no log.
  tar -x -b 2048 -f "$file" --no-same-owner --transform 's|.*/||' --wildcards -C "$listed" backup.properties SHA256SUMS \
    -C "$snapshots$staged" 'data/version-2/?*' -C "$logs$staged" 'log/version-2/?*' 2>"$listed/errors"
  verify_staged "$listed" "$backup" "$snapshots" "$logs" || { head -n 2 "$listed/errors"; return 1; }
}

# complete_staged EPOCH SNAPSHOTS LOGS
# Moves the copy into the new epoch. The executor derives that epoch from the current time, among other things.
complete_staged() {
  local epoch=$1 snapshots=$2 logs=$3
  if ! is_before_epoch "$epoch" "$snapshots$staged" || ! is_before_epoch "$epoch" "$logs$staged"; then
    echo "The backup's own epoch isn't below $epoch. Check the controller's clock."
    return 1
  fi
  begin_epoch "$epoch" "$snapshots$staged" "$logs$staged" || return
  replace_data_file "$snapshots$staged/$restored_mark" echo "$epoch" && replace_data_file "$logs$staged/$restored_mark" echo "$epoch" ||
    return
  flush "$snapshots$staged"/* "$logs$staged"/* "$snapshots$staged" "$logs$staged" "${snapshots%/*}" "${logs%/*}"
}

# check_space SNAPSHOTS LOGS: after its start, the server writes a snapshot and preallocates a log.
check_space() {
  local snapshots=$1 logs=$2 for_snapshots=$((2 * ${snapshot_bytes:-0})) for_logs=$((${log_bytes:-0} + (64 << 20)))
  if [ "$(stat -c %d "$snapshots$staged")" = "$(stat -c %d "$logs$staged")" ]; then
    has_space "$snapshots$staged" $((for_snapshots + for_logs))
  else
    has_space "$snapshots$staged" $for_snapshots && has_space "$logs$staged" $for_logs
  fi
}

has_space() {
  local free
  free=$(stat -f -c '%a * %S' "$1") || return
  [ $((free)) -lt "$2" ] || return 0
  echo "${1%/*} has $((free >> 20)) MB free, but the restore needs $((($2 >> 20) + 1)) MB, because it keeps the current data."
  return 1
}

# verify_staged LISTED BACKUP SNAPSHOTS LOGS, where the directory LISTED has the archive's checksums.
verify_staged() {
  local listed=$1 backup=$2 snapshots=$3 logs=$4 sum member file count=0
  [ -f "$listed/SHA256SUMS" ] || { echo "The archive is incomplete."; return 1; }
  [ "$(sha256sum <"$listed/SHA256SUMS")" = "$backup  -" ] || { echo "The archive is not the one that was confirmed."; return 1; }
  while read -r sum member; do
    case $member in
      data/version-2/*) file=$snapshots$staged/${member##*/} count=$((count + 1)) ;;
      log/version-2/*) file=$logs$staged/${member##*/} count=$((count + 1)) ;;
      *) continue ;;
    esac
    if [ -L "$file" ] || [ ! -f "$file" ] || [ "$(sha256sum <"$file")" != "$sum  -" ]; then
      echo "The archive is damaged: $member doesn't match its checksum."
      return 1
    fi
  done <"$listed/SHA256SUMS"
  if [ $count = 0 ] || [ "$(find "$snapshots$staged" "$logs$staged" -mindepth 1 | sort -u | wc -l)" != $count ]; then
    echo "The archive is damaged: its checksums don't list the data that it contains."
    return 1
  fi
}

# remove_staged SNAPSHOTS LOGS
remove_staged() {
  rm -rf "$1$staged" "$2$staged"
}

# restore_discard BACKUP EPOCH: deletes a copy that is only staged, and prints nothing.
restore_discard() {
  local phase snapshots logs
  open_restore "$1" "$2"
  phase=$(member_phase "$1" "$2")
  [ -n "$phase" ] || exit 0
  require_phase "$phase" staged
  { IFS= read -r snapshots; IFS= read -r logs; } < <(list_targets)
  rm -rf "$service.restore" && sync && remove_staged "$snapshots" "$logs"
}
