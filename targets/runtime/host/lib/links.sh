# Enters a directory without following a symbolic link that the service's user could have made. Commands on `.` are then safe, even
# if that user replaces a part of the path at the same time. POSIX sh; this file only defines functions.
#: reads user
#: sets link
#: internal entry remaining

# enter_directory PATH [create]. If PATH leads through such a link, the result is 3, and `link` is the path of that link.
enter_directory() {
  remaining=$1/
  cd / || return 1
  while [ -n "$remaining" ]; do
    entry=./${remaining%%/*} remaining=${remaining#*/}
    link=${PWD%/}${entry#.}
    if [ "$entry" = ./ ] || [ "$entry" = ./. ]; then
      continue
    elif [ -L "$entry" ]; then
      is_protected "$entry" || return 3
      [ -d "$entry" ] || { echo "$link is a symbolic link, but not to a directory." >&2 && return 1; }
      # The target can lead through further links.
      remaining=$(readlink "$entry")/$remaining
      case $remaining in /*) cd / || return 1 ;; esac
    else
      # Another service may be creating the same directory.
      [ -z "${2-}" ] || [ -e "$entry" ] || mkdir "$entry" || [ -d "$entry" ] || return 1
      cd -P "$entry" || return 1
      # Bash computes $PWD before it changes the directory, so another program has to read it.
      [ "$(env pwd -P)" = "$link" ] || [ "$entry" = ./.. ] || return 3
    fi
  done
}

# Succeeds if only root can have made or replaced the link $1 in the current directory.
is_protected() {
  [ "$(stat -c %u .)$(stat -c %u "$1")" = 00 ] || return
  # The user may not exist yet.
  [ "$(id -u -- "${user-}" 2>/dev/null || echo 0)" = 0 ] || is_denied -w "$PWD"
}

# is_denied -x|-w PATH. Succeeds only if the test ran as the user, and failed.
is_denied() {
  # shellcheck disable=SC2016 # the second shell expands it
  as_user /bin/sh -c 'test "$@"' sh "$@" 2>/dev/null
  [ $? = 1 ]
}

as_user() {
  chroot --userspec="$user:$(id -g -- "$user")" --groups="$(id -G -- "$user" | tr ' ' ,)" / "$@"
}
