# Finds the messages that explain why a service didn't start.
#: reads log_noise records secrets service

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

# Some daemons log their command line. $secrets has the secrets of the new files, and the deployed ones are hidden too.
# The longest secret is replaced first, because it may contain another one. Very short lines are punctuation in files with secrets.
hide_secrets() {
  secrets=${secrets-}$'\n'$(secrets='' as_deployed print_secrets) awk '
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

# The first errors since a position, or else the last messages. The first error is usually the cause of the others.
first_errors() {
  local messages
  messages=$(log_since "$1" | grep -vE -e "${log_noise:-^$}" -e '^[[:space:]]*(at [^ ]+\(.*|\.\.\. [0-9]+ .*)?$' |
    hide_secrets | cut -c 1-300)
  # Mesos logs harmless failures while it starts, but marks the error that ends it.
  grep -E -m 2 '^F[0-9]{4} |EXIT with status' <<<"$messages" && return
  grep -iE -m 8 -e 'error|exception|fatal|fail|unrecognized|invalid|refus|denied|cannot|can.t|^[EF][0-9]{4} ' -B 1 --no-group-separator <<<"$messages" ||
    tail -n 8 <<<"$messages"
}

# For a service that was healthy after this run's `change`, and has failed since.
errors_since_change() {
  local position
  position=$(cat "$records/$service.undo/since" 2>/dev/null) || return 0
  print_logged "$position"
}

print_logged() {
  first_errors "$1" | sed -n 's/^./logged &/p'
}
