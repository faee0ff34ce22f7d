# Checks the mounts, then the data, and then gives the service's files to its user. A service's guard sets its values, and then
# sources this code. With the argument `user`, it only creates the user.
#
# The marker lists the data directories with which the service has been started. Without a marker, this is a first start.
#: reads service start_command
#: sets stamp
#: internal action answer configured copy directory file former is_recorded is_verified path patterns problem recorded
#: internal rest seen setting suffix value

PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
umask 022
records=/var/lib/mesosc
marker=$records/$service.data
stamp=mesosc.id
newline='
'

# Prints the problem, and a line for each further argument.
refuse() {
  printf 'mesosc: not starting %s: %s\n' "$service" "$1" >&2
  shift
  [ $# = 0 ] || printf '%s\n' "$@" >&2
  exit 1
}

refuse_without_data() {
  refuse "$1" \
    "It has run with data on this host. Members that start without their data can outvote the others and erase committed writes." \
    "$2, then run: $start_command" \
    "$(without_majority)" \
    "If the data is lost, resync this member, but only while a majority of the cluster is healthy without it." \
    "\`mesosc apply --set resync=NODE\` checks that. To resync manually, without that check, run as root:" \
    "  $(resync_command)"
}

without_majority() {
  case $configured in
    */replicated_log"$newline"*) echo "If a majority of the masters has lost its log, see \`mesosc explain restore-masters\`." ;;
    *) echo "If a majority of the servers has lost its data, run \`mesosc restore\`." ;;
  esac
}

resync_command() {
  suffix=$(date +%Y%m%d-%H%M%S) seen=$newline
  each_part print_move_aside
  each_file print_restore
  printf 'rm %s && %s' "$(quoted "$marker")" "$start_command"
}

# One half of the data is of no use without the other, and may prevent the start.
print_move_aside() {
  case $seen in *"$newline$1$newline"*) return ;; esac
  seen=$seen$1$newline
  if is_populated "$1"; then printf 'mv %s %s && ' "$(quoted "$1")" "$(quoted "$1.$suffix")"; fi
}

# The guard doesn't restore these files itself: if the marker was lost too, their absence is all that prevents a start.
print_restore() {
  if [ -e "$2" ] || [ -L "$2" ]; then return; fi
  printf 'mkdir -p %s && ' "$(quoted "${2%/*}")"
  if [ "$1" = link ]; then printf 'ln -s %s ' "$(quoted "$3")"; else printf 'echo %s >' "$(quoted "$3")"; fi
  printf '%s && ' "$(quoted "$2")"
}

quoted() {
  case $1 in
    '' | *[!A-Za-z0-9_./-]*) printf "'%s'" "$(printf '%s\n' "$1" | sed "s/'/'\\\\''/g")" ;;
    *) printf %s "$1" ;;
  esac
}

# Prints the directory that the configuration file $2 names, or else $1. With a key $3, it is a properties file.
read_directory() {
  value=
  if [ -e "$2" ]; then
    setting=${3:+"^[[:space:]]*$3[[:space:]=:][[:space:]=:]*"}
    value=$(LC_ALL=C sed -n "s/[[:space:]]*\$//; s/${setting:-^}//p" "$2") || refuse "can't read $2." "Correct that, then run: $start_command"
    value=${value##*"$newline"}
  fi
  case $value in
    '') printf '%s\n' "$1" ;;
    [!/]* | *\\*) refuse "can't check the directory $value in $2." "Use an absolute path without backslashes, then run: $start_command" ;;
    *) printf '%s/\n' "$value" | sed 's|/\(\.\{0,1\}/\)*|/|g; s|\(.\)/$|\1|' ;;
  esac
}

# Calls $1 with each data directory and the patterns of its files.
each_part() {
  action=$1
  each_directory with_patterns
}

with_patterns() {
  [ -z "$2" ] || "$action" "$1" "$2"
}

require_mount() {
  answer=$(missing_mount "$1")
  case $? in
    1) ;;
    0)
      refuse "$answer is not mounted, and $1 depends on it." \
        "The service would run without its data, and write to the wrong disk." \
        "Mount the file system, then run: $start_command" \
        "If the disk is gone for good, replace it, or remove its entry in /etc/fstab or its mount unit."
      ;;
    *) refuse "can't check that the file system of $1 is mounted: $answer" "Correct that, then run: $start_command" ;;
  esac
}

# Succeeds if the directory $1 contains more than a new file system does.
is_populated() {
  for path in "$1"/*; do
    if [ -e "$path" ] && [ "$path" != "$1/lost+found" ]; then return 0; fi
  done
  return 1
}

# Succeeds if the directory $1 has a file that matches the patterns $2, and for which the command in the other arguments succeeds.
any_file() {
  directory=$1 patterns="$2 "
  shift 2
  while [ -n "$patterns" ]; do
    for file in "$directory"/${patterns%% *}; do
      case ${file##*/} in "$stamp" | lost+found) continue ;; esac
      if [ -e "$file" ] && "$@"; then return 0; fi
    done
    patterns=${patterns#* }
  done
  return 1
}

require_populated() {
  if is_populated "$1"; then return; fi
  problem="is missing"
  [ ! -d "$1" ] || problem="is empty"
  [ ! -d "$1" ] || ls -- "$1" >/dev/null 2>&1 || problem="can't be read"
  refuse_without_data "its data directory $1 $problem." "Mount the disk or restore the directory"
}

# The configuration names other directories than the marker, so the data must have moved with it.
require_moved() {
  is_verified=${recorded:+yes} rest=$recorded$newline
  while [ -n "$rest" ]; do
    former=${rest%%"$newline"*} rest=${rest#*"$newline"}
    [ -n "$former" ] || continue
    is_populated "$former" || is_verified=
    if any_file "$former" "$2" is_missing_in "$1"; then
      refuse_without_data "its data directory is now $1, which has no current copy of $file." "Move the files ($2) there"
    fi
  done
  # If a former directory is gone, only files in the new one show that the data was moved and not lost.
  if [ -z "$is_verified" ] && ! any_file "$1" "$2" true; then
    refuse_without_data "its data directory $1 has no data ($2), and $marker lists a different directory." "Move the data there"
  fi
}

is_missing_in() {
  copy=$1/${file##*/}
  # shellcheck disable=SC3013 # dash has it too
  [ ! -e "$copy" ] || { [ "$file" -nt "$copy" ] && ! cmp -s -- "$file" "$copy"; }
}

require_prepared() {
  require_user
  [ -n "$is_recorded" ] || problem=$(create_data_directory "$1" 2>&1) ||
    refuse "can't create its data directory $1: $problem" "Correct that, then run: $start_command"
}

check_marker() {
  # Without its file system, the marker would be missing, and this would look like a first start.
  require_mount "$records"
  [ -e "$marker" ] || [ -L "$marker" ] || return 0
  recorded=$(cat "$marker" 2>&1) || refuse "can't read the list of its data directories: $recorded" "Correct that, then run: $start_command"
  if [ "$recorded$newline" = "$configured" ]; then
    each_part require_populated
    is_recorded=yes
  else
    each_part require_moved
  fi
}

write_marker() {
  mkdir -p "$records" && chmod 700 "$records" && printf %s "$configured" >"$marker.part" || return
  flush "$marker.part"
  mv -f "$marker.part" "$marker" && flush "$records"
}

# Before coreutils 8.24, sync ignores the files and flushes everything.
flush() {
  sync "$@" 2>/dev/null || sync
}

add_configured() {
  case $newline$configured in *"$newline$1$newline"*) ;; *) configured=$configured$1$newline ;; esac
}

[ "$(id -u)" = 0 ] || refuse "$0 must run as root."
if [ "${1-}" = user ]; then require_user && exit 0; fi
! grep -qsx restore "$records/$service.paused" || refuse "a restore has stopped it, and hasn't finished." \
  "Its data may be from before the restore, or incomplete." \
  "Run the same \`mesosc restore\` command again."
[ ! -e "$records/$service.paused" ] || refuse "a rollout has stopped it until it gets its new files." \
  "With its previous files, it could accept writes that the other members never see." \
  "Run \`mesosc apply\` or the playbook again. To start it anyway, run: rm $(quoted "$records/$service.paused") && $start_command"
[ ! -e "$records/$service.stopped" ] || refuse "\`mesosc stop\` has taken it out of service." "To bring it back, run \`mesosc start\`."
find_directories
each_directory require_mount
configured=
each_part add_configured
is_recorded=
if [ -n "$configured" ]; then check_marker; else is_recorded=yes; fi
# `mesosc status` runs the guard up to the next line, so nothing before it may change the host.
each_part require_prepared
prepare_files
[ -n "$is_recorded" ] || problem=$(write_marker 2>&1) ||
  refuse "can't write $marker: $problem" "Without that file, a loss of its data would go unnoticed." "Correct that, then run: $start_command"
exit 0
