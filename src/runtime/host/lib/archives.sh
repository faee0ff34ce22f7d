# Recognizes files that a rollout has written, although they differ from the archive of a service that has them.

# $1 is a path without its first slash. Services share libraries, even across clusters, and the last delivered version stays.
# Other files can only be from an interrupted update of scripts.
is_delivered() (
  case $1 in etc/mesosc/lib/*) ending=.tar ;; *) ending=.next.tar ;; esac
  for stored in /var/lib/mesosc/*"$ending"; do
    if [ -e "$stored" ] && tar --compare -f "$stored" -C / -- "$1" >/dev/null 2>&1; then exit 0; fi
  done
  exit 1
)
