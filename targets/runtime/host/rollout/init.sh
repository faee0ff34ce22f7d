# Starts and stops a service with systemd, upstart or SysV scripts.
#: reads data service

stop_now() {
  if has_systemd; then systemctl stop "$service"
  elif has_job; then initctl stop "$service"
  else service "$service" stop
  fi >/dev/null 2>&1
}

# Whether only the service's own stop command can end the daemon. That includes a SysV script under systemd, which then has no
# main process, and leaves the other processes alone.
depends_on_stop_command() {
  has_systemd || return 0
  [ "$(unit_property "$service" MainPID)" = 0 ] && [[ $(unit_property "$service" KillMode) =~ ^(process|none)$ ]]
}

# Stops the service, and waits until it has exited. Some init scripts return earlier.
stop_and_wait() {
  local _
  stop_predecessor || return
  stop_now
  for _ in {1..30}; do
    [ "$(process)" != stopped ] || return 0
    sleep 1
  done
  echo "$service doesn't stop."
  return 1
}

# An agent must be stopped under its new definition, because a unit from a package may kill its tasks. A service with replicated
# data has no tasks, so it can shut down while systemd reloads.
reload_and_stop() {
  if has_systemd; then
    [ -z "${data-}" ] || systemctl stop --no-block "$service" >/dev/null 2>&1
    systemctl daemon-reload
  fi
  stop_now
}

start_now() {
  # A daemon must not keep the file lock, or the connection to the controller.
  if has_systemd; then systemctl start "$service"
  elif has_job; then initctl reload-configuration && initctl start "$service"
  else service "$service" start
  fi 9>&- </dev/null
}

restart() {
  reload_and_stop
  start_now
}

# Starts whatever ran before the change.
start_as_before() {
  if had_predecessor; then start_predecessor; else restart; fi
}
