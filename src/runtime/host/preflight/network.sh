# Tests of addresses, names and connections.
#: environment preflight_seconds

# address ADDRESS: missing
test_address() {
  is_local "$1"
  case $? in
    0) outcome ok ;;
    1) outcome missing ;;
    *) outcome unknown "can't list the addresses of this host" ;;
  esac
}

# Succeeds if a process can bind the IP address $1. The status is 2 if that is unknown.
is_local() {
  local own
  if is_loopback "$1"; then return 0; fi
  if [[ $1 == *:* ]]; then
    grep -qs 1 /proc/sys/net/ipv6/ip_nonlocal_bind || grep -qs "^$(ipv6_hex "$1") " /proc/net/if_inet6 || return 1
  else
    ! grep -qs 1 /proc/sys/net/ipv4/ip_nonlocal_bind || return 0
    # Kernels before 2.6.39 may lack this file.
    own=$(awk '$1 == "|--" { address = $2 } /32 host LOCAL/ { print address }' /proc/net/fib_trie) ||
      own=$(set -o pipefail && ip -o -4 address | awk '{ sub("/.*", "", $4); print $4 }') || return 2
    [[ $'\n'$own$'\n' == *$'\n'"$1"$'\n'* ]]
  fi
}

# Prints an IPv6 address as 32 hexadecimal digits.
ipv6_hex() {
  local address=${1%%%*} IFS=: group
  while [[ $address == *::* && ${address//[!:]/} != ::::::::* ]]; do address=${address/::/::0:}; done
  [[ $address != :* ]] || address=0$address
  [[ $address != *: ]] || address=${address}0
  for group in $address; do [ -z "$group" ] || printf %04x "0x$group"; done
}

# `address_of`, until soon after the deadline.
resolve() {
  address_of "$1" $((preflight_seconds + 1))
}

# $1 is the status of `resolve`, and $2 the detail.
report_unresolved() {
  if [ "$1" = 1 ]; then outcome unresolved "$2"; else outcome unknown "getent failed"; fi
}

# name NAME [PEER]: unresolved, loopback ADDRESS, local ADDRESS, remote ADDRESS
#
# With PEER, the outcome is `both-loopback ADDRESS` if that name is a loopback address too, as when all nodes share a host.
test_name() {
  local found
  found=$(resolve "$1") || { report_unresolved $?; return; }
  if is_loopback "$found"; then
    if [ -n "$2" ] && is_loopback "$(resolve "$2")"; then outcome both-loopback "$found"; else outcome loopback "$found"; fi
    return
  fi
  is_local "$found"
  case $? in
    0) outcome local "$found" ;;
    1) outcome remote "$found" ;;
    *) outcome unknown "can't list the addresses of this host" ;;
  esac
}

# host_name: unresolved NAME, loopback NAME
test_host_name() {
  local found
  found=$(resolve "$HOSTNAME") || { report_unresolved $? "$HOSTNAME"; return; }
  if is_loopback "$found"; then outcome loopback "$HOSTNAME"; else outcome ok; fi
}

# connect HOST PORT SECONDS: refused, unresolved, silent REASON, unreachable REASON
test_connect() {
  local output address
  # A slow name server must not look like a firewall.
  address=$(resolve "$1") || { report_unresolved $?; return; }
  # shellcheck disable=SC2016 # The second bash expands it.
  output=$(timeout "$3" bash -c 'echo connecting && exec 3<>"/dev/tcp/$0/$1"' "$address" "$2" 2>&1)
  case $?:$output in
    0:*) outcome ok ;;
    124:connecting*) outcome silent "no response within $3 s" ;;
    124:) outcome unknown "the host is too busy to open a connection within $3 s" ;;
    *"Connection refused"*) outcome refused ;;
    *"No route to host"* | *"is unreachable"* | *"not permitted"* | *"Permission denied"*) outcome unreachable "${output##*: }" ;;
    *) outcome unknown "can't open a connection: ${output##*: }" ;;
  esac
}

# source_address PEER ADDRESS_OR_NETWORK...: undeclared ADDRESS
# Only for IPv4. The kernel selects the address when a UDP socket connects, which sends nothing.
test_source_address() {
  local socket own network length
  own=$({ socket=$(readlink /proc/self/fd/3) && awk -v socket="$socket" '"socket:[" $10 "]" == socket { print $2 }' /proc/net/udp; } 3<>"/dev/udp/$1/9")
  [ -n "$own" ] || { outcome unknown "no route to $1"; return; }
  own=$(decode_address "${own%:*}")
  for network in "${@:2}"; do
    length=32
    [[ $network != */* ]] || length=${network#*/}
    if (( ($(ipv4_number "$own") ^ $(ipv4_number "${network%/*}")) >> (32 - length) == 0 )); then outcome ok; return; fi
  done
  outcome undeclared "$own"
}

ipv4_number() {
  local rest=$1. number=0
  while [ -n "$rest" ]; do number=$((number * 256 + ${rest%%.*})) rest=${rest#*.}; done
  echo "$number"
}
