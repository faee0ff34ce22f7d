# Restores the previous files of a service after `change` (change.sh). These arguments recur:
#
#   STATE_BEFORE         a healthy state, `starting`, `restarting`, `refused` or `unknown`, or else `new` (never deployed), `stopped`
#                        or `paused` (stopped by the rollout)
#   AGENT_ID             the ID that an agent has to keep, if any
#   FORMER_DIRECTORIES   where the previous files expect the data
#   OTHERS               the other services that the change has stopped
#
# The command's exit status tells the executor the result:
#
#   1   rolled back, and as before           3   not healthy with the previous files either   5   its health is unknown
#   2   `revert` has nothing to go back to   4   the files couldn't be changed
#
# $fresh is True if the service joins as a new member, so that its earlier data was moved aside. $data is empty for a service without
# data. The predecessor is an imported daemon (handover.sh).
#: environment fresh
#: reads data directories fresh records service user
#: sets identifies service

# fail_and_roll_back STATUS STATE_BEFORE AGENT_ID FORMER_DIRECTORIES OTHERS LOG_POSITION VERDICT: the service isn't healthy with its
# new files. STATUS and VERDICT are the results of `start_new_files`, and LOG_POSITION is from the restart.
fail_and_roll_back() {
  local status=$1 state_before=$2 since=$6 last_state=${7%% *} reason=${7#* }
  local respawn rollback_result summary="is not healthy" is_unknown=false
  # A predecessor that has come back is the better explanation.
  respawn=$(verify_takeover) || reason=$respawn
  if may_serve "$last_state"; then summary="can't be checked" is_unknown=true; fi
  echo "$service $summary with its new files. $reason"
  print_logged "$since"
  if $is_unknown && rollback_would_lose_member "$state_before"; then
    echo "It keeps running, because clients or other members may already depend on it."
    exit 5
  fi
  roll_back "${@:2:4}"
  rollback_result=$?
  # The service was healthy before the change, but now can't be checked even with its previous files.
  if $is_unknown && [ $rollback_result = 5 ] && is_healthy "$state_before"; then
    echo "The check fails with both sets of files, so the change may not be at fault."
    exit 5
  fi
  # If the previous files work, the data is intact, and only the new version or settings can't read it.
  if { [ $rollback_result != 0 ] || ! is_healthy "$state_before"; } && log_since "$since" | shows_corruption; then report_fact corrupt
  elif [[ $status == 2 && -z $respawn ]]; then echo "Install it, or give a command for that with [[variable install]]. Then [[again]]."
  fi
  if [ $rollback_result = 0 ]; then exit 1; else exit 3; fi
}

# Whether a rollback to the state $1 would leave a member stopped, or discard the writes that it has acknowledged.
rollback_would_lose_member() {
  [ -n "$data" ] && { [ "${fresh-}" = True ] || was_stopped "$1"; }
}

was_stopped() {
  [[ $1 =~ new|stopped|paused ]]
}

# Whether the service listens, although its state $1 says nothing about its health.
may_serve() {
  [[ $1 =~ refused|unknown ]] && is_running && is_port_taken
}

# Undoes a change that has succeeded on this host, because the step has failed elsewhere.
revert() {
  local problem kind work=$service.change state_before agent_id
  trap '' HUP PIPE
  open_records
  # From here on, this looks like an interrupted change to the next run.
  problem=$(rm -rf "$work" 2>&1 && mv -T "$service.undo" "$work" 2>&1) || { explain "$service can't be rolled back:" "$problem"; exit 2; }
  for kind in tar files facts; do
    if [ -e "$work/records/$kind" ]; then write_atomically "$service.$kind" cat "$work/records/$kind"; else rm -f "$service.$kind"; fi || exit 4
  done
  { read -r _; read -r state_before; read -r agent_id; } <"$work/began"
  roll_back "$state_before" "$(identity_to_keep "$agent_id")" "$(with_deployed_variables print_directories)" "" || exit 3
  report current_state
}

# roll_back STATE_BEFORE AGENT_ID FORMER_DIRECTORIES OTHERS: returns 2 if the previous files can't be put back, 1 if the service
# isn't as healthy with them as before, and 5 if that is unknown.
roll_back() {
  local state_before=$1 agent_id=$2 former_directories=$3 others=$4 problem other result=0
  stop_now
  [ "$state_before" != paused ] || : >"$service.paused"
  if ! problem=$(restore_files "$former_directories" 2>&1); then
    # A service that was running is started with whichever files are in place.
    was_stopped "$state_before" || restart
    explain "The rollback has failed. The previous files are in $records/$service.change/former.tar" "$problem"
    return 2
  fi
  # The previous user gets the data back, because the guards of earlier versions take nothing over. For a predecessor,
  # `enable_predecessor` does that.
  has_predecessor || [ "$(with_deployed_variables print_user)" = "${user-}" ] || with_deployed_variables chown_data
  [ "$state_before" = paused ] || enable_predecessor
  # A generated SysV script is registered again to start at boot.
  register_or_warn
  for other in $others; do service=$other restart; done
  case $state_before in
    new | stopped | paused) echo "Rolled back; the service is stopped, as before." ;;
    starting | restarting)
      start_as_before
      echo "Rolled back; the service wasn't healthy before either."
      result=1
      ;;
    *) await_previous "$state_before" "$agent_id" || result=$? ;;
  esac
  forget_attempt
  return $result
}

# Also moves the data back to the directories $1. A new member instead gets back the data that was set aside.
restore_files() {
  local work=$service.change
  if [ "${fresh-}" != True ]; then place_and_move "$work/former.tar" "$directories" "$1"; return; fi
  place "$work/former.tar" && undo_start_empty
}

# await_previous STATE_BEFORE AGENT_ID
await_previous() {
  local state_before=$1 agent_id=$2 since verdict result=1 summary="is not healthy with its previous files either"
  since=$(log_position)
  # An agent that had an ID must get it back. One that had none isn't required to get one with its previous files.
  if verdict=$(identifies='' with_deployed_variables start_previous "$agent_id"); then
    echo "Rolled back; the service is healthy."
    return
  fi
  if ! is_healthy "$state_before" && [ "$(with_deployed_variables state)" = refused ]; then
    echo "Rolled back; the service runs, but rejects the health check's credentials, so its health is still unknown."
    return
  fi
  if with_deployed_variables may_serve "$(with_deployed_variables state)"; then summary="can't be checked with its previous files" result=5; fi
  echo "Rolled back, but the service $summary. ${verdict#* }"
  explain_if_any "Its first errors since the rollback:" "$(first_errors "$since")"
  return $result
}

# start_previous AGENT_ID: prints a verdict (await.sh). The deadlines leave time for a rollback, so they don't apply to it.
start_previous() {
  local reason
  if had_predecessor; then
    reason=$(start_predecessor) || { echo "stopped $reason"; return 1; }
  else
    reload_and_stop
    start_cleanly || return
  fi
  await "$1"
}

# abort_change PROBLEM STATUS STATE_BEFORE RESUMED [RETIRED]: the new files aren't in place. STATUS is 99 if the previous ones aren't
# complete either, and 98 if the service must stay stopped. STATE_BEFORE is empty if the change hasn't even recorded it. RESUMED is
# empty unless an earlier run began the change. With RETIRED, the agent was shut down together with its tasks.
abort_change() {
  local problem=$1 status=$2 state_before=$3 resumed=$4 retired=${5-} now=""
  explain "The new files of $service could not be put in place:" "$problem"
  [ "$status" != 98 ] || exit 4
  # The predecessor isn't enabled after an interrupted change, because its files and data may not be in place. A paused service
  # has to stay stopped, and with an empty $state_before, this run hasn't changed anything.
  [ -n "$resumed" ] || [ -z "$state_before" ] || [ "$state_before" = paused ] || enable_predecessor
  case $state_before in
    new | stopped | paused) now=" $service is stopped, as before." ;;
    ?*)
      # Unlike `is_running`, these checks include a predecessor. `start_as_before` starts the predecessor if it was running,
      # whereas `restart` always starts the service itself.
      is_daemon_running || if [ -n "$resumed" ]; then restart; else start_as_before; fi
      if [ "$(daemon_process)" = stopped ]; then now=" $service is not running."; else now=" $service runs as before."; fi
      ;;
  esac
  if [ "$status" = 99 ]; then
    echo "Some of its previous files could not be put back. They are in $records/$service.change/former.tar"
    echo "Fix the problem on this host, and [[again]]."
    exit 3
  fi
  if [ -n "$retired" ]; then now="The agent was drained, and has its previous files with a new ID."; else now="Nothing was changed.$now"; fi
  echo "$now Fix the problem on this host, and [[again]]."
  # After an interrupted change, the next run still needs the backup of the previous files.
  [ -n "$resumed" ] || forget_attempt
  exit 4
}

# Discards the backup after the host has been restored.
forget_attempt() {
  local work=$service.change
  rm -f "$work/former.tar" && rm -rf "$work" "new/$service.tar"
  # The predecessor of a paused service stays disabled, so the backups of its files are still needed.
  [ -e "$service.paused" ] || forget_predecessor
  # Without .files, the service was never deployed here, so this attempt's records of its cluster and its daemon are deleted too.
  [ -e "$service.files" ] || rm -f "$service.owner" "$service.program"
}

# Prints a sentence, and the output of a command below it.
explain() {
  echo "$1"
  printf '  %s\n' "${2//$'\n'/$'\n'  }"
}

explain_if_any() {
  [ -z "$2" ] || explain "$@"
}
