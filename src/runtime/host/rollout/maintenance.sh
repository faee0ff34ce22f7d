# The commands of `mesosc restart`, `stop` and `start`, and for a leaving voter. They use the stored variables of a service, and
# get no archive.
#
# /var/lib/mesosc has:
#
#   SERVICE.stopped   `TIME USER REASON` while the service is out of service, and the line `diverged PART` if its data may be wrong
#   maintenance       `KEY ID TIME PHASE BOOT` for each recent restart; see mesosc_rollout/maintenance/restart.py
#   maintenance.log   the output of the operator's last command
#   maintenance.pid   its process, while it runs
#
# The commands run in that directory ($records). They exit with 2 for a refusal, 3 for an unhealthy service, and 4 for another
# failure. `retire` shuts down an agent and its tasks if the executor has requested that.
#: environment absence new_record progress server_line stopped_by
#: reads records service
#: sets service

note_progress() {
  open_under_lock
  record_progress "$1"
}

record_progress() {
  local problem
  problem=$(store_durably maintenance updated_progress "$1" 2>&1) && return
  explain "The progress can't be recorded in $records:" "$problem"
  exit 4
}

# With progress='9f2c.zookeeper 1000 1060' (KEY ID TIME) and the phase `running`, this prints the last 49 lines of other keys, and
# then `9f2c.zookeeper 1000 1060 running BOOT_ID`. The `""` makes awk compare strings, even if a key looks like a number.
updated_progress() {
  local now
  now=$(host_clock) && cat_existing maintenance | awk -v key="${progress%% *}" '$1 "" != key' | tail -n 49 && echo "$progress $1 ${now% *}"
}

list_progress() {
  [ ! -e maintenance ] || sed 's/^/progress /' maintenance
}

# Runs standard input without a terminal. If the controller is killed, the command finishes, and the host stays busy until then.
run_command() {
  local line child status
  line=$(cat)
  open_under_lock
  record_progress running
  # The command must not inherit the rollout's variables, the file lock (descriptor 9), or TMPDIR, which is in memory.
  (trap - PIPE && cd / && exec env -u TMPDIR -u deployment -u holder -u imported -u permit -u progress -u unchecked setsid bash -c "$line") \
    </dev/null >maintenance.log 2>&1 9>&- &
  child=$!
  echo "$child $(start_time_of "$child")" 2>/dev/null >maintenance.pid
  # `holds_lock` also renews the rollout's lock.
  while kill -0 "$child" 2>/dev/null; do holds_lock; sleep 0.5; done
  rm -f maintenance.pid
  wait "$child"
  status=$?
  if [ $status = 0 ]; then record_progress ran; return; fi
  echo "The command has failed with exit status $status."
  explain_if_any "The end of $records/maintenance.log:" "$(tail -n 20 maintenance.log | cut -c 1-300)"
  exit 4
}

# For a host on which `is_busy` holds.
describe_busy() {
  local pid started
  if read -r pid started 2>/dev/null <"$records/maintenance.pid" && [ "$(start_time_of "$pid")" = "$started" ]; then
    echo "the command of \`mesosc restart --run\` is still running, as $(describe_process "$pid"). Wait for it, or end it there with \`kill -- -$pid\`."
  else
    echo "an earlier run is still changing a service. Wait until it has finished."
  fi
}

retire_agent() {
  local service=$1
  open_under_lock
  retire || exit 4
}

# The services stop first. Otherwise, the next run could count them as healthy while the host is about to go down.
reboot_host() {
  local service problem
  open_under_lock
  problem=$(shutdown_inhibitors) && { explain "The host was not rebooted, because these processes inhibit a shutdown:" "$problem"; exit 2; }
  record_progress rebooting
  for service; do stop_and_wait; done
  problem=$(if has_systemd; then systemctl --no-block reboot; else shutdown -r now; fi 2>&1 9>&- </dev/null) && return
  # The shutdown can end the program that has requested it.
  [ $? -le 128 ] || return 0
  for service; do start_now >/dev/null 2>&1; done
  explain "The host has refused to reboot:" "$problem"
  exit 4
}

# Prints the programs that block a shutdown, and fails if there are none. Before version 257, systemd lets root ignore them.
shutdown_inhibitors() {
  [[ $(systemctl --version 2>/dev/null) =~ ^systemd\ ([0-9]+) ]] && ((BASH_REMATCH[1] >= 257)) &&
    systemd-inhibit --list --no-legend --no-pager 2>/dev/null | grep -E '[ :]shutdown[ :].* block *$'
}

restart_service() {
  local service=$1 guard=/etc/mesosc/$1.firewall-guard.sh problem
  open_under_lock
  if [ -e "$guard" ] && ! problem=$(/bin/sh "$guard" 2>&1 9>&-); then
    explain "$service was not restarted, because it couldn't start again:" "$problem"
    exit 4
  fi
  restart_as_deployed
}

# The cluster file has no files for a leaving server, so $server_line is added to the deployed ones. Its record becomes $new_record
# only after the restart: later steps rely on the running process having that line.
add_voter() {
  local service=$1 problem
  open_under_lock
  problem=$(add_server_line 2>&1) || { explain "$service was not restarted, because its server list can't be changed:" "$problem"; exit 4; }
  restart_as_deployed || exit
  store_durably "$service.facts" facts_with_record || exit 4
}

add_server_line() {
  local path files=()
  while IFS= read -r path; do
    if [ ! -L "/$path" ] && grep -qs '^server\.[0-9]*=' "/$path"; then files+=("/$path"); fi
  done <"$service.files"
  [ ${#files[@]} = 1 ] || { echo "${#files[@]} of its files list servers."; return 1; }
  # The copy gives the new file its owner and mode.
  cp -p "${files[0]}" "${files[0]}.part" && store_durably "${files[0]}" with_server_line "${files[0]}" && return
  rm -f "${files[0]}.part"
  return 1
}

with_server_line() {
  grep -av "^${server_line%%=*}=" "$1" && printf '%s\n' "$server_line"
}

facts_with_record() {
  sed '/^record=/,$d' "$service.facts" && printf 'record=%q\n' "$new_record" && sed '1,/^record=/d' "$service.facts"
}

# An agent must come back with the ID that it has now. `reload_and_stop` doesn't verify the stop, so `stop_and_wait` follows.
# A leader that is leaving stays down for $absence seconds, so that it can't win the election again.
restart_as_deployed() {
  local known
  known=$(with_deployed_variables identity)
  reload_and_stop
  stop_and_wait && await_free_port || exit 4
  sleep "${absence:-0}"
  with_deployed_variables start_and_await "$known"
}

start_service() {
  local service=$1
  open_under_lock
  allow_start || exit 4
  with_deployed_variables start_and_await ""
}

# $1 is the ID that an agent has to keep.
start_and_await() {
  local since refusal verdict down_since=$SECONDS
  since=$(log_position)
  # The init system ignores a start while it waits to restart the service, or takes a SysV script's dead daemon for active.
  case $(process) in
    restarting) stop_now ;;
    stopped) ! systemctl is-active --quiet "$service" 2>/dev/null || stop_now ;;
  esac
  # During a boot, the init system may start it at the same time.
  is_running || refusal=$(start_or_explain) || is_running || fail_start "It could not be started.${refusal:+ $refusal}" "$since"
  verdict=$(await "$1" "$down_since") || fail_start "${verdict#* }" "$since"
  report_process "$verdict"
  report_identity
  report_host
}

# fail_start REASON LOG_POSITION
fail_start() {
  echo "$service is not healthy. $1"
  print_logged "$2"
  exit 3
}

stop_service() {
  local problem service=$1
  open_under_lock
  if ! problem=$(prevent_start "$stopped_by" 2>&1); then
    explain "$service was not stopped, because it would start again at the next boot:" "$problem"
    exit 4
  fi
  retire && stop_and_wait || exit 4
  report_process stopped
  report_host
}

is_out_of_service() {
  [ -e "$records/$service.stopped" ]
}

# Blocks the service with the marker SERVICE.stopped, whose content is $1. SysV scripts read it themselves, and so do start
# guards. But a framework may have no guard, and systemd would retry a guard forever, so units and upstart jobs get a file too. No
# generated file changes, so this isn't drift.
prevent_start() {
  if has_systemd; then
    mkdir -p "/etc/systemd/system/$service.service.d" &&
      write_atomically "/etc/systemd/system/$service.service.d/mesosc-stopped.conf" printf '%s\n' "[Unit]" "ConditionPathExists=!$records/$service.stopped" &&
      systemctl daemon-reload
  elif has_job; then
    # Upstart 0.6 has no override files. A job waits for the tasks that its `starting` event starts.
    write_atomically "/etc/init/mesosc-stopped-$service.conf" printf '%s\n' "start on starting $service" task \
      "exec /bin/sh -c '[ ! -e $records/$service.stopped ] || initctl stop --no-wait $service'" && initctl reload-configuration
  fi && { is_out_of_service || write_atomically "$records/$service.stopped" printf '%s\n' "$1"; } && sync
}

allow_start() {
  is_out_of_service || return 0
  rm -f "$records/$service.stopped" "/etc/systemd/system/$service.service.d/mesosc-stopped.conf" "/etc/init/mesosc-stopped-$service.conf" || return
  rmdir "/etc/systemd/system/$service.service.d" 2>/dev/null
  sync && { ! has_systemd || systemctl daemon-reload; }
}
