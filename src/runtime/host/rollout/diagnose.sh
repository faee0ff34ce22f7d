# Reports the evidence for `mesosc status --ssh`, and changes nothing. src/operations/status/events/host-report.ts reads the lines.
#: environment leader_ports
#: reads data log_levels peers port records
#: sets service

# Besides the lines `locked` and `history` of `gather`, it prints the host's clock, the times at which the kernel's OOM
# killer has struck, and what keeps the host busy. With the argument `all`, the history is complete.
describe_host() {
  local now clock
  now=$(date +%s) clock=$(host_clock)
  echo "now $now"
  dmesg 2>/dev/null | awk -F '[][.]' -v boot=$((now - ${clock#* })) '/Killed process/ { printf "oom %d\n", boot + $2 }' | tail -n 100
  cd "$records" 2>/dev/null || return 0
  # This prints `locked TIME HOLDER AGE` if a run has the lock. `is_busy 0` checks for a running change, without waiting for it.
  can_take_lock
  ! is_busy 0 || echo "busy $(describe_busy)"
  if [ "${1-}" = all ]; then cat history-* 2>/dev/null | sed 's/^/history /'; else list_history; fi
  list_membership | sed 's/^/fact /'
}

# The lines of `gather` from which the executor decides whether a checkout is stale. The lists of hosts are long, so they are only
# printed for a host without services, where nothing else identifies the cluster.
list_membership() {
  list_owners
  # Each deployed service has a .program file.
  compgen -G '*.program' >/dev/null || list_hosts
  list_history
}

# diagnose SERVICE healthy|unhealthy: prints lines `report SERVICE …`:
#
#   uptime SECONDS
#   ended TIME HOW       for its last runs, oldest first; see `list_ends`
#   crash-error N LINE   the first errors of the run before the Nth `ended` line from the end; see `report_runs`
#   last-line N LINE     the last messages of that run
#   deployed TIME        of the last rollout that has changed its files
#   log COMMAND
#   written TIME, recent LINE   its recent warnings and errors; see `report_recent`
#
# For an unhealthy service, it adds `data` and `intruder` as in probe.sh, and:
#
#   paused yes           a rollout or a restore has stopped it
#   suspended PID        a signal such as SIGSTOP has stopped its process
#   error LINE           the first errors of its current run
#   disk PROBLEM PATH    the file system of a data directory is `full` or `read-only`
#   unreached NODE PORT  it can't connect to this voter
diagnose() {
  local now ends service=$1
  now=$(process) ends=$(list_ends)
  [[ $now != "running "?* ]] || report_fact uptime "$(uptime_of "${now#* }")"
  report_each ended <<<"$ends"
  [ -z "$ends" ] || tac <<<"$ends" | report_runs
  stat -c %Z "$records/$service.tar" 2>/dev/null | report_each deployed
  report_fact log "$(log_command)"
  report_recent
  [ "$2" = unhealthy ] || return 0
  [ ! -e "$records/$service.paused" ] || report_fact paused yes
  ! grep -qs '^State:.T' "/proc/${now#running }/status" || report_fact suspended "${now#running }"
  log_of_run | errors_in 0 | report_each error
  [ ! -e "$records/$service.facts" ] || with_deployed_variables report_surroundings
}

# Reads the lines of `list_ends`, newest first, and reports on the run before each end. It reads at most 20 lines, of which only
# the first two may be older than a day.
report_runs() {
  local time how log count=0
  while read -r time how && ((++count < 3 || count < 21 && time > $(date +%s) - 86400)); do
    # Skips `started` and `stopped`, which aren't crashes.
    [[ $how != st*ed ]] || continue
    log=$(log_of_run "$time" $count)
    errors_in 0 <<<"$log" | report_each "crash-error $count"
    messages_in <<<"$log" | tail -n 30 | report_each "last-line $count"
  done
}

# Reads only the end of the log, so its size doesn't matter. The controller drops the entries of a file that are older than
# five minutes, and needs the time of the last write to date them.
report_recent() {
  local log lines written
  if has_journal; then
    written=$(date +%s)
    lines=$(timeout 20 journalctl --no-pager --quiet --all --output=short-iso --unit="$service" --since="@$((written - 300))" --reverse --lines=4000 |
      tac | separate_times | notable_lines)
  else
    for log in $(log_files); do [ ! -s "$log" ] || break; done
    written=$(stat -c %Y "$log" 2>/dev/null) && lines=$(tail -c 1000000 "$log" | notable_lines)
  fi
  [ -n "${lines-}" ] || return 0
  report_fact written "$written"
  tail -n 2000 <<<"$lines" | hide_secrets | cut -c 1-400 | report_each recent
}

# Splits `2027-01-02T15:00:00+0000 zk1 java[7]: MESSAGE` into the lines `@2027-01-02T15:00:00+0000` and `MESSAGE`.
separate_times() {
  sed -r 's/^([0-9]{4}-[^ ]+) [^ ]+ [^ ]+: /@\1\n/'
}

# The warnings and errors on standard input, each with its exceptions and the first stack frames of the daemon's own code. If there
# are any, the last entry of any level follows. The journal's time precedes each entry.
# $log_levels (logs.sh) matches a level such as ` WARN ` or glog's `W0102 1`. In the awk program, RSTART is nonzero on the first
# line of an entry: `match` sets it, and so does the rule for the JVM's uncaught exceptions, which have no level.
notable_lines() {
  plain_lines | awk -v levels="$log_levels" '
    /^@[0-9]+-[0-9]+-[0-9]+T/ { time = $0; next }
    match($0, levels) { is_kept = substr($0, RSTART, RLENGTH) !~ /^I[0-9]|TRACE|DEBUG|INFO/; frames = 0; last = $0 }
    /^Exception( in thread|: java.lang.OutOfMemoryError)/ { is_kept = RSTART = 1; frames = 0 }
    is_kept && RSTART && time != printed { print (printed = time) }
    is_kept && (RSTART || /^(Caused by: )?[a-zA-Z0-9.$]+(Exception|Error)/ || /^[ \t]*at (org|mesosphere)\./ && ++frames < 9) { print; count++ }
    END { if (count && !is_kept) print last }'
}

report_each() {
  sed "/^$/d; s/^/report $service $1 /"
}

uptime_of() {
  local ticks now
  ticks=$(start_time_of "$1") && now=$(host_clock) && echo $((${now#* } - ticks / $(getconf CLK_TCK)))
}

# Prints the time of each event in seconds since 1970 or else 0, and `started`, `stopped`, `oom`, `status NUMBER`, or `signal`
# with a name or a number. Only systemd distinguishes a stop from other ends. `overdue` follows if the start has timed out.
# A start is only listed if it is the journal's last event, which shows that the latest run hasn't ended.
list_ends() {
  local how time
  if has_journal; then ends_in_journal; elif has_job; then ends_in_syslog; else ends_in_log; fi 2>/dev/null | tail -n 100 |
    while IFS='|' read -r time how; do echo "$(date -d "$time" +%s 2>/dev/null || echo 0) $how"; done
}

# If a unit is stopped before it has started, systemd omits "Stopping", and only logs that SIGTERM has ended its ExecStartPre.
ends_in_journal() {
  timeout 20 journalctl --no-pager --quiet --output=short-iso --lines=1000 "UNIT=$service.service" _PID=1 | awk '
    /: Start(ed|ing) / { is_stopping = is_oom = is_overdue = 0 }
    /: Started / { last = $1 "|started" }
    / operation timed out/ { is_overdue = 1 }
    /: Stopping / || (/: [Cc]ontrol process exited, code=killed,? status=15/ && !is_overdue) { is_stopping = 1; last = ""; print $1 "|stopped" }
    /killed by the OOM killer/ { is_oom = 1 }
    /process exited, code=/ && !is_stopping && match($0, /status=[0-9]+/) {
      how = (/code=exited/ ? "status " : "signal ") substr($0, RSTART + 7, RLENGTH - 7) (is_overdue ? " overdue" : "")
      print $1 "|" (is_oom ? "oom" : how); last = ""
    }
    END { if (last) print last }'
}

# Upstart logs through the kernel.
ends_in_syslog() {
  tail -qc 20000000 /var/log/syslog /var/log/messages | sed -nr "s/^([0-9T:.+-]{20,}|.{15}) .*init: $service (main|pre-start) process \([0-9]+\) /\1|/; T
    s/terminated with //p; s/killed by (.*) signal/signal \1/p"
}

# A shell reports the signal N as the status 128 + N.
ends_in_log() {
  tail -c 20000000 "/var/log/$service.log" | awk -v end=" $service ended with status " '
    at = index($0, end) { print substr($0, 1, at - 1) "|" ($NF > 128 ? "signal " $NF - 128 : "status " $NF) }'
}

# The last messages of the current run, or of the run that ended at the time $1, which is the end number $2 from the last.
log_of_run() {
  local log skips=${2:-0} boundary=' ended with status [0-9]+$'
  if has_journal; then
    # Reads backward to the run's start. The next run may start in the same second, so `is_done` first waits for this run's exit.
    timeout 20 journalctl --no-pager --quiet --output=cat --unit="$service" --reverse --lines=300 ${1:+"--until=@$(($1 + 1))"} |
      awk -v is_done=$(($# == 0)) '/process exited, code=/ { is_done = 1 } is_done && /^Start(ed|ing) / { exit } { print }'
  else
    # Upstart marks no ends in the log, so its runs are separated by the first message of zkServer.sh or Mesos.
    # If the job is down, the log's last run is the one that ended last, so one fewer is skipped. -1 has the same effect as 0.
    if has_job; then boundary='^Using config: |main.cpp:[0-9]+. Build: ' && is_running || skips=$((skips - 1)); fi
    for log in $(log_files); do [ ! -s "$log" ] || tail -c 20000000 "$log"; done | tac |
      awk -v skips="$skips" -v boundary="$boundary" '
        $0 ~ boundary { if (skips-- < 1) exit; next }
        skips < 1 { print; if (++count == 300) exit }'
  fi | tac
}

report_surroundings() {
  local node host peer_port
  [ -z "${port-}" ] || report_intruder
  [ -n "${data-}" ] || return 0
  report_data
  each_data_dir report_disk "$(data_directories)" "$(data_directories)"
  while read -r node host peer_port; do
    [ -z "$node" ] || report_unreached "$node" "$host" "$peer_port" </dev/null &
  done <<<"${peers-}"
  wait
}

# $leader_ports has a line for each server: its host, and a port that refuses connections unless that server is the leader.
report_unreached() {
  local other
  other=$(awk -v host="$2" '$1 == host { print $2; exit }' <<<"${leader_ports-}")
  if [ "$(connection "$2" "$3")" != accepted ]; then report_fact unreached "$1" "$3"
  elif [ -n "$other" ] && [ "$(connection "$2" "$other")" = unknown ]; then report_fact unreached "$1" "$other"
  fi
}

# A file system without inodes reports 0 for their total too.
report_disk() {
  local blocks free_inodes inodes point
  point=$(mount_holding "$(readlink -m -- "$1")") && point=${point#* } || return 0
  read -r blocks free_inodes inodes < <(timeout 20 stat -f -c '%a %d %c' -- "$point") || return 0
  if [[ ,$(mount_field "$point" options), == *,ro,* ]]; then report_fact disk read-only "$point"
  elif [ "$blocks" -lt 256 ] || [[ $free_inodes = 0 && $inodes != 0 ]]; then report_fact disk full "$point"
  fi
}
