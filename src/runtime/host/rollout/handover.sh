# Stops and disables the predecessor of a service, and restores it in a rollback. Each function is idempotent.
#
# The predecessor is the imported daemon and its launcher, such as a unit `zk.service`, which the generated service replaces. The
# launcher is only stopped and disabled if it runs nothing else. `inspect_predecessor` (predecessor.sh) finds both, and FOUND
# is its output.
#
# $data is empty for a service without data. `9>&-` keeps a process from inheriting the file lock.
#
# Until the run that completes the handover ends, /var/lib/mesosc/SERVICE.predecessor has:
#
#   imported    the lines that describe it (predecessor.sh)
#   changed     the files that were changed to disable it; `originals` has their backups
#   owners      the owners of its data
#   process     how the daemon ran: its command line, environment and so on
#   container   its engine and ID; `policy` has its restart policy
#   launched    it ran under its launcher
#   notes       messages for the operator
#   script      a copy of the running script, for `resume_predecessor`
#: environment tries
#: reads data directories records service

# How long to watch for a new process, if the daemon's parent may start one.
respawn_seconds=10

disable_predecessor() {
  ! has_predecessor || disable_launcher "$(inspect_predecessor)"
}

# disable_launcher FOUND: first records how to undo the handover.
disable_launcher() {
  local found=$1 saved=$records/$service.predecessor obstacle
  obstacle=$(describe_obstacle "$found")
  [ -z "$obstacle" ] || { echo "$service can't be handed over: $obstacle"; return 1; }
  mkdir -p "$saved" && write_atomically "$saved/imported" imported_lines && save_predecessor "$found" && sync || return
  ! is_dedicated "$found" || { launcher_disable "$(launcher_type)" "$(imported name)" && sync; }
}

# save_predecessor FOUND
save_predecessor() {
  local found=$1 saved=$records/$service.predecessor pid
  pid=$(field "$found" pid)
  [ -e "$saved/owners" ] || write_atomically "$saved/owners" with_imported_variables print_owners || return
  if [ -n "$pid" ] || [ ! -e "$saved/notes" ]; then
    write_atomically "$saved/notes" print_notes "$found" || return
  fi
  [ -n "$pid" ] || return 0
  if is_launched "$found"; then : >"$saved/launched"; else rm -f "$saved/launched"; fi
  if [ -z "$(imported image)" ]; then save_process "$pid" "$saved/process"; return; fi
  [ -e "$saved/policy" ] || write_atomically "$saved/policy" in_container '{{.HostConfig.RestartPolicy.Name}}' || return
  write_atomically "$saved/container" find_container
}

# is_dedicated FOUND
is_dedicated() {
  [ -n "$(field "$1" dedicated)" ]
}

# is_launched FOUND: whether the daemon runs under a dedicated launcher. A container's processes belong to the engine, and are
# never among the launcher's. For a container, it is therefore enough that the launcher has a main process.
is_launched() {
  local found=$1
  is_dedicated "$found" || return
  ! is_among "$(field "$found" pid)" "$(field "$found" member)" || return 0
  [ -n "$(imported image)" ] && [ -n "$(field "$found" main_pid)" ]
}

# print_notes FOUND
print_notes() {
  local found=$1 title pid
  title=$(imported title) pid=$(field "$found" pid)
  if is_dedicated "$found"; then
    echo "Disabled $title."
  # A shared service is one like cron, which starts processes on behalf of others.
  elif [ -n "$(field "$found" unrelated)" ] || is_shared_service; then
    echo "Warning: $title also runs other programs, so it stays enabled. Remove $service from it."
  elif [ -n "$(launcher_type)" ]; then
    echo "Warning: $title wasn't found, so it wasn't disabled. Make sure that it doesn't start at boot."
  elif [ -z "$pid" ] && [ -n "$(imported image)" ]; then
    echo "Warning: $title wasn't running, so its restart policy wasn't changed. Make sure that it doesn't start at boot."
  fi
  [ -z "$pid" ] || echo "Stopped the imported daemon, $(describe_process "$pid")."
}

# save_process PID DIRECTORY
save_process() {
  local pid=$1 directory=$2 part=$2.part file
  rm -rf "$part" && mkdir "$part" || return
  for file in cmdline environ limits status; do cat "/proc/$pid/$file" >"$part/$file" || return; done
  executable_of "$pid" >"$part/executable" && readlink "/proc/$pid/cwd" >"$part/directory" || return
  readlink "/proc/$pid/fd/1" >"$part/output"
  rm -rf "$directory" && mv -T "$part" "$directory"
}

# Prints the arguments of chown that restore the owner of each data directory: an option, the owner and the path.
print_owners() {
  local path
  [ -n "${data-}" ] || return 0
  while IFS= read -r path; do stat -Lc '-- %u:%g %n/' "$path"; done <<<"$directories" 2>/dev/null
  each_data_dir print_data_dir_owner "$directories" "$directories"
}

# The daemon's user can replace a data directory with a symbolic link, so neither `stat` nor `chown -R` may follow one.
print_data_dir_owner() {
  stat -c '-R %u:%g %n' "$1" 2>/dev/null || true
}

# Takes a line of `print_owners`. The start guard has changed no owner behind a link that `enter_directory` doesn't follow.
restore_owner() (
  [ -L "$3" ] || ! enter_directory "$3" || chown "$1" "$2" .
)

# Replaces a file with the output of a command, which reads the previous contents: FILE COMMAND…
edit() {
  local file
  file=$(readlink -m "$1")
  keep_original "$file" && mkdir -p "${file%/*}" && rm -f "$file.part" || return
  # `write_atomically` then keeps the mode and the owner.
  [ ! -e "$file" ] || cp -p "$file" "$file.part" || return
  cat_existing "$file" | write_atomically "$file" "${@:2}"
}

keep_original() {
  local saved=$records/$service.predecessor
  ! grep -qsxF -e "$1" "$saved/changed" || return 0
  if exists "${1#/}"; then
    mkdir -p "$saved/originals${1%/*}" && cp -a "$1" "$saved/originals$1" || return
  fi
  sync && printf '%s\n' "$1" >>"$saved/changed" && sync
}

stop_predecessor() {
  local found pid parent started
  has_predecessor || return 0
  found=$(inspect_predecessor)
  disable_launcher "$found" || return
  pid=$(field "$found" pid)
  parent=$(parent_of "$pid") started=$(start_time_of "$pid")
  if [ -n "$pid" ] && [ -n "$(imported image)" ]; then control_container update --restart=no; fi
  ! is_dedicated "$found" || launcher_stop "$(launcher_type)" "$(imported name)" "$(field "$found" member)"
  [ -n "$pid" ] || return 0
  if [ -n "$(imported image)" ]; then control_container stop; else end_process "$pid" "$started"; fi
  ! is_same_process "$pid" "$started" || { echo "The imported daemon, $(describe_process "$pid"), doesn't stop."; return 1; }
  if [ "$parent" = 1 ] || is_launched "$found" || [ -n "$(imported image)" ]; then
    stays_down 0
  else
    stays_down $respawn_seconds
  fi
}

control_container() {
  local engine id
  read -r engine id <"$records/$service.predecessor/container" && timeout 120 "$engine" "$@" "$id" >/dev/null 2>&1 9>&-
}

# end_process PID START_TIME. Only the daemon itself gets the signals, so an agent's tasks and the rest of a session keep running.
end_process() {
  local pid=$1 started=$2 signal _
  for signal in TERM KILL; do
    ! is_same_process "$pid" "$started" || kill "-$signal" "$pid"
    for _ in {1..600}; do
      is_same_process "$pid" "$started" || return 0
      sleep 0.1
    done
  done
}

# is_same_process PID START_TIME, because a PID can be reused. A JVM closes its ports only when its last thread has exited.
is_same_process() {
  [ -n "$(process_table "/proc/$1/task/"*/stat)" ] && [ "$(start_time_of "$1")" = "$2" ]
}

stays_down() {
  local again deadline=$((SECONDS + $1))
  until again=$(twin || predecessor_pid); do
    [ $SECONDS -lt $deadline ] || return 0
    sleep 0.2
  done
  describe_respawn "$again"
  return 1
}

# Prints a process with the command line of the stopped daemon. It may not have the port yet.
twin() {
  local other
  for other in $(daemons); do
    if cmp -s <(cat "/proc/$other/cmdline" 2>/dev/null) "$records/$service.predecessor/process/cmdline"; then echo "$other" && return; fi
  done
  return 1
}

describe_respawn() {
  local parent
  parent=$(parent_of "$1")
  if [ "${parent:-1}" = 1 ]; then parent=""; else parent=", a child of $(describe_process "$parent")"; fi
  echo "The imported daemon was stopped, but something has started it again as PID $1$parent."
  echo "Disable that loop, watchdog or management agent on this host, and [[again]]."
}

# Fails, and prints the reason, if the predecessor is back. It would answer the health check in place of the generated service.
verify_takeover() {
  local again
  again=$(predecessor_pid) || return 0
  describe_respawn "$again"
  return 1
}

# Undoes the changes to files. The previous files of the service must be in place.
enable_predecessor() {
  local option owner path is_restored=yes saved=$records/$service.predecessor
  has_predecessor && [ -e "$saved/imported" ] || return 0
  while read -r option owner path; do restore_owner "$option" "$owner" "$path"; done < <(cat_existing "$saved/owners")
  while IFS= read -r path; do
    restore_original "$path" || is_restored=""
  done < <(cat_existing "$saved/changed")
  if [ -e "$saved/container" ] && ! control_container update "--restart=$(<"$saved/policy")"; then
    echo "Warning: the container's restart policy ($(<"$saved/policy")) couldn't be restored, so it may not start at boot."
  fi
  ! has_systemd || systemctl daemon-reload
  sync
  if [ -n "$is_restored" ]; then
    rm -rf "$saved/changed" "$saved/originals"
  else
    echo "Warning: $(imported title) couldn't be enabled again, so it may not start at boot. Its files are in $saved/originals"
  fi
}

restore_original() {
  local saved=$records/$service.predecessor
  if exists "${saved#/}/originals$1"; then
    cp -aT --remove-destination "$saved/originals$1" "$1"
    return
  fi
  rm -f "$1" || return
  [[ $1 != *.service.d/* ]] || rmdir "${1%/*}" 2>/dev/null
  return 0
}

# Whether the imported daemon was running when the handover began. `has_predecessor` is also true if it was down.
had_predecessor() {
  has_predecessor && { [ -e "$records/$service.predecessor/process" ] || [ -e "$records/$service.predecessor/container" ]; }
}

# Starts the daemon as it ran before, and waits until it has its port. After a failure, it prints the reason.
start_predecessor() {
  local saved=$records/$service.predecessor child="" deadline=$((SECONDS + ${tries:-300}))
  if twin >/dev/null || predecessor_pid >/dev/null; then :
  # A transient unit no longer exists after its stop.
  elif [ -e "$saved/launched" ] && launcher_start "$(launcher_type)" "$(imported name)"; then :
  elif [ -e "$saved/container" ]; then control_container start
  else start_process "$saved/process" & child=$!
  fi
  until predecessor_pid >/dev/null; do
    [ -z "$child" ] || kill -0 "$child" 2>/dev/null || { echo "It exited. Its output may be in /var/log/$service.log."; return 1; }
    [ $SECONDS -lt $deadline ] || { echo "After ${tries:-300} s, it didn't have its port."; return 1; }
    sleep 0.2
  done
}

# Some daemons log their passwords.
create_private_log() (
  umask 027
  true >>"/var/log/$service.log" && chmod o= "/var/log/$service.log"
)

# Replaces the current shell with the daemon that `save_process` has saved in $1, outside the SSH session. Its environment may have
# secrets, so no command line has it.
start_process() {
  local from=$1 user_id group_id groups mask
  local -a scope=() as_user
  create_private_log
  exec >>"/var/log/$service.log" 2>&1 </dev/null 3<"$from/environ" 4<"$from/cmdline" 9>&-
  read -r user_id group_id mask groups <<<"$(awk '
    $1 == "Uid:" { user = $3 }
    $1 == "Gid:" { group = $3 }
    $1 == "Umask:" { mask = $2 }
    $1 == "Groups:" { for (i = 2; i <= NF; i++) groups = groups "," $i }
    END { print user, group, (mask == "" ? "022" : mask), (groups == "" ? group : substr(groups, 2)) }' "$from/status")"
  restore_limits "$from/limits"
  umask "$mask"
  cd "$(<"$from/directory")" || cd / || exit
  ! has_systemd || scope=(systemd-run --quiet --scope "--description=$service as it was imported")
  as_user=(setpriv "--reuid=$user_id" "--regid=$group_id" "--groups=$groups")
  command -v setpriv >/dev/null || as_user=(chroot "--userspec=$user_id:$group_id" "--groups=$groups" /)
  # The script is on standard input, because some versions of systemd-run expand variables in arguments.
  exec setsid "${scope[@]}" "${as_user[@]}" env -i "$BASH" --norc -s "$PWD" "$(<"$from/executable")" "$(<"$from/output")" <<'END'
{
  cd "$1" 2>/dev/null
  # The log is opened as the daemon's user, who controls that path.
  if [ -f "$3" ] && [ -w "$3" ]; then exec >>"$3" 2>&1; fi
  variables=() words=()
  while IFS= read -r -d '' word; do words+=("$word"); done <&4
  while IFS= read -r -d '' word; do variables+=("$word"); done <&3
  set -- "${words[0]}" "$2" "${words[@]:1}"
  unset OLDPWD
  export -n PWD
  export "${variables[@]}" 2>/dev/null
  exec -a "$@" </dev/null 3<&- 4<&-
}
END
}

# Each entry has the name in /proc/PID/limits, the option of ulimit, and its unit.
restore_limits() {
  local entry label option unit soft hard
  for entry in "open files:n:1" processes:u:1 "locked memory:l:1024" "address space:v:1024" "data size:d:1024" "stack size:s:1024" \
    "file size:f:1024" "core file size:c:1024" "cpu time:t:1"; do
    IFS=: read -r label option unit <<<"$entry"
    read -r soft hard _ <<<"$(sed -n "s/^Max $label//p" "$1")"
    [ "$soft" = unlimited ] || soft=$((soft / unit))
    [ "$hard" = unlimited ] || hard=$((hard / unit))
    ulimit "-$option" "$hard"
    ulimit -S "-$option" "$soft"
  done
}

# Prints what was done, and what is left for the operator.
describe_handover() {
  local file
  [ -e "$records/$service.predecessor/imported" ] || return 0
  cat_existing "$records/$service.predecessor/notes"
  imported boot_file | while IFS= read -r file; do
    if grep -sv '^[[:space:]]*#' "$file" | grep -qF -f <(imported mention); then
      echo "Warning: $file still starts $service. Remove that entry."
    fi
  done
}

# Keeps the backups of files that couldn't be restored.
forget_predecessor() {
  remove_boot_hook
  [ -e "$records/$service.predecessor/changed" ] || rm -rf "$records/$service.predecessor"
}

# Between disabling the predecessor and placing the new files, neither would start at boot. The hook runs `resume_predecessor` then.
add_boot_hook() {
  local script=$records/$service.predecessor/script hook=mesosc-handover-$service units=/etc/systemd/system
  has_predecessor || return 0
  # Copies the running script, up to the line after which its archive follows.
  mkdir -p "${script%/*}" && write_atomically "$script" sed '/^# The archive$/q' "$0" || return
  if has_systemd; then
    write_atomically "$units/$hook.service" printf '%s\n' "# Generated by mesosc: it exists only during the handover of $service." \
      "[Unit]" "ConditionPathExists=$script" "Wants=network-online.target" "After=network-online.target remote-fs.target $service.service" \
      "[Service]" "ExecStart=$BASH $script resume_predecessor" KillMode=process &&
      mkdir -p "$units/multi-user.target.wants" && ln -sf "$units/$hook.service" "$units/multi-user.target.wants/"
  elif [ -d /etc/cron.d ]; then
    # cron can start before the services do.
    create_private_log
    write_atomically "/etc/cron.d/$hook" echo "@reboot root sleep 30; $BASH $script resume_predecessor >>/var/log/$service.log 2>&1"
  fi
}

remove_boot_hook() {
  rm -f /etc/{cron.d/"mesosc-handover-$service",systemd/system/{,multi-user.target.wants/}"mesosc-handover-$service.service"}
}

# Starts the predecessor with its files, if a power cut has left it disabled, and its data in place. The next run resumes the change.
resume_predecessor() {
  local now saved=$records/$service.predecessor work=$service.change
  open_records
  # former.tar has the previous files of an unfinished change.
  has_predecessor && [ -e "$work/former.tar" ] && [ ! -e "$service.paused" ] && [ "$(process)" = stopped ] || return 0
  [ -e "$saved/changed" ] || [ -e "$saved/container" ] || return 0
  now=$(with_deployed_variables print_directories)
  if [ -n "${data-}" ]; then
    # The change must have neither moved the data nor set it aside. Otherwise, the predecessor would start without it.
    [ "$(data_directories)" = "$now" ] && [ ! -e "$work/emptied" ] && [ "$(with_deployed_variables data_state "$now")" = present ] || return 0
  fi
  place "$work/former.tar" && enable_predecessor || return
  ! had_predecessor || start_predecessor
}
