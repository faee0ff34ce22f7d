# Reads the log of $service. POSIX sh; this file only defines functions, which change nothing.
#: reads log_corruption port service

log_files() {
  echo "/var/log/upstart/$service.log" "/var/log/$service.log"
}

has_journal() {
  has_systemd && ! has_own_script
}

# The last messages in any order, unless they are older than $1, in seconds since 1970. Without --reverse, the journalctl of
# Debian 12 prints the first lines since then.
recent_log() (
  if has_journal; then timeout 20 journalctl --no-pager --quiet --output=cat --unit="$service" --since="@$1" --reverse --lines=200; return; fi
  for log in $(log_files); do [ ! -s "$log" ] || [ "$(stat -c %Y "$log")" -lt "$1" ] || tail -n 200 "$log"; done
)

# Whether the messages on standard input show corrupt data. The daemons report a problem of the host in the same words, and
# ZooKeeper an entry beyond jute.maxbuffer. The length in a damaged entry is usually negative or far greater.
shows_corruption() (
  messages=$(tr -d '\r')
  [ -n "${log_corruption-}" ] || return
  [ "$(printf '%s\n' "$messages" | grep -cE -e "$log_corruption")" -gt 0 ] &&
    [ "$(printf '%s\n' "$messages" | grep -cE 'Permission denied|No space left|Read-only file system|Too many open files|OutOfMemoryError:')" = 0 ] &&
    [ "$(printf '%s\n' "$messages" | grep -cE 'Unreasonable length = [0-9]{1,8}$')" = 0 ]
)

# Whether the service is down, and has logged that the data in the directory $1 is corrupt. The log may be about earlier data: a
# daemon that listens has loaded its data, and replacing the data changes its directory.
has_logged_corruption() (
  [ -n "${log_corruption-}" ] || return
  listens "${port-}"
  [ $? = 1 ] && changed=$(stat -c %Z "$1" 2>/dev/null) && recent_log "$changed" 2>/dev/null | shows_corruption
)
