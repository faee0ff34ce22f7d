# Finds the process that listens on a port, and the service that it belongs to.
#
# `outcome WORD [DETAIL]` reports the result (run.sh). `listeners` prints the address and inode of each socket on a port
# (lib/sockets.sh). `process` prints the state of $service: `running PID`, `restarting`, `stopped` or `unknown` (lib/services.sh).
#: sets service

# port PORT ADDRESS OWNER...: held PROCESS, elsewhere PROCESS, managed PROCESS
#
# The outcome is `ok` if the port is free, or an owner holds it, as in `2181 192.0.2.1 service:zookeeper`. An owner is a process
# that the rollout restarts or stops: `service:NAME`, or `port:NUMBER` for the process on that port. The first owner is always
# the service that needs the port. Otherwise, the outcome describes the process, such as `PID 812 (java) of kafka.service`:
#
#   held        another process listens on ADDRESS, or on all addresses
#   elsewhere   it listens only on a different address
#   managed     it belongs to a service that mesosc has deployed, and that this rollout may remove
#
# If ADDRESS is empty or can't be resolved, only a process that listens on all addresses counts as `held`.
test_port() {
  local address inode state pid owner verdict=ok detail="" own=$2 sockets
  sockets=$(listeners "$1")
  case $? in
    1) outcome ok; return ;;
    2) outcome unknown "can't read /proc/net/tcp"; return ;;
  esac
  [ -z "$own" ] || own=$(resolve "$own")
  while read -r address inode; do
    # Usually the service itself has the socket, which takes no search through all processes.
    state=$(service=${3#service:} process) && pid=${state#running }
    if [[ $pid =~ ^[0-9]+$ ]] && socket_owner "$inode" "$pid" >/dev/null; then continue; fi
    if ! pid=$(socket_owner "$inode"); then
      # The socket may have been closed since it was listed.
      [[ $(listeners "$1") == *" $inode"* ]] || continue
      if [ $EUID = 0 ]; then outcome unknown "its process is not visible"; else needs_root; fi
      return
    fi
    for owner in "${@:3}"; do ! owns "$owner" "$pid" || continue 2; done
    detail=$(describe_owner "$pid")
    # If the init system didn't report the service's state, the process could be the service itself.
    if [ "$state" = unknown ]; then outcome unknown "$detail holds it, and the state of ${3#service:} is unknown"; return
    elif is_managed "$pid"; then verdict=managed
    elif overlaps "$(decode_address "$address")" "$own"; then verdict=held && break
    else verdict=elsewhere
    fi
  done < <(printf '%s\n' "$sockets")
  outcome $verdict "$detail"
}

# Whether a socket at the address $1 keeps a process from binding the IP address $2. 0.0.0.0 covers only IPv4.
overlaps() {
  case $1 in
    0.0.0.0) [[ $2 != *:* ]] ;;
    *.*) [ "$1" = "$2" ] ;;
    *[!0:]*) [[ $2 == *:* && ${1//:/} == "$(ipv6_hex "$2")" ]] ;;
    *) return 0 ;;
  esac
}

# Whether the process $2 belongs to the owner $1, such as `service:zookeeper` or `port:2181`.
owns() {
  local service=${1#*:} pid=$2 other status
  if [[ $1 == port:* ]]; then
    while read -r other _; do
      # Docker starts a separate proxy for each published port, so a container's ports 2181 and 2888 have different PIDs.
      # Any two proxies are therefore assumed to belong to the same container.
      if [ "$other" = "$pid" ] || [ "$(cat "/proc/$other/comm" "/proc/$pid/comm")" = $'docker-proxy\ndocker-proxy' ]; then return 0; fi
    done < <(port_owners "${1#port:}")
    return 1
  fi
  [ "$(unit_of "$pid")" != "$service" ] || return 0
  status=$(process)
  case $status in
    # An init script that names no PID may have started any process outside systemd's services.
    "running ") [ -z "$(unit_of "$pid")" ] || is_in_container "$pid" ;;
    running*) descends_from "$pid" "${status#* }" || is_in_container "$pid" ;;
    *) return 1 ;;
  esac
}

# A container is a child of Docker, not of $service, but it reads that service's files.
is_in_container() {
  has_own mountinfo "$1" && grep -qsaF "/etc/$service/" "/proc/$1/cmdline"
}

# Whether the file $1 in /proc differs between process $2 and this one.
has_own() {
  [ "$(cat "/proc/$2/$1")" != "$(cat "/proc/self/$1")" ]
}

# Whether the process $1 belongs to a service that mesosc has deployed. A rollout stores a file SERVICE.program for each of those.
is_managed() {
  local record
  for record in /var/lib/mesosc/*.program; do
    record=${record##*/}
    if [ -e "/var/lib/mesosc/$record" ] && owns "service:${record%.program}" "$1"; then return 0; fi
  done
  return 1
}

describe_owner() {
  local process unit
  process=$(describe_process "$1")
  # The status of unit_of is 1 if the process is in no systemd service, and 2 if its cgroup can't be read.
  if unit=$(unit_of "$1"); then echo "$process of $unit.service"
  elif [ $? = 2 ]; then echo "$process"
  elif grep -qsE 'docker|libpod|kubepods' "/proc/$1/cgroup" && has_own cgroup "$1"; then echo "$process in a container"
  elif has_systemd; then echo "$process, outside any service"
  else echo "$process"
  fi
}
