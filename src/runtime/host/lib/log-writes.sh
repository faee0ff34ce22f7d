# Decides whether a running ZooKeeper server has failed to write its transaction log. Such a server rejoins its ensemble, and
# appends to a log that can't be replayed past the failure, so its later writes exist only in its memory.
#
# Since 3.6, a server counts each failure as an unrecoverable error, whatever happens to its text log. But it also counts harmless
# errors, such as the closed socket of a follower that loses its leader, and only the text log can identify those.
#: reads service

# judge_log_writes PID ERRORS: ERRORS is the server's counter. Either is empty if it is unknown. Prints one of these:
#
#   failed      the process has logged a failed write
#   suspected   it has counted an error that its text log doesn't explain
#   intact      it has counted no error, or only harmless ones
#   unknown     there is no counter, and a text log that shows no failure may be incomplete
judge_log_writes() {
  local errors=$2 logged harmless
  logged=$(read_logged_errors "$1" $((${errors:-0} > 0 ? 10 : 2)) 2>/dev/null)
  harmless=$(sed -n 's/^harmless //p' <<<"$logged" | sort -n | tail -n 1)
  if [[ $logged == *failed* ]]; then echo failed
  elif [ -z "$errors" ]; then echo unknown
  elif [ "$errors" -gt "${harmless:-0}" ]; then echo suspected
  else echo intact
  fi
}

# read_logged_errors PID SECONDS: prints a line of `classify_errors` for each log of the process. Several may have the same entries.
read_logged_errors() {
  local started unit file
  started=$(start_date_of "$1") || return 0
  # The previous process may have logged in the same second.
  started=$((started + 1))
  if has_systemd; then
    unit=$(unit_of "$1") || unit=$service
    timeout "$2" journalctl --no-pager --quiet --all --output=cat --unit="$unit" --since="@$started" | classify_errors ''
  fi
  # The open files include the log of a server that mesosc hasn't deployed, even if it was rotated or deleted.
  for file in $(log_files) $(find "/proc/$1/fd" -lname '*.log*' -o -lname '*.out*'); do
    [ ! -f "$file" ] || timeout "$2" tail -c 20000000 "$file" | classify_errors "$(date -d "@$started" '+%F %T')"
  done
}

# Prints `failed`, or `harmless COUNT`, for the entries on standard input. With a local time as $1, earlier entries are skipped.
#
#   2027-01-09 10:00:00,123 [SyncThread:1] ERROR ZooKeeperCriticalThread: Severe unrecoverable error, from thread : SyncThread:1
#   java.io.IOException: No space left on device
#           at org.apache.zookeeper.server.persistence.FileTxnLog.commit(FileTxnLog.java:378)
#
# The SyncThread also acknowledges the writes, so it can fail when the leader's socket closes (ZOOKEEPER-4409).
# A thread dump has the same frames as a failed write, but no exception.
classify_errors() {
  LC_ALL=C awk -v since="$1" '
    match($0, /^.?[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9][ T][0-9][0-9]:[0-9][0-9]:[0-9][0-9]/) {
      time = substr($0, RLENGTH - 18, 19)
      sub("T", " ", time)
    }
    time < since { next }
    follows_sync_thread && /java\.(lang\.NullPointer|net\.Socket)Exception/ { harmless++ }
    { follows_sync_thread = 0 }
    /Severe unrecoverable error, from thread/ { if (/from thread : SyncThread/) follows_sync_thread = 1; else harmless++ }
    !/[ \t]at [^ ]+\(/ { is_exception = /java\.[a-z.]+\.[A-Za-z]+Exception/ }
    is_exception && /[ \t]at [^ ]*\.FileTxnLog\.(append|commit|rollLog)\(/ { has_failed = 1; exit }
    END { print has_failed ? "failed" : "harmless " harmless + 0 }'
}
