# Waits for a service that has just started.
#
#   tries=300       the seconds that the service has to become healthy
#   expects=runs    staying up is enough, because the service can't be healthy yet, as with the first server of an ensemble
#   deadline=300    the seconds from its stop after which an agent is rolled back to save its tasks; 0 for no limit
#
# The result is printed as a _verdict_: the service's last state (health.sh), and after a failure also the reason. Examples are
# `leading`, and `starting After 300 s, it was running but not ready.`
#: environment deadline expects identifies silent_deadline tries
#: reads identifies record release_field release_pages request tls_endpoint

# await AGENT_ID [DOWN_SINCE]: waits until the service is healthy, and has that ID if it isn't empty. Prints a verdict.
# DOWN_SINCE is the value of $SECONDS at the service's stop. Without it, the deadlines don't apply.
await() {
  local agent_id=$1 down_since=${2-} first now=stopped polls=0 started=$SECONDS
  first=$(daemon_process)
  while :; do
    if [ $((polls += 1)) -le 40 ]; then sleep 0.1; else sleep 0.3; fi
    is_alive "$first" || { echo "$now It exited after $((SECONDS - started)) s."; return 1; }
    # A health check would take processor time from a service that is still starting.
    if has_health_check && has_no_listener; then now=unknown; else now=$(state); fi
    if is_started "$now" "$first" "$agent_id"; then echo "$now"; return; fi
    if [ -n "$down_since" ] && is_overdue "$now" $((SECONDS - down_since)); then
      echo "$now $((SECONDS - down_since)) s after its stop, $(describe "$now") Waiting longer would have put its tasks at risk."
      return 1
    fi
    [ $((SECONDS - started)) -lt "${tries:-300}" ] || break
  done
  echo "$now After ${tries:-300} s, $(describe "$now")"
  return 1
}

# is_started STATE PROCESS AGENT_ID
is_started() {
  if is_healthy "$1"; then { has_health_check || stays_up "$2"; } && has_identity "$3"
  else [ "${expects-}" = runs ] && stays_up "$2"
  fi
}

# is_overdue STATE SECONDS_DOWN: whether the remaining time is only enough for a rollback, before the masters give up on the service.
is_overdue() {
  local limit=${deadline:-0}
  # The masters have a separate timeout for an agent that doesn't answer at all.
  [ "$1" != unknown ] || limit=${silent_deadline:-0}
  [ "$limit" -gt 0 ] && [ "$2" -ge "$limit" ]
}

# Whether the process that `process` reported is still running. The init system's restarts would hide a crash loop.
is_alive() {
  case $1 in
    "running "?*) [ -e "/proc/${1#* }" ] ;;
    running* | unknown) [[ $(process) =~ ^(running|unknown) ]] ;;
    *) return 1 ;;
  esac
}

# A service without a health check must stay up for five seconds.
stays_up() {
  local _
  for _ in {1..10}; do
    sleep 0.5
    is_alive "$1" || return
  done
  is_daemon_running
}

# With `identifies`, a new agent waits for its ID from the master.
has_identity() {
  if [ -n "$1" ]; then [ "$(identity)" = "$1" ]; else [ "${identifies-}" != True ] || [ -n "$(identity)" ]; fi
}

# Whether an upgrade has started the new version.
has_version() {
  [ "$(with_deployed_variables print_version)" = "$(print_version)" ] || runs_planned_version
}

# Looks for a line such as `Zookeeper version: 3.8.0` in the responses. A response without a version passes. No response at all
# fails, unless a running process is enough. After a failure, it prints the reason, and returns 2 if the version differs.
runs_planned_version() {
  local answer page release
  release=$(print_version)
  for page in ${release_pages-}; do
    answer=$(query "$page")
    if [ -z "$answer" ] && has_health_check && [ "${expects-}" != runs ]; then echo "It doesn't report its version."; return 1; fi
    matches "$answer" "$release_field\"?: *\"?[0-9]" || continue
    ! matches "$answer" "$release_field\"?: *\"?${release//./\\.}([^0-9.]|$)" || return 0
    echo "It still runs the previous version, because $release isn't installed on this host."
    return 2
  done
}

# Prints `1.8.0` if $record, the service's configuration as JSON, has `"release":"1.8.0-2.0.6"`.
print_version() {
  [[ ! ${record-} =~ .*\"release\":\"([0-9.]+) ]] || echo "${BASH_REMATCH[1]}"
}

describe() {
  case $1 in
    starting) echo "it was running but not ready." ;;
    refused)
      # `query` prints this itself if the credentials may only be sent with TLS, and that connection has failed (credentials.sh).
      if [ "$(query "${request-}")" = "Credentials withheld" ]; then echo "it required credentials, but openssl got no TLS response from $tls_endpoint."
      else echo "it rejected the credentials or the certificate of the health check."
      fi
      ;;
    sole | leading | working | forwarding) echo "it was healthy, but didn't have the expected ID." ;;
    unknown) echo "it didn't answer the health check." ;;
    *) echo "it wasn't running." ;;
  esac
}
