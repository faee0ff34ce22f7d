# Queries the leading Mesos master. This runs on a host with a master.
#: reads address leads members_frameworks members_leader members_pages port records refusals request tls_endpoint works
#: sets address port possible_tls_endpoint tls_endpoint

# Prints the leader's view of the cluster for mesosc_rollout/facts/master_state.py, with the lists that the arguments name: `agents`,
# `frameworks`, `tasks`.
#
#   leader ADDRESS:PORT      it has recovered the registry
#   clock SECONDS            its time
#   page NAME JSON           its `metrics`, and each of the lists
#   hidden NAME REASON       a setting forbids that list
#   end
#
# Without a leader, the last line is `silent`, `leaderless` or `refused`, followed by a sentence.
roster() {
  with_deployed_variables with_leader print_master_state "$@"
}

# print_master_state METRICS LIST…
print_master_state() {
  local metrics=$1 list
  echo "leader $address:$port"
  echo "clock $(date -d "$(sed -n 's/^[Dd]ate: //p' <<<"$metrics")" +%s)"
  echo "page metrics $(tail -n 1 <<<"$metrics")"
  for list in "${@:2}"; do
    case $list in
      agents) print_list agents "$members_pages" ;;
      frameworks) print_list frameworks "$members_frameworks" ;;
      tasks) print_list tasks "/frameworks /state.json" ;;
    esac || return 0
  done
  echo end
}

# with_leader COMMAND ARGUMENT…: runs `COMMAND METRICS ARGUMENT…` with the leader's address and port, or prints why there is none.
with_leader() {
  local metrics redirect place
  metrics=$(query "$request")
  require_accepted "$metrics" "$request" || return 0
  if [ -z "$metrics" ]; then echo "silent The master at $address:$port doesn't answer."; return; fi
  if matches "$metrics" "$leads"; then run_if_recovered "$metrics" "$@"; return; fi
  redirect=$(query "$members_leader")
  require_accepted "$redirect" "$members_leader" || return 0
  place=$(sed -nE 's|^[Ll]ocation: ([a-z]+:)?//([^/]+).*|\2|p' <<<"$redirect")
  if [ -z "$place" ]; then echo "leaderless The master at $address:$port reports no leader."; return; fi
  # While TLS is being disabled, the leader keeps it longer than this master.
  address=${place%:*} port=${place##*:} tls_endpoint=${tls_endpoint:+$place} possible_tls_endpoint=$place run_if_leading "$@"
}

# The other masters name a stopped leader until its ZooKeeper session has expired.
run_if_leading() {
  local metrics
  metrics=$(query "$request")
  require_accepted "$metrics" "$request" || return 0
  if matches "$metrics" "$leads"; then run_if_recovered "$metrics" "$@"
  else echo "leaderless The master at $address:$port was elected, but doesn't answer as the leader."
  fi
}

# run_if_recovered METRICS COMMAND ARGUMENT…
run_if_recovered() {
  if matches "$1" "$works"; then "$2" "$1" "${@:3}"
  else echo "leaderless The elected master at $address:$port hasn't recovered the registry."
  fi
}

# require_accepted RESPONSE PAGE
require_accepted() {
  local reason
  ! report_withheld "$1" || return
  ! reason=$(refusal "$1" "$2") || { echo "refused $reason"; return 1; }
}

# Fails unless the response $1 shows that the credentials require TLS.
report_withheld() {
  [ "$1" = "Credentials withheld" ] &&
    echo "silent The master at $address:$port requires credentials, but openssl got no TLS response from it. They aren't sent in plaintext."
}

# $2 lists the endpoints of different Mesos versions.
print_list() {
  local page answer status reason="The master at $address:$port doesn't list its $1."
  for page in $2; do
    answer=$(query "$page")
    ! report_withheld "$answer" || return
    read -r _ status _ <<<"$answer"
    case $status in
      200) echo "page $1 $(tail -n 1 <<<"$answer")" && return ;;
      401 | 403) reason=$(refusal "$answer" "$page") && break ;;
      404) ;;
      *) echo "leaderless The master at $address:$port has stopped answering as the leader." && return 1 ;;
    esac
  done
  echo "hidden $1 $reason"
}

# Prints those of the agents' ADDRESS:PORT whose host neither accepts nor refuses a connection.
unanswered() {
  local place
  for place; do
    { [ "$(connection "${place%:*}" "${place##*:}")" != unknown ] || echo "unanswered $place"; } &
  done
  wait
}

# Asks the leader to drain the agents with these IDs, and prints `drain ID STATUS BODY` with each of its answers.
drain() {
  check_permit
  with_deployed_variables with_leader request_drains "$@"
}

# request_drains METRICS ID…
request_drains() {
  local answer id status
  for id in "${@:2}"; do
    answer=$(with_credentials post /api/v1 "{\"type\":\"DRAIN_AGENT\",\"drain_agent\":{\"agent_id\":{\"value\":\"$id\"}}}")
    ! report_withheld "$answer" || return 0
    read -r _ status _ <<<"$answer"
    echo "drain $id ${status:-0} $(sed '1,/^$/d' <<<"$answer" | head -n 1)"
  done
}

# Stores standard input for the master $1: the tasks that have to return after a drain (mesosc_rollout/mesos/evictions.py).
note_displaced() {
  local line
  holds_lock || { echo "This run has lost its lock: another run has taken over."; exit 2; }
  read -r line && store_durably "$records/$1.displaced" echo "$line"
}

# refusal RESPONSE PAGE: prints why a request was refused, and which setting caused that. Fails if there was no refusal.
refusal() {
  local answer=$1 page=$2 pattern meaning
  if matches "$answer" '^HTTP/1.[01] 401'; then echo "The master at $address:$port rejects the credentials of the cluster file."; return; fi
  while IFS=$'\t' read -r pattern meaning; do
    if matches "$answer" "$pattern"; then echo "The master at $address:$port doesn't answer: ${meaning/\{page\}/$page}."; return; fi
  done <<<"$refusals"
  return 1
}
