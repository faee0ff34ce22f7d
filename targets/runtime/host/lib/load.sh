# Checks whether ZooKeeper can load snapshots and logs, with the installed version's own code. It only reads them.
#
# Both functions print one line, `VERDICT ZXID TIME REASON`:
#
#   VERDICT   `yes` if a server would start with an unbroken history, `no` if it would fail or silently lack transactions,
#             `limited` if only jute.maxbuffer keeps it from starting, `disagrees` if it would start with data that differs from
#             the digest that a leader has logged, or `unknown`
#   ZXID      the last transaction that was loaded, such as 0x10000004e, or `-`
#   TIME      of that transaction, in seconds since 1970; 0 if the logs have none after the snapshot
#   REASON    a clause for the operator
#
# MARKS are zxids, separated by spaces. For each one that the data passes through, a line `fingerprint=ZXID:HASH` follows.
#
# src/compiler/generate/load-check.ts generates the variables.
#: reads load_classes load_image load_java load_options load_path load_user load_version

# load_verdict SNAPSHOTS LOGS [ZXID [MARKS]]: for two `version-2` directories, which can be the same. The data must reach ZXID.
load_verdict() {
  local file files=()
  for file in "$1"/snapshot.* "$2"/log.*; do
    if [[ -f $file && ${file##*/} =~ ^(snapshot|log)\.[0-9a-f]{1,16}(\.gz|\.snappy)?$ ]]; then files+=("${file##*/}" "$file"); fi
  done
  if [ ${#files[@]} = 0 ]; then echo "unknown - 0 no snapshot and no log were found"; else load_files "${3:-0}" all "${4-}" "${files[@]}"; fi
}

# load_files ZXID stop|all MARKS NAME PATH…: with `stop`, it ignores what follows ZXID, so a server may still be appending to the logs.
load_files() {
  (link_and_load "$@")
}

link_and_load() {
  local links zxid=$1 extent=$2 bytes=0 paths=() result ascii marks
  read -r -a marks <<<"$3"
  [ -n "${load_java-}" ] || { echo "unknown - 0 the service has no load check"; exit; }
  umask 022
  links=$(mktemp -d /tmp/mesosc-load.XXXXXX 2>/dev/null) || { echo "unknown - 0 can't write to /tmp"; exit; }
  trap 'rm -rf -- "$links"' EXIT
  { chmod 755 "$links" && mkdir "$links/files" && print_load_class >"$links/LoadCheck.class"; } 2>/dev/null ||
    { echo "unknown - 0 can't write to /tmp"; exit; }
  shift 3
  while [ $# -gt 0 ]; do
    # A container doesn't inherit open files.
    if [[ $2 == /proc/self/* && -z $load_image ]]; then paths+=("$2"); else paths+=("$(readlink -m -- "$2")"); fi
    ln -s -- "${paths[${#paths[@]} - 1]}" "$links/files/$1"
    bytes=$((bytes + $(stat -L -c %s -- "$2" 2>/dev/null || echo 0)))
    shift 2
  done
  result=$(run_load_check UTF-8)
  # Digests include paths in the encoding of the server's locale.
  if [[ $result == disagrees* || $result == no*digest* ]] && ascii=$(run_load_check US-ASCII) && [[ $ascii == yes* ]]; then result=$ascii; fi
  if [[ $result =~ ^no\ .*Unreasonable\ length\ =\ ([0-9]{1,9}), ]]; then result=$(without_limit "${BASH_REMATCH[1]}" || echo "$result"); fi
  echo "$result"
  # The trap needs the local variable.
  exit
}

# An entry of $1 bytes exceeds jute.maxbuffer. Fails unless the data loads with a higher limit.
without_limit() {
  local result
  result=$(load_options=${load_options:+$load_options$'\n'}-Djute.maxbuffer=1000000000 run_load_check UTF-8) && [[ $result != no* ]] &&
    echo "limited - 0 the data isn't damaged, but has an entry of $1 bytes, so set \`jute.maxbuffer = $((($1 >> 20) * 2 + 2))MB\` in the ensemble"
}

# The running server comes first: the check gets half of the available memory, low priorities, and is the OOM killer's choice.
run_load_check() {
  local output status megabytes initial ids=0:0 seconds=$((300 + (bytes >> 20))) properties=() options words
  megabytes=$(spare_megabytes)
  [ "$megabytes" -ge 128 ] || { echo "unknown - 0 the host can spare only $megabytes MB of memory"; return; }
  # The JVM needs memory besides its heap. Untouched heap costs nothing, and growing it would copy the data.
  megabytes=$((megabytes * 15 / 16 - 64)) initial=$((64 + (bytes >> 19)))
  [ $seconds -le 1800 ] || seconds=1800
  [ -z "$load_options" ] || mapfile -t properties <<<"$load_options"
  # These versions run without a snapshot, and a newer one may be installed already.
  [[ ! $load_version =~ ^3\.(4\.|5\.[0-2]$) ]] || properties+=(-Dzookeeper.snapshot.trust.empty=true)
  options=("-Xmx${megabytes}m" "-Xms$((initial < megabytes ? initial : megabytes))m" -Xmn24m -XX:-UsePerfData)
  if [ "$bytes" -gt $((256 << 20)) ]; then
    # Copying the tree into the old generation takes a third of the time. So do it once, on two cores, and in large blocks.
    options+=(-XX:+IgnoreUnrecognizedVMOptions -XX:MaxTenuringThreshold=0 -XX:+UseParallelGC -XX:ParallelGCThreads=2)
    options+=(-XX:OldPLABSize=65536 -XX:+UseTransparentHugePages)
  else
    options+=(-XX:+UseSerialGC -XX:TieredStopAtLevel=1)
  fi
  options+=(-XX:+SuppressFatalErrorMessage "-Dfile.encoding=$1" "-Djava.io.tmpdir=$links/work" "${properties[@]}")
  words=(LoadCheck "$links/files" "$links/work" "$load_version" "$zxid" "$extent" "${marks[@]}")
  # The service's user may own the JAR files, so root must not run them.
  if [[ $load_user =~ ^[0-9]+$ ]]; then ids=$load_user:$load_user
  elif id -u -- "$load_user" >/dev/null 2>&1; then ids=$(id -u -- "$load_user"):$(id -g -- "$load_user")
  fi
  output=$({ rm -rf -- "$links/work" && mkdir "$links/work" && chown "$ids" "$links/work" &&
    if [ -n "$load_image" ]; then load_in_container; else load_on_host; fi; } 2>&1 </dev/null)
  status=$?
  if grep -q '^verdict ' <<<"$output"; then sed -n 's/^verdict //p' <<<"$output" && sed -n '/^fingerprint=/p' <<<"$output"
  elif [ $status = 124 ]; then echo "unknown - 0 the check didn't finish within $seconds seconds"
  elif [ $status = 137 ]; then echo "unknown - 0 the check was killed, probably for lack of memory"
  else output=${output%%$'\n'*} && echo "unknown - 0 ${output:-the check exited with status $status}"
  fi
}

load_on_host() {
  local java lowered=(nice -n 10)
  java=$(PATH=$load_path type -P -- "$load_java") || { echo "Java is not installed ($load_java)"; return 1; }
  if ionice -c 2 -n 7 true 2>/dev/null; then lowered+=(ionice -c 2 -n 7); fi
  { echo 1000 >/proc/self/oom_score_adj; } 2>/dev/null
  # shellcheck disable=SC2016 # The second shell expands it. `env` would take a path with `=` for a variable.
  "${lowered[@]}" timeout -k 5 "$seconds" chroot "--userspec=$ids" "--groups=${ids#*:}" / env -i "PATH=$load_path" LC_ALL=C.UTF-8 \
    /bin/sh -c 'exec "$0" "$@"' "$java" "${options[@]}" -cp "$links$(load_class_path)" "${words[@]}"
}

# Without a logging library and the server's configuration directory, the check can't write to the server's log.
load_class_path() {
  local pattern jar
  while IFS= read -r pattern; do
    while IFS= read -r jar; do
      case ${jar##*/} in
        *slf4j-api*.jar) printf ':%s' "$jar" ;;
        *slf4j* | *logback*) ;;
        *.[jJ][aA][rR]) printf ':%s' "$jar" ;;
      esac
    done < <(compgen -G "$pattern" | sort)
  done <<<"$load_classes"
}

# The image's working directory is the installation. Logback would print every transaction.
load_in_container() {
  local path mounts=(--volume "$links:$links")
  command -v docker >/dev/null || { echo "Docker is not installed"; return 1; }
  echo '<configuration><root level="OFF"/></configuration>' >"$links/logback.xml"
  for path in "${paths[@]}"; do mounts+=(--mount "type=bind,\"source=${path//\"/\"\"}\",\"target=${path//\"/\"\"}\",readonly"); done
  timeout -k 5 $((seconds + 30)) docker run --rm --pull never --network none --user "$ids" --cpu-shares 2 --oom-score-adj 1000 \
    "${mounts[@]}" --entrypoint timeout "$load_image" "$seconds" java "${options[@]}" -cp "$links:lib/*:*" "${words[@]}"
}

# Half of the available memory. Linux before 3.14 doesn't estimate it, and a container can have a lower limit than its host.
spare_megabytes() {
  local available limit used
  available=$(awk '/^(MemFree|Inactive\(file\)):/ { sum += $2 } /^MemAvailable:/ { found = $2 } END { printf "%.0f", (found ? found : sum) / 1024 }' /proc/meminfo)
  if { limit=$(</sys/fs/cgroup/memory.max) && used=$(sed -n 's/^anon //p' /sys/fs/cgroup/memory.stat); } 2>/dev/null && [[ $limit$used =~ ^[0-9]+$ ]]; then
    [ $(((limit - used) >> 20)) -ge "$available" ] || available=$(((limit - used) >> 20))
  fi
  echo $((available / 2))
}
