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
# EPOCH is the restore's new epoch, and $record is the server's planned configuration as JSON.
#: reads data record
#: sets record

# Whether the service's data has epochs. $data has the patterns of its files, such as `version-2 snapshot.* *Epoch*`.
has_epochs() {
  [[ ${data-} == *Epoch* ]]
}

# Prints the highest epoch in the data directories $1, 0 without data, or `unknown`.
# $1 has dataDir and dataLogDir, one on each line. With a currentEpoch of 3 and the file log.500000001, the result is 5.
# `each_data_dir` visits the version-2 directory of each. It takes a source and a target, which are the same here.
highest_epoch() {
  local epochs each highest=0
  epochs=$(each_data_dir epochs_in "$1" "$1") || { echo unknown; return; }
  for each in $epochs; do [ "$each" -le "$highest" ] || highest=$each; done
  echo "$highest"
}

# is_before_epoch EPOCH DIRECTORY
is_before_epoch() {
  local epochs each
  epochs=$(epochs_in "$2") || return
  for each in $epochs; do [ "$each" -lt "$1" ] || return; done
}

# Prints the epochs that the directory $1 shows. Fails if an epoch file is unreadable. A standalone server has no such files,
# but the names of its snapshots and logs are zxids.
epochs_in() {
  local file text
  for file in "$1"/{accepted,current}Epoch; do
    [ -e "$file" ] || continue
    text=$(<"$file") && [[ $text =~ ^[0-9]{1,10}$ ]] && echo $((10#$text)) || return
  done
  echo $(($(last_zxid "$1"/{snapshot,log}.*) >> 32))
}

# Prints the highest zxid in the names of the given files, or 0. A compressed snapshot has a further suffix.
last_zxid() {
  local file last=0
  for file; do
    [[ ${file##*/} =~ ^(snapshot|log)\.([0-9a-f]{1,16})(\.[a-z]+)?$ ]] || continue
    [ $((16#${BASH_REMATCH[2]})) -le "$last" ] || last=$((16#${BASH_REMATCH[2]}))
  done
  echo "$last"
}

# begin_epoch EPOCH SNAPSHOTS LOGS: writes the epoch files into the first directory, and the fence into the second.
begin_epoch() {
  local epoch=$1 snapshots=$2 logs=$3 fence
  # A server skips a log without a complete header only if it is the last one.
  find "$logs" -name 'log.*' -size -16c -delete || return
  # A leader finds the follower's position by file name. With this name, any later position leads to the fence, not to older logs.
  printf -v fence '%s/log.%x' "$logs" $(($(last_zxid "$snapshots"/snapshot.* "$logs"/log.*) + 1))
  replace_data_file "$fence" print_padded_fence "$epoch" || return
  replace_data_file "$snapshots/acceptedEpoch" printf %s "$epoch" && replace_data_file "$snapshots/currentEpoch" printf %s "$epoch"
}

# renew_fence EPOCH LOGS: the cluster file may have changed since the backup was unpacked. The fence is its last log.
renew_fence() {
  local epoch=$1 logs=$2 fence
  printf -v fence '%s/log.%x' "$logs" "$(last_zxid "$logs"/log.*)"
  [ -e "$fence" ] && replace_data_file "$fence" print_padded_fence "$epoch" && flush "$fence"
}

# print_padded_fence EPOCH. Standard output must be a file.
print_padded_fence() {
  # The file is padded, because a leader sends its snapshot instead of logs that are large in comparison. That also covers a
  # follower with an unrelated history, whose position is in the older logs. The size is what ZooKeeper preallocates itself.
  print_fence "$1" && truncate -s '>64M' /proc/self/fd/1
}

# print_fence EPOCH. A leader also keeps its last `commitLogCount` transactions in memory, so the fence has to displace all of them.
# ZooKeeper keeps one more than the setting says, so the fence has `count + 1` empty transactions, and then the `setData`.
print_fence() {
  local count=500 setting='"commitLogCount":"([0-9]+)"' transactions
  if [[ ${record-} =~ $setting ]] && [ "${BASH_REMATCH[1]}" -gt $count ]; then count=${BASH_REMATCH[1]}; fi
  transactions=$(print_members | od -An -v -tu1 | encode_transactions $((count + 2)) "$1") || return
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

# encode_transactions COUNT EPOCH: prints escapes for `printf %b`. Each transaction has its Adler-32 checksum, its length, a header,
# a body and an end mark.
# The header has the session and the request (12 zeros), the zxid, the time (8 zeros) and the type. All but the last have the type
# `error` (-1) and the code `ok` (0). The last is a `setData` (5) of /zookeeper/config, with the bytes on standard input.
# Its body is the path, the data, and the znode's new version, which is -1.
encode_transactions() {
  awk -v count="$1" -v epoch="$2" '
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
