# Reports on a service for the gate and for the health checks between steps. mesosc_rollout/facts/probe_result.py reads the lines.
#
# The gate is the executor's check that the cluster can tolerate an action. For a healthy leader, `probe zookeeper` prints lines
# such as `report zookeeper status leading` and `report zookeeper data present`. health.sh defines the states. The options are:
#
#   patience=30   wait this many seconds until it is healthy
#   proves=True   a standby also has to reach its leader
#   rejoin=True   also check that it could reach its peers after a restart
#   retained=True   check its data and its peers with the stored variables, because it is leaving and has no new ones
#: environment patience proves rejoin retained
#: reads address data empty identity_pages log_corruption members_leader peer_host peer_tls peers port position probe_seconds
#: reads records request service sole_page switched_off verified_tls
#: sets service
probe() {
  local service=$1
  # The service is `busy` if a change on this host doesn't end within 5 s.
  if is_busy 5; then report_fact status busy && report_host
  elif [ "${retained-}" = True ]; then with_deployed_variables report awaited_state
  else report awaited_state
  fi
}

report_fact() {
  echo "report $service $*"
}

# $1 is the function that prints the state. The checks are independent, so they run at the same time.
report() {
  local now id
  report_data &
  if id=$(stored_identity); then report_fact identity "$id"; fi
  if [ "${rejoin-}" = True ] && has_health_check; then report_blockers & fi
  with_deployed_variables report_expiry &
  now=$("$1")
  # A server with a stalled log acknowledges no write, so it doesn't count toward the quorum. But it still serves clients and may
  # be the leader, so it isn't known to be down either.
  if is_healthy "$now" && ! with_deployed_variables report_log "$now"; then now=unknown; fi
  report_process "$now" &
  with_deployed_variables report_log_writes &
  with_deployed_variables report_advertised &
  if is_healthy "$now"; then with_deployed_variables report_contents; with_deployed_variables report_mismatches; else with_deployed_variables report_corruption; fi
  wait
  report_host
}

report_process() {
  local process
  process=$(daemon_process)
  report_fact status "$1"
  ! is_out_of_service || report_fact stopped "$(head -n 1 "$records/$service.stopped")"
  ! grep -qs '^diverged ' "$records/$service.stopped" || report_fact diverged "$(sed -n 's/^diverged //p' "$records/$service.stopped")"
  [[ $process != "running "?* ]] || report_fact pid "${process#* }"
  [[ $process == running* ]] || with_deployed_variables report_intruder
}

report_host() {
  ! holds_lock || report_fact lock held
  report_fact clock "$(host_clock)"
  report_fact end
}

# After an interrupted change, the service runs with the deployed files or with the new ones.
current_state() {
  local deployed pending work=$records/$service.change
  if [ ! -e "$work/former.tar" ]; then with_deployed_variables state; return 0; fi
  deployed=$(with_deployed_variables state)
  if ! is_healthy "$deployed" && pending=$(with_facts "$work/facts" state) && is_healthy "$pending"; then
    echo "$pending"
  else
    echo "$deployed"
  fi
}

awaited_state() {
  local now tenths=1 deadline=$((SECONDS + ${patience:-0}))
  while now=$(current_state) && [ $SECONDS -lt $deadline ] && is_settling "$now"; do
    # Most elections take a fraction of a second.
    sleep "0.$tenths"
    tenths=$((tenths < 5 ? tenths + 1 : 5))
  done
  echo "$now"
}

# Whether a service in the state $1 may soon reach a better one, so that waiting is worthwhile.
is_settling() {
  case $1 in
    starting | restarting | unknown) return 0 ;;
    # A standby that can't reach its leader yet.
    forwarding) [ "${proves-}" = True ] ;;
    # A master that is healthy, but not the leader. If its flags ($sole_page) have a quorum of 1, it is about to be elected.
    working) [ -n "${sole_page-}" ] && with_deployed_variables is_sole ;;
    *) return 1 ;;
  esac
}

# Reports an intruder: a process that has the service's port while the service is down. The package's own services in
# $switched_off don't count, because the change stops them.
report_intruder() {
  local other
  # In a crash loop, the service's own process can exit after the first check.
  is_port_taken && ! is_running && is_port_taken || return 0
  for other in ${switched_off-}; do ! service=$other is_running || return 0; done
  report_fact intruder "$(describe_port_holder)"
}

# Reports where the other masters connect to a master; only masters have $members_leader. The stored variables don't show that for
# an imported master, or for one that may be running with the files of an interrupted change.
report_advertised() {
  local host number
  if [ -z "${members_leader-}" ] || is_imported || [ -e "$records/$service.change/former.tar" ]; then return; fi
  host=$(recorded_value advertise_ip "$(recorded_value LIBPROCESS_ADVERTISE_IP "$address")")
  number=$(recorded_value advertise_port "$(recorded_value LIBPROCESS_ADVERTISE_PORT "$port")")
  report_fact advertised "$host:$number"
}

# For the commands that have just started an agent. It asks the agent for its ID, whereas `report` reads the ID from the disk.
report_identity() {
  [ -z "${identity_pages-}" ] || ! has_health_check || report_fact identity "$(identity)"
}

# Reports whether the response shows no client data (the pattern $empty), and the last transaction (the pattern $position).
report_contents() {
  local answer line
  has_health_check && [ -n "${position-}${empty-}" ] || return 0
  answer=$(query "$request")
  ! matches "$answer" "${empty-}" || report_fact empty
  [ -n "${position-}" ] || return 0
  while IFS= read -r line; do
    if [[ $line =~ $position ]]; then report_fact position "${line##* }"; return; fi
  done <<<"$answer"
}

# Reports the verdict of `judge_log_writes` on a running ZooKeeper server, unless that is `intact`. The counter's name is fixed
# here, because the variables that an earlier mesosc has stored for a service lack it.
report_log_writes() {
  local owners pid verdict
  has_health_check && [ "$request" = srvr ] || return 0
  pid=$(daemon_process)
  [[ $pid == running* ]] || return 0
  pid=${pid#running} && pid=${pid# }
  # The init system's process can be a script or Compose.
  if ! grep -qsx java "/proc/$pid/comm" && owners=$(port_owners "$port"); then pid=${owners%% *}; fi
  verdict=$(judge_log_writes "$pid" "$(read_counter unrecoverable_error_count)")
  # A backup has found the data corrupt since this process loaded it.
  ! is_newer_than_process "$records/$service.corrupt" "$pid" || verdict=failed
  [ "$verdict" = intact ] || report_fact log-writes "$verdict"
}

is_newer_than_process() {
  local started
  [ -e "$1" ] && started=$(start_date_of "$2") && [ "$(stat -c %Y "$1")" -gt "$started" ]
}

report_corruption() {
  [ -n "${log_corruption-}" ] || return 0
  if has_logged_corruption "$(first_data_dir "$(data_directories)")"; then report_fact corrupt; fi
}

# $data is empty for a service without data. `data_directories` reads $work/directories if an interrupted change has moved the
# data. A power cut can leave that file empty.
report_data() {
  local now id work=$records/$service.change
  if [ -z "${data-}" ]; then report_fact data unused; return; fi
  now=$(data_directories)
  if [ -z "$now" ] && [ -e "$work/directories" ]; then report_fact data "unknown can't read $work/directories"; return; fi
  # A service has no data yet if this change sets its first directory. `with_deployed_variables true` rules out that
  # `with_deployed_variables` has failed.
  if [ -z "$now" ] && with_deployed_variables true; then report_fact data unused; return; fi
  report_fact data "$(data_state "$now")"
  if id=$(read_data_id "$now"); then report_fact data-id "$id"; fi
  report_restore "$now"
}

# $peers has a line for each other voter: its node, host and port. $peer_host is the address that they use for this voter.
report_blockers() {
  local node host peer_port
  report_own_blocker
  while read -r node host peer_port; do
    [ -z "$node" ] || report_peer_blocker "$node" "$host" "$peer_port" </dev/null &
  done <<<"${peers-}"
  wait
}

report_own_blocker() {
  local own host
  [ -n "${peer_host-}" ] || return 0
  if ! own=$(address_of "$peer_host"); then report_fact blocker "its host name $peer_host doesn't resolve"; return; fi
  is_loopback "$own" || return 0
  while read -r _ host _; do
    if is_loopback "$(address_of "$host")"; then continue; fi
    report_fact blocker "its host name $peer_host resolves to $own there (see /etc/hosts), so its peers couldn't connect to it"
    return
  done <<<"$peers"
}

report_peer_blocker() {
  if [ "$(connection "$2" "$3")" != accepted ]; then report_fact peer "$1" "$2:$3 doesn't accept connections"; return; fi
  uses_peer_tls || with_deployed_variables uses_peer_tls || return 0
  case $(expiry_at "$2" "$3") in
    expired) report_fact expired-peer "$1" && report_fact peer "$1" "the certificate at $2:$3 has expired" ;;
    # Until this server uses TLS, its peers may have no certificate.
    unknown) ! with_deployed_variables uses_peer_tls || report_fact peer "$1" "openssl can't read the certificate at $2:$3, so its expiry is unknown" ;;
  esac
}

# A master passes the health check with an expired certificate, but its peers reject that certificate.
report_expiry() {
  if [ -z "${verified_tls-}" ] || ! has_health_check; then return; fi
  case $(expiry_at "$address" "$port") in
    expired) report_fact expired ;;
    unknown) report_fact expiry-unknown ;;
  esac
}

# Prints `valid`, `expired` or `unknown` for the certificate at the host $1 and the port $2.
expiry_at() {
  local certificate host=$1
  case $host in \[*) ;; *:*) host="[$host]" ;; esac
  if ! certificate=$(timeout "$probe_seconds" openssl s_client -connect "$host:$2" </dev/null 2>/dev/null | openssl x509 2>/dev/null); then echo unknown
  elif openssl x509 -noout -checkend 0 <<<"$certificate" >/dev/null; then echo valid
  else echo expired
  fi
}

uses_peer_tls() {
  [ -n "${peer_tls-}" ]
}
