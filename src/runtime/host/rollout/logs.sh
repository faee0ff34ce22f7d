# Finds the messages that explain why a service didn't start.
#: reads log_noise records secrets service
#: sets log_levels

# The first match in a line is its level: that of glog, of Java's loggers, or of the ZooKeeper client in Mesos.
log_levels='^[IWEF][0-9]+ [0-9]|(^|[[ _])(TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL|SEVERE)[] :@]'

# Prints where the log ends now, for `log_since`.
log_position() {
  local log
  if has_journal; then journalctl --no-pager --quiet --lines=1 --show-cursor 2>/dev/null | sed -n 's/^-- cursor: //p'; return; fi
  for log in $(log_files); do stat -c %s "$log" 2>/dev/null || echo 0; done
}

log_since() {
  local log size
  if has_journal; then
    # The journal can lag behind a process that has just exited.
    sleep 0.5
    journalctl --no-pager --quiet --output=cat --unit="$service" "${1:+--after-cursor=}${1:---lines=200}"
    return
  fi
  for log in $(log_files); do
    read -r size
    [ ! -s "$log" ] || tail -c "+$((size + 1))" "$log"
  done <<<"$1"
}

# Some daemons log their command line. $secrets has the secrets of the new files, and the deployed ones are hidden too. The
# longest secret is replaced first, because it may contain another one. Very short lines are punctuation in files with secrets.
hide_secrets() {
  secrets=${secrets-}$'\n'$(secrets='' with_deployed_variables print_secrets) awk '
    BEGIN { count = split(ENVIRON["secrets"], secrets, "\n") }
    {
      do {
        found = ""
        for (i = 1; i <= count; i++) if (length(secrets[i]) > length(found) && index($0, secrets[i])) found = secrets[i]
        at = length(found) > 2 ? index($0, found) : 0
        if (at) $0 = substr($0, 1, at - 1) "\001" substr($0, at + length(found))
      } while (at)
      gsub("\001", "(not shown)")
      print
    }'
}

print_secrets() {
  printf %s "$secrets"
}

# Marathon's exit status, from 100 to 111, can be the only evidence of a cause.
first_errors() {
  local messages
  messages=$(log_since "$1")
  errors_in 1 <<<"$messages"
  grep -aE -m 1 '(exited,|ended with) status.1[01][0-9]' <<<"$messages" || :
}

# Compose starts each line with an escape sequence and the container's name, and upstart ends it with a carriage return.
plain_lines() {
  sed -r "s/\r$//; s/\x1b.[0-9;]*[Km]//g; s/^${service}[-_][a-z_]*1 +\| //"
}

# The messages on standard input, without noise, stack frames and secrets.
messages_in() {
  plain_lines |
    grep -avE -e "${log_noise:-^$}" -e '^[[:space:]]*(at [^ ]+\(.*|\.\.\. [0-9]+ .*)?$' \
    -e "^$service\.service: (Main process|Control process|Failed with|Scheduled|Consumed)|^Failed to start $service\.service" | hide_secrets | cut -c 1-300
}

# The first errors in the messages on standard input, each after $1 lines of context, or else the last messages. The first error
# is usually the cause of the others. Since version 0.6, glog's date includes the year.
errors_in() {
  local messages first severe='(^|[[ ])(ERROR|FATAL)[] ]|^E[0-9]+ [0-9]'
  # ZooKeeper calls a length beyond jute.maxbuffer unreasonable. A negative or ten-digit one suggests damaged data instead.
  local limits='OutOfMemoryError|No space left|Read-only file system|Too many open files|Unreasonable length = [0-9]{1,9}$'
  messages=$(messages_in)
  # A running daemon logs many harmless failures. Mesos marks the error that ends it.
  grep -aE -m 2 -e '^F[0-9]{4,8} |EXIT with status|mesosc: not starting' -e "$limits" -e 'Certificate(Expired|NotYetValid)Exception' <<<"$messages" && return
  # Only the output of start scripts and of the JVM has no level, so its words have to decide.
  # A message is shown once, even if it recurs with other numbers or class names: "WARN A provider a.b.C will be ignored". Only its
  # start is compared, because `messages_in` cuts long lines. If no message has the level of an error, the last one is shown too,
  # because Marathon logs the reason for some exits as a warning.
  first=$(awk -v levels="$log_levels" -v severe="$severe" -v context="$1" '
    match($0, levels) { is_info = substr($0, RSTART, RLENGTH) ~ /^I[0-9]|TRACE|DEBUG|INFO/ }
    RSTART ? !is_info : tolower($0) ~ /error|exception|fatal|fail|unrecognized|invalid|refus|denied|cannot|can.t|not found|no such file/ {
      kind = $0
      gsub(RSTART ? "[^ ]*([0-9]|[.][^ ])[^ ]*" : "[0-9]+", "#", kind)
      if ($0 ~ severe) has_error = 1
      if (!seen[substr(kind, 1, 120)]++) {
        if (++count > 8) last = $0
        else print (context && previous != "" ? previous "\n" : "") $0
      }
      previous = ""
      next
    }
    { previous = $0 }
    END { if (last != "" && !has_error) print last }' <<<"$messages")
  # $1 is 0 or 1. Without errors, this shows the last message, or the last eight if context is wanted.
  [ -n "$first" ] || first=$(tail -n $((1 + 7 * $1)) <<<"$messages")
  printf '%s\n' "$first"
  # The eight lines in $first may all be warnings, so the first real error is added. Java prints an exception below its message.
  grep -aqE "$severe" <<<"$first" || grep -aE -m 1 -A 1 "$severe" <<<"$messages" || :
}

# For a service that was healthy after this run's `change` (change.sh), and has failed since. That command has saved the log's
# position at the restart in SERVICE.undo/since.
errors_since_change() {
  local position
  position=$(cat "$records/$service.undo/since" 2>/dev/null) || return 0
  print_logged "$position"
}

# Prints the first errors since the position $1 for the executor, and the command that shows more:
#
#   logged ERROR Invalid config
#   report zookeeper log journalctl -u zookeeper -n 200
print_logged() {
  first_errors "$1" | sed -n 's/^./logged &/p'
  report_fact log "$(log_command)"
}

log_command() {
  local log all=""
  # Otherwise, journalctl shows Compose's lines as "blob data".
  [ ! -e "/etc/$service/compose.yaml" ] || all=" --all"
  if has_journal; then echo "journalctl -u $service -n 200$all"; return; fi
  for log in $(log_files); do [ ! -e "$log" ] || break; done
  echo "tail -n 200 $log"
}
