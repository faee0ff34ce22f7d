# Finds the process that listens on a port, and the service that it belongs to.
#: sets service

# port PORT ADDRESS OWNER...: held PROCESS, elsewhere PROCESS, managed PROCESS
#
# The port is free, or an owner holds it. An owner is `service:NAME`, or `port:NUMBER` for the process on that port.
#
#   held        another process listens on ADDRESS, or on all addresses
#   elsewhere   it listens only on a different address
#   managed     it belongs to a service that the playbook has deployed, which may be about to leave
test_port() {
  local address inode state pid owner verdict=ok detail="" own=$2 sockets
  sockets=$(listeners "$1")
  case $? in
    1) outcome ok; return ;;
    2) outcome unknown "can't read /proc/net/tcp"; return ;;
  esac
  [ -z "$own" ] || own=$(resolve "$own")
  while read -r address inode; do
    # The usual case needs no search through all processes.
    state=$(service=${3#service:} process) && pid=${state#running }
    if [[ $pid =~ ^[0-9]+$ ]] && socket_owner "$inode" "$pid" >/dev/null; then continue; fi
    if ! pid=$(socket_owner "$inode"); then
      [[ $(listeners "$1") == *" $inode"* ]] || continue
      if [ $EUID = 0 ]; then outcome unknown "its process is not visible"; else needs_root; fi
      return
    fi
    for owner in "${@:3}"; do ! owns "$owner" "$pid" || continue 2; done
    detail=$(describe_owner "$pid")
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

owns() {
  local service=${1#*:} pid=$2 other status
  if [[ $1 == port:* ]]; then
    while read -r other _; do
      # Docker starts a proxy for each published port.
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
  if unit=$(unit_of "$1"); then echo "$process of $unit.service"
  elif [ $? = 2 ]; then echo "$process"
  elif grep -qsE 'docker|libpod|kubepods' "/proc/$1/cgroup" && has_own cgroup "$1"; then echo "$process in a container"
  elif has_systemd; then echo "$process, outside any service"
  else echo "$process"
  fi
}
