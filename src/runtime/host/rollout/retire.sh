# Shuts an agent down permanently. Just stopping its service would leave its tasks running.
#
# $identity_file is the link to an agent's ID, such as /var/lib/mesos/meta/slaves/latest. If the host has no stored variables, the
# executor passes the link as $former_identity_file.
#: environment drain_seconds drained former_identity_file
#: reads identity_file service

# The link that is named after the ID of the deployed agent; empty for other services.
deployed_identity_file() {
  if [ -n "${former_identity_file-}" ]; then echo "$former_identity_file"; else with_deployed_variables print_identity_file; fi
}

print_identity_file() {
  echo "${identity_file-}"
}

# Unlike `identity`, this also works for an agent that is down, or doesn't answer.
stored_identity() {
  local target
  may_be_agent && target=$(readlink "$(deployed_identity_file)") && echo "${target##*/}"
}

# A service's own script sets $identity_file, to nothing unless it is an agent. tasks/host.sh serves all services, and leaves it unset.
may_be_agent() {
  [ -n "${identity_file-unset}" ]
}

# Callers run this for every service, so it does nothing unless the executor has requested it with $drain_seconds, the time limit.
# Afterward, the agent can only start with a new ID.
retire() {
  local link
  link=$(deployed_identity_file)
  [ -n "${drain_seconds-}" ] && [ -n "$link" ] || return 0
  # The launcher of an imported agent would start it again.
  disable_predecessor || return
  end_agent "$(daemon_process)" "$drain_seconds" "${drained-}" && stop_and_wait && rm -f "$link"
}

# end_agent PROCESS SECONDS IS_DRAINED, where PROCESS is `running PID` or the like. On SIGUSR1, an agent kills its tasks, unregisters
# and exits.
end_agent() {
  local process=$1 seconds=$2 is_drained=$3 deadline=$((SECONDS + $2))
  case $process in
    "running "?*)
      kill -USR1 "${process#* }"
      while is_alive "$process"; do
        [ $SECONDS -lt $deadline ] || { echo "$service was still ending its tasks after $seconds s ([[variable drain_timeout]]). [[Again]]."; return 1; }
        sleep 0.1
      done
      ;;
    running* | unknown)
      # If the masters have already drained the agent, it has no tasks, so a plain stop is enough.
      [ "$is_drained" = True ] || { echo "The PID of $service is unknown. Send it SIGUSR1, and stop the service when it has exited."; return 1; }
      ;;
  esac
}
