# Finds the process that listens on a port, and the service that it belongs to.

# port PORT ADDRESS OWNER...: held PROCESS, elsewhere PROCESS, managed PROCESS
#
# The port is free, or an owner holds it. An owner is `service:NAME`, or `port:NUMBER` for the process on that port.
#
#   held        another process listens on ADDRESS, or on all addresses
#   elsewhere   it listens only on a different address
#   managed     it belongs to a service that the playbook has deployed, which may be about to leave
test_port() {
  local address inode state pid owner verdict=ok detail="" own=$2 sockets
  sockets=$(listeners "$1") || { outcome unknown "can't read /proc/net/tcp"; return; }
  [ -n "$sockets" ] || { outcome ok; return; }
  [[ $own =~ ^[0-9.]*$|: ]] || own=$(addresses_of "$own" | sed -n 1p)
  while read -r address inode; do
    # The usual case needs no search through all processes.
    state=$(service=${3#service:} process) && pid=${state#running }
    if [[ $pid =~ ^[0-9]+$ ]] && [ -n "$(holder_of "$inode" "/proc/$pid/fd")" ]; then continue; fi
    pid=$(holder_of "$inode" /proc/[0-9]*/fd)
    if [ -z "$pid" ]; then
      [[ $(listeners "$1") == *" $inode"* ]] || continue
      if [ $EUID = 0 ]; then outcome unknown "its process is not visible"; else needs_root; fi
      return
    fi
    for owner in "${@:3}"; do ! owns "$owner" "$pid" || continue 2; done
    detail=$(describe_process "$pid")
    if [ "$state" = unknown ]; then outcome unknown "$detail holds it, and the state of ${3#service:} is unknown"; return
    elif is_managed "$pid"; then verdict=managed
    elif overlaps "$address" "$own"; then verdict=held && break
    else verdict=elsewhere
    fi
  done < <(printf '%s\n' "$sockets")
  outcome $verdict "$detail"
}

# Prints the address and the inode of each socket that listens on port $1. The kernel lists these before the connections.
listeners() {
  local table hex
  printf -v hex %04X "$1"
  for table in /proc/net/tcp /proc/net/tcp6; do
    [ $table = /proc/net/tcp ] || [ -e $table ] || continue
    awk -v port="$hex" '
      NR > 1 && $4 != "0A" { exit }
      split($2, own, ":") == 2 && own[2] "" == port "" { sub(/^0000000000000000FFFF0000/, "", own[1]); print own[1], $10 }
    ' $table || return
  done
}

# Whether a socket at $1, from /proc/net/tcp, keeps a process from binding the IP address $2. 0.0.0.0 covers only IPv4.
overlaps() {
  if [[ $1 =~ ^0+$ ]]; then [[ ${#1} = 32 || $2 != *:* ]]; else [ "$1" = "$(socket_address "$2")" ]; fi
}

# Prints an IP address as in /proc/net/tcp on a little-endian host.
socket_address() {
  # shellcheck disable=SC2086 # The numbers have to be split.
  if [[ $1 == *:* ]]; then ipv6_hex "$1"; else printf %02x ${1//./ }; fi | sed -r 's/(..)(..)(..)(..)/\4\3\2\1/g' | tr a-f A-F
}

# Prints the PID of a process that has the socket $1. The other arguments are directories of file descriptors.
holder_of() {
  local link
  link=$(find "${@:2}" -lname "socket:\\[$1\\]" -print -quit)
  link=${link#/proc/}
  printf %s "${link%%/*}"
}

owns() {
  local service=${1#*:} pid=$2 inode other status
  if [[ $1 == port:* ]]; then
    while read -r _ inode; do
      other=$(holder_of "$inode" /proc/[0-9]*/fd)
      # Docker starts a proxy for each published port.
      if [ "$other" = "$pid" ] || [ "$(cat "/proc/$other/comm" "/proc/$pid/comm")" = $'docker-proxy\ndocker-proxy' ]; then return 0; fi
    done < <(listeners "${1#port:}")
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

descends_from() {
  local pid=$1
  while [ "${pid:-0}" -gt 1 ]; do
    [ "$pid" != "$2" ] || return 0
    pid=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$pid/status")
  done
  return 1
}

# Prints the name of the systemd service that contains process $1.
unit_of() {
  [ ! -d /run/systemd/system ] || sed -nr '/^0::|:name=systemd:/ s|.*/system\.slice/(.*/)?([^/]+)\.service(/.*)?$|\2|p' "/proc/$1/cgroup" | sed -n 1p
}

is_managed() {
  local record
  for record in /var/lib/mesosc/*.program; do
    record=${record##*/}
    if [ -e "/var/lib/mesosc/$record" ] && owns "service:${record%.program}" "$1"; then return 0; fi
  done
  return 1
}

# The command line could contain a password, so this has only the name.
describe_process() {
  local name unit
  name=$(sed -n 's/^Name:[[:space:]]*//p' "/proc/$1/status")
  unit=$(unit_of "$1")
  if [ -n "$unit" ]; then echo "PID $1 ($name) of $unit.service"
  elif grep -qsE 'docker|libpod|kubepods' "/proc/$1/cgroup" && has_own cgroup "$1"; then echo "PID $1 ($name) in a container"
  elif [ -d /run/systemd/system ]; then echo "PID $1 ($name), outside any service"
  else echo "PID $1 ($name)"
  fi
}
