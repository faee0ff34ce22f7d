# Reports the disks and the JVM of a server for `mesosc status --ssh`. src/operations/status/counters/host-resources.ts reads the lines.

# report_resources PID PORT ADDRESS DIRECTORY...: PID is 0 if it is unknown.
#
#   disk DEVICE BLOCK_SIZE BLOCKS FREE AVAILABLE INODES FREE_INODES DIRECTORY
#   process PID    the process that listens on the port, if it is visible
#   clock SECONDS  since the host's start
#   jvm BASE64     the file in which that JVM publishes its counters. Reading it doesn't involve the JVM.
report_resources() {
  local pid=$1 root='' directory device sizes file
  [ -d "/proc/$pid" ] || pid=$(find_server "$2" "$3")
  # The paths of a container are those of its own file system.
  [[ -z $pid || ! -d /proc/$pid/root/tmp ]] || root=/proc/$pid/root
  for directory in "${@:4}"; do
    device=$(timeout 5 stat -L -c %d -- "$root$directory") && sizes=$(timeout 5 stat -f -c '%S %b %f %a %c %d' -- "$root$directory") &&
      echo "disk $device $sizes $directory"
  done
  [ -n "$pid" ] || return 0
  echo "process $pid"
  # The file is named after the PID in the JVM's own namespace. A killed JVM of another user may have left one too.
  for file in "$root"/tmp/hsperfdata_*/"$(awk '/^(Pid|NSpid):/ { pid = $NF } END { print pid }' "/proc/$pid/status")"; do
    [[ -f $file && ! -L $file && $(stat -c %u "$file") = $(stat -c %u "/proc/$pid") ]] || continue
    echo "clock $(cut -d ' ' -f 1 /proc/uptime)"
    echo "jvm $(timeout 5 head -c 262144 "$file" | base64 -w 0)"
  done
}

# Servers on one host can have the same port at different addresses.
find_server() {
  local encoded inode sockets
  sockets=$(listeners "$1") || return
  while read -r encoded inode; do
    [[ $sockets = *$'\n'* && $encoded = *[^0]* && $(decode_address "$encoded") != "$2" ]] || socket_owner "$inode"
  done <<<"$sockets" | head -n 1
}
