# Usage: log.sh FILE [PID]
# Hides a service's log from other users, because some daemons log their passwords. With a PID, it also limits the log's size
# for as long as that process runs. logrotate can't do that: it runs only once a day, if it is installed.
#: internal number

log=$1
limit=$((50 * 1024 * 1024))

# The service keeps the log open, so the file is truncated instead of replaced. That also happens if the disk has no room for
# the copy. The names are those that logrotate uses.
rotate() {
  for number in 3 2 1; do
    [ ! -e "$log.$number.gz" ] || mv -f "$log.$number.gz" "$log.$((number + 1)).gz"
  done
  tail -c $((2 * limit)) "$log" >"$log.1"
  true >"$log"
  gzip -f "$log.1"
}

# With a redirection of the call instead of `exec`, dash would keep copies of the caller's pipes or terminal open.
limit_size() {
  exec </dev/null >/dev/null 2>&1
  while kill -0 "$1"; do
    [ "$(stat -L -c %s "$log" || echo 0)" -le "$limit" ] || rotate
    sleep 5
  done
}

umask 027
true >>"$log"
# This includes rotated copies, such as NAME.log.1.gz and NAME.log-20270105.
chmod o= "$log"*
if [ $# -gt 1 ]; then limit_size "$2" & fi
# A problem with the log doesn't prevent the start.
exit 0
