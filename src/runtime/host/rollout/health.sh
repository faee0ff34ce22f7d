# Checks the health of a service, as a client would. The service's variables define the requests, and the meaning of the
# responses.
#: environment unchecked
#: reads address client_gets client_sends empty forwarding identity identity_pages leads leads_port port records request service
#: reads sole sole_page starting works

# Prints one of these:
#   working, leading       it is healthy; it may be the leader
#   sole                   it is the leader without the votes of others, so it has all data
#   forwarding             it is a standby whose leader is down, or doesn't accept its requests
#   starting               it reports that it doesn't serve clients
#   restarting             it has exited, and the init system starts it again
#   new, stopped, paused   it isn't running: `new` if it was never rolled out here, `paused` until it gets new files
#   refused                it rejects the credentials or the certificate, or its TLS for the credentials doesn't answer
#   unknown                it doesn't answer. It may be healthy, with a full connection limit for example.
state() {
  local answer=""
  ! has_health_check || answer=$(query "$request")
  if [ -z "$answer" ]; then state_of_process
  elif matches "$answer" "${forwarding-}"; then echo forwarding
  elif matches "$answer" 'HTTP/1.[01] 40[13]|SSL alert number|^Credentials withheld'; then echo refused
  # A leader that serves no clients still listens for its followers.
  elif matches "$answer" "${starting-}" && listens "${leads_port-}"; then echo leading
  elif matches "$answer" "${starting-}" || ! matches "$answer" "$works"; then echo starting
  elif ! is_served; then echo unknown
  elif ! matches "$answer" "${leads-}"; then echo working
  elif is_sole; then echo sole
  else echo leading
  fi
}

state_of_process() {
  case $(daemon_process) in
    running*) if has_health_check; then echo unknown; else echo working; fi ;;
    restarting) if is_port_taken; then echo unknown; else echo restarting; fi ;;
    stopped) if is_port_taken; then echo unknown; else state_of_stopped; fi ;;
    *) echo unknown ;;
  esac
}

is_healthy() {
  [[ $1 == working || $1 == leading || $1 == sole || $1 == forwarding ]]
}

# Not the opposite of is_healthy: a service that doesn't answer the health check, or rejects it, may still serve clients.
is_down() {
  [[ $1 == new || $1 == stopped || $1 == paused || $1 == restarting || $1 == starting ]]
}

# Whether it is certain that no process listens on the service's port.
has_no_listener() {
  listens "${port-}"
  [ $? = 1 ]
}

# Another instance can have the same port at a different address.
is_port_taken() {
  ! has_no_listener && [ "$(connection "$address" "$port")" != refused ]
}

describe_port_holder() {
  local owners
  if owners=$(port_owners "$port"); then echo "port $port is held by $(describe_process "${owners%% *}")"
  else echo "port $port is held by a process"
  fi
}

# Whether the service gets a health check. $unchecked lists the services for which a running process is enough.
has_health_check() {
  [ -n "${request-}" ] && [[ " ${unchecked-} " != *" $service "* ]]
}

state_of_stopped() {
  if [ -e "$records/$service.paused" ]; then echo paused
  elif [ -e "$records/$service.files" ]; then echo stopped
  else echo new
  fi
}

# matches TEXT PATTERN: whether a line matches. An empty pattern matches nothing.
matches() {
  local line
  [ -n "$2" ] || return
  while IFS= read -r line; do
    [[ ! $line =~ $2 ]] || return 0
  done <<<"$1"
  return 1
}

# Whether it has no data that clients wrote.
is_empty() {
  matches "$(query "$request")" "${empty-}"
}

is_sole() {
  [ -n "${sole-}" ] && matches "$(query "${sole_page:-$request}")" "$sole"
}

# The ID of a running agent.
identity() {
  local page found
  [ -n "${identity_pages-}" ] || return 0
  found=$(for page in $identity_pages; do query "$page" | grep -oE -e "${identity-}"; done | sed -n 1p)
  if [ -n "$found" ]; then bare_identity "$found"; elif is_daemon_running; then stored_identity; fi
}

# Removes the JSON around an ID.
bare_identity() {
  sed -E 's/^"id":"([^"]*)".*/\1/' <<<"$1"
}

# Whether the service responds to a client's request. The request and the response are binary, so both are in hexadecimal.
is_served() {
  [ -z "${client_sends-}" ] || [[ $(send_bytes "$client_sends") =~ $client_gets ]]
}
