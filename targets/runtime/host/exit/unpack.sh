# Unpacks the Java agent that ends ZooKeeper after a failed write to its transaction log. A guard sources this code in a
# subshell before each start. /run is in memory, so a full disk doesn't prevent the start.
#: reads service start_command
#: internal unpacked

PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
umask 022
jar=/run/mesosc/exit-on-log-error.jar

# Another server on this host may have the file open, so it is replaced instead of overwritten.
unpack() {
  unpacked=$jar.$$
  mkdir -p "${jar%/*}" && print_agent_jar >"$unpacked" && mv -f "$unpacked" "$jar" && return
  rm -f "$unpacked"
  return 1
}

if [ -r "$jar" ] && [ "$(cksum <"$jar")" = "$(print_agent_jar | cksum)" ]; then exit 0; fi
problem=$(unpack 2>&1) && exit 0
# shellcheck disable=SC2154 # the guard sets these variables
printf '%s\n' "mesosc: not starting $service: can't write $jar: $problem" \
  "Without that file, a full disk could corrupt its transaction log." "Correct that, then run: $start_command" >&2
exit 1
