# Reads how often a ZooKeeper server's data has differed from the digest that a leader sends with each transaction.
# mesosc_rollout/decisions/divergence.py draws the conclusions.
#
# The counter lasts until a restart, so only its growth shows a disagreement with the present leader. A server that had counted 13
# mismatches, and counts two more during a write, reports `mismatches 13` and `mismatch-growth 2`.
#
# The counter's name is fixed here, because the variables that an earlier mesosc has stored for a service lack it.
#: reads client_sends request

report_mismatches() {
  local before after first last
  # Only ZooKeeper's health check is `srvr`.
  has_health_check && [ "$request" = srvr ] && before=$(count_mismatches) || return 0
  report_fact mismatches "$before"
  [ "$before" -gt 0 ] || return 0
  first=$(last_transaction)
  send_bytes "${client_sends-}" >/dev/null
  last=$(last_transaction)
  # Without a transaction, as with `localSessionsEnabled` on an idle ensemble, the server has compared nothing.
  [ -n "$first" ] && [ -n "$last" ] && [ "$first" != "$last" ] && after=$(count_mismatches) || return 0
  [ "$after" -lt "$before" ] || report_fact mismatch-growth $((after - before))
}

count_mismatches() {
  read_counter digest_mismatches_count
}

# Fails if the counter is missing. `query` drops the tab after the name. The Prometheus provider prints numbers like 1.2345678E7.
read_counter() {
  query mntr | awk -v name="$1" '
    sub("^zk_" name "(_total)?", "") && /^[0-9]/ { count = $0 }
    END { if (count == "") exit 1; printf "%.0f\n", count }'
}

last_transaction() {
  query srvr | sed -n 's/^Zxid: //p'
}
