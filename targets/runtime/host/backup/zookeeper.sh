# Selects the files of a running ZooKeeper server: its newest complete snapshot, and its logs from there up to one transaction.
#
# The order matters. The snapshot is chosen first, then a request passes through the quorum, and then the server reports its zxid.
# So that zxid is later than every write acknowledged before the backup began, and than every write in the fuzzy snapshot. It is also
# committed, so the logs up to it never change, whatever the server appends or truncates during the copy.
#: reads address allows_stale command corruption descriptors directories followers held is_only_voter key_store names
#: reads patience port position problem service settle_seconds sizes sources tls version
#: sets address data_id founded logs names port sizes snapshot snapshot_zxid snapshots sources stale stopped target version zxid
#: internal answer corruption problem snapshot_stamp

# A session, a `multi` that only checks that / exists, and the end of the session. Unlike `sync`, a `multi` needs a quorum, so a
# leader that has been replaced can't answer it. See zookeeper.jute.
barrier_request=0000002d000000000000000000000000000017700000000000000000000000100000000000000000000000000000000000
barrier_request+=00000023000000010000000e0000000d00ffffffff000000012fffffffffffffffff01ffffffff
barrier_request+=0000000800000002fffffff5
barrier_response='^(00000024.{72}|00000025.{74}).{8}00000001.{16}(00000000|ffffff84)'

select_files() {
  local deadline=$((SECONDS + patience)) problem snapshots=${directories[0]}/version-2 logs=${directories[1]:-${directories[0]}}/version-2
  local snapshot snapshot_zxid target position corruption server_files
  # In an ensemble, this version swaps the two directories (ZOOKEEPER-2960).
  if [ "$version" = 3.4.11 ] && [ -e "$logs/currentEpoch" ]; then logs=$snapshots snapshots=${directories[1]:-${directories[0]}}/version-2; fi
  [ -d "$snapshots" ] || fail "$service has no data: $snapshots doesn't exist."
  [ -d "$logs" ] || fail "the transaction logs of $service are missing: $logs doesn't exist. Check that its disk is mounted."
  until try_selection; do
    if [ $SECONDS -ge $deadline ]; then
      [ -z "$corruption" ] || fail_corrupt "$corruption"
      fail "$problem"
    fi
    sleep 1
  done
  [ ${#names[@]} -gt 0 ] || fail "$service has no data: $snapshots has no snapshot, and $logs has no transactions."
  [ -n "$snapshot" ] || require_whole_history
  zxid=$(hex "$position")
  add_epochs
  judge_files
}

# `founded` is the time of the ensemble's first transaction, while the server still has it. That is usually in epoch 0 or 1, but
# can be in any epoch on a server that has started empty. It can be a backup's own session, so the time is set back by 5 seconds.
identify_data() {
  local first name time logs=${directories[1]:-${directories[0]}}/version-2
  read -r data_id 2>/dev/null <"${directories[0]}/version-2/mesosc.id"
  read -r first name < <(list_by_zxid "$logs" log) && (((first & 0xffffffff) == 1)) || return 0
  ((first >> 32 <= 1)) || [ -e "${directories[0]}/version-2/snapshot.0" ] || return 0
  time=$(od -An -v -tx1 -j 48 -N 8 "$logs/$name" 2>/dev/null | tr -d ' \n')
  # A corrupt time is usually in the future.
  [[ $time =~ ^0000[0-9a-f]{12}$ ]] && ((16#$time / 1000 <= $(date +%s) + 5)) || return 0
  founded=$(iso_time $((16#$time / 1000 - 5)))
}

# If it fails, `corruption` or `problem` says why.
try_selection() {
  local chosen
  release 0
  names=() sources=() sizes=() snapshot_stamp="" corruption=""
  find_snapshot || return
  if [ -n "$snapshot" ]; then
    snapshot_stamp=$(stamps_of "$held")
    add_member "data/version-2/$snapshot" "$held" "$(size_of "$held")"
  fi
  find_target && await_logs || return
  [ $((position >> 32)) != $((snapshot_zxid >> 32)) ] || return 0
  # Missing transactions at the end of an epoch leave no visible gap. They are only missing if a newer snapshot has replaced them.
  chosen=$snapshot
  find_snapshot || return
  problem="$service takes snapshots faster than they can be selected."
  [ "$snapshot" = "$chosen" ]
}

# Sets `snapshot`, `snapshot_zxid` and `held`. ZooKeeper 3.4 can run without any snapshot.
find_snapshot() {
  problem=""
  while read -r snapshot_zxid snapshot; do
    hold "$snapshots/$snapshot" || { problem="can't read $snapshots/$snapshot." && return 1; }
    if is_complete_snapshot "$snapshot" "$held"; then return; fi
    problem="no snapshot in $snapshots is complete"
  done < <(list_by_zxid "$snapshots" snapshot | tac)
  snapshot="" snapshot_zxid=0 corruption=$problem
  [ -z "$problem" ]
}

# Sets `target` to the zxid that the archive must reach. If it is empty, the archive has all that the server has logged.
find_target() {
  local answer
  target="" stopped=""
  if pass_barrier; then
    [[ ! $answer =~ version:\ ([0-9]+\.[0-9]+\.[0-9]+) ]] || version=${BASH_REMATCH[1]}
  else
    answer=$(ask srvr)
    pass_barrier_at_followers || { explain_silence; return; }
  fi
  # The first zxid of an epoch isn't a transaction.
  [ $((target & 0xffffffff)) != 0 ] || target=""
}

# Sets `target`, and `answer` to the output of `srvr`, which no whitelist can disable.
pass_barrier() {
  [[ $(send_bytes "$barrier_request") =~ $barrier_response ]] || return
  # A server that requires authentication rejects the `multi`. Creating the session took a quorum too, unless sessions are local.
  # Then a server that still serves after its timeouts have passed is known to have caught up.
  [ "${BASH_REMATCH[2]}" = 00000000 ] || sleep "$settle_seconds"
  answer=$(ask srvr)
  [[ $answer =~ Mode:\ (leader|follower|observer|standalone) && $answer =~ Zxid:\ (0x[0-9a-f]+) ]] && target=$((BASH_REMATCH[1]))
}

# With `leaderServes = no`, the leader accepts no sessions, and reports the same as a server without a quorum.
pass_barrier_at_followers() {
  [[ $answer == *"not currently serving"* ]] || return
  local peer address port answer
  for peer in "${followers[@]}"; do
    address=${peer% *} port=${peer##* }
    if pass_barrier; then return; fi
  done
  return 1
}

# Succeeds if the files may be saved although the server doesn't answer.
explain_silence() {
  if [ "$(connection "$address" "$port")" = refused ]; then
    # The only voter logs every write before it acknowledges it.
    [ -z "$is_only_voter" ] || { stopped=true && return; }
    problem="$service is not running (nothing listens on port $port of $address)"
  elif [[ $answer =~ not\ currently\ serving|Mode:\ read-only ]]; then
    problem="$service is not serving clients (it is starting, is synchronizing, or has no quorum)"
  elif [ -n "$tls" ] && ! command -v openssl >/dev/null; then
    problem="$service only accepts TLS connections, and openssl is not installed"
  elif [[ $answer =~ alert\ ([a-z ]+): ]]; then
    problem="$service rejected its own certificate ($key_store) as a client certificate (${BASH_REMATCH[1]})"
  else
    problem="$service didn't complete a client's request on port $port of $address"
  fi
  problem+=", so its data may lack recent writes. To save the data anyway, run: $command take --allow-stale manual"
  [ -n "$allows_stale" ] && stale=true
}

# A follower or an observer can apply a transaction before it has logged it.
await_logs() {
  local members=${#names[@]} open=${#descriptors[@]}
  if [ -n "$target" ] && [ "$target" -lt "$snapshot_zxid" ]; then
    problem="$snapshots/$snapshot is newer than the last transaction of $service, $(hex "$target"). Check that the server uses that directory."
    return 1
  fi
  while add_logs; do
    [ -n "$target" ] && [ "$position" != "$target" ] || return 0
    if [ $SECONDS -ge "$deadline" ]; then
      corruption="the server has reached transaction $(hex "$target"), but the logs in $logs end at $(hex "$position")"
      return 1
    fi
    release "$open"
    names=("${names[@]:0:members}") sources=("${sources[@]:0:members}") sizes=("${sizes[@]:0:members}")
    sleep 0.2
  done
  return 1
}

# A server that restarts can write a snapshot again under the same name.
check_unchanged() {
  [ -z "$snapshot_stamp" ] || [ "$(stamps_of "${snapshot_stamp%% *}")" = "$snapshot_stamp" ] ||
    { echo "$service rewrote its snapshot during the backup" && return 1; }
}
