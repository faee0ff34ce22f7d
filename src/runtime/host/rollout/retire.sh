# Shuts an agent down permanently. Just stopping its service would leave its tasks running.
#: environment drain_seconds drained former_identity_file
#: reads identity_file service

# The link that is named after the ID of the deployed agent; empty for other services.
deployed_identity_file() {
  if [ -n "${former_identity_file-}" ]; then echo "$former_identity_file"; else as_deployed print_identity_file; fi
}

print_identity_file() {
  echo "${identity_file-}"
}

# Unlike `identity`, this also works for an agent that is down, or doesn't answer.
stored_identity() {
  local target
  # The variable is empty for other services, and unset in a script without facts.
  [ -n "${identity_file-unknown}" ] && target=$(readlink "$(deployed_identity_file)") && echo "${target##*/}"
}

# On SIGUSR1, an agent kills its tasks, unregisters and exits. Afterward, it can only start with a new ID.
retire() {
  local saved pid name launcher leader members stranger is_dedicated file running deadline=$((SECONDS + ${drain_seconds:-0}))
  file=$(deployed_identity_file)
  [ -n "${drain_seconds-}" ] && [ -n "$file" ] || return 0
  disable_predecessor || return
  running=$(daemon_process)
  case $running in
    "running "?*)
      kill -USR1 "${running#* }"
      while is_alive "$running"; do
        [ $SECONDS -lt $deadline ] || { echo "$service was still ending its tasks after $drain_seconds s ([[variable drain_timeout]]). [[Again]]."; return 1; }
        sleep 0.1
      done
      ;;
    running* | unknown)
      [ "${drained-}" = True ] || { echo "The PID of $service is unknown. Send it SIGUSR1, and stop the service when it has exited."; return 1; }
      ;;
  esac
  stop_and_wait && rm -f "$file"
}
