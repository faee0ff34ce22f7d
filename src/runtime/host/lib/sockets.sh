# Finds listening TCP sockets and their processes in /proc. POSIX sh; this file only defines functions, which change nothing.
#
# The status of a query is 0 with a result, 1 if there is none, and 2 if that is unknown.

# listeners PORT [NETWORK]: prints the encoded address and the inode of each socket that listens on the port.
#
# NETWORK is a PID, and selects the network namespace of that process instead of the current one.
listeners() {
  [ -n "$1" ] || return 1
  set -- "$1" "/proc/${2:-self}/net/tcp"
  [ ! -e "${2}6" ] || set -- "$@" "${2}6"
  # The kernel lists these sockets (0A) before the connections. Before Linux 4.4, their handshakes (03) are among them.
  awk 'BEGIN {
    port = sprintf(":%04X$", ARGV[1])
    for (i = 2; i < ARGC; i++) {
      if ((getline <ARGV[i]) <= 0) exit 2
      while ((result = (getline <ARGV[i])) > 0 && $4 ~ /^0[A3]$/) {
        if ($4 == "0A" && sub(port, "", $2)) { print $2, $10; found = 1 }
      }
      if (result < 0) exit 2
    }
    exit !found
  }' "$@" 2>/dev/null || return $(($? == 1 ? 1 : 2))
}

# Whether any process listens on port $1.
listens() {
  listeners "$1" >/dev/null
}

# Prints an address from `listeners` as IPv4, or as IPv6 with all its digits. Each group of four bytes is in the host's byte order.
decode_address() (
  hex=$1
  [ "$(printf '\0\1' | od -An -tx2)" = " 0001" ] || hex=$(echo "$hex" | sed -r 's/(..)(..)(..)(..)/\4\3\2\1/g')
  # Java binds IPv4 addresses with IPv6 sockets.
  hex=${hex#00000000000000000000FFFF}
  if [ ${#hex} = 8 ]; then
    echo "$((0x$hex >> 24 & 255)).$((0x$hex >> 16 & 255)).$((0x$hex >> 8 & 255)).$((0x$hex & 255))"
  else
    echo "$hex" | sed 'y/ABCDEF/abcdef/; s/..../:&/g; s/^://'
  fi
)

# socket_owner INODE [PID]: prints a process that has the socket. With PID, only that process is searched.
#
# A socket without a visible owner may belong to another user, to another PID namespace, or to the kernel, so its owner is unknown.
socket_owner() (
  inode=$1 pid=${2-}
  if [ -n "$pid" ]; then set -- "/proc/$pid/fd"; else set -- /proc/[0-9]*/fd; fi
  # The status of find is no evidence: it also fails if a process closes a file during the search.
  link=$(find "$@" -lname "socket:\\[$inode\\]" -print -quit 2>/dev/null)
  link=${link#/proc/}
  if [ -n "$link" ]; then echo "${link%%/*}"
  elif [ -n "$pid" ] && [ -r "$1" ] && [ -e "/proc/$pid/root" ]; then return 1
  else return 2
  fi
)

# port_owners PORT [PID [NETWORK]]: prints the owner and the encoded address of each socket that listens on the port.
#
# With PID, only the sockets of that process count. A socket whose owner is unknown is omitted.
port_owners() (
  sockets=$(listeners "$1" "${3-}") || return
  echo "$sockets" | {
    status=1
    while read -r encoded_address inode; do
      if owner=$(socket_owner "$inode" "${2-}"); then echo "$owner $encoded_address" && status=0
      elif [ $? = 2 ] && [ $status = 1 ]; then status=2
      fi
    done
    exit $status
  }
)
