# Controls what launches an imported daemon: a service of the init system, a supervisor, or a container engine.
#
# TYPE is the result of `launcher_type`, and NAME the service or program. To disable a launcher, only files are changed, so that
# `keep_original` (handover.sh) can undo that for every type. `edit FILE FILTER` rewrites a file through a command, and keeps the
# original. `9>&-` keeps a process from inheriting the file lock.
#: reads records service
#: sets service

# Prints nothing for a process or a container without a launcher.
launcher_type() {
  case $(imported kind) in
    service) init_system_of "$(imported name)" ;;
    runit) echo runit ;;
    supervisor) echo supervisor ;;
  esac
}

# Prints nothing for the generated service or an alias of it, which must not be disabled.
init_system_of() {
  if [ "$1" = "$service" ]; then return
  elif has_systemd; then [ "$(unit_property "$1" Id)" = "$service.service" ] || echo systemd
  elif service=$1 has_job; then echo upstart
  else echo sysv
  fi
}

# launcher_exists TYPE NAME. Upstart needs no case, because `init_system_of` only prints it for a job that exists.
launcher_exists() {
  local type=$1 name=$2
  case $type in
    systemd) [ "$(unit_property "$name" LoadState)" != not-found ] ;;
    sysv) [ -e "/etc/init.d/$name" ] ;;
    runit) [ -d "$(runit_directory)" ] ;;
    supervisor) [ -n "$(supervisor_status "$name")" ] ;;
  esac
}

# Services that start processes on behalf of others, even if the daemon is their only process now.
is_shared_name() {
  case $1 in
    ssh | sshd | ssh@* | sshd@* | cron | crond | atd | rc-local | rc.local | cloud-* | user@* | getty*) ;;
    supervisor | supervisord | runit | runsvdir* | docker | containerd | podman) ;;
    *) return 1 ;;
  esac
}

# A service that starts a Compose project may start other containers too.
is_shared_service() {
  [ "$(imported kind)" = service ] || return
  is_shared_name "$(imported name)" || { [ -n "$(imported image)" ] && in_container '{{.Config.Labels}}' | grep -qF compose.project; }
}

# launcher_main_pid TYPE NAME
launcher_main_pid() {
  local type=$1 name=$2
  case $type in
    systemd) unit_property "$name" MainPID ;;
    upstart | sysv) service=$name process | sed -n 's/^running //p' ;;
    runit) cat "$(runit_directory)/supervise/pid" 2>/dev/null || svstat "$(runit_directory)" | sed -n 's/.*(pid \([0-9]*\)).*/\1/p' ;;
    supervisor) supervisor_status "$name" | sed -n 's/.* pid \([0-9]*\),.*/\1/p' ;;
  esac | grep -x '[1-9][0-9]*'
}

# launcher_pids TYPE NAME MAIN_PID DAEMON_PID: prints all processes of the launcher. Either PID may be empty.
launcher_pids() {
  local type=$1 name=$2 main_pid=$3 daemon_pid=$4 session
  if [ "$type" = systemd ]; then
    # Below user@UID.service, a user can have a unit of the same name.
    grep -sHF -e "/$name.service" /proc/[0-9]*/cgroup | grep -v /user@ | cut -d / -f 3 | sort -u
  # If an init script is running, but names no PID, its other processes can only be recognized by the daemon's session.
  elif [ "$type" = sysv ] && [ -z "$main_pid" ] && [ -n "$daemon_pid" ] && [[ $(service=$name process) == running* ]]; then
    session=$(session_of "$daemon_pid")
    process_table /proc/[0-9]*/stat | awk -v session="$session" '$5 == session { print $1 }'
  else
    family_of "$main_pid"
  fi
}

# launcher_disable TYPE NAME
launcher_disable() {
  local type=$1 name=$2
  case $type in
    systemd) disable_unit "$name" && disable_boot_links "$name" ;;
    sysv) disable_boot_links "$name" ;;
    upstart) edit "/etc/init/$name.override" without_autostart_in_job ;;
    runit) disable_runit ;;
    supervisor) edit "$(imported definition)" without_autostart_in_program "$name" ;;
  esac
}

# launcher_stop TYPE NAME PIDS
launcher_stop() {
  local type=$1 name=$2 pids=$3
  case $type in
    # Units that require it, such as Kafka's, keep running.
    systemd) systemctl stop --ignore-dependencies "$name.service" ;;
    # Without processes, the launcher isn't running. If the daemon runs anyway, the caller ends it.
    upstart | sysv) [ -z "$pids" ] || service=$name stop_now ;;
    runit) control_runit d ;;
    supervisor) supervisor_control stop "$(supervisor_status "$name" | cut -d ' ' -f 1)" ;;
  esac >/dev/null 2>&1
}

# launcher_start TYPE NAME
launcher_start() {
  local type=$1 name=$2
  case $type in
    systemd | upstart | sysv) service=$name start_now ;;
    runit) control_runit u ;;
    supervisor) supervisor_control start "$(supervisor_status "$name" | cut -d ' ' -f 1)" ;;
  esac >/dev/null 2>&1
}

unit_property() {
  timeout 20 systemctl show -p "$2" "$1.service" 2>/dev/null | sed 's/^[^=]*=//'
}

# Prints the unit that would end together with the process. That isn't the case for cron or sshd.
unit_that_depends_on() {
  local unit main
  unit=$(unit_of "$1") && ! is_shared_name "$unit" || return
  main=$(unit_property "$unit" MainPID)
  [ "${main:-0}" != 0 ] || return
  if [ "$main" != "$1" ]; then
    is_wrapper "$main" && descends_from "$1" "$main" || return
  fi
  echo "$unit"
}

# Prints the units that stop together with the unit $1, because they have BindsTo= for it. Fails if there are none.
bound_units() {
  unit_property "$1" BoundBy | grep .
}

# A unit that is only disabled still starts if another one requires it, and a masked one would make that other unit fail.
disable_unit() {
  local name=$1 drop_in=/etc/systemd/system/$1.service.d/zz-mesosc-handover.conf
  edit "$drop_in" print_drop_in "$drop_in" && systemctl daemon-reload || return
  if [ -n "$(imported has_tasks)" ] && [ "$(unit_property "$name" KillMode)" != process ]; then
    echo "Stopping $name would kill the tasks."
    return 1
  fi
}

# The unit's own stop commands don't run, because they may match other processes or delete data.
print_drop_in() {
  echo "# Generated by mesosc: $service.service has replaced this unit, and the two must not run together."
  printf '%s\n' "[Unit]" "ConditionPathExists=!${1//%/%%}" "[Service]" Restart=no ExecStop= ExecStopPost=
  # An agent kills its tasks on SIGUSR1, and needs its runtime directory to recover them.
  [ -z "$(imported has_tasks)" ] || printf '%s\n' KillMode=process KillSignal=SIGTERM RuntimeDirectoryPreserve=yes
}

# `systemctl disable` would also remove a linked unit file, which the rollback needs.
disable_boot_links() {
  local name=$1 link kill_link
  for link in /etc/systemd/system/*.{wants,requires}/"$name.service"; do
    [ -L "$link" ] || continue
    keep_original "$link" && rm "$link" || return
  done
  for link in /etc/rc[2-5].d/S[0-9][0-9]"$name"; do
    [ -L "$link" ] || continue
    kill_link=${link%/*}/K01$name
    keep_original "$link" && keep_original "$kill_link" && mv -f "$link" "$kill_link" || return
  done
}

# An existing file isn't touched, because it may be a link to any other file.
disable_runit() {
  local file
  file=$(runit_directory)/down
  exists "${file#/}" || edit "$file" true
}

without_autostart_in_job() {
  grep -vx manual
  echo manual
}

without_autostart_in_program() {
  awk -v section="[program:$1]" '
    /^[ \t]*\[/ { is_own = index($0, section) > 0 }
    !(is_own && /^autostart[ \t]*[=:]/) { print }
    is_own && index($0, section) { print "autostart=false" }'
}

runit_directory() {
  dirname "$(imported definition)"
}

# daemontools has the same interface. Without a supervisor, nothing reads from the pipe.
control_runit() {
  [ -p "$(runit_directory)/supervise/control" ] && printf %s "$1" | timeout 5 tee "$(runit_directory)/supervise/control"
}

# The line of the program $1 in the status of supervisord. A program in a group is listed as GROUP:NAME.
supervisor_status() {
  supervisor_control status 2>/dev/null | awk -v name="$1" '{ split($1, parts, ":") } $1 == name || parts[2] == name { print; exit }'
}

# Uses the installation and the configuration of the running supervisord. Any user can start a process with that name, so
# supervisorctl runs as the user of that process.
supervisor_control() (
  local file words configuration owner=0:0 directory=/
  file=$(grep -lszE '/supervisord$' /proc/[0-9]*/cmdline | head -n 1)
  words=$(words_in "${file:-/dev/null}")
  configuration=$(sed -nE '/^(-c|--configuration)$/ { n; p; }; s/^(-c|--configuration=)(.+)/\2/p' <<<"$words" | head -n 1)
  PATH=$PATH:$(sed -n 's|/supervisord$||p' <<<"$words" | head -n 1)
  if [ -n "$file" ]; then
    owner=$(awk '$1 == "Uid:" { user = $2 } $1 == "Gid:" { print user ":" $2 }' "${file%/*}/status") || exit
    directory=$(readlink "${file%/*}/cwd") || exit
  fi
  # The second bash expands it.
  # shellcheck disable=SC2016
  timeout 120 chroot "--userspec=$owner" "--groups=${owner#*:}" / "$BASH" -c 'cd "$0"; exec supervisorctl "$@"' "$directory" \
    ${configuration:+-c "$configuration"} "$@" 9>&- </dev/null
)

# Prints the engine and the ID of the running container that has the imported image, port and data.
find_container() {
  local engine id
  # During the change, the service itself may run the same image. The container that the handover has saved is used then.
  if [ -e "$records/$service.change" ] && [ "$(process)" != stopped ]; then
    cat_existing "$records/$service.predecessor/container"
    return
  fi
  for engine in docker podman; do
    for id in $(timeout 20 "$engine" ps --quiet --no-trunc 2>/dev/null); do
      if is_imported_container "$engine" "$id"; then echo "$engine $id" && return; fi
    done
  done
}

# is_imported_container ENGINE ID: it must have the image, and mount the directory of each setting, such as `dataDir=/srv/zk`.
is_imported_container() {
  local member setting sources
  [ "$("$1" inspect --format '{{.Config.Image}}' "$2")" = "$(imported image)" ] || return
  sources=$("$1" inspect --format '{{range .Mounts}}{{println .Source}}{{end}}' "$2")
  while IFS= read -r setting; do
    is_inside "${setting#*=}" "$sources" || return
  done < <(imported setting)
  # It must also publish the port, or else have a process that listens on it.
  ! "$1" port "$2" | grep -q ":$(imported port)\$" || return 0
  for member in $(family_of "$("$1" inspect --format '{{.State.Pid}}' "$2")"); do ! holds_port "$member" || return 0; done
  return 1
}

# Whether the path $1 is in one of the directories in $2, which has one on each line.
is_inside() {
  local directory
  while IFS= read -r directory; do
    if [[ -n $directory && $1/ == "${directory%/}"/* ]]; then return 0; fi
  done <<<"$2"
  return 1
}

# Evaluates a Go template for that container.
in_container() {
  local engine id
  read -r engine id <<<"$(find_container)"
  [ -n "$id" ] && "$engine" inspect --format "$1" "$id" 2>/dev/null
}

# describe_container_obstacle ADVICE IS_DEDICATED. With --rm, the engine also deletes the anonymous volumes, which have random names.
describe_container_obstacle() {
  local advice=$1 is_dedicated=$2 setting
  if [ -n "$(imported has_tasks)" ]; then
    echo "stopping its container could kill the agent's tasks. $advice"
  elif [ "$(in_container '{{.HostConfig.AutoRemove}}')" != true ]; then
    return 0
  elif setting=$(imported setting | grep -E -m 1 '/[0-9a-f]{64}/_data(/|$)'); then
    echo "stopping its container (--rm) would delete ${setting#*=}. Move that data out of the anonymous volume, and import the host again."
  # A dedicated launcher would create the container again in a rollback.
  elif [ -z "$is_dedicated" ]; then
    echo "its container is removed when it stops (--rm), so it couldn't be rolled back. $advice"
  fi
}
