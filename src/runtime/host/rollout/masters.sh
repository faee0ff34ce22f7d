# Queries the leading Mesos master. This runs on a host with a master.
#: reads address leads members_frameworks members_leader members_pages port records refusals request tls_endpoint works
#: sets address answer port possible_tls_endpoint tls_endpoint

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
  with_deployed_variables print_master_state "$@"
}

print_master_state() {
  local answer list
  find_leader || return 0
  echo "leader $address:$port"
  echo "clock $(date -d "$(sed -n 's/^[Dd]ate: //p' <<<"$answer")" +%s)"
  echo "page metrics $(tail -n 1 <<<"$answer")"
  for list; do
    case $list in
      agents) print_list agents "$members_pages" ;;
      frameworks) print_list frameworks "$members_frameworks" ;;
      tasks) print_list tasks "/frameworks /state.json" ;;
    esac || return 0
  done
  echo end
}

# Sets $address and $port to those of the leader, and $answer to its metrics.
find_leader() {
  local place own=$address:$port
  ask_master "$request" || return
  if [ -z "$answer" ]; then echo "silent The master at $own doesn't answer."; return 1; fi
  if ! matches "$leads"; then
    ask_master "$members_leader" || return
    place=$(sed -nE 's|^[Ll]ocation: ([a-z]+:)?//([^/]+).*|\2|p' <<<"$answer")
    if [ -z "$place" ]; then echo "leaderless The master at $own reports no leader."; return 1; fi
    address=${place%:*} port=${place##*:}
    # While TLS is being disabled, the leader keeps it longer than this master.
    tls_endpoint=${tls_endpoint:+$place} possible_tls_endpoint=$place
    ask_master "$request" || return
  fi
  # The others name a stopped leader until its ZooKeeper session has expired.
  if ! matches "$leads"; then echo "leaderless The master at $address:$port was elected, but doesn't answer as the leader."; return 1; fi
  matches "$works" || { echo "leaderless The elected master at $address:$port hasn't recovered the registry."; return 1; }
}

ask_master() {
  local reason
  answer=$(query "$1")
  ! report_withheld || return
  ! reason=$(refusal "$1") || { echo "refused $reason"; return 1; }
}

# Fails unless $answer lacks a response because the credentials require TLS.
report_withheld() {
  [ "$answer" = "Credentials withheld" ] &&
    echo "silent The master at $address:$port requires credentials, but openssl got no TLS response from it. They aren't sent in plaintext."
}

# $2 lists the endpoints of different Mesos versions.
print_list() {
  local page status reason="The master at $address:$port doesn't list its $1."
  for page in $2; do
    answer=$(query "$page")
    ! report_withheld || return
    read -r _ status _ <<<"$answer"
    case $status in
      200) echo "page $1 $(tail -n 1 <<<"$answer")" && return ;;
      401 | 403) reason=$(refusal "$page") && break ;;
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
  with_deployed_variables request_drains "$@"
}

request_drains() {
  local answer id status
  find_leader || return 0
  for id; do
    answer=$(with_credentials post /api/v1 "{\"type\":\"DRAIN_AGENT\",\"drain_agent\":{\"agent_id\":{\"value\":\"$id\"}}}")
    ! report_withheld || return 0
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

# Prints why a request was refused, and which setting caused that. Fails if there was no refusal.
refusal() {
  local pattern meaning
  if matches '^HTTP/1.[01] 401'; then echo "The master at $address:$port rejects the credentials of the cluster file."; return; fi
  while IFS=$'\t' read -r pattern meaning; do
    if matches "$pattern"; then echo "The master at $address:$port doesn't answer: ${meaning/\{page\}/$1}."; return; fi
  done <<<"$refusals"
  return 1
}
