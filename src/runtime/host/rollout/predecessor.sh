# Finds the predecessor of a service: whatever runs the imported daemon until the first rollout. Nothing here changes the host.
#
# $imported has lines of the form `SERVICE NAME VALUE` (src/operations/deploy/imported-facts.ts). A name can be repeated:
#
#   user, port, directory   the variables that a rollout would have stored
#   kind, name, title       the predecessor; see launchers.sh. The remaining names only apply if there is one
#   definition              the file of a supervised program
#   image                   the daemon runs in a container
#   entry_point             a word of the daemon's command line, without its directory
#   configuration           the file at the end of that command line
#   setting                 `dataDir=/srv/zk`: an option that names its data
#   has_tasks               other processes that the daemon has started must keep running
#   boot_file, mention      a file that the operator has to edit, and a word with which it would start the daemon
#
# With the line `zookeeper name zk`, `imported name` prints `zk`.
#: environment imported
#: reads directories port records service user
#: sets directories port service user

# Whether the service runs as it was imported. An interrupted handover has stored the lines, so it needs no state file.
is_imported() {
  [[ $'\n'${imported-} == *$'\n'"$service "* ]] || [ -e "$records/$service.predecessor/imported" ] || return
  # A rollout leaves .facts and .files, and a removal leaves .ended.
  [ ! -e "$records/$service.facts" ] && [ ! -e "$records/$service.files" ] && [ ! -e "$records/$service.ended" ]
}

imported_lines() {
  if [[ $'\n'${imported-} == *$'\n'"$service "* ]]; then echo "$imported"; else cat_existing "$records/$service.predecessor/imported"; fi
}

imported() {
  field "$(imported_lines)" "$service $1"
}

# field LINES NAME: prints the value of each line `NAME VALUE`.
field() {
  local line
  while IFS= read -r line; do
    [[ $line != "$2 "* ]] || printf '%s\n' "${line#"$2 "}"
  done <<<"$1"
}

# Runs a command with the user, port and directories of the imported daemon, where the import has recorded them.
with_imported_variables() {
  local old_user old_port old_directories
  old_user=$(imported user) old_port=$(imported port) old_directories=$(imported directory)
  (user=${old_user:-${user-}} port=${old_port:-${port-}} directories=${old_directories:-${directories-}} "$@")
}

has_predecessor() {
  is_imported && [ -n "$(imported kind)" ]
}

# Whether a service of the init system is the predecessor of any service on this host.
is_predecessor_name() {
  [[ ${imported-}$'\n' == *" name $1"$'\n'* ]]
}

# Prints the PID of each process that is verified to be the imported daemon. Fails if there is none.
predecessor_pid() {
  local pid found=1
  has_predecessor || return
  if [ -n "$(imported image)" ]; then in_container '{{.State.Pid}}' | grep -x '[1-9][0-9]*'; return; fi
  for pid in $(daemons); do
    if holds_port "$pid" && [ -z "$(mismatch "$pid")" ]; then echo "$pid" && found=0; fi
  done
  return $found
}

# The same as `process` and `is_running`, but until its handover, the imported daemon counts as the service.
daemon_process() {
  local pid
  if is_imported && pid=$(predecessor_pid); then echo "running ${pid%%$'\n'*}"; else process; fi
}

is_daemon_running() {
  [[ $(daemon_process) == running* ]]
}

# The processes outside the service and outside containers that run the daemon itself, and not a product that embeds it.
daemons() {
  local file pid
  grep -lszE -f <(entry_point_patterns) /proc/[0-9]*/cmdline | while read -r file; do
    pid=${file//[!0-9]/}
    if [ "/proc/$pid/root" -ef / ] && ! is_own "$pid"; then echo "$pid"; fi
  done
}

# In a build directory, libtool adds `lt-` to the name of an executable.
entry_point_patterns() {
  imported entry_point | sed 's/[^[:alnum:]_@-]/./g; s#.*#(^|/)(lt-)?&$#'
}

# Whether the process $1 belongs to the generated service. If that service isn't stopped, but reports no PID, any process may.
is_own() {
  local own
  if has_systemd; then [ "$(unit_of "$1")" = "$service" ]; return; fi
  own=$(process)
  case $own in
    "running "?*) descends_from "$1" "${own#* }" ;;
    *) [ "$own" != stopped ] ;;
  esac
}

# After an interrupted change, the predecessor may have started with the new files, so the new port and data count too.
holds_port() {
  { port_owners "$(imported port)" "$1" || port_owners "${port-}" "$1"; } >/dev/null
}

# Prints how the configuration of a process differs from the imported one.
mismatch() (
  local setting configuration last
  cd "/proc/$1/cwd" 2>/dev/null || cd / || exit
  configuration=$(imported configuration) last=$(words_in "/proc/$1/cmdline" | tail -n 1)
  if [ -n "$configuration" ] && [ "$last" != "$configuration" ] && [ ! "$last" -ef "$configuration" ]; then
    echo "it wasn't started with $configuration"
    exit
  fi
  imported setting | while IFS= read -r setting; do
    values_of "$1" "${setting%%=*}" "$last" | names_data "${setting#*=}" || { echo "its ${setting%%=*} is not ${setting#*=}"; break; }
  done
)

# Prints the possible values of an option: PID NAME FILE.
values_of() {
  words_in "/proc/$1/cmdline" | sed "s/^--$2=//"
  words_in "/proc/$1/environ" | sed -n "s/^[A-Z]*_$2=//Ip"
  [ ! -f "$3" ] || sed -n "s/[[:space:]]*\$//; s/^[[:space:]]*$2[[:space:]=:][[:space:]=:]*//p" "$3" | tail -n 1
}

# Whether a line of standard input names the directory $1. Once a change has tried to place its files, the predecessor may have
# started with them, so the new directories count too.
names_data() {
  local value
  while IFS= read -r value; do
    if [ "$value" = "$1" ] || [ "$value" -ef "$1" ]; then return 0; fi
    if [ -e "$records/$service.change/tried" ] && is_among "$value" "${directories-}"; then return 0; fi
  done
  return 1
}

# Prints the predecessor's processes, for `field`. Other functions take this output as FOUND.
#
#   pid 412         the daemon, unless it is down. Several processes may match the import
#   main_pid 400    the main process of its launcher, such as a unit
#   member 400      each process of the launcher
#   unrelated 431   the first of those that has nothing to do with the daemon
#   dedicated yes   the launcher runs nothing but the daemon, so it may be stopped and disabled
inspect_predecessor() {
  local pids type name main_pid members unrelated each
  pids=$(predecessor_pid) type=$(launcher_type) name=$(imported name)
  for each in $pids; do echo "pid $each"; done
  [ -n "$type" ] && launcher_exists "$type" "$name" || return 0
  main_pid=$(launcher_main_pid "$type" "$name")
  members=$(launcher_pids "$type" "$name" "$main_pid" "$pids")
  unrelated=$(find_unrelated_pid "$pids" "$members")
  echo "main_pid $main_pid"
  for each in $members; do echo "member $each"; done
  echo "unrelated $unrelated"
  [ -n "$unrelated" ] || is_shared_service || echo "dedicated yes"
}

# find_unrelated_pid DAEMON_PIDS MEMBERS: prints the first member that is neither the daemon, one of its tasks, nor a shell or
# logger around it.
find_unrelated_pid() {
  local daemon_pids=$1 members=$2 member own tasks=""
  if [ -n "$(imported has_tasks)" ]; then
    tasks=$(grep -lszE '^MESOS_(SANDBOX|EXECUTOR_ID|CONTAINERIZER_\w+)=' /proc/[0-9]*/environ | tr -cd '0-9\n')
  fi
  own=$(family_of "$daemon_pids"$'\n'"$tasks")
  for member in $members; do
    if ! is_among "$member" "$own" && ! is_wrapper "$member"; then echo "$member" && return; fi
  done
}

# A process that has just exited counts too.
is_wrapper() {
  local file
  file=$(executable_of "$1") || return 0
  case ${file##*/} in
    sh | bash | dash | ksh* | zsh | busybox | su | sudo | runuser | timeout | sleep | tini | dumb-init | daemon | systemd) ;;
    logger | tee | cat | tail | svlogd | multilog | rotatelogs | cronolog | mesos-logrotate-logger) ;;
    # Compose may run other containers too.
    docker | podman | conmon) ! words_in "/proc/$1/cmdline" | grep -qx compose ;;
    *) return 1 ;;
  esac
}

# describe_obstacle FOUND: prints why the handover isn't safe, and what to do.
describe_obstacle() {
  local found=$1 pid unrelated is_dedicated type name title other
  local advice="To continue, stop only the daemon, make sure that nothing starts it again, and [[again]] with [[limit]] for this host."
  pid=$(field "$found" pid) unrelated=$(field "$found" unrelated) is_dedicated=$(field "$found" dedicated)
  type=$(launcher_type) name=$(imported name) title=$(imported title)
  if [[ $pid == *$'\n'* ]]; then
    echo "several processes match the import (PIDs ${pid//$'\n'/, }). $advice"
  elif [ -z "$pid" ]; then
    describe_absence "$unrelated"
  elif [ "$type" = supervisor ] && ! launcher_exists "$type" "$name"; then
    echo "supervisorctl doesn't list $name. $advice"
  elif [ -n "$(imported image)" ]; then
    describe_container_obstacle "$advice" "$is_dedicated"
  # A shared launcher is never stopped. That is only acceptable if the daemon has detached from it, and can be ended by itself.
  elif [ -z "$is_dedicated" ] && descends_from "$pid" "$(field "$found" main_pid)"; then
    echo "$title also runs ${unrelated:+$(describe_process "$unrelated") and perhaps }other programs, so it can't be stopped. $advice"
  elif ! is_among "$pid" "$(field "$found" member)" && other=$(unit_that_depends_on "$pid"); then
    echo "$(describe_process "$pid") now belongs to the service $other, which the plan doesn't cover. Import the host again."
  elif [ -n "$is_dedicated" ] && [ "$type" = systemd ] && other=$(bound_units "$name"); then
    echo "stopping $title would also stop $other (BindsTo=). $advice"
  fi
}

# describe_absence UNRELATED_PID. A predecessor that is down doesn't block the handover, unless something else is in its place.
describe_absence() {
  local unrelated=$1 other advice="If it has replaced that daemon, import the host again. Otherwise, stop it, and [[again]]."
  for other in $(daemons); do
    if holds_port "$other"; then
      echo "$(describe_process "$other") has the port, but is not the imported daemon: $(mismatch "$other"). $advice"
      return
    # The launcher runs a daemon without the port. It wasn't recognized as the predecessor, so it counts as unrelated.
    elif [ "$other" = "$unrelated" ]; then
      echo "$(imported title) is running, but doesn't have the port. If it is starting, [[again]]."
      return
    fi
  done
  if [ "$(process)" = stopped ] && with_imported_variables is_port_taken; then
    echo "$(with_imported_variables describe_port_holder), which is not the imported daemon. $advice"
  fi
}

predecessor_obstacle() {
  local found
  has_predecessor || return 0
  found=$(inspect_predecessor)
  describe_name_clash "$(field "$found" pid)" "$(field "$found" main_pid)" || describe_obstacle "$found"
}

# describe_name_clash DAEMON_PID LAUNCHER_PID: the rollout would replace a running service of the same name, which may belong to
# another ensemble. Only `gather` checks this, because a package that mesosc_install adds may start its service.
describe_name_clash() {
  local pid=$1 launcher_pid=$2 main
  # After an interrupted change, the running service may be the generated one.
  [ -n "$pid" ] && [ ! -e "$records/$service.change" ] || return
  main=$(process | sed -n 's/^running //p')
  [ -n "$main" ] && [ "$main" != "$launcher_pid" ] && ! descends_from "$pid" "$main" || return
  echo "a service with that name already runs $(describe_process "$main"), which is not the imported daemon." \
    "If you need that service, import it too. Otherwise, stop it, and [[again]]."
}

# For `gather`, so that a run stops before it has changed any host.
list_obstacles() {
  local service key obstacle
  while read -r service key _; do
    [ "$key" = kind ] || continue
    obstacle=$(predecessor_obstacle </dev/null)
    [ -z "$obstacle" ] || echo "obstacle $service can't be handed over: $obstacle"
  done <<<"${imported-}"
}

is_among() {
  [ -n "$1" ] && [[ $'\n'$2$'\n' == *$'\n'"$1"$'\n'* ]]
}

executable_of() {
  local file
  file=$(readlink "/proc/$1/exe") && printf '%s\n' "${file% (deleted)}"
}

# Prints the fields of /proc/PID/stat without the name: the PID, the state, the parent, the group, the session and so on.
process_table() {
  cat "$@" 2>/dev/null | sed 's/ (.*) / /' | awk '$2 != "Z"'
}

# Prints the processes in $1, which has one on each line, and their descendants.
family_of() {
  process_table /proc/[0-9]*/stat | awk -v roots=" ${1//$'\n'/ } " '
    { parent[$1] = $3 }
    END { for (pid in parent) for (at = pid; at in parent; at = parent[at]) if (index(roots, " " at " ")) { print pid; break } }'
}
