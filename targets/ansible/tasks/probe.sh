# Reports on a service for the gate and for the health checks between steps. mesosc_rollout/report.py reads the lines.
#
#   patience=30   wait so many seconds until it is healthy
#   proves=True   a standby also has to reach its leader
#   rejoin=True   also check that it could reach its peers after a restart
probe() {
  service=$1
  if is_busy 5; then tell status busy && tell_host; else report awaited_state; fi
}

tell() {
  echo "report $service $*"
}

# $1 is the function that prints the state. The checks are independent, so they run at the same time.
report() {
  local now id
  tell_data &
  if id=$(stored_identity); then tell identity "$id"; fi
  if [ "${rejoin-}" = True ] && is_asked; then tell_obstacles & fi
  now=$("$1")
  tell_process "$now" &
  if is_healthy "$now"; then as_deployed tell_contents; fi
  wait
  tell_host
}

tell_process() {
  local process
  process=$(process)
  tell status "$1"
  [[ $process != "running "?* ]] || tell pid "${process#* }"
  [[ $process == running* ]] || as_deployed tell_intruder
}

tell_host() {
  ! holds_lock || tell lock held
  tell clock "$(host_clock)"
  tell end
}

# After an interrupted change, the service runs with the deployed files or with the new ones.
current_state() {
  local deployed pending work=$records/$service.change
  deployed=$(as_deployed state)
  if ! is_healthy "$deployed" && [ -e "$work/former.tar" ] && pending=$(with_facts "$work/facts" state) && is_healthy "$pending"; then
    echo "$pending"
  else
    echo "$deployed"
  fi
}

awaited_state() {
  local now deadline=$((SECONDS + ${patience:-0}))
  while now=$(current_state) && [ $SECONDS -lt $deadline ] && is_settling "$now"; do sleep 0.5; done
  echo "$now"
}

# A member that needs no votes is about to become the leader.
is_settling() {
  case $1 in
    starting | restarting | unknown) return 0 ;;
    forwarding) [ "${proves-}" = True ] ;;
    working) [ -n "${sole_page-}" ] && as_deployed is_sole ;;
    *) return 1 ;;
  esac
}

# A service that its package has started under another name is stopped by the change.
tell_intruder() {
  local other
  is_port_taken && ! is_running || return 0
  for other in ${switched_off-}; do ! service=$other is_running || return 0; done
  tell intruder "$(describe_port_holder)"
}

tell_identity() {
  [ -z "${identity_pages-}" ] || ! is_asked || tell identity "$(identity)"
}

tell_contents() {
  local answer line
  is_asked && [ -n "${position-}${empty-}" ] || return 0
  answer=$(ask "$request")
  ! matches "${empty-}" || tell empty
  if [ -n "${position-}" ] && line=$(grep -E -m 1 -e "$position" <<<"$answer"); then tell position "${line##* }"; fi
}

tell_data() {
  local now id work=$records/$service.change
  if [ -z "${data-}" ]; then tell data unused; return; fi
  now=$(data_directories)
  tell data "$(data_state "$now")"
  if id=$(read_data_id "$now"); then tell data-id "$id"; fi
}

# $peers has a line for each other voter: its node, host and port. $peer_host is where they look for this one.
tell_obstacles() {
  local node host port
  tell_own_obstacle
  while read -r node host port; do
    [ -z "$node" ] || tell_peer_obstacle "$node" "$host" "$port" </dev/null &
  done <<<"${peers-}"
  wait
}

tell_own_obstacle() {
  local own host
  [ -n "${peer_host-}" ] || return 0
  if ! own=$(address_of "$peer_host"); then tell obstacle "its host name $peer_host doesn't resolve"; return; fi
  is_loopback "$own" || return 0
  while read -r _ host _; do
    if is_loopback "$(address_of "$host")"; then continue; fi
    tell obstacle "its host name $peer_host resolves to $own there (see /etc/hosts), so its peers couldn't connect to it"
    return
  done <<<"$peers"
}

tell_peer_obstacle() {
  local certificate where=$2:$3
  if [ "$(connection "$2" "$3")" != accepted ]; then tell peer "$1" "$where doesn't accept connections"; return; fi
  uses_peer_tls || as_deployed uses_peer_tls || return 0
  case $2 in *:*) where="[$2]:$3" ;; esac
  certificate=$(timeout "$probe_seconds" openssl s_client -connect "$where" 2>/dev/null | openssl x509 2>/dev/null) || return 0
  openssl x509 -noout -checkend 0 <<<"$certificate" >/dev/null || tell peer "$1" "the certificate at $where has expired"
}

uses_peer_tls() {
  [ -n "${peer_tls-}" ]
}

address_of() {
  local found
  if [[ $1 =~ ^[0-9.]+$|: ]]; then echo "$1"; return; fi
  found=$(timeout 20 getent ahostsv4 "$1" || timeout 20 getent ahosts "$1") && echo "${found%% *}"
}

is_loopback() {
  [[ $1 == 127.* || $1 == ::1 ]]
}
