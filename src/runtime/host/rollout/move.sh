# Deploys files that specify different data directories, and moves the data there.
#
# The data is complete in both places while the files are replaced, so the service finds it whenever the power fails. It may then
# boot and accept writes in either place, so SERVICE.change/switch lists both copies, and the next run detects which one was used.
#
# FROM and TO have one directory setting on each line, such as /srv/zk and /srv/zk-log. `each_data_dir FUNCTION FROM TO` (data.sh)
# calls the function for each, with the old directory, the new one, and the patterns of the file names:
# `/srv/zk-log/version-2 /data/zk-log/version-2 'log.*'`.
#: reads service

# Puts the files of an archive in place, and moves the data: ARCHIVE FROM TO.
place_and_move() {
  local work=$service.change result
  if [ "$2" = "$3" ]; then place "$1"; return; fi
  stop_and_wait || return
  each_data_dir copy_data_dir "$2" "$3" "$(start_of_change)" && begin_switch "$@" && place "$1"
  result=$?
  case $result in
    0) ! end_switch "$3" || each_data_dir remove_copied_data "$2" "$3" ;;
    # `place` has left a mixture of old and new files, which could name either location. So both copies stay.
    99) ;;
    *) ! rm -rf "$work/switch" || each_data_dir remove_copied_data "$3" "$2" ;;
  esac
  return $result
}

begin_switch() {
  local switch=$service.change/switch part=$service.change/switch.part
  rm -rf "$part" "$switch" && mkdir "$part" && cp "$1" "$part/files.tar" || return
  printf '%s\n' "$2" >"$part/from" && printf '%s\n' "$3" >"$part/to" || return
  each_data_dir list_data_dir "$2" "$3" >"$part/from.list" && each_data_dir list_data_dir "$3" "$2" >"$part/to.list" || return
  sync && mv -T "$part" "$switch"
}

# The files must be on the disk before the old copy is deleted.
# The start guard's list of the old directories (its marker) is deleted. Renaming `switch` ends the switch in one atomic step.
end_switch() {
  local work=$service.change
  sync && write_atomically "$work/directories" printf '%s\n' "$1" && forget_marker && sync && rm -rf "$work/switch.part" &&
    mv -T "$work/switch" "$work/switch.part"
}

# Lists files with their inodes, so that a file that was recreated under the same name is detected.
list_data_dir() {
  [ "$1" -ef "$2" ] || with_data_files "$1" "$3" stat -c '%i %n'
}

# Completes or abandons the move of an interrupted run. Returns 98 if the service must stay stopped until the operator decides.
settle_switch() {
  local from to old new work=$service.change switch=$service.change/switch
  # Version 0.4 recorded only the directories, so any data counts as new.
  if [ -e "$work/from" ] && [ -e "$work/directories" ]; then
    mkdir -p "$switch" && : >"$switch/from.list" && : >"$switch/to.list" && cp "$work/directories" "$switch/to" &&
      mv "$work/from" "$switch/from" || return
  fi
  [ -e "$switch/from" ] || return 0
  stop_and_wait && from=$(<"$switch/from") && to=$(<"$switch/to") || return
  old=$(each_data_dir list_data_dir "$from" "$to") && new=$(each_data_dir list_data_dir "$to" "$from") || return
  if has_new_lines "$old" "$switch/from.list" && has_new_lines "$new" "$switch/to.list"; then
    echo "Moving the data was interrupted, and $service has used both copies since: ${from%%$'\n'*} and ${to%%$'\n'*}."
    echo "Move the outdated one away."
    return 98
  # The move is abandoned if the service has used the old copy, or if the new copy is unused and has lost files.
  elif has_new_lines "$old" "$switch/from.list" || { ! has_new_lines "$new" "$switch/to.list" && [ "$new" != "$(<"$switch/to.list")" ]; }; then
    write_atomically "$work/directories" printf '%s\n' "$from" && rm -rf "$switch"
  else
    { [ ! -e "$switch/files.tar" ] || place "$switch/files.tar"; } && end_switch "$to" && each_data_dir remove_copied_data "$from" "$to"
  fi
}

has_new_lines() {
  local line
  while IFS= read -r line; do
    [ -z "$line" ] || grep -qxF -e "$line" "$2" || return 0
  done <<<"$1"
  return 1
}
