# Brings back the previous data and files if no server starts with a restored backup. commands.sh describes the commands.
#
# A server whose restore is `started` goes through these phases:
#
#   restore_withdraw   withdrawn             stops the server, if it has logged nothing with the restored data
#   restore_revert     reverting, reverted   puts the previous data and files back
#   restore_restart    undone                starts the service as it was before
#
# A former server that the restore has removed is `retired`, and continues with restore_revert.
#
# Until a restore has ended, /var/lib/mesosc/SERVICE.restore/previous has:
#
#   files.tar   the files that the service had
#   records     its records, including the start guard's marker and any interrupted change
#   paused      a rollout had stopped it
#   stopped     the marker of `mesosc stop`, which the restore's start removes
#   data        the data directories that existed
#   restored    the directories with the backup
#
# SERVICE.restore/aside has the suffix with which the swap has renamed the previous data directories, and then their paths.
#
# From the stop until the swap, SERVICE.intact shows that the data and the files belong together. Without that file, an earlier
# restore may have left only some servers with its data, which must not start next to the others. `restore_swap` then doesn't call
# `keep_previous`, so the restore can't be undone.
#: environment restore
#: reads records restored_mark service staged
#: sets identifies service

kept_records="facts files tar next.tar owner program ended data change predecessor"

# $1 is a command that lists the paths that are about to be written. The other arguments are the directories for the backup.
keep_previous() {
  local kind restoring=$service.restore work=$service.restore/previous.part
  rm -rf "$work" "$restoring/previous" && mkdir -p "$work/records" || return
  for kind in $kept_records; do [ ! -e "$service.$kind" ] || cp -a "$service.$kind" "$work/records/$kind" || return; done
  # `own_paths` reads `new.files` and `tried`, the paths of an interrupted change, and lists the files that the service has.
  "$1" >"$work/new.files" && cat_existing "$service.change/tried" >"$work/tried" && own_paths "$work" >"$work/own" &&
    sort -u "$work/own" "$work/new.files" >"$work/all" && pack "$work/files.tar" "$work/all" || return
  [ "$(cat_existing "$service.intact")" != paused ] || : >"$work/paused" || return
  ! is_out_of_service || cp "$service.stopped" "$work/stopped" || return
  existing_data >"$work/data" && printf '%s\n' "${@:2}" >"$work/restored" || return
  sync && mv -T "$work" "$restoring/previous" && flush "$restoring"
}

planned_paths() {
  archive | contents -
}

existing_data() {
  local path
  cat_existing "$service.restore/aside" | sed 1d | while IFS= read -r path; do [ ! -e "$path" ] || printf '%s\n' "$path" || return; done
}

# For a former server that `stop` removes. $restore has the backup and the epoch. No files are written, so the command is `true`.
keep_retired() {
  local restoring=$service.restore
  [ -n "${restore-}" ] && [ "$(restore_progress)" != "$restore retired" ] || return 0
  rm -rf "$restoring" && keep_previous true && store_durably "$restoring/progress" echo "$restore retired"
}

# Whether the restore into the epoch $2 can be undone here, if $1 has the directories with its data:
#   possible   the server has logged no transaction, and the previous state is complete
#   used       it has logged one, which may have been acknowledged
#   unkept     the previous data or files are missing
#   unknown    the restored data is missing or unreadable
undo_state() {
  local path suffix obstacle restoring=$records/$service.restore
  obstacle=$(each_data_dir require_unused_dir "$1" "$1" "$2") || { echo "${obstacle:-unknown}"; return; }
  { [ -d "$restoring/previous" ] && read -r suffix <"$restoring/aside"; } || { echo unkept; return; }
  while IFS= read -r path; do
    [ -d "$path$suffix" ] || { echo unkept; return; }
  done <"$restoring/previous/data"
  echo possible
}

# require_unused_dir DIRECTORY _ _ EPOCH, for `each_data_dir`.
# After each start, ZooKeeper begins a new log, and names it after its first transaction. All restored logs, including the one
# that the restore adds (restore-epoch.sh), have names from earlier epochs. Purging never deletes the newest log.
require_unused_dir() {
  local epoch=$4
  [ "$(cat "$1/$restored_mark" 2>/dev/null)" = "$epoch" ] || { echo unknown; return 1; }
  [ $(($(last_zxid "$1"/log.*) >> 32)) -lt "$epoch" ] || { echo used; return 1; }
}

restore_withdraw() {
  local backup=$1 epoch=$2 now
  open_restore "$backup" "$epoch"
  require_phase "$(member_phase "$backup" "$epoch")" started withdrawn
  now=$(undo_state "$(data_directories)" "$epoch")
  [ "$now" = possible ] || refuse_restore "The restore of $service can't be undone on this host (its state is: $now)."
  hold_for_restore
  stop_for_restore
  advance_to "$backup" "$epoch" withdrawn
}

# The cluster file may have changed since the swap, so these commands don't depend on the planned variables.
open_undo() {
  trap '' HUP PIPE
  open_records
}

restore_revert() {
  local backup=$1 epoch=$2 service=$3 restoring=$3.restore phase problem reason="no server started with it"
  open_undo
  phase=$(recorded_phase "$backup" "$epoch")
  require_phase "$phase" withdrawn retired reverting reverted undone
  cat_existing "$restoring/failure" | sed 's/^/failure /'
  # The failed start has logged corrupt data, so the backup is recorded as unloadable.
  if grep -qsxF "cause data" "$restoring/failure"; then echo "unloadable $reason" && remember_unloadable "$reason"; fi
  [[ $phase != reverted && $phase != undone ]] || end_restore_command
  # The operator may have overridden the start guard, and let the server accept writes. Only `used` is refused: `unknown` means a
  # disk that was lost since the withdrawal, which only requires a resync.
  if [ "$phase" = withdrawn ] && [ "$(with_deployed_variables undo_state "$(data_directories)" "$epoch")" = used ]; then
    refuse_restore "$service has logged transactions with the restored data."
  fi
  problem=$(require_previous_mounts) || refuse_restore "The previous data can't be put back:" "$problem"
  hold_for_restore
  [ "$phase" = reverting ] || record_phase "$backup" "$epoch" reverting
  problem=$(stop_and_wait 2>&1 && revert_data "$epoch" 2>&1 && revert_files 2>&1) ||
    fail_restore "The previous data and files of $service could not be put back:" "$problem"
  advance_to "$backup" "$epoch" reverted
}

# On a disk that isn't mounted, the restored data would survive.
require_previous_mounts() {
  local path found restoring=$service.restore
  while IFS= read -r path; do
    [ -n "$path" ] || continue
    found=$(missing_mount "$path")
    case $? in
      0) echo "$found is not mounted."; return 1 ;;
      2) echo "Its mounts can't be checked: $found"; return 1 ;;
    esac
  done < <(cat_existing "$restoring/previous/restored" "$restoring/previous/data")
}

# revert_data EPOCH
# The restored data has nothing that the archive lacks, so it is deleted. An atomic rename to the suffix $staged comes first.
revert_data() {
  local epoch=$1 restoring=$service.restore path suffix
  [ -e "$restoring/aside" ] || return 0
  read -r suffix <"$restoring/aside" || return
  while IFS= read -r path; do
    if [ "$(cat_existing "$path/$restored_mark")" = "$epoch" ]; then rm -rf "$path$staged" && mv -T "$path" "$path$staged" || return; fi
    rm -rf "$path$staged" || return
  done <"$restoring/previous/restored"
  while IFS= read -r path; do
    [ ! -e "$path$suffix" ] || mv -T "$path$suffix" "$path" || return
  done <"$restoring/previous/data"
  sync
}

revert_files() {
  local kind path restoring=$service.restore work=$service.restore/reverting previous=$service.restore/previous
  mkdir -p "$work" || return
  # The service was removed, which may have masked the package's unit.
  if [ -e "$service.ended" ] && has_systemd; then systemctl --quiet unmask "$service"; fi
  # With dynamic reconfiguration, a restored leader may have proposed its members.
  while IFS= read -r path; do
    [ -z "$path" ] || rm -f "/$path.dynamic.next" || return
    [ ! -e "$restoring/${path##*/}.dynamic.next" ] || cp -p "$restoring/${path##*/}.dynamic.next" "/$path.dynamic.next" || return
  done <"$previous/new.files"
  place "$previous/files.tar" "$work" || return
  for kind in $kept_records; do
    rm -rf "$service.$kind" && { [ ! -e "$previous/records/$kind" ] || cp -a "$previous/records/$kind" "$service.$kind"; } || return
  done
  [ ! -e "$previous/stopped" ] || prevent_start "$(<"$previous/stopped")" || return
  ! has_systemd || systemctl daemon-reload
  sync
}

restore_restart() {
  local backup=$1 epoch=$2 service=$3 restoring=$3.restore phase since verdict reason=""
  open_undo
  phase=$(recorded_phase "$backup" "$epoch")
  require_phase "$phase" reverted undone
  [ "$phase" = reverted ] || end_restore_command
  if [ -e "$restoring/previous/paused" ]; then : >"$service.paused"; else rm -f "$service.paused" && enable_predecessor; fi && sync || exit 4
  since=$(log_position)
  # The service is only started if it was deployed here, or ran as an imported daemon. With `identifies=''`, it needs no agent ID.
  if [ ! -e "$service.paused" ] && ! is_out_of_service && { [ -e "$service.files" ] || had_predecessor; }; then
    register_or_warn
    is_daemon_running || verdict=$(identifies='' with_deployed_variables start_previous "") || reason=${verdict#* }
  fi
  record_phase "$backup" "$epoch" undone
  rm -rf "$restoring/previous" "$restoring/reverting"
  [ -n "$reason" ] || end_restore_command
  echo "$service doesn't start with its previous data and files either. $reason"
  print_logged "$since"
  exit 3
}

# Once the restore has succeeded, a former server's files are no longer needed, and may contain secrets.
restore_forget() {
  local service=$3
  open_undo
  [ "$(recorded_phase "$1" "$2")" != retired ] || rm -rf "$service.restore"
}
