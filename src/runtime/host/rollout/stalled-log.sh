# Detects a ZooKeeper server that no longer writes its transaction log, as with a hung disk. Such a server passes the health check
# while the others have a quorum without it, but it acknowledges no write.
#
# The log is stalled if requests join its queue, and none leaves it for $probe_seconds. With a hung disk, the counters go from
# `590 453` to `592 453`, and stay there. A gap alone proves nothing: a server that loses its leader discards its queue.
#
# src/operations/status/counters/stalled-log.ts has the same rule. test/helpers/stalled-logs.ts has the cases that both must pass.
# The names of the counters are fixed here, because the variables that an earlier mesosc has stored for a service lack them.
#: reads client_sends probe_seconds request

is_log_stalled() {
  local counters first_queued first_dequeued queued dequeued has_written=false pauses=0 deadline=$((SECONDS + probe_seconds))
  # Only ZooKeeper's health check is `srvr`.
  has_health_check && [ "$request" = srvr ] && counters=$(log_counters) || return 1
  read -r first_queued first_dequeued <<<"$counters"
  [ "$first_queued" -gt "$first_dequeued" ] || return 1
  while counters=$(log_counters); do
    read -r queued dequeued <<<"$counters"
    [ "$dequeued" = "$first_dequeued" ] || return 1
    if [ "$queued" -gt "$first_queued" ]; then
      [ $SECONDS -le $deadline ] || return 0
      sleep 0.2
      pauses=$((pauses + 1))
    # Not even the test request has joined the queue, so there is no evidence.
    elif $has_written; then
      return 1
    else
      # The server is idle. These bytes open and close a session, which a healthy server logs at once.
      send_bytes "${client_sends-}" >/dev/null
      has_written=true
    fi
  done
  # The counters have vanished, as they do when a leader drops a stalled follower. That counts after five pauses without progress.
  [ $pauses -ge 5 ]
}

# Prints how many requests were added to the log's queue, and how many were taken from it: `590 453`. Fails if either is missing.
# `query` drops the tab after each name. The Prometheus provider renames the second counter, and prints numbers like 1.2345678E7.
log_counters() {
  query mntr | awk '
    sub(/^zk_sync_processor_request_queued/, "") && /^[0-9]/ { queued = $0 }
    sub(/^zk_(cnt_sync_processor_queue_time_ms|sync_processor_queue_time_ms_count)/, "") && /^[0-9]/ { dequeued = $0 }
    END { if (queued == "" || dequeued == "") exit 1; printf "%.0f %.0f\n", queued, dequeued }'
}
