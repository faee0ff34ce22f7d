# Reports the disks and the JVM of a server for `mesosc status --ssh`. src/operations/status/counters/host-resources.ts reads the lines.

# report_resources PID PORT ADDRESS DIRECTORY...: PID is 0 if it is unknown.
#
#   disk ID BLOCK_SIZE BLOCKS FREE AVAILABLE INODES FREE_INODES DIRECTORY
#   process PID    the process that listens on the port, if it is visible
#   clock SECONDS  since the host's start
#   jvm BASE64     the file in which that JVM publishes its counters. Reading it doesn't involve the JVM.
report_resources() {
  local pid=$1 root='' directory
  [ -d "/proc/$pid" ] || pid=$(find_server "$2" "$3")
  # The paths of a container are those of its own file system.
  [[ -z $pid || ! -d /proc/$pid/root/tmp ]] || root=/proc/$pid/root
  # Not every file system has an ID, so its size helps to identify it.
  for directory in "${@:4}"; do
    timeout 5 stat -f -c "disk %i-%b %S %b %f %a %c %d ${directory//%/%%}" -- "$root$directory"
  done
  [ -z "$pid" ] || report_jvm "$pid" "$root"
}

# The file is named after the PID in the JVM's own namespace. A killed JVM of another user may have left an older one.
report_jvm() {
  local name value own_pid=$1 file newest='' seconds
  echo "process $1"
  while read -r name value; do [ "$name" != NSpid: ] || own_pid=${value##*[!0-9]}; done <"/proc/$1/status"
  for file in "$2"/tmp/hsperfdata_*/"$own_pid"; do [[ ! -f $file || -L $file || $newest -nt $file ]] || newest=$file; done
  [ -n "$newest" ] || return 0
  read -r seconds _ </proc/uptime
  printf 'clock %s\njvm ' "$seconds"
  head -c 262144 "$newest" | base64 -w 0
}

# Servers on one host can have the same port at different addresses.
find_server() {
  local encoded inode sockets
  sockets=$(listeners "$1") || return
  while read -r encoded inode; do
    [[ $sockets = *$'\n'* && $encoded = *[^0]* && $(decode_address "$encoded") != "$2" ]] || socket_owner "$inode"
  done <<<"$sockets" | head -n 1
}
