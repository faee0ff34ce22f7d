# Deploys a service's new files. If any part fails, the service is rolled back. If the change is interrupted at any point,
# the next run resumes it.
#
# For example, `change 'prod 4f2a'` in a ZooKeeper server's script saves the current files, puts the new ones in place, restarts
# the server, and waits until it is healthy. It exits with 2 if it refuses the change, and with 4 if the files can't be put in
# place. rollback.sh has the other failures. The executor passes:
#
#   fresh=True      the service joins as a new member, so any data here is moved aside
#   fresh=kept      it rejoins with the data that it had before its removal. With any other value, it is an ordinary change.
#   resync=True     with fresh=True: the operator has asked to replace its data with a copy from the other members
#   probed=working  its state at the last health check (health.sh)
#   undrained=…     the agents that have to keep running until a later step drains them
#   permit=…        until when the command may begin. `check_permit` exits after that, after a reboot, or without the run's lock.
#
# In /var/lib/mesosc, a deployed service has SERVICE.tar (its files), .files (their paths), .facts, .owner (its cluster) and
# .program (its daemon's name, $program). A removal leaves .ended, and an interrupted update of mesosc's scripts leaves .next.tar.
# While a service changes, SERVICE.change has:
#
#   began           the start time, the state of the service, its identity, and whether it joins as a new member
#   former.tar      its previous files
#   replaced.tar    the previous files that mesosc didn't write
#   new.files, own  the paths of the new files, and those that belong to the service now; `all` has both
#   facts           the new variables, which become the stored ones after a success, like `owner` and `program`
#   tried           the paths of all new files, including those of interrupted runs
#   directories     where its data is, if that has changed
#   since           the position of its log at the restart
#   switch          both copies of the data, while it moves to other directories (move.sh)
#   emptied         a new member's earlier data was moved aside, so any data there now is its own
#   marker          the start guard's list of data directories, from before the data was moved aside
#   identity        the link with an agent's ID, from before it was deleted
#   backup          the output of the backup
#
# After the change, the directory is renamed to SERVICE.undo until the end of the run, and also holds the previous records.
#: environment backup_id drain_seconds fresh imported probed probed_id resync undrained
#: reads data directories identity_file load_image may_lack_flock probed program records rewritten service services switched_off
#: sets fresh service

# The data moves from $current_directories to $directories. $former_directories only differs from $current_directories after an
# interrupted run. `abort_change` exits.
change() {
  local owner=$1 work=$service.change backup_script problem state_before agent_id initial_fresh former_directories
  local current_directories down_since stopped_others since verdict resumed="" retired=""
  backup_script=$(read_backup_script)
  # The change finishes even if the playbook is killed.
  trap '' HUP PIPE
  open_records
  ! is_held_for_restore || refuse_restore "A restore of $service was interrupted on this host. Run it again to finish it."
  refuse_replaced_data
  [ ! -e "$work/former.tar" ] || resumed=yes
  problem=$(begin 2>&1) || abort_change "$problem" 1 "" "$resumed"
  { read -r _; read -r state_before; read -r agent_id; read -r initial_fresh; } <"$work/began"
  agent_id=$(identity_to_keep "$agent_id")
  # A member that began to rejoin with its data keeps it, even if this run says fresh=True. Since the interruption, it may have
  # acknowledged writes that only one other member has.
  [ "$initial_fresh" != kept ] || [ "${resync-}" = True ] || fresh=kept
  refuse_data_loss "$initial_fresh"
  problem=$(pull_image 2>&1) || abort_change "$problem" 1 "$state_before" "$resumed"
  # This completes or abandons an interrupted move of the data. It fails if the service has used both copies since.
  problem=$(settle_switch 2>&1) || abort_change "$problem" $? "$state_before" "$resumed"
  former_directories=$(with_deployed_variables print_directories) current_directories=$(data_directories)
  down_since=$SECONDS
  problem=$(save "$owner" 2>&1 && add_boot_hook 2>&1) || abort_change "$problem" $? "$state_before" "$resumed"
  # With $drain_seconds, this shuts down an agent and its tasks.
  retire || exit 2
  retired=${drain_seconds:+yes}
  problem=$(stop_predecessor 2>&1 && stop_for_backup 2>&1) || abort_change "$problem" $? "$state_before" "$resumed" "$retired"
  if [ -n "${backup_id-}" ]; then
    problem=$(back_up_stopped "$backup_script" 2>&1) ||
      { report_fact backup-failed && abort_change "$problem" 1 "$state_before" "$resumed" "$retired"; }
    cat "$work/backup"
  fi
  problem=$(put_in_place "$former_directories" "$current_directories" 2>&1) ||
    abort_change "$problem" $? "$state_before" "$resumed" "$retired"
  # The start guard keeps a paused service from starting with its previous files.
  rm -f "$service.paused"
  [ "${resync-}" != True ] || allow_start
  stopped_others=$(stop_others "$state_before")
  reload_and_stop
  since=$(log_position)
  if verdict=$(start_new_files "$([ "${fresh-}" = True ] || echo "$agent_id")" "$down_since"); then
    finish "$state_before" "$former_directories" "$since" "$verdict"
  else
    fail_and_roll_back $? "$state_before" "$agent_id" "$former_directories" "$stopped_others" "$since" "$verdict"
  fi
}

# Takes the file lock, so that only one process at a time changes the services of a host.
open_records() {
  local problem
  umask 022
  if ! problem=$({ mkdir -p "$records/new" "$records/replaced" && chmod 700 "$records" && : >>"$records/lock"; } 2>&1); then
    explain "Nothing was changed on this host, because $records can't be written:" "$problem"
    exit 4
  fi
  cd "$records" || exit 4
  exec 9>lock
  # Only the command that installs packages, such as flock itself, sets $may_lack_flock.
  has_flock || [ -n "$may_lack_flock" ] || { echo "flock is missing; install the package util-linux. Nothing was changed here."; exit 2; }
  flock_if_installed -w 60 9 || { echo "Another process is changing a service on this host. Nothing was changed here."; exit 2; }
  check_permit
  record_deployment
}

begin() {
  local work=$service.change
  rm -rf "$service.undo" && mkdir -p "$work" || return
  # Earlier versions left the archive here after an interrupted run.
  [ ! -e "$service.former.tar" ] || mv "$service.former.tar" "$work/former.tar" || return
  { [ -e "$work/former.tar" ] && [ -e "$work/began" ]; } || write_atomically "$work/began" describe_beginning
}

describe_beginning() {
  date +%Y%m%d-%H%M%S && echo "${probed:-$(with_deployed_variables state)}" && echo "$(with_deployed_variables identity)" && echo "${fresh-}"
}

# Prints the start time of the change, such as 20270108-133500. It names everything that the change moves aside.
start_of_change() {
  local began
  read -r began <"$service.change/began"
  # A power cut can leave the file empty.
  echo "${began:-undated}"
}

# Prints the ID that an agent has to keep, if it had the identity $1. An agent that was retired doesn't get its ID back.
identity_to_keep() {
  [ -n "${drain_seconds-}" ] || [ -z "$1" ] || bare_identity "$1"
}

# The change would store the cluster's ID with the data, so no later run could detect that the data is foreign.
refuse_replaced_data() {
  if [ -z "${probed_id-}" ] || [ -z "$data" ] || [ "$(read_data_id "$(data_directories)")" = "$probed_id" ]; then return; fi
  echo "The data of $service was replaced or lost after the health checks. Nothing was changed here."
  exit 2
}

# Refuses to discard the data of a running service. A resumed change has already passed this check, if it began with fresh=True ($1).
refuse_data_loss() {
  local initial_fresh=$1 work=$service.change
  if [ "${fresh-}" != True ] || [ -z "$data" ]; then return; fi
  if [ "${resync-}" = True ]; then refuse_resync; return; fi
  if [ -e "$work/former.tar" ] && [ "$initial_fresh" = True ]; then return; fi
  if [[ $(process) =~ ^(stopped|restarting)$ ]] || with_deployed_variables is_empty; then return; fi
  echo "$service already runs here, and would lose its data as a new member of this cluster. It was not changed here."
  echo "To keep the data, import this service into the cluster file first: \`mesosc import\` does that."
  echo "If you don't need the data, stop $service on this host, and [[again]]."
  [ -e "$work/former.tar" ] || rm -rf "$work"
  exit 2
}

# An unresponsive member may be healthy, and may hold writes that only one other member has. So a resync requires a member that is
# known to be down, or `sole`: it leads without the votes of others, so it isn't serving as a member of this cluster.
refuse_resync() {
  local work=$service.change
  case $(with_deployed_variables state) in new | stopped | paused | restarting | starting | sole) return ;; esac
  echo "$service is running here and may be healthy, so its data was not discarded. Nothing was changed here."
  echo "To resync it, stop $service on this host, and [[again]]. Otherwise, remove this host from [[variable resync]]."
  [ -e "$work/former.tar" ] || rm -rf "$work"
  exit 2
}

# Otherwise, Compose would pull the image while the server is down. The permit is checked again, because a pull can outlast it.
pull_image() {
  if [ -z "${load_image-}" ] || docker image inspect "$load_image" >/dev/null 2>&1; then return; fi
  docker pull --quiet "$load_image" 9>&- || { echo "The image $load_image can't be pulled. Pull or load it on this host."; return 1; }
  check_permit
}

# save OWNER: backs up everything that the change may replace.
save() {
  local owner=$1 work=$service.change
  write_atomically "new/$service.tar" archive && write_atomically "$work/facts" facts && write_atomically "$work/owner" echo "$owner" &&
    write_atomically "$work/program" echo "$program" || return
  # After an interrupted run, the host no longer has the previous files, so the first backup is kept.
  if [ ! -e "$work/former.tar" ]; then
    write_atomically "$work/new.files" contents "new/$service.tar" && write_atomically "$work/own" own_paths "$work" &&
      write_atomically "$work/all" sort -u "$work/own" "$work/new.files" && keep_foreign && pack "$work/former.tar" "$work/all" || return
  fi
  # If the change is interrupted, the next run needs the owner of the service.
  [ -e "$service.program" ] || { write_atomically "$service.owner" echo "$owner" && write_atomically "$service.program" echo "$program"; }
}

# Saves the unmanaged files, which match neither the deployed nor the new ones.
keep_foreign() {
  local archive work=$service.change
  # Usually, the service has exactly the deployed files.
  if sort -u "$service.files" 2>/dev/null | cmp -s - "$work/all" && is_in_place "$service.tar"; then return 0; fi
  rm -rf "$work/known" || return
  for archive in "$service.tar" "new/$service.tar"; do
    [ -e "$archive" ] || continue
    mkdir -p "$work/known/$archive" && tar -C "$work/known/$archive" -xf "$archive" || return
  done
  write_atomically "$work/foreign" foreign_files && rm -rf "$work/known" || return
  [ ! -s "$work/foreign" ] || pack "$work/replaced.tar" "$work/foreign"
}

foreign_files() {
  local path paths work=$service.change
  write_atomically "$work/there" existing_files "$work/all" && mapfile -t paths <"$work/there" || return
  for path in "${paths[@]}"; do
    # The daemon rewrites these files itself.
    case " ${rewritten-} " in *" /$path "*) continue ;; esac
    # These aren't unmanaged either: the links that start the service at boot, and files that a rollout has written from another
    # archive, such as a library that services share.
    if is_boot_link "$path" || is_delivered "$path"; then continue; fi
    if is_same "/$path" "$work/known/$service.tar/$path" || is_same "/$path" "$work/known/new/$service.tar/$path"; then continue; fi
    # `installed` has a line with the start and the end time of each installation. A file whose inode has changed during one is a
    # package's default, and isn't reported. It is archived too, because the package's scripts may only have changed its owner.
    if cat_existing installed | awk -v time="$(stat -c %Z "/$path")" '$1 <= time && time <= $2' | grep -q .; then
      tar -C / -rf "replaced/$service-defaults.tar" "$path" || return
    else
      printf '%s\n' "$path" || return
    fi
  done
}

is_same() {
  if [ ! -L "$1" ] && [ ! -L "$2" ]; then cmp -s "$1" "$2"; return; fi
  [ -L "$1" ] && [ -L "$2" ] && [ "$(readlink "$1")" = "$(readlink "$2")" ]
}

# put_in_place FORMER_DIRECTORIES CURRENT_DIRECTORIES
put_in_place() {
  local former_directories=$1 current_directories=$2 work=$service.change result
  # In the first rollout (no .files), a package's init script may have started the daemon. If only that script can stop it, this
  # must happen before the script is replaced, because the generated one may use a different PID file.
  if [ ! -e "$service.files" ] && is_running && depends_on_stop_command; then stop_and_wait && await_free_port || return; fi
  ! changes_init || stop_and_wait || return
  # The data is kept in an ordinary change, and if an interrupted run has already emptied it. A resync always empties it.
  if [ "${fresh-}" != True ] || { [ -e "$work/emptied" ] && [ "${resync-}" != True ]; }; then
    place_and_move "new/$service.tar" "$current_directories" "$directories" || return
    # An interrupted run may have left data in the previous location.
    [ "$former_directories" = "$directories" ] || [ -e "$work/emptied" ] || each_data_dir remove_copied_data "$former_directories" "$directories"
    return 0
  fi
  stop_and_wait && start_empty && place "new/$service.tar" && return
  result=$?
  undo_start_empty
  return $result
}

# Some stop commands only send a signal.
await_free_port() {
  ! with_deployed_variables is_port_freed_within 60 || return 0
  echo "The stop command of $service has failed to end its daemon: its $(with_deployed_variables describe_port_holder)."
  echo "To see why, run \`service $service stop\` on this host, and read \`$(log_command)\`. If the command can't be repaired, end that process."
  return 1
}

# Waits until a removed voter has freed its port, because a survivor could form a second quorum. The executor passes $probed only
# for voters. The port of any other service isn't checked, because its replacement may already listen there.
await_end_of_voter() {
  is_down "${probed:-stopped}" || await_free_port
}

is_port_freed_within() {
  local attempts=0
  while is_port_taken; do
    [ $((attempts += 1)) -le $((2 * $1)) ] || return 1
    sleep 0.5
  done
}

start_empty() {
  local began work=$service.change
  began=$(start_of_change)
  forget_identity && each_data_dir empty_data_dir "$directories" "$directories" "$began" || return
  { [ ! -e "$service.data" ] || mv -f "$service.data" "$work/marker"; } &&
    write_atomically "$work/directories" print_directories && : >"$work/emptied"
}

undo_start_empty() {
  local began work=$service.change
  began=$(start_of_change)
  [ ! -e "$work/emptied" ] || { each_data_dir discard_data_dir "$directories" "$directories" "$began" && rm "$work/emptied"; } || return
  each_data_dir undo_empty_data_dir "$directories" "$directories" "$began" && recall_identity && rm -f "$work/directories" || return
  # Without a saved marker, any marker is from the failed start. It stays after a resync, so that the guard refuses empty data.
  if [ -e "$work/marker" ]; then mv -f "$work/marker" "$service.data"; elif [ "${resync-}" != True ]; then forget_marker; fi
}

# Without this file, an agent starts as a new one.
forget_identity() {
  if [ -z "${identity_file-}" ] || ! exists "${identity_file#/}"; then return 0; fi
  cp -a "$identity_file" "$service.change/identity" && rm -f "$identity_file"
}

recall_identity() {
  local work=$service.change
  if [ ! -e "$work/identity" ] && [ ! -L "$work/identity" ]; then return 0; fi
  cp -aT --remove-destination "$work/identity" "$identity_file"
}

# stop_others STATE_BEFORE: stops and prints the services that their packages started. On a new host, they would join this cluster
# with the packages' settings.
stop_others() {
  # $switched_off has the package's other services, which must not run here. $services has all services of this node.
  local other others=${switched_off-}
  ! is_new_host "$1" || others="$others ${services-}"
  for other in $others; do
    # A predecessor is only stopped at the turn of its own service.
    ! is_predecessor_name "$other" || continue
    if [[ " $service ${undrained-} " == *" $other "* ]] || ! service=$other is_running; then continue; fi
    service=$other stop_now
    echo "$other"
  done
}

# is_new_host STATE_BEFORE
is_new_host() {
  local state_before=$1 program
  for program in *.program; do [ "$program" = "$service.program" ] || return; done
  [ "$state_before" = new ] && [ -z "${imported-}" ]
}

# start_new_files AGENT_ID DOWN_SINCE: starts the stopped service, and prints a verdict (await.sh). Returns 2 if the service runs
# its previous version, and 1 for any other failure.
start_new_files() {
  local verdict reason status
  start_cleanly || return
  verdict=$(await "$1" "$2") || { echo "$verdict"; return 1; }
  # If the predecessor is back, it has answered the health check in place of the new service.
  reason=$(has_version && verify_takeover)
  status=$?
  echo "$verdict${reason:+ $reason}"
  return $status
}

# Starts the stopped service, or prints a verdict. If its port is still taken, another process would answer the health check.
start_cleanly() {
  local reason
  if ! is_port_freed_within 5; then echo "stopped Its $(describe_port_holder), which is not part of the service."; return 1; fi
  reason=$(start_or_explain) || { echo "stopped It could not be started.${reason:+ $reason}"; return 1; }
}

# A script that fails before it opens its log only prints the cause. That goes to a file, because a daemon could keep a pipe open.
start_or_explain() {
  local output status
  if has_journal || ! output=$(mktemp 2>/dev/null); then start_now >/dev/null 2>&1; return; fi
  start_now >"$output" 2>&1
  status=$?
  [ "$status" = 0 ] || tail -n 3 "$output" | hide_secrets
  rm -f "$output"
  return "$status"
}

# finish STATE_BEFORE FORMER_DIRECTORIES LOG_POSITION STATE: the new files work, so they become the target of future rollbacks.
finish() {
  local state_before=$1 former_directories=$2 since=$3 now=$4 work=$service.change began revertible=""
  if is_healthy "$state_before" && [ "${fresh-}" != True ] && ! cmp -s "$service.tar" "new/$service.tar"; then revertible=yes; fi
  register_or_warn
  echo "$since" >"$work/since"
  began=$(start_of_change)
  if write_data_id && keep_replaced "$began" && keep_records && commit_records && mv -T "$work" "$service.undo"; then
    each_data_dir print_moved_aside "$former_directories" "$directories" "$began" | sort -u
    describe_handover
    [ -z "$revertible" ] || report_fact revertible
  else
    echo "$service is healthy with its new files, but $records could not be updated. The next run restarts it once more."
  fi
  # Later steps rely on these files, so a power cut must not bring back the previous ones.
  sync
  report_process "$now"
  report_identity
  report_host
}

keep_records() {
  local kind work=$service.change
  [ ! -e "$work/records" ] || return 0
  rm -rf "$work/records.part" && mkdir "$work/records.part" || return
  for kind in facts files tar; do [ ! -e "$service.$kind" ] || cp -p "$service.$kind" "$work/records.part/$kind" || return; done
  mv -T "$work/records.part" "$work/records"
}

commit_records() {
  local work=$service.change
  write_atomically "$service.facts" cat "$work/facts" && mv -f "$work/owner" "$service.owner" && mv -f "$work/program" "$service.program" &&
    mv -f "$work/new.files" "$service.files" && rm -f "$service.ended" "$service.next.tar" && mv -f "new/$service.tar" "$service.tar"
}

# keep_replaced BEGAN
keep_replaced() {
  local work=$service.change saved=replaced/$service-$1.tar
  [ ! -e "$work/replaced.tar" ] || mv -f "$work/replaced.tar" "$saved" || return
  [ -e "$saved" ] || return 0
  echo "Replaced files that mesosc didn't write. To restore them: tar -xf $records/$saved -C /"
  tar -tf "$saved" | sed 's|^|replaced /|'
}
