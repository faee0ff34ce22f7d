# The lock that prevents concurrent rollouts. /var/lib/mesosc/rollout has its holder and start time. Each gate renews it.
#: environment holder permit replaces
#: sets records

records=/var/lib/mesosc

# Prints `unknown` for a file without a holder, and nothing if there is no lock.
lock_holder() {
  local current
  [ -e "$records/rollout" ] || return 0
  read -r current _ <"$records/rollout"
  echo "${current:-unknown}"
}

# Whether the lock is free, or $replaces is its holder or `any`. Otherwise, prints the holder.
can_take_lock() {
  local current since
  current=$(lock_holder)
  [ -n "$current" ] && [ "$current" != "$holder" ] && [ "$current" != "${replaces-}" ] && [ "${replaces-}" != any ] || return 0
  read -r _ since <"$records/rollout"
  echo "locked ${since:-unknown} $current $(($(date +%s) - $(stat -c %Y "$records/rollout")))"
  return 1
}

take_lock() (
  for_lock install -d -m 700 "$records"
  exec 8<"$records"
  if has_flock; then for_lock flock -w 20 8; else for_lock claim_free_lock; fi
  can_take_lock || exit
  for_lock write_atomically "$records/rollout" echo "$holder $(date +%FT%T)"
)

has_flock() {
  type -P flock >/dev/null
}

flock_if_installed() {
  ! has_flock || flock "$@"
}

# For a run that may install flock. Only one of several runs can create the link.
claim_free_lock() {
  local claim=$records/rollout.$$ result=0
  { echo "$holder $(date +%FT%T)" >"$claim" && ln "$claim" "$records/rollout"; } || [ -e "$records/rollout" ] || result=1
  rm -f "$claim"
  return $result
}

# Runs a command that the lock depends on.
for_lock() {
  local error
  error=$("$@" 2>&1) && return
  rm -f "$records/rollout.part"
  echo "problem the lock in $records can't be written: ${error##*: }"
  echo unwritable
  exit 1
}

# For a command that is sent again if its connection stalls. The first copy may still arrive, and write the same files.
await_other_copy() {
  [ ! -e "$records/rollout" ] || { exec 7<"$records/rollout" && flock_if_installed -w 20 7; } 2>/dev/null
}

holds_lock() {
  [ -n "${holder-}" ] && [ "$(lock_holder)" = "$holder" ] && touch -c "$records/rollout"
}

drop_lock() (
  exec 8<"$records"
  flock_if_installed -w 20 8 && { [ "$(lock_holder)" != "$holder" ] || rm -f "$records/rollout"; }
)

# For the next run, which may find this one's lock on a host that can't be reached now.
note_release() {
  write_atomically "$records/released" released_holders
}

released_holders() {
  cat_existing "$records/released" | tail -n 49 && echo "$holder"
}

# Whether another process is changing a service. Waits up to $1 seconds for its end.
is_busy() {
  [ -e "$records/lock" ] && ! flock_if_installed -s -w "$1" 0 <"$records/lock"
}

# The host's boot ID, and its uptime in seconds.
host_clock() {
  local boot uptime
  read -r boot </proc/sys/kernel/random/boot_id && read -r uptime _ </proc/uptime && echo "$boot ${uptime%.*}"
}

# The host's part of the gate: the run still has the lock, and the facts that the gate decided on are still fresh.
check_permit() {
  local now
  [ -n "${permit-}" ] || return 0
  now=$(host_clock)
  if ! holds_lock; then echo "This run has lost its lock: another run has taken over. Nothing was changed here."
  elif [ "${now% *}" != "${permit% *}" ]; then echo "The host has rebooted since the health checks. Nothing was changed here."
  elif [ "${now#* }" -gt "${permit#* }" ]; then echo "The command arrived too long after the health checks. Nothing was changed here."
  else return 0
  fi
  exit 2
}
