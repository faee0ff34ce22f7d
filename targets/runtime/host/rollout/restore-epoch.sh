# Moves restored ZooKeeper data into a new epoch, so that a server that missed the restore can't keep its own data.
#
# The epoch files decide elections: a restored server never votes for one with a lower epoch. They don't decide how a follower is
# synchronized, though. If the leader has older transactions than the follower's last one, it sends a difference or a truncation,
# and the follower keeps the snapshot with the newer data. So the restored logs end with a fence: a log of empty transactions in
# the new epoch. The leader then sends its whole tree. See LearnerHandler.java and FileTxnLog.java in ZooKeeper.
#
# The follower keeps its old logs, though. If it becomes the leader, it can send the discarded writes from them to a second server
# that missed the restore. test/scenarios/restore-epoch.scenario.ts shows all of this on real servers.
#: reads data epoch highest record
#: sets highest
#: internal found

# Whether the service's data has epochs.
has_epochs() {
  [[ ${data-} == *Epoch* ]]
}

# Prints the highest epoch in the data directories $1, 0 without data, or `unknown`.
highest_epoch() {
  local highest=0
  if each_part raise_to_epoch_of_part "$1" "$1"; then echo "$highest"; else echo unknown; fi
}

# A standalone server has no epoch files, but the names of its snapshots and logs are zxids.
raise_to_epoch_of_part() {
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
  # A leader doesn't send logs that are large compared to its snapshot. That also covers a follower with an unrelated history whose
  # position is in the older logs. The size is what ZooKeeper preallocates itself.
  print_fence >"$fence" && truncate -s '>64M' "$fence" || return
  printf %s "$epoch" >"$1/acceptedEpoch" && printf %s "$epoch" >"$1/currentEpoch"
}

# A leader also keeps its last `commitLogCount` transactions in memory, so the fence has to displace all of them.
print_fence() {
  local counter count=500 setting='"commitLogCount":"([0-9]+)"'
  if [[ ${record-} =~ $setting ]] && [ "${BASH_REMATCH[1]}" -gt $count ]; then count=${BASH_REMATCH[1]}; fi
  # The magic number, the format's version, and the database ID.
  printf 'ZKLG\0\0\0\2\0\0\0\0\0\0\0\0'
  for ((counter = 1; counter <= count + 2; counter++)); do print_empty_transaction $((epoch << 32 | counter)); done
}

# Prints the Adler-32 checksum, the length, the transaction with the zxid $1, and an end mark. The transaction has 36 bytes: the
# session and the request (12 zeros), the zxid, the time (8 zeros), the type `error` (-1), and the error code `ok` (0).
print_empty_transaction() {
  local bits byte sum=1 sums=12 zxid="" checksum
  for bits in 56 48 40 32 24 16 8 0; do
    printf -v byte '\\x%02x' $((byte = $1 >> bits & 255, sum += byte, sums += sum, byte))
    zxid+=$byte
  done
  sums=$(((sums + 16 * sum + (1 + 2 + 3 + 4 + 4 * 4) * 255) % 65521)) sum=$((sum + 4 * 255))
  printf -v checksum '\\x%02x' $((sums >> 8)) $((sums & 255)) $((sum >> 8)) $((sum & 255))
  printf '\0\0\0\0%b\0\0\0\x24\0\0\0\0\0\0\0\0\0\0\0\0%b\0\0\0\0\0\0\0\0\xff\xff\xff\xff\0\0\0\0B' "$checksum" "$zxid"
}
