#!/bin/sh
# Collects the configuration of ZooKeeper, Mesos and its frameworks on this host, for "mesosc import".
#
#   ssh m1 sudo sh -s <collect.sh >nodes/m1.tar
#
# The script changes nothing on the host, apart from a temporary directory that it removes on exit.
# It writes a tar archive to standard output. Keep the archive private: it can contain passwords, including those in the
# environment of running daemons. Private keys, keystores and keytabs are omitted.
#: reads tls_endpoints
#: sets log_corruption port service
#: internal work
set -u
umask 077
PATH=$PATH:/usr/sbin:/sbin

# mesosc assembles the script from this file and the parts in src/runtime/host/lib, which define the other functions. In those
# sources, "#:" lines declare the variables that a file reads from elsewhere, or sets for another part.
# `main`, at the end, lists the jobs. Each `collect_` function writes its findings to files in the current directory.

check_prerequisites() (
  if [ -t 1 ]; then
    echo "collect.sh: redirect standard output to a file, such as nodes/$(hostname).tar" >&2
    return 2
  fi
  if ! problem=$(require_tools awk basename cat cut find grep head readlink sed sort stat tail tar timeout tr wc); then
    echo "collect.sh: $problem" >&2
    return 1
  fi
)

# "gaps" lists what the script couldn't see, and why. mesosc treats that as unknown, not as absent.
note_hidden_processes() (
  if [ "$(id -u)" != 0 ]; then
    echo "processes it didn't run as root" >>gaps
  elif [ ! -r /proc/1/cmdline ]; then
    echo "processes /proc is hidden or not mounted" >>gaps
  fi
)

# Packages and addresses, one per line: a name and its version, or an interface and its address.
collect_host_facts() (
  {
    COLUMNS=300 dpkg -l | awk '$1 ~ /^.i/ { sub(":.*", "", $2); print $2, $3 }'
    timeout 30 rpm -qa --queryformat '%{NAME} %{VERSION}-%{RELEASE}\n'
  } 2>/dev/null | grep -E 'zookeeper|mesos|marathon|chronos' >packages
  ip -4 -o address show scope global 2>/dev/null |
    awk '$2 !~ /^(docker|veth|br-|virbr|cni)/ { sub("/.*", "", $4); print $2, $4 }' >addresses
  timeout 10 java -XX:-UsePerfData -version 2>&1 </dev/null | sed -n 's/^[a-z]* version "\([^"]*\)".*/\1/p' >java-version
)

# Prints the paths in the input, one per line, as in --acls=file:///etc/mesos/acls or dynamicConfigFile=/etc/zookeeper/dynamic.
paths_in() {
  sed -n "s|^[^/]*/|/|p" | tr -d '\r'
}

# Reading anything else can block: a pipe, a device, or a file in /proc.
is_plain_file() {
  [ -f "$1" ] && [ -s "$1" ]
}

is_small_text() {
  is_plain_file "$1" && [ "$(stat -Lc %s "$1")" -lt 100000 ] && grep -qI . "$1"
}

# Filters paths: prints the files that process $1 can read itself. Any user can start a process that names /etc/shadow.
readable_by() (
  owner=$(awk '/^Uid:/ { printf "%s:", $3 } /^Gid:/ { print $3 }' "$1/status")
  groups=$(awk '/^Groups:/ { for (i = 2; i <= NF; i++) printf "%s,", $i }' "$1/status")${owner#*:}
  if [ "$(id -u)" != 0 ] || [ "${owner%:*}" = 0 ]; then cat && return; fi
  # shellcheck disable=SC2016 # The inner shell expands the path.
  timeout 30 chroot --userspec="$owner" --groups="$groups" / env -i /bin/sh -c \
    'while IFS= read -r path; do if [ -r "$path" ]; then printf "%s\n" "$path"; fi; done' ||
    echo "processes it couldn't check which files process ${1##*/} can read" >>gaps
)

# Prints the arguments of process $1, one per line. Java replaces "@FILE" with the words in that file.
arguments_of() (
  words_in "$1/cmdline" | while IFS= read -r word; do
    case $word in
      @/*) file=${word#@} ;;
      @*) file=$(readlink "$1/cwd")/${word#@} ;;
      *) printf '%s\n' "$word" && continue ;;
    esac
    printf '%s\n' "$file"
    if is_small_text "$file" && echo "$file" | readable_by "$1" | grep -q .; then xargs printf '%s\n' <"$file"; fi
  done
)

# Prints what process $1 runs: its executable, the libraries that it has open, and the start scripts in the same installation.
installation_of() (
  readlink "$1/exe" | sed '/ (deleted)$/d; s/^/executable /'
  java=$(PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin command -v java) && readlink -f "$java" | sed 's/^/default-java /'
  { find "$1/fd/" -type l -printf '%l\n'; grep -o '/.*/libmesos[^/]*$' "$1/maps"; } | sed 's/ (deleted)$//' |
    grep -E '/[^/]*(zookeeper|mesos|marathon|chronos)[^/]*\.(jar|so)$' | sort -u | sed 's/^/library /'
  {
    printf '%s\n' /usr/share/zookeeper /usr/lib/zookeeper /usr/share/marathon
    { arguments_of "$1" && words_in "$1/environ" | sed -n 's/^CLASSPATH=//p'; } | tr ':' '\n'
    readlink "$1/cwd"
  } | awk -F / '/^\// { path = ""; for (i = 2; i <= NF && $i != ".."; i++) { path = path "/" $i; if (!seen[path]++) print path } }' |
    while IFS= read -r home; do
      for name in zkServer.sh zookeeper-server-start zookeeper-server-start.sh mesos-init-wrapper marathon start chronos; do
        if [ -x "$home/bin/$name" ]; then echo "script $home/bin/$name"; fi
      done
    done
)

# Prints the files of the upstart job that supervises process $1. A process that has left its job still has the variable.
job_files_of() (
  job=$(words_in "/proc/$1/environ" | sed -n 's/^UPSTART_JOB=\([[:alnum:]][^/]*\)$/\1/p')
  [ -n "$job" ] || return
  main=$(timeout 10 initctl status "$job" 2>/dev/null </dev/null | sed -n '1s/.*, process //p')
  descends_from "$1" "$main" && printf '%s\n' "/etc/init/$job.conf" "/etc/init/$job.override"
)

# Prints the value of setting $1 in the properties file $2.
setting() {
  is_plain_file "$2" && tr -d '\r' <"$2" | sed -n "s/^[[:space:]]*$1[[:space:]]*[=:][[:space:]]*\([^[:space:]]*\).*/\1/p" | tail -n 1
}

# Copies file $1 from the container of the current process. Links are skipped, because they would resolve on the host.
copy_from_container() (
  inside=$(echo "$1" | sed -e ':again' -e 's|/[^/]*/\.\./|/|' -e 't again')
  case $inside in */../* | [!/]* | "") return ;; esac
  path=$inside
  while [ -n "$path" ]; do
    [ ! -h "$process/root$path" ] || return
    path=${path%/*}
  done
  is_small_text "$process/root$inside" && mkdir -p "roots/$id${inside%/*}" && cat "$process/root$inside" >"roots/$id$inside"
  echo "roots/$id$inside"
)

# Runs a command on the network of the current process.
on_its_network() {
  if [ "$(readlink "$process/ns/net")" = "$(readlink /proc/self/ns/net)" ]; then
    timeout 10 "$@"
  else
    timeout 10 nsenter --target "$id" --net "$@"
  fi
}

# Sends $2 to port $1 and prints the response, but only if the current process listens on that port.
ask() (
  # Lists the sockets of this process, in its own network namespace. Each line ends with an address in hexadecimal.
  sockets=$(port_owners "$1" "$id" "$id") || return
  address=$(decode_address "${sockets##* }")
  case $address in *[!0.:]*) ;; *) address=127.0.0.1 ;; esac
  # shellcheck disable=SC2016 # Bash expands the arguments.
  on_its_network bash -c 'exec 3<>"/dev/tcp/$1/$2" && printf %b "$3" >&3 && cat <&3' bash "$address" "$1" "$2"
)

# Asks a ZooKeeper server for its version and its effective configuration. $1 is its configuration file, and $2 the dynamic one.
ask_zookeeper() (
  for port in $({
    setting clientPort "$1"
    for file in "$1" "$2"; do is_plain_file "$file" && sed -n 's/^server\..*;\(.*:\)*\([0-9][0-9]*\).*/\2/p' "$file"; done
    echo 2181
  } | sort -u); do
    ask "$port" srvr | sed -n 's/^Zookeeper version: \([^ ,]*\).*/version \1/p' >>"installations/$id"
    ask "$port" conf | grep '^[A-Za-z0-9.]*=' >"answers/$id" && return
  done
  # By default, "conf" is disabled and the admin server is enabled.
  port=$(setting admin.serverPort "$1")
  ask "${port:-8080}" 'GET /commands/configuration HTTP/1.0\r\n\r\n' | sed -n '/^{/,$p' >"answers/$id"
)

# Prints the command line of process $1, and fails unless that process is one of the daemons.
daemon_command_of() (
  line=$(tr '\0' ' ' 2>/dev/null <"$1/cmdline") || return 1
  case $line in
    *java\ @* | *java\ *\ @*) line=$(arguments_of "$1" 2>/dev/null | tr '\n' ' ') ;;
  esac
  case $line in
    *java\ *org.apache.pulsar.zookeeper.*Starter\ * | *java\ *.HQuorumPeer\ *) ;;
    *java\ *-jar\ *zookeeper*.jar\ * | *java\ *-jar\ *marathon*.jar\ *) ;;
    *java\ *org.apache.zookeeper.server.* | *java\ *mesosphere.marathon* | *java\ *chronos* | *java\ *airbnb.scheduler*) ;;
    *mesos-master\ * | *mesos-slave\ * | *mesos-agent\ * | *mesos-dns\ * | *mesos-compose\ * | *mesos-m3s\ *) ;;
    *) return 1 ;;
  esac
  # Skip a shell or "sudo" that only started the daemon.
  case $(echo "$line" | cut -d ' ' -f 1) in
    *java | *mesos-*) ;;
    *) return 1 ;;
  esac
  printf '%s\n' "$line"
)

# Records the current process's command line, environment, limits, user, working directory and service.
describe_daemon() (
  cat "$process/cmdline" >"processes/$id"
  cat "$process/environ" >"environments/$id" || echo "processes it couldn't read the environment of process $id" >>gaps
  cat "$process/limits" >"limits/$id"
  stat -c "$id %U %u" "$process" | awk '{ print $1, ($2 == "UNKNOWN" ? $3 : $2) }' >>users
  echo "$id $folder" >>folders
  # With "direct", only the systemd service that gave the process its settings counts, not one with a nested cgroup.
  if unit=$(unit_of "$id" direct); then printf '%s\n' "$id $unit" >>services; fi
  job_files_of "$id" >>files
)

# Prints the path of the current process's configuration file below its root directory, and fails if it has none.
configuration_of_daemon() (
  configuration=$(echo "$command" | grep -oE '[^ ]*\.(cfg|properties)' | tail -n 1)
  # ZooKeeper's last argument is its configuration file, whatever its name.
  last=$(arguments_of "$process" 2>/dev/null | tail -n 1)
  case $command in
    *zookeeper*) if (cd "$process/cwd" && { [ -f "$root$last" ] || [ -f "./$last" ]; }) 2>/dev/null; then configuration=$last; fi ;;
  esac
  case $configuration in
    "") return 1 ;;
    /*) ;;
    *) configuration=$folder/$configuration ;;
  esac
  if [ -e "$root$configuration" ] && ! is_plain_file "$root$configuration"; then return 1; fi
  printf '%s\n' "$configuration"
)

# Lists or copies the files that the current process's configuration file $1 references, and queries a ZooKeeper server.
collect_configuration() (
  configuration=$1
  # The daemon read this file in its first seconds, so record later changes. ZooKeeper itself rewrites a file that sets dynamicConfigFile.
  started=$(start_date_of "$id") || return
  if ! grep -qs '^dynamicConfigFile' "$root$configuration" &&
    find -L "$root$configuration" -newermt "@$((started + 3))" 2>/dev/null | grep -q .; then
    echo "$id $configuration" >>changed
  fi
  {
    if [ -n "$root" ]; then
      configuration=$(copy_from_container "$configuration")
      dynamic=$(copy_from_container "$(setting dynamicConfigFile "$configuration")")
      copy_from_container "$(setting dataDir "$configuration")/myid" >/dev/null
    else
      dynamic=$(setting dynamicConfigFile "$configuration")
      {
        printf '%s\n' "$configuration" "${configuration%/*}/java.env" "${configuration%/*}/zookeeper-env.sh" \
          "$folder/$(setting dataDir "$configuration")/myid"
        # Any path in the configuration may be the data directory, so each is also listed with /myid.
        is_small_text "$configuration" && paths_in <"$configuration" | sed 'p; s|$|/myid|'
      } | readable_by "$process" >>files
    fi
    case $command in
      *org.apache.zookeeper.server.* | *.zookeeper.*Starter\ * | *.HQuorumPeer\ * | *-jar\ *zookeeper*) ask_zookeeper "$configuration" "$dynamic" ;;
    esac
  } 2>/dev/null </dev/null
)

# Collects the current process, which has the directory $process in /proc, the ID $id, and the command line $command.
collect_daemon() (
  # A Mesos task belongs to its framework, and so do its secrets.
  if words_in "$process/environ" | grep -q '^MESOS_SANDBOX='; then
    echo "$id" >>tasks
    return
  fi
  folder=$(readlink "$process/cwd")
  describe_daemon
  # A process in a container has its own root directory, and its paths mean nothing on the host.
  root=
  if [ "$(stat -Lc %d:%i "$process/root" 2>/dev/null || stat -c %d:%i /)" != "$(stat -c %d:%i /)" ]; then
    root=$process/root
    echo "$id $(grep -oE '[0-9a-f]{64}' "$process/cgroup" | tail -n 1 | grep . || echo unknown)" >>contained
  else
    installation_of "$process" >"installations/$id" 2>/dev/null
    {
      arguments_of "$process"
      words_in "$process/environ" | grep -E '^(MESOS|MARATHON|CHRONOS|LIBPROCESS|ZOO)'
    } 2>/dev/null | paths_in | readable_by "$process" >>files
  fi
  configuration=$(configuration_of_daemon) && collect_configuration "$configuration"
)

# Running daemons, however they were started, and the files that they reference.
# "programs" lists what was searched for. Only for those does mesosc conclude from a missing process that the daemon is stopped.
collect_processes() (
  echo 'zookeeper mesos-master mesos-agent marathon chronos mesos-dns mesos-compose m3s' >programs
  for process in /proc/[0-9]*; do
    id=$(basename "$process")
    command=$(daemon_command_of "$process") && collect_daemon
  done
)

# Whether a query would change the host: it starts Docker if systemd listens on its behalf, and creates Podman's storage.
is_dormant() {
  case $1 in
    docker) [ "$(timeout 10 systemctl is-active docker.socket docker.service 2>/dev/null | xargs)" = "active inactive" ] ;;
    podman) [ ! -d /run/libpod ] && [ -z "${CONTAINER_HOST-}" ] ;;
  esac
}

# Containers of daemons: the engine's description of each container and of its image, and the files that they mount.
collect_containers() (
  for engine in docker podman; do
    if ! command -v $engine >/dev/null || is_dormant $engine; then continue; fi
    ids=$(timeout 10 $engine ps --quiet --no-trunc 2>/dev/null) || echo "containers $engine didn't respond" >>gaps
    for id in $ids; do
      inspect="timeout 10 $engine inspect"
      if ! grep -q "$id" contained; then
        $inspect --format '{{.Config.Image}}' "$id" | grep -qE 'zookeeper|mesos|marathon|chronos|m3s' || continue
        if $inspect --format '{{.Config.Env}}' "$id" | grep -q 'MESOS_SANDBOX='; then continue; fi
      fi
      $inspect "$id" "$($inspect --format '{{.Image}}' "$id")" >"containers/$engine-$id"
      $inspect --format '{{range .Mounts}}{{println .Source}}{{end}}' "$id" | grep . | while read -r mounted; do
        printf '%s\n' "$mounted" "$mounted/zoo.cfg" "$mounted/java.env" "$mounted/zookeeper-env.sh" "$mounted/myid"
      done >>files
    done
  done
)

# The daemons' units as systemd has loaded them, with the files that they consist of and the custom scripts that they run.
collect_units() (
  if has_systemd; then
    for name in $({
      cut -d ' ' -f 2 services
      timeout 10 systemctl list-units --all --full --plain --no-legend --type=service |
        grep -oE '^[^ ]*(zookeeper|mesos|marathon|chronos|m3s)[^ ]*' | sed 's/\.service$//'
    } | sort -u); do
      timeout 10 systemctl show "$name.service" -p ActiveState -p SubState -p FragmentPath -p SourcePath -p DropInPaths \
        -p EnvironmentFile -p EnvironmentFiles -p Restart -p RestartUSec -p TimeoutStopUSec >"units/$name"
      tr '= ' '\n' <"units/$name" | grep '^/' >>files
      timeout 10 systemctl show "$name.service" -p ExecStart | sed -n 's/^ExecStart={ path=\([^ ]*\).*/\1/p' |
        grep -vE '^(/usr)?/(s?bin|lib|share)/' >>files
    done
  else
    echo "units systemd isn't running" >>gaps
  fi
)

# The variables that systemd passes to every service, without their values. Each is followed by the file that sets it, if any.
collect_default_environment() (
  has_systemd || return 0
  timeout 10 systemctl show-environment 2>/dev/null | sed -n 's/^\([[:alnum:]_]*\)=.*/\1/p' | while read -r name; do
    file=$(grep -slE "^[[:space:]]*DefaultEnvironment[[:space:]]*=(.*[[:space:]])?[\"']?$name=" /etc/systemd/system.conf \
      /usr/lib/systemd/system.conf.d/*.conf /run/systemd/system.conf.d/*.conf /etc/systemd/system.conf.d/*.conf | tail -n 1)
    printf '%s\n' "$name $file"
  done >default-environment
)

# Files that start daemons under other service names or outside the init system: rc.local, cron, runit and supervisor.
collect_launchers() (
  grep -lE 'zookeeper|zkServer|mesos|marathon|chronos' /etc/rc.local /etc/rc.d/rc.local \
    /etc/systemd/system/*.service /etc/init/*.conf \
    /etc/crontab /etc/cron.d/* /var/spool/cron/* /var/spool/cron/crontabs/* \
    /etc/service/*/run /var/service/*/run /service/*/run \
    /etc/supervisord.conf /etc/supervisor/*.conf /etc/supervisor/conf.d/* /etc/supervisord.d/* 2>/dev/null |
    sed -n 'p; s|/run$|/env|p; s|/env$|/conf|p' >>files
)

# The paths that the last rollout wrote for each service, and which of them have changed since. Only root can read these records.
collect_drift() (
  for list in /var/lib/mesosc/*.files; do
    name=$(basename "$list" .files)
    case $name in bundle@* | '*') continue ;; esac
    mkdir -p deployed && cat "$list" >"deployed/$name.files"
    # is_delivered excuses a file that another service's rollout, or an interrupted update, has replaced.
    # The status is 1 if files differ.
    { LC_ALL=C tar --compare -f "${list%.files}.tar" -C / 2>&1 || [ $? = 1 ] || echo failed; } |
      grep -v ': Mod time differs$' |
      while IFS= read -r line; do is_delivered "${line%%: *}" || printf '%s\n' "$line"; done >"deployed/$name.drift"
  done
)

# The node-level files that the playbook has delivered: whether each bundle is in effect, and its record. Only root can read them.
# A bundle is a set of such files, for example a firewall. Its .facts file sets $verify, the command that tests whether the bundle
# is in effect, and $record, its configuration as JSON.
collect_bundles() (
  if [ "$(id -u)" = 0 ]; then
    for facts in /var/lib/mesosc/bundle@*.facts; do
      [ -f "$facts" ] || continue
      sed -n '\|^var/lib/mesosc/|!s|^|/|p' "${facts%.facts}.files" >>files
      # shellcheck disable=SC2016 # The inner shell expands the facts.
      timeout 10 bash -c '. "$1" && if eval "$verify" >/dev/null 2>&1; then echo "active $record"; else echo "inactive $record"; fi' bash "$facts" </dev/null ||
        bash -c '. "$1" && echo "unknown $record"' bash "$facts"
    done >bundles
    ls /etc/mesosc/*-firewall.rollout.nft >>files 2>/dev/null
  fi
  # Any user can read the firewall's table and script, which another tool may have delivered.
  ls /etc/mesosc/*-firewall.nft /etc/mesosc/*-firewall.sh >>files 2>/dev/null
)

# The services that are down on purpose.
collect_stopped_services() (
  # The servers that an unfinished restore has stopped.
  grep -lx restore /var/lib/mesosc/*.paused 2>/dev/null >>files
  # The services that "mesosc stop" has taken out of service.
  ls /var/lib/mesosc/*.stopped >>files 2>/dev/null
)

# The deployed services that are down, and have logged that their data is corrupt. The messages stay on the host.
# In a service's facts, $log_corruption identifies those messages. The first word of $data is the subdirectory with the data,
# such as version-2, below the first of the $directories.
collect_corruption() (
  for facts in /var/lib/mesosc/*.facts; do
    [ -r "$facts" ] || continue
    service=$(basename "$facts" .facts)
    bash -c '. "$1" && printf "%s\n" "$log_corruption" "$port" "${data%% *}" "$directories"' bash "$facts" </dev/null | {
      IFS= read -r log_corruption && read -r port && read -r below && IFS= read -r directory &&
        has_logged_corruption "$directory/$below" && echo "$service" >>corrupt
    }
  done
)

# Why a start guard would refuse. A guard is the script that keeps a service from starting if its disk or its data is missing.
# It changes nothing before the line that creates the data directories, so only the part before that line runs.
collect_start_refusals() (
  first_change='^each_part require_prepared$'
  for guard in /etc/mesosc/*-guard.sh; do
    if [ "$(id -u)" != 0 ] || [ ! -f "$guard" ]; then continue; fi
    # A current guard sets its values, and then sources the shared code, its library. The branches handle, in order: a guard of 0.5 or
    # older, which has all code itself; an unrecognized guard; a current guard; and one whose library is missing.
    library=$(grep -o -m 1 '/etc/mesosc/lib/[a-z-]*guard\.sh' "$guard" | head -n 1)
    if grep -q "$first_change" "$guard"; then
      code=$(sed "/$first_change/,\$d" "$guard")
    elif ! grep -q '^# The library ' "$guard"; then
      continue
    elif grep -qs "$first_change" "$library"; then
      code=$(sed '/^# The library /,$d' "$guard" && sed "/$first_change/,\$d" "$library")
    else
      # Without its library, the guard only refuses.
      code=$(sed '/^# The library /,$d' "$guard" && tail -n 2 "$guard")
    fi
    timeout 10 sh -c "$code" >>refusals 2>&1 </dev/null
  done
)

# Prints the problems of a firewall. $1 is the path of its script and its rules, without the ending.
rule_problems() (
  command -v nft >/dev/null || { echo "nft is missing. Install the package nftables." && return; }
  sh -n "$1.sh" || return
  for rules in "$1.nft" "$1.rollout.nft"; do
    [ "$rules" = "$1.nft" ] || [ -e "$rules" ] || continue
    output=$(timeout 10 nft -c -f "$rules" 2>&1) || printf '%s\n' "$output"
  done
)

# Why a firewall guard would refuse: a test run of its script, such as /etc/mesosc/c-firewall.sh, and of the rules beside it.
collect_firewall_refusals() (
  for guard in /etc/mesosc/*.firewall-guard.sh; do
    [ "$(id -u)" = 0 ] || continue
    script=$(grep -so -m 1 '/etc/mesosc/[^ /]*-firewall\.sh' "$guard") || continue
    problem=$(PATH=$PATH:/usr/sbin:/sbin rule_problems "${script%.sh}" 2>&1 </dev/null | head -n 1)
    [ -z "$problem" ] || echo "mesosc: not starting $(basename "$guard" .firewall-guard.sh): its firewall rules can't be loaded: $problem"
  done >>refusals
)

# The schedule, the last run and the archives of each backup script. A network file system can hang.
collect_backups() (
  for script in /etc/mesosc/*-backup.sh; do
    if [ ! -f "$script" ] || [ "$(id -u)" != 0 ]; then continue; fi
    mkdir -p backups
    { timeout 20 bash "$script" list || printf '\nerror=the backup script failed, or took more than 20 seconds\n'; } \
      >"backups/$(basename "$script" -backup.sh)" 2>/dev/null </dev/null
  done
)

# The certificates that services present. "mesosc status --ssh" sets tls_endpoints, with HOST:PORT on each line.
# openssl prints the chain even if the service then rejects the handshake. ZooKeeper logs that as an error, so it gets its own
# certificate if openssl can read the key store without a password.
collect_certificates() (
  own_store=$(sed -n 's/^key_store=//p' /var/lib/mesosc/zookeeper*.facts 2>/dev/null | head -n 1)
  grep -qsx -e '-----BEGIN PRIVATE KEY-----' "$own_store" || own_store=
  printf '%s\n' "${tls_endpoints-}" | grep . | while IFS= read -r endpoint; do
    mkdir -p certificates
    if command -v openssl >/dev/null; then
      timeout 10 openssl s_client -showcerts -connect "$endpoint" ${own_store:+-cert "$own_store"} 2>/dev/null </dev/null |
        sed -n '/^-----BEGIN CERTIFICATE-----/,/^-----END/p'
    else
      echo "no openssl"
    fi >"certificates/$endpoint"
  done
)

fetch() {
  curl --noproxy '*' -fsS -m 5 "$1" 2>/dev/null || wget --no-proxy -q -T 5 -t 1 -O - "$1" 2>/dev/null
}

# Keeps the version and the host name of a JSON object. The rest of a state has the commands and variables of tasks.
identity_in() {
  sed 's/\\.//g' "$1" | awk 'BEGIN { RS = "\""; printf "{" }
    NR % 2 { is_value = $0 ~ /^[ \n]*:[ \n]*$/; depth += gsub(/[{[]/, "") - gsub(/[]}]/, ""); next }
    depth == 1 && is_value && (key == "version" || key == "hostname") { printf "%s\"%s\":\"%s\"", comma, key, $0; comma = "," }
    { key = $0 }
    END { print "}" }'
}

# The versions of running masters and agents, and the host names of agents. The default ports are 5050 and 5051. A master's full
# state can be large, so it is requested only from old masters that have no version endpoint.
collect_mesos_identities() (
  ports=$(cat processes/* 2>/dev/null | tr '\0' '\n' | sed -n 's/^--port=//p')
  for port in $(printf '%s\n' 5050 5051 "$ports" | sort -u); do
    for address in 127.0.0.1 $(cut -d ' ' -f 2 addresses); do
      daemon=daemons/$port
      mkdir -p "$daemon"
      for page in 'slave(1)/state' 'slave(1)/state.json' version state.json; do
        if fetch "http://$address:$port/$page" >"$work/state"; then
          identity_in "$work/state" >"$daemon/state"
          break 2
        fi
      done
    done
  done
)

# Prints the real path of $1, and every symbolic link on the way to it.
with_links() (
  readlink -f "$1"
  path=$1
  while [ -n "$path" ]; do
    if [ -h "$path" ]; then
      parent=$(readlink -f "${path%/*}/")
      echo "${parent%/}/${path##*/}"
      with_links "$(readlink "$path" | awk -v parent="$parent" '{ print (/^\// ? "" : parent "/") $0 }')" | sed 1d
    fi
    path=${path%/*}
  done
)

# Writes $work/paths, with paths relative to the current directory, which is /.
# These are the configuration files: the daemons' own, their service definitions, and the links that enable services at boot.
list_configuration_files() (
  set -- etc/hosts etc/hostname etc/os-release usr/lib/os-release etc/lsb-release etc/redhat-release etc/debian_version \
    etc/systemd/system/*.wants etc/rc[0-9].d etc/rc.d/rc[0-9].d
  # On Debian without systemd, this file lists the SysV scripts that start at boot.
  ! has_boot_list || set -- "$@" etc/init.d/.depend.start
  for name in mesos marathon chronos zookeeper m3s; do set -- "$@" "etc/$name"*; done
  for name in mesos marathon chronos zookeeper m3s $(cut -d ' ' -f 2 "$work/mesosc/services" | sort -u); do
    set -- "$@" "etc/default/$name"* "etc/sysconfig/$name"* "etc/alternatives/$name"* \
      "etc/init/$name"* "etc/init.d/$name"* "etc/rc.d/init.d/$name"* \
      "etc/systemd/system/$name"* "usr/lib/systemd/system/$name"*
    [ -h lib ] || set -- "$@" "lib/systemd/system/$name"*
  done
  find "$@" \( -type f -o -type l \) 2>/dev/null >"$work/found"
  # Add the files that daemons reference, and the targets of links. Only small text files can be configuration.
  find "$@" -type l 2>/dev/null | grep -vE '\.wants/|/rc[0-9]\.d/' | sed 's|^|/|' | cat - "$work/mesosc/files" | grep '^/' | sort -u |
    while IFS= read -r file; do
      if is_small_text "$file" 2>/dev/null; then with_links "$file"; fi
    done | cut -c 2- | cat - "$work/found" | sort -u >"$work/paths"
  rm "$work/mesosc/files"
)

# Private keys stay on the host. The archive has this marker in their place, which mesosc reads as an unknown value.
marker=MESOSC_OMITTED_PRIVATE_KEY
# In Base64: the PEM label at each of the three offsets, and the start of an RSA key, a PKCS#12 file or a Java keystore.
encoded='UFJJVkFURSBLRVkt|UklWQVRFIEtFWS0t|SVZBVEUgS0VZLS0t|BgkqhkiG9w0BAQEFAAS|MII...IBAAK|MII...IBAzCC|/u3\+7QAAAA'

has_key() {
  tr -d '\000\r\n' <"$1" | sed 's/\\[rn]//g' | grep -aqE "BEGIN [A-Z0-9 ]*PRIVATE KEY|PuTTY-User-Key-File|$encoded"
}

# Keystores, keytabs and DER files have control characters.
is_binary() {
  [ "$(tr -dc '\000-\010\016-\032' <"$1" | head -c 1 | wc -c)" -gt 0 ]
}

# Copies $1 to $2 without its PEM keys and the Base64 values of settings that contain one. If a key remains, only the marker is kept.
copy_without_keys() {
  tr '\n\000' '\001\002' <"$1" |
    sed -r "s#-----BEGIN [A-Z0-9 ]*PRIVATE KEY-----(-?[^-])*-----END [A-Z0-9 ]*PRIVATE KEY-----#$marker#g
      s#(=[\"']?)[A-Za-z0-9+/]*($encoded)[A-Za-z0-9+/]{80,}=*#\1$marker#g" | tr '\001\002' '\n\000' >"$2"
  if has_key "$2"; then echo "$marker" >"$2"; fi
}

# Writes $work/keys, with the files that key options reference, whatever they contain.
# An option can also be set by a file with the option's name.
list_key_files() (
  key_option='(key_?file|key_?store[._](location|path)|keytab|secret_key)'
  {
    cat "$work"/mesosc/processes/* "$work"/mesosc/environments/* "$work"/mesosc/containers/*
    while IFS= read -r path; do
      if [ -f "$path" ]; then echo " $path" && cat "$path"; fi
    done <"$work/paths"
  } 2>/dev/null | tr '\000\t\r\n' '    ' |
    grep -aoiE "${key_option}[\"'=: ]+(file:(//)?)?/[^\"' ;,]+" | sed 's|^[^/]*//*|/|' |
    while IFS= read -r path; do readlink -f "$path"; done >"$work/keys"
)

is_key_file() {
  case $1 in *.key | *.keytab | *.jks | *.p12 | *.pfx) return 0 ;; esac
  grep -qxF -e "$(readlink -f "$1")" "$work/keys" || is_binary "$1"
}

# A command line, an environment or a container's description can also contain a key.
remove_keys_from_findings() (
  find "$work/mesosc" -type f | while IFS= read -r file; do
    if has_key "$file"; then copy_without_keys "$file" "$work/copy" && mv "$work/copy" "$file" || exit 1; fi
  done
)

# Fails if a file is unreadable, but still writes the other files.
write_archive() (
  # The arguments for tar: each original file, or its copy without keys.
  set -- -C "$work" mesosc
  while IFS= read -r path; do
    copy=$work/copies/$path
    if [ -h "$path" ]; then
      set -- "$@" -C / "$path"
    elif [ ! -r "$path" ]; then
      echo "collect.sh: cannot read /$path; run the script as root" >&2
      incomplete=yes
    elif is_key_file "$path"; then
      mkdir -p "${copy%/*}" && echo "$marker" >"$copy" || exit 1
      set -- "$@" -C "$work/copies" "$path"
    elif has_key "$path"; then
      mkdir -p "${copy%/*}" && copy_without_keys "$path" "$copy" && chmod "$(stat -c %a "$path")" "$copy" || exit 1
      set -- "$@" -C "$work/copies" "$path"
    else
      set -- "$@" -C / "$path"
    fi
  done <"$work/paths"
  tar -cf - "$@" && [ -z "${incomplete-}" ]
)

# Unlike the jobs, this is no subshell, so that its traps get the signals to the script.
main() {
  check_prerequisites || exit
  # The disk may be full or read-only.
  work=$(mktemp -d -p "${TMPDIR:-/dev/shm}" 2>/dev/null || mktemp -d) || exit 1
  trap 'rm -rf "$work"' EXIT
  trap 'exit 1' HUP INT TERM
  mkdir "$work/mesosc" && cd "$work/mesosc" || exit 1
  mkdir processes environments limits installations answers roots containers units daemons
  touch services contained files gaps tasks

  note_hidden_processes
  collect_host_facts
  # The containers, the units and the identities depend on the processes.
  collect_processes
  collect_containers
  collect_units
  collect_default_environment
  collect_launchers
  collect_drift
  collect_bundles
  collect_stopped_services
  collect_corruption
  collect_start_refusals
  collect_firewall_refusals
  collect_backups
  collect_certificates
  collect_mesos_identities

  cd / || exit 1
  list_configuration_files
  # The search for keys reads bytes, whatever their encoding.
  export LC_ALL=C
  list_key_files
  remove_keys_from_findings || exit 1
  write_archive
}

main
