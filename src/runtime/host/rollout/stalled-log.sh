# Detects a ZooKeeper server that no longer writes its transaction log, as with a hung disk. Such a server passes the health check
# while the others have a quorum without it, but it acknowledges no write.
#
# The log is stalled if requests join its queue, and none leaves it for $probe_seconds. With a hung disk, the counters go from
# `590 453` to `592 453`, and stay there. A gap alone proves nothing: a server that loses its leader discards its queue.
#
# src/operations/status/counters/stalled-log.ts has the same rule. test/helpers/stalled-logs.ts has the cases that both must pass.
# The names of the counters are fixed here, because the variables that an earlier mesosc has stored for a service lack them.
#: reads client_sends leads_port probe_seconds record request

# report_log STATE: reports `log-stalled` and fails, or reports why a stalled log would go unnoticed. A healthy log has no line.
# `explainUncheckedLog` in src/operations/status/counters/unknown-counters.ts has the same cases.
report_log() {
  # Only ZooKeeper's health check is `srvr`.
  has_health_check && [ "$request" = srvr ] || return 0
  is_log_stalled
  case $? in
    0) report_fact log-stalled; return 1 ;;
    1) [[ ${record-} != *'"localSessionsEnabled":"true"'* ]] || report_fact log-unchecked local-sessions ;;
    *) if [[ $1 = leading && -n ${leads_port-} ]]; then report_fact log-unchecked silent-leader; else report_fact log-unchecked no-counters; fi ;;
  esac
}

# The status is 2 if the server doesn't report the counters.
is_log_stalled() {
  local counters first_queued first_dequeued queued dequeued has_written=false pauses=0 deadline=$((SECONDS + probe_seconds))
  counters=$(log_counters) || return 2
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
