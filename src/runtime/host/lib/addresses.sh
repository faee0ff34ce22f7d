# Resolves names, and classifies addresses. This file only defines functions, which change nothing.

is_ip_address() {
  [[ $1 =~ ^[0-9.]+$|: ]]
}

is_loopback() {
  [[ $1 == 127.* || $1 == ::1 ]]
}

# Prints the first address of the host $1, preferring IPv4 as Java does. Each query may take $2 seconds, or 20.
# The status is 1 if the host has no address, and 2 if that is unknown.
address_of() {
  local found query=(timeout -s KILL "${2:-20}" getent)
  if is_ip_address "$1"; then echo "$1"; return; fi
  found=$({ "${query[@]}" ahostsv4 "$1" || "${query[@]}" ahosts "$1"; } 2>/dev/null)
  # Those queries omit the address families that no interface has.
  case $? in
    0) ;;
    2) found=$("${query[@]}" hosts "$1") || return $(($? == 2 ? 1 : 2)) ;;
    *) return 2 ;;
  esac
  echo "${found%% *}"
}
