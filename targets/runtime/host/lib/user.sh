# Creates the user of a service. POSIX sh; this file only defines a function.

create_user() {
  ! id -u -- "$1" >/dev/null 2>&1 || return 0
  if getent group -- "$1" >/dev/null; then set -- "$1" "--gid=$1"; else set -- "$1" --user-group; fi
  # Another service may be creating the same user.
  useradd --system "$2" --no-create-home --home-dir /nonexistent --shell /bin/false -- "$1" || id -u -- "$1" >/dev/null 2>&1
}
