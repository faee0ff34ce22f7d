# Recognizes files that differ from their service's archive, but aren't drift, because a rollout wrote them from another archive.
#
# /var/lib/mesosc/SERVICE.tar has the files that were last deployed for a service. SERVICE.next.tar has the new files while a
# rollout updates the service's scripts without a restart (rollout/scripts.sh), and remains if that update is interrupted.

# Succeeds if the file on the disk is the same as in one of these archives. $1 is its path without the first slash.
#
#   etc/mesosc/lib/sysv.sh   any service's .tar, because services share the libraries, and the last one deployed overwrites them
#   etc/init.d/zookeeper     any .next.tar, because an interrupted update may already have replaced the file
is_delivered() (
  case $1 in etc/mesosc/lib/*) ending=.tar ;; *) ending=.next.tar ;; esac
  for stored in /var/lib/mesosc/*"$ending"; do
    if [ -e "$stored" ] && tar --compare -f "$stored" -C / -- "$1" >/dev/null 2>&1; then exit 0; fi
  done
  exit 1
)
