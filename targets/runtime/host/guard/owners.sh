# Creates the service's directories, and gives them and their files to its user. Every owner and mode that a start changes is changed
# here, after `enter_directory`. Behind a link that the user could have made, only that user's own permissions apply.
#: reads creates_user link stamp start_command user
#: internal failure listed pattern

require_user() {
  [ -z "$creates_user" ] || failure=$(create_user "$user" 2>&1) ||
    refuse "can't create the user $user: $failure" "Create that user, or set \`user\` in the cluster file, then run: $start_command"
}

is_redirected() {
  enter_directory "$1" 2>/dev/null
  [ $? = 3 ]
}

# The same as `enter_directory`, for a caller that needs a message for each failure.
enter() {
  enter_directory "$@"
  case $? in 0) return ;; 3) link_advice ;; esac
  return 1
}

link_advice() {
  echo "Root doesn't follow the symbolic link $link, because another user could have made it." \
    "Check the link's target, and make $user its owner."
}

is_own() {
  [ "$(stat -c %u "$1")" = "$(id -u -- "$user")" ]
}

give_to_user() {
  chown -h "$user:$(id -g -- "$user")" "$@"
}

# The stamp distinguishes a directory that the service hasn't written to yet from one that was emptied.
create_data_directory() {
  if is_redirected "$1"; then
    # shellcheck disable=SC2016 # the second shell expands it
    as_user /bin/sh -c 'mkdir -p -m 750 -- "$1" && set -C && { [ -e "$1/$2" ] || [ -L "$1/$2" ] || true >"$1/$2"; }' \
      sh "$1" "$stamp" 2>/dev/null || { link_advice && return 1; }
  else
    # Only the data is private, and an existing directory keeps its mode.
    (enter "${1%/*}" create && umask 027 && enter "$1" create) && enter "$1" || return
    any_file . '*' true || give_to_user . || return
    if [ -e "$stamp" ] || [ -L "$stamp" ]; then return; fi
    (set -C && true >"$stamp") && give_to_user "$stamp" || return
  fi
  flush "$1/$stamp" "$1" "$1/.."
}

# A daemon may be able to run without the directory, as ZooKeeper does without its text log, so a link doesn't prevent the start.
own_directory() {
  if is_redirected "$1"; then
    as_user mkdir -p -- "$1" 2>/dev/null && ! is_denied -w "$1" || echo "mesosc: the user $user can't write to $1. $(link_advice)" >&2
    return 0
  fi
  failure=$({ enter "$1" create && { [ "$user" = root ] || is_own . || give_to_user .; }; } 2>&1) ||
    refuse "can't prepare its directory $1: $failure" "Correct that, then run: $start_command"
}

# Some daemons write passwords to their logs. The directory needn't exist.
close_directory() {
  if enter_directory "$1"; then chmod o= .; elif [ "$user" != root ]; then as_user chmod o= -- "$1"; fi
  return 0
} 2>/dev/null

# take_over data|logs|secret PATH [PATTERNS]. No record is kept of a takeover, so the next start completes an interrupted one.
# The paths come from the cluster file, and never from zoo.cfg, which the user may own.
take_over() {
  [ -e "$2" ] || return 0
  if is_redirected "$2"; then
    [ "$1" != data ] || ! is_denied -w "$2" || refuse "the user $user can't write to $2." "$(link_advice)" "Then run: $start_command"
    return 0
  fi
  failure=$("take_$1" "$2" "${3-}" 2>&1) ||
    refuse "can't make $user the owner of its files in $2: $failure" "Correct that, then run: $start_command"
}

# The user owns the parent, and could give any directory in it this name. So a directory with files must have data ($2).
# shellcheck disable=SC2010 # no name is used
take_data() {
  enter "$1" || return
  if is_own .; then
    take_listed '*'
  elif any_file . "$2" true || ! ls -A | grep -qvx -e "$stamp" -e lost+found; then
    give_to_user -R .
  fi
}

# The directory can also have the files of other software, and generated ones. A leftover .tmp file would prevent a rewrite.
take_logs() {
  enter "$1" && take_listed '*.log' '*.log.[0-9]*' '*.tmp'
}

# A file that was copied before the user existed belongs to root. It has a secret if only its owner can read it.
take_secret() {
  case $(stat -c %a -- "$1") in ?00) enter "${1%/*}" && take_listed "${1##*/}" ;; esac
}

# Takes over the regular files in the current directory that match one of the patterns. A file with several names is left alone,
# because the user can write to the directory, and could have linked a file of root there.
take_listed() {
  # shellcheck disable=SC2012 # minimal images lack find, and -q replaces line breaks
  ls -Alnq --time-style=+- | awk -v id="$(id -u -- "$user")" '/^-/ && $2 == 1 && $3 != id { print substr($0, index($0, " - ") + 3) }' |
    while IFS= read -r listed; do
      for pattern; do
        # shellcheck disable=SC2254 # it is a pattern
        case $listed in $pattern) [ ! -e "$listed" ] || give_to_user "./$listed" || exit ;; esac
      done
    done
}

# Opening a directory that isn't the service's own could expose the other files in it, so the operator has to decide.
require_access() {
  [ ! -e "$1" ] || ! is_denied -x "$1" || refuse "the user $user can't enter $1." \
    "Give that user access to it and to the directories above it, or set \`user = root\` in the cluster file." \
    "Then run: $start_command"
}
