# Asks systemd, upstart or a SysV script whether $service runs. Preflight uses this file too, so it must change nothing.
#: reads service

# `su` keeps the PATH of an ordinary user.
PATH=$PATH:/usr/sbin:/sbin

has_upstart() {
  initctl version >/dev/null 2>&1
}

# The files in place select the init system, so this is also right after a rollback or an interrupted change. With `init = sysv`,
# a rollout removes the package's job, or replaces it with a placeholder. `service` doesn't support jobs on every system.
has_job() {
  [ -e "/etc/init/$service.conf" ] && has_upstart || return
  ! { has_own_script && grep -qF '"switched off by mesosc"' "/etc/init/$service.conf"; }
}

# Prints `running` with the PID if there is one, `restarting` if the init system is about to start it again, `stopped` or `unknown`.
process() {
  local status pid=""
  if has_systemd; then
    status=$(timeout 20 systemctl show -p ActiveState -p MainPID "$service" 2>/dev/null)
    [[ ! $status =~ MainPID=([1-9][0-9]*) ]] || pid=${BASH_REMATCH[1]}
    case $status in
      *ActiveState=inactive* | *ActiveState=failed*) echo stopped ;;
      *ActiveState=activating*) if [ -z "$pid" ]; then echo restarting; else echo "running $pid"; fi ;;
      *ActiveState=active*) if [ -z "$pid" ] && has_own_script; then process_of_script "/etc/init.d/$service"; else echo "running $pid"; fi ;;
      *ActiveState=*) echo "running $pid" ;;
      *) echo unknown ;;
    esac
  elif has_job; then
    status=$(initctl status "$service" 2>&1)
    [[ ! $status =~ process\ ([0-9]+) ]] || pid=${BASH_REMATCH[1]}
    case $status in
      *start/running*) echo "running $pid" ;;
      *start/*) echo restarting ;;
      *stop/waiting*) echo stopped ;;
      *) echo unknown ;;
    esac
  else
    process_of_script service "$service"
  fi
}

# The same as `process`, from the command that runs a SysV script.
process_of_script() {
  local status pid=""
  # Without these variables, the distributions' init functions pass the command on to systemd.
  status=$(SYSTEMCTL_SKIP_REDIRECT=1 _SYSTEMCTL_SKIP_REDIRECT=1 timeout 20 "$@" status 2>&1)
  case $?:$status in
    0:*)
      [[ ! $status =~ \(process\ ([0-9]+)\) ]] || pid=${BASH_REMATCH[1]}
      echo "running $pid"
      ;;
    *"starts it again"*) echo restarting ;;
    # The command has timed out, or couldn't be run.
    12[4-7]:*) echo unknown ;;
    *) echo stopped ;;
  esac
}

is_running() {
  [[ $(process) == running* ]]
}
