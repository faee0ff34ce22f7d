# Moves restored ZooKeeper data into a new epoch, so that a server that missed the restore can't keep its own data.
#
# The epoch files decide elections: a restored server never votes for one with a lower epoch. They don't decide how a follower is
# synchronized, though. If the leader has older transactions than the follower's last one, it sends a difference or a truncation,
# and the follower keeps the snapshot with the newer data. So the restored logs end with a fence: a log of transactions in
# the new epoch. The leader then sends its whole tree. See LearnerHandler.java and FileTxnLog.java in ZooKeeper.
#
# The follower keeps its old logs, though. If it becomes the leader, it can send the discarded writes from them to a second server
# that missed the restore. The executor therefore lets at most one server miss a restore. test/scenarios/restore-epoch.scenario.ts
# shows all of this on real servers.
#
# The last transaction of the fence replaces /zookeeper/config. A standalone server, and a leader without reconfigEnabled, would keep
# the backup's servers there, and clients such as Curator would move to those (see ZKDatabase.initConfigInZKDatabase).
#
# $epoch is the restore's new epoch, and $record is the server's planned configuration as JSON.
#: reads data epoch highest record
#: sets found highest record

# Whether the service's data has epochs. $data has the patterns of its files, such as `version-2 snapshot.* *Epoch*`.
has_epochs() {
  [[ ${data-} == *Epoch* ]]
}

# Prints the highest epoch in the data directories $1, 0 without data, or `unknown`.
# $1 has dataDir and dataLogDir, one on each line. With a currentEpoch of 3 and the file log.500000001, the result is 5.
# `each_data_dir` visits the version-2 directory of each. It takes a source and a target, which are the same here.
highest_epoch() {
  local highest=0
  if each_data_dir raise_to_epoch_of_dir "$1" "$1"; then echo "$highest"; else echo unknown; fi
}

# A standalone server has no epoch files, but the names of its snapshots and logs are zxids.
raise_to_epoch_of_dir() {
  local file found
  for file in "$1"/{accepted,current}Epoch "$1"/{snapshot,log}.*; do
    [ -e "$file" ] || continue
    case $file in
      *Epoch) found=$(<"$file") && [[ $found =~ ^[0-9]{1,10}$ ]] && found=$((10#$found)) || return ;;
      *) zxid_in_name "$file" && found=$((found >> 32)) || found=0 ;;
    esac
    [ "$found" -le "$highest" ] || highest=$found
  done
}

# Sets `found`. A compressed snapshot has a further suffix.
zxid_in_name() {
  [[ ${1##*/} =~ ^(snapshot|log)\.([0-9a-f]{1,16})(\.[a-z]+)?$ ]] && found=$((16#${BASH_REMATCH[2]}))
}

# Writes the epoch files into the directory $1, and the fence into the directory $2.
begin_epoch() {
  local file found last=0 fence
  # A server skips a log without a complete header only if it is the last one.
  find "$2" -name 'log.*' -size -16c -delete || return
  for file in "$1"/snapshot.* "$2"/log.*; do
    if zxid_in_name "$file" && [ "$found" -gt "$last" ]; then last=$found; fi
  done
  # A leader finds the follower's position by file name. With this name, any later position leads to the fence, not to older logs.
  printf -v fence '%s/log.%x' "$2" $((last + 1))
  write_fence "$fence" || return
  printf %s "$epoch" >"$1/acceptedEpoch" && printf %s "$epoch" >"$1/currentEpoch"
}

# The cluster file may have changed since the backup was unpacked into the directory $1. The fence is its last log.
renew_fence() {
  local file found last=0 fence=""
  for file in "$1"/log.*; do
    if zxid_in_name "$file" && [ "$found" -gt "$last" ]; then last=$found fence=$file; fi
  done
  write_fence "$fence" && flush "$fence"
}

write_fence() {
  # The file is padded, because a leader sends its snapshot instead of logs that are large in comparison. That also covers a
  # follower with an unrelated history, whose position is in the older logs. The size is what ZooKeeper preallocates itself.
  print_fence >"$1" && truncate -s '>64M' "$1"
}

# A leader also keeps its last `commitLogCount` transactions in memory, so the fence has to displace all of them.
# ZooKeeper keeps one more than the setting says, so the fence has `count + 1` empty transactions, and then the `setData`.
print_fence() {
  local count=500 setting='"commitLogCount":"([0-9]+)"' transactions
  if [[ ${record-} =~ $setting ]] && [ "${BASH_REMATCH[1]}" -gt $count ]; then count=${BASH_REMATCH[1]}; fi
  transactions=$(print_members | od -An -v -tu1 | encode_transactions $((count + 2))) || return
  # The magic number, the format's version, and the database ID.
  printf 'ZKLG\0\0\0\2\0\0\0\0\0\0\0\0%b' "$transactions"
}

# Prints the planned servers as ZooKeeper writes them to /zookeeper/config.
# `"server.1":{"host":"192.0.2.1","ports":"2888:3888","client":"2181"}` in $record becomes
# `server.1=192.0.2.1:2888:3888:participant;0.0.0.0:2181`. The field `others` has a server's additional addresses.
print_members() {
  local rest=${record-} entry='"(server\.[0-9]+)":(\{[^}]*\})(.*)' name host ports others client role count=0
  while [[ $rest =~ $entry ]]; do
    name=${BASH_REMATCH[1]} rest=${BASH_REMATCH[3]} role=participant count=$((count + 1))
    IFS=';' read -r host ports others client < <(record=${BASH_REMATCH[2]} print_server_fields)
    [[ $host != *:* ]] || host="[$host]"
    [[ $ports != *:observer ]] || role=observer
    [[ -z $client || $client == *:* ]] || client=0.0.0.0:$client
    echo "$name=$host:${ports%:observer}${others:+|$others}:$role${client:+;$client}"
  done
  [ $count = 0 ] || printf version=0
}

# Prints `192.0.2.1;2888:3888;;2181;` for that server. `recorded_value` reads one string from the JSON in $record.
print_server_fields() {
  local key
  for key in host ports others client; do printf '%s;' "$(recorded_value $key)"; done
}

# Prints $1 transactions as escapes for `printf %b`. Each has its Adler-32 checksum, its length, a header, a body and an end mark.
# The header has the session and the request (12 zeros), the zxid, the time (8 zeros) and the type. All but the last have the type
# `error` (-1) and the code `ok` (0). The last is a `setData` (5) of /zookeeper/config, with the bytes on standard input.
# Its body is the path, the data, and the znode's new version, which is -1.
encode_transactions() {
  awk -v count="$1" -v epoch="$epoch" '
    function escaped(value, size) { return size ? escaped(int(value / 256), size - 1) sprintf("\\x%02x", value % 256) : "" }
    function put(value, size) {
      if (size > 1) put(int(value / 256), size - 1)
      text = text escaped(value, 1); bytes++
      sum = (sum + value % 256) % 65521; sums = (sums + sum) % 65521
    }
    function put_all(list,    each, size, i) {
      put(size = split(list, each, " "), 4)
      for (i = 1; i <= size; i++) put(each[i], 1)
    }
    { members = members " " $0 }
    END {
      path = "47 122 111 111 107 101 101 112 101 114 47 99 111 110 102 105 103"
      for (counter = 1; counter <= count; counter++) {
        text = ""; bytes = sums = 0; sum = 1
        put(0, 12); put(epoch, 4); put(counter, 4); put(0, 8)
        if (counter < count) { put(2 ^ 32 - 1, 4); put(0, 4) }
        else { put(5, 4); put_all(path); put_all(members); put(2 ^ 32 - 1, 4) }
        printf "%s%s%s%s\\x42", escaped(sums, 6), escaped(sum, 2), escaped(bytes, 4), text
      }
    }'
}
