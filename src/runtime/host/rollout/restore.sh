# Replaces the data of a ZooKeeper server with a backup. Each command takes BACKUP, the backup's checksum, and EPOCH, the
# ZooKeeper epoch that the restored data gets. It leads to the next phase, and can be repeated:
#
#   restore_stage    staged              the backup is unpacked next to the data (restore-stage.sh)
#   restore_stop     stopped             the server is down, and can't start
#   restore_swap     swapping, swapped   the new files and the restored data are in place; $3 is the service's cluster
#   restore_start    started             the server may run
#   restore_finish   finished            it runs the planned version
#
# An undo continues from `started` with withdrawn, reverting, reverted and undone (restore-undo.sh). A former server that the
# restore has removed is `retired`. The exit status is 2 for a refusal, 3 for an unhealthy server, and 4 for another failure.
#
# /var/lib/mesosc/SERVICE.restore has:
#
#   progress   the backup, the epoch and the phase of the last restore
#   archive    the backup's properties and checksums
#   aside      the suffix of the directories with the previous data, and then the paths that they came from
#   failure    why the server didn't start
#   previous   see restore-undo.sh
#
# From `stopped` until `started`, and from `withdrawn` until `undone`, SERVICE.paused contains `restore`. The start guard blocks
# the service, and `change` refuses it. From the stop until the swap, SERVICE.intact has `running` or `paused`, and shows that no
# earlier restore was left unfinished here. Only then does the swap save the previous state for an undo.
#
# SNAPSHOTS and LOGS are the two version-2 directories that get the restored data.
#: environment data_id
#: reads directories records rewritten service stamp user
#: sets probed restored_mark staged

# The suffix of the directories with the unpacked backup.
staged=.mesosc-restore
# This file in each of them has the epoch. Without it, the disk was replaced since the backup was unpacked.
restored_mark=mesosc.restored

# open_restore BACKUP EPOCH: checks the arguments of a command, and takes the file lock.
open_restore() {
  local backup=$1 epoch=$2
  # The command finishes even if the playbook is killed.
  trap '' HUP PIPE
  has_epochs || refuse_restore "$service can't be restored from a backup."
  # A zxid is a signed number, with the epoch in its upper half.
  if [[ ! $backup =~ ^[0-9a-f]{64}$ || ! $epoch =~ ^[1-9][0-9]{0,9}$ ]] || [ "$epoch" -gt 2147000000 ]; then
    refuse_restore "A restore needs the checksum of a backup and an epoch up to 2147000000, not '$backup' and '$epoch'."
  fi
  open_records
}

# recorded_phase BACKUP EPOCH: prints nothing unless this host has begun that restore.
recorded_phase() {
  local last
  last=$(restore_progress)
  [ "${last% *}" != "$1 $2" ] || echo "${last##* }"
}

# member_phase BACKUP EPOCH: if that restore has removed the server, and the cluster file now declares it again, its restore starts
# from the beginning.
member_phase() {
  local phase
  phase=$(recorded_phase "$1" "$2")
  [ "$phase" = retired ] || echo "$phase"
}

# Prints SNAPSHOTS and LOGS, one on each line. `each_data_dir` takes a source and a target, which are the same here.
list_targets() {
  each_data_dir print_real_data_dir "$directories" "$directories"
}

# If the data directory is a symbolic link, the link stays, and its target is replaced.
print_real_data_dir() {
  readlink -m -- "$1"
}

# Prints the backup, the epoch and the phase of the last restore, if there is one.
restore_progress() {
  local backup epoch phase
  read -r backup epoch phase 2>/dev/null <"$records/$service.restore/progress" || return 0
  # The operator has overridden the start guard.
  if ! is_held_for_restore; then
    case $phase in stopped) phase=staged ;; withdrawn) phase=started ;; esac
  fi
  echo "$backup $epoch $phase"
}

is_held_for_restore() {
  [ -s "$records/$service.paused" ] && [ "$(<"$records/$service.paused")" = restore ]
}

list_restores() {
  local file service
  for file in *.restore/progress; do
    service=${file%.restore/*}
    [ ! -e "$file" ] || echo "restore $service $(restore_progress)"
  done
  for file in *.paused; do
    service=${file%.paused}
    ! is_held_for_restore || echo "held $service"
  done
}

# $1 has the current data directories.
report_restore() {
  local progress epoch phase
  has_epochs || return 0
  report_fact epoch "$(highest_epoch "$1")"
  progress=$(restore_progress)
  [ -z "$progress" ] || report_fact restore "$progress"
  read -r _ epoch phase <<<"$progress"
  [[ $phase != started && $phase != withdrawn ]] || report_fact undo "$(undo_state "$1" "$epoch")"
}

refuse_restore() {
  if [ $# = 1 ]; then echo "$1"; else explain "$@"; fi
  echo "The data of $service was not changed here."
  exit 2
}

fail_restore() {
  explain "$@"
  echo "Fix the problem on this host, and run the restore again."
  exit 4
}

# require_phase PHASE ALLOWED…
require_phase() {
  local phase=$1
  shift
  [[ -n $phase && " $* " == *" $phase "* ]] || refuse_restore "The restore is ${phase:-not staged} on this host, but it must be $1."
}

# refuse_later_epoch EPOCH: such a server has joined the restored ensemble by itself, and may hold writes that only one other
# server has.
refuse_later_epoch() {
  local epoch=$1 highest
  highest=$(highest_epoch "$(data_directories)")
  if [ "$highest" = unknown ]; then
    # A damaged epoch file keeps the server from starting, so a server that is down hasn't joined.
    is_down "$(current_state)" || refuse_restore "The epoch of $service can't be read, and the server may be serving. Stop it first."
    return
  fi
  # Restored data that has never served is in the epoch itself. Every leader begins a later one.
  [ "$highest" -le "$epoch" ] || refuse_restore "$service is already in epoch $highest, so a restore into epoch $epoch would discard later writes."
}

# A file that was renamed before its content is on the disk is empty after a power cut.
store_durably() {
  "${@:2}" >"$1.part" && flush "$1.part" && mv -f "$1.part" "$1" && flush "$(dirname "$1")"
}

# Flushing everything would also write the uploaded archive to the disk. Before coreutils 8.24, sync does that anyway.
flush() {
  sync -- "$@" 2>/dev/null || sync
}

# record_phase BACKUP EPOCH PHASE
record_phase() {
  local problem
  problem=$(store_durably "$service.restore/progress" echo "$1 $2 $3" 2>&1) || fail_restore "$records can't be written:" "$problem"
}

# advance_to BACKUP EPOCH PHASE
advance_to() {
  record_phase "$@"
  end_restore_command
}

end_restore_command() {
  report_fact restore "$(restore_progress)"
  report_host
  exit 0
}

restore_stop() {
  local backup=$1 epoch=$2 phase problem highest state_before=running
  open_restore "$backup" "$epoch"
  phase=$(member_phase "$backup" "$epoch")
  require_phase "$phase" staged stopped swapping swapped started finished
  [ "$phase" = staged ] || end_restore_command
  refuse_later_epoch "$epoch"
  [ ! -e "$service.paused" ] || state_before=paused
  is_held_for_restore || problem=$(store_durably "$service.intact" echo "$state_before" 2>&1) ||
    fail_restore "$records can't be written:" "$problem"
  hold_for_restore
  stop_for_restore
  # It may have joined in the meantime.
  highest=$(highest_epoch "$(data_directories)")
  if [ "$highest" != unknown ] && [ "$highest" -gt "$epoch" ]; then
    rm -f "$service.paused" && enable_predecessor && start_as_before >/dev/null 2>&1
    refuse_later_epoch "$epoch"
  fi
  advance_to "$backup" "$epoch" stopped
}

hold_for_restore() {
  local problem
  is_held_for_restore || problem=$(store_durably "$service.paused" echo restore 2>&1) || fail_restore "$records can't be written:" "$problem"
}

# A package that was installed since the last command may have started the service again, or one under another name.
stop_for_restore() {
  local problem state_before=""
  # If the service was never deployed here, `stop_others` may stop all services that the packages have started.
  [ -e "$service.files" ] || state_before=new
  problem=$(stop_and_wait 2>&1) || fail_restore "$service could not be stopped:" "$problem"
  stop_others "$state_before" >/dev/null
  # A process outside the service could be writing to the data.
  is_port_freed_within 30 || fail_restore "$service is stopped, but:" "Its $(describe_port_holder)."
}

restore_swap() {
  local backup=$1 epoch=$2 owner=$3 phase snapshots logs problem
  open_restore "$backup" "$epoch"
  phase=$(member_phase "$backup" "$epoch")
  require_phase "$phase" stopped swapping swapped started finished
  [[ $phase == stopped || $phase == swapping ]] || { print_previous_data; end_restore_command; }
  { IFS= read -r snapshots; IFS= read -r logs; } < <(list_targets)
  problem=$(check_targets "$snapshots" "$logs" 2>&1 && require_restored_data "$phase" "$epoch" "$snapshots" "$logs" 2>&1) ||
    refuse_restore "The backup can't be put in place:" "$problem"
  hold_for_restore
  stop_for_restore
  if [ "$phase" = stopped ]; then
    refuse_later_epoch "$epoch"
    problem=$(store_durably "$service.restore/aside" list_previous_data 2>&1) || fail_restore "$records can't be written:" "$problem"
    [ ! -e "$service.intact" ] || problem=$(keep_previous planned_paths "$snapshots" "$logs" 2>&1) ||
      fail_restore "$records can't be written:" "$problem"
    record_phase "$backup" "$epoch" swapping
  fi
  rm -f "$service.intact" && flush "$records" || exit 4
  # The files come first, because they include the start guard.
  deploy_planned_files "$owner"
  problem=$(swap_data "$epoch" "$snapshots" "$logs" 2>&1) || fail_restore "The data of $service could not be replaced:" "$problem"
  record_phase "$backup" "$epoch" swapped
  print_previous_data
  end_restore_command
}

# require_restored_data PHASE EPOCH SNAPSHOTS LOGS: the restored data must be staged, or else in place.
require_restored_data() {
  local phase=$1 epoch=$2 target
  for target in "$3" "$4"; do
    if [[ $phase == staged || $phase == stopped ]] || [ -d "$target$staged" ]; then target=$target$staged; fi
    [ "$(cat_existing "$target/$restored_mark")" = "$epoch" ] && continue
    echo "The unpacked backup is missing from $target."
    return 1
  done
}

# Includes the directories of the deployed files and of an interrupted data move.
list_previous_data() {
  local each work=$service.change
  date +.before-restore-%Y%m%d-%H%M%S || return
  for each in "$directories" "$(data_directories)" "$(with_deployed_variables print_directories)" "$(cat_existing "$work/switch/from")" "$(cat_existing "$work/switch/to")"; do
    [ -z "$each" ] || each_data_dir print_real_data_dir "$each" "$each"
  done | sort -u
}

# deploy_planned_files OWNER
# Like `change`, but there is no rollback: the previous files may belong to a version or a membership that the data doesn't fit.
deploy_planned_files() {
  local owner=$1 work=$service.change problem path
  # `begin` records the start time and this state instead of running a health check. `keep_replaced` needs that time.
  problem=$(probed=paused begin 2>&1 && save "$owner" 2>&1 && place "new/$service.tar" 2>&1) ||
    fail_restore "The new files of $service could not be put in place:" "$problem"
  # With dynamic reconfiguration, a server would resume an unfinished membership change from this file.
  for path in ${rewritten-}; do [ ! -e "$path.dynamic.next" ] || mv -f "$path.dynamic.next" "$service.restore/" || exit 4; done
  register_or_warn
  keep_replaced "$(start_of_change)" || exit 4
  problem=$(commit_records 2>&1 && rm "$work/former.tar" 2>&1 && rm -rf "$work" 2>&1) || fail_restore "$records can't be written:" "$problem"
}

# swap_data EPOCH SNAPSHOTS LOGS
# All previous data leaves before any restored data arrives, so the directories never hold a mixture of both.
swap_data() {
  local epoch=$1 snapshots=$2 logs=$3 suffix path
  # The restored data gets the ID that all members share, and its last log (the fence) gets the current list of servers.
  [ -z "${data_id-}" ] || [ ! -d "$snapshots$staged" ] || replace_data_file "$snapshots$staged/$stamp" echo "$data_id" || return
  [ ! -d "$logs$staged" ] || renew_fence "$epoch" "$logs$staged" || return
  # On a new host, the start guard creates the user, and takes over the data.
  if id -u -- "$user" >/dev/null 2>&1; then chown_data_dir "" "$snapshots$staged" && chown_data_dir "" "$logs$staged" || return; fi
  {
    read -r suffix
    while IFS= read -r path; do
      # After an interrupted swap, a directory may have been moved aside already, or may already hold the restored data.
      if [ ! -e "$path" ] || { [ ! -d "$path$staged" ] && [[ $path == "$snapshots" || $path == "$logs" ]]; }; then continue; fi
      mv -T --backup=numbered "$path" "$path$suffix" || return
    done
  } <"$service.restore/aside"
  sync
  for path in "$snapshots" "$logs"; do [ ! -d "$path$staged" ] || mv -T "$path$staged" "$path" || return; done
  # Deletes the start guard's list of data directories. The guard writes a new one with the planned directories.
  forget_marker && sync
}

print_previous_data() {
  local suffix path
  {
    read -r suffix
    while IFS= read -r path; do
      [ ! -e "$path$suffix" ] || echo "aside $path$suffix"
    done
  } <"$service.restore/aside"
}

restore_start() {
  local backup=$1 epoch=$2 phase snapshots logs problem since verdict down_since=$SECONDS
  open_restore "$backup" "$epoch"
  phase=$(member_phase "$backup" "$epoch")
  require_phase "$phase" swapped started withdrawn finished
  if [[ $phase == swapped || $phase == withdrawn ]]; then
    { IFS= read -r snapshots; IFS= read -r logs; } < <(list_targets)
    problem=$(check_targets "$snapshots" "$logs" 2>&1 && require_restored_data "$phase" "$epoch" "$snapshots" "$logs" 2>&1) ||
      refuse_restore "$service can't be started:" "$problem"
    record_phase "$backup" "$epoch" started
  fi
  if is_held_for_restore; then rm "$service.paused" && sync || exit 4; fi
  allow_start || exit 4
  since=$(log_position)
  if ! is_running; then
    reload_and_stop
    since=$(log_position)
    verdict=$(start_cleanly) || fail_restored_start "${verdict#* }" "$since"
  fi
  # The first argument is the ID that an agent has to keep, and a server has none.
  verdict=$(await "" "$down_since") || fail_restored_start "${verdict#* }" "$since"
  report_process "$verdict"
  end_restore_command
}

# fail_restored_start REASON LOG_POSITION
fail_restored_start() {
  {
    echo "$service is not healthy with the restored data. $1"
    print_logged "$2"
    print_cause "$2"
  } | tee "$service.restore/failure"
  exit 3
}

# mesosc_rollout/restore/restore_summary.py bases its advice on the cause.
print_cause() {
  local messages
  messages=$(log_since "$1")
  if grep -qE 'OutOfMemoryError(:|$)|Too small (initial |maximum )?heap' <<<"$messages"; then echo cause heap
  elif shows_corruption <<<"$messages"; then echo cause data
  fi
}

restore_finish() {
  local backup=$1 epoch=$2 phase reason
  open_restore "$backup" "$epoch"
  phase=$(member_phase "$backup" "$epoch")
  require_phase "$phase" started finished
  # A run that resumes the restore may skip `restore_swap`, so this command reports the location of the previous data too.
  print_previous_data
  [ "$phase" = started ] || end_restore_command
  reason=$(runs_planned_version) || { echo "$service has the restored data. $reason"; exit 3; }
  # If the server was imported, this prints what was done to the service that ran it before.
  describe_handover
  record_phase "$backup" "$epoch" finished
  rm -rf "$service.restore/previous" "$service.restore/failure"
  end_restore_command
}
