# Waits for a service that has just started. If a function fails, $outcome has the reason.
#: environment deadline expects identifies silent_deadline tries
#: reads deadline down_since identifies record release_field release_pages request silent_deadline tls_endpoint
#: sets advice answer outcome reached

# Waits until the service is healthy, and has the identity $1 if that isn't empty. Sets $reached to its last state.
await() {
  local first polls=0 started=$SECONDS
  first=$(daemon_process)
  while :; do
    if [ $((polls += 1)) -le 40 ]; then sleep 0.1; else sleep 0.3; fi
    is_alive "$first" || { outcome="It exited after $((SECONDS - started)) s."; return 1; }
    # A health check would take processor time from a service that is still starting.
    if has_health_check && has_no_listener; then reached=unknown; else reached=$(state); fi
    if is_healthy "$reached"; then
      if { has_health_check || stays_up "$first"; } && has_identity "$1"; then return; fi
    elif [ "${expects-}" = runs ] && stays_up "$first"; then
      return
    fi
    if is_overdue "$reached"; then
      outcome="$((SECONDS - down_since)) s after its stop, $(describe "$reached") Waiting longer would have put its tasks at risk."
      return 1
    fi
    [ $((SECONDS - started)) -lt "${tries:-300}" ] || break
  done
  outcome="After ${tries:-300} s, $(describe "$reached")"
  return 1
}

# Whether the remaining time is only enough for a rollback, before the masters give up on a service in this state.
is_overdue() {
  local limit=${deadline:-0}
  [ "$1" != unknown ] || limit=${silent_deadline:-0}
  [ "$limit" -gt 0 ] && [ $((SECONDS - down_since)) -ge "$limit" ]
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

# Whether an upgrade has started the new version. A service that doesn't report its version passes.
has_version() {
  [ "$(as_deployed print_version)" = "$(print_version)" ] || runs_planned_version
}

runs_planned_version() {
  local answer page release
  release=$(print_version)
  for page in ${release_pages-}; do
    answer=$(query "$page")
    if [ -z "$answer" ] && has_health_check && [ "${expects-}" != runs ]; then outcome="It doesn't report its version."; return 1; fi
    matches "$release_field\"?: *\"?[0-9]" || continue
    ! matches "$release_field\"?: *\"?${release//./\\.}([^0-9.]|$)" || return 0
    outcome="It still runs the previous version, because $release isn't installed on this host."
    advice="Install it, or give a command for that with [[variable install]]. Then [[again]]."
    return 1
  done
}

# Prints the version without the package's suffix.
print_version() {
  [[ ! ${record-} =~ .*\"release\":\"([0-9.]+) ]] || echo "${BASH_REMATCH[1]}"
}

describe() {
  case $1 in
    starting) echo "it was running but not ready." ;;
    refused)
      if [ "$(query "${request-}")" = "Credentials withheld" ]; then echo "it required credentials, but openssl got no TLS response from $tls_endpoint."
      else echo "it rejected the credentials or the certificate of the health check."
      fi
      ;;
    sole | leading | working | forwarding) echo "it was healthy, but didn't have the expected ID." ;;
    unknown) echo "it didn't answer the health check." ;;
    *) echo "it wasn't running." ;;
  esac
}
