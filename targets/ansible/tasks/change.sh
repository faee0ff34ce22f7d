# Gives a service its new files. Each step can fail, and then the service has its former files again. If this is interrupted at any
# point, the next run goes on.
#
# While a service changes, /var/lib/mesosc/SERVICE.change has:
#
#   began                  when that was, how the service was, who it was to others, and whether it joins as a new member
#   former.tar             its former files
#   replaced.tar           those of them that mesosc didn't write
#   tried                  the paths of all new files, also those of earlier runs that were interrupted
#   directories            where its data is

change() {
  local problem owner=$1 work=$service.change began before="" who joined former now stopped="" resumed=""
  # It finishes even if the playbook is killed.
  trap '' HUP PIPE
  open_records
  [ ! -e "$work/former.tar" ] || resumed=yes
  problem=$(begin 2>&1) || give_up
  { read -r began; read -r before; read -r who; read -r joined; } <"$work/began"
  refuse
  former=$(as_deployed print_directories) now=$former
  [ ! -e "$work/directories" ] || now=$(<"$work/directories")
  problem=$(save 2>&1 && put_in_place 2>&1) || give_up $?
  stop_others
  if { ! changes_user || give_data; } && restart && await "$([ "${fresh-}" = True ] || echo "$who")" && has_release; then finish; else go_back; fi
}

# Others wait until this run ends.
open_records() {
  umask 022
  if ! problem=$({ mkdir -p "$records/new" "$records/replaced" && chmod 700 "$records" && : >>"$records/lock"; } 2>&1); then
    explain "Nothing was changed on this machine, because $records can't be written:" "$problem"
    exit 4
  fi
  cd "$records" || exit 4
  exec 9>lock
  flock 9
}

begin() {
  mkdir -p "$work" || return
  # Where earlier releases left it if a run was interrupted.
  [ ! -e "$service.former.tar" ] || mv "$service.former.tar" "$work/former.tar" || return
  { [ -e "$work/former.tar" ] && [ -e "$work/began" ]; } || store "$work/began" describe_beginning
}

describe_beginning() {
  date +%Y%m%d-%H%M%S && as_deployed state && echo "$(as_deployed identity)" && echo "${fresh-}"
}

# Some changes would do harm. An interrupted run has already found out that this one doesn't.
refuse() {
  if [ -e "$work/former.tar" ] && [ "$joined" = "${fresh-}" ]; then return; fi
  if [ "$before" = refused ]; then
    echo "$service wants a login or a certificate that the cluster file doesn't have, so nobody knows whether it works."
    echo "It was not changed here. To restart it nevertheless, add -e unchecked=$service"
  elif [ "${fresh-}" = True ] && [ -n "$data" ] && is_running && ! as_deployed is_empty; then
    echo "$service already runs here, and would lose its data as a new member of this cluster. It was not changed here."
    echo "To keep the data, import this service into the cluster file first: \`mesosc import\` does that."
    echo "If nobody needs the data, stop $service on this machine, and run this playbook again."
  else
    return
  fi
  [ -e "$work/former.tar" ] || rm -rf "$work"
  exit 2
}

# Copies everything that the change may replace, before it replaces anything.
save() {
  store "new/$service.tar" archive && store "$work/facts" facts && store "$work/owner" echo "$owner" &&
    store "$work/program" echo "$program" || return
  # If there are former files, an earlier run was interrupted, and those on the machine are not the former ones any more.
  if [ ! -e "$work/former.tar" ]; then
    store "$work/new.files" contents "new/$service.tar" && store "$work/own" own_paths &&
      store "$work/all" sort -u "$work/own" "$work/new.files" && keep_foreign && pack "$work/former.tar" "$work/all" || return
  fi
  # If this is interrupted, the next run has to know whose it is.
  [ -e "$service.program" ] || { store "$service.owner" echo "$owner" && store "$service.program" echo "$program"; }
}

# Keeps what somebody else wrote: what is neither as it was after the last change nor as it will be.
keep_foreign() {
  local archive
  rm -rf "$work/known" || return
  for archive in "$service.tar" "new/$service.tar"; do
    [ -e "$archive" ] || continue
    mkdir -p "$work/known/$archive" && tar -C "$work/known/$archive" -xf "$archive" || return
  done
  store "$work/foreign" foreign_files && rm -rf "$work/known" || return
  [ ! -s "$work/foreign" ] || pack "$work/replaced.tar" "$work/foreign"
}

foreign_files() {
  local path paths
  store "$work/there" existing_files "$work/all" && mapfile -t paths <"$work/there" || return
  for path in "${paths[@]}"; do
    case " ${rewritten-} " in *" /$path "*) continue ;; esac
    is_same "/$path" "$work/known/$service.tar/$path" || is_same "/$path" "$work/known/new/$service.tar/$path" ||
      printf '%s\n' "$path" || return
  done
}

is_same() {
  if [ ! -L "$1" ] && [ ! -L "$2" ]; then cmp -s "$1" "$2"; return; fi
  [ -L "$1" ] && [ -L "$2" ] && [ "$(readlink "$1")" = "$(readlink "$2")" ]
}

# Gives the service its new files.
put_in_place() {
  local result
  if [ "${fresh-}" != True ]; then
    bring "new/$service.tar" "$now" "$directories" || return
    # An interrupted run may have left some where it was before.
    [ "$former" = "$directories" ] || each_part remove_part "$former" "$directories"
    return 0
  fi
  stop_surely && forget_identity && each_part empty_part "$directories" "$directories" && place "new/$service.tar" && return
  result=$?
  each_part undo_empty_part "$directories" "$directories"
  recall_identity
  return $result
}

# Gives it its former ones.
take_back() {
  if [ "${fresh-}" != True ]; then bring "$work/former.tar" "$directories" "$former"; return; fi
  place "$work/former.tar" && each_part undo_empty_part "$directories" "$directories" && recall_identity
}

# Without this file, a service that knows who it was starts as a new one.
forget_identity() {
  if [ -z "${identity_file-}" ] || ! there_is "${identity_file#/}"; then return 0; fi
  cp -a "$identity_file" "$work/identity" && rm -f "$identity_file"
}

recall_identity() {
  if [ ! -e "$work/identity" ] && [ ! -L "$work/identity" ]; then return 0; fi
  cp -aT --remove-destination "$work/identity" "$identity_file"
}

# Puts the files of an archive in place, and moves the data: ARCHIVE FROM TO. The data is complete in both places until the files are
# there, so the service finds it wherever this is interrupted.
bring() {
  local result
  if [ "$2" = "$3" ]; then place "$1"; return; fi
  stop_surely && store "$work/from" printf '%s\n' "$2" || return
  each_part copy_part "$2" "$3" && store "$work/directories" printf '%s\n' "$3" && place "$1"
  result=$?
  if [ $result = 0 ]; then
    each_part remove_part "$2" "$3"
  else
    mv -f "$work/from" "$work/directories"
    each_part remove_part "$3" "$2"
  fi
  return $result
}

print_directories() {
  printf '%s\n' "${directories-}"
}

print_user() {
  printf '%s\n' "${user-}"
}

changes_user() {
  [ "$(as_deployed print_user)" != "${user-}" ]
}

# Packages start services that belong to no cluster yet. On a new machine, they would join this one with their own settings.
stop_others() {
  local other others=${switched_off-}
  ! is_new_machine || others="$others ${services-}"
  for other in $others; do
    if [ "$other" = "$service" ] || ! service=$other is_running; then continue; fi
    service=$other stop_now
    stopped="$stopped $other"
  done
}

is_new_machine() {
  local program
  for program in *.program; do [ "$program" = "$service.program" ] || return; done
  [ "$before" = new ]
}

# Waits until the service works and still is who it was.
await() {
  local deadline=$((SECONDS + ${tries:-300}))
  while :; do
    sleep 1
    case $(state) in
      sole | leading | working)
        if { is_asked || stays_up; } && { [ -z "$1" ] || [ "$(identity)" = "$1" ]; }; then return; fi
        ;;
      starting | refused) if [ "${expects-}" = runs ] && stays_up; then return; fi ;;
    esac
    [ $SECONDS -lt $deadline ] || return 1
  done
}

# Whether an upgrade has got its new program. A service that doesn't tell its release has it.
has_release() {
  local answer release
  release=$(print_release)
  [ "$(as_deployed print_release)" != "$release" ] || return 0
  for page in ${release_pages-}; do
    answer=$(ask "$page")
    if matches "$release_field\"?: *\"?[0-9]"; then matches "$release_field\"?: *\"?${release//./\\.}([^0-9.]|$)"; return; fi
  done
}

# Without what a package adds to it.
print_release() {
  sed -nE 's/.*"release":"([0-9.]+).*/\1/p' <<<"${record-}"
}

# A service that doesn't answer has to run for some seconds, because one that fails at once is started again and again.
stays_up() {
  for _ in 1 2 3 4 5; do
    is_running || return
    sleep 1
  done
}

# The service works, so its new files are those to go back to from now on.
finish() {
  if mv -f "$work/facts" "$service.facts" && mv -f "$work/owner" "$service.owner" && mv -f "$work/program" "$service.program" &&
    mv -f "$work/new.files" "$service.files" && keep_replaced && rm -f "$service.paused" "$service.ended" "$work/former.tar" &&
    mv -f "new/$service.tar" "$service.tar" && rm -rf "$work"; then
    each_part say_aside "$former" "$directories" | sort -u
  else
    echo "$service works with its new files, but $records could not be updated. The next run restarts it once more."
  fi
  return 0
}

keep_replaced() {
  local saved=replaced/$service-$began.tar
  [ ! -e "$work/replaced.tar" ] || mv -f "$work/replaced.tar" "$saved" || return
  [ -e "$saved" ] || return 0
  echo "Replaced files that mesosc didn't write. To get them back: tar -xf $records/$saved -C /"
  tar -tf "$saved" | sed 's|^|  /|'
}

# The service doesn't work with its new files.
go_back() {
  local messages other result=3 advice="Correct the cluster file, compile it, and run this playbook again."
  messages=$(last_messages)
  if has_release; then
    echo "$service did not work with its new files. $(describe)"
  else
    echo "$service still has its former release, because $(print_release) isn't installed on this machine."
    advice="Install it, or give the playbook a command in \`install\`. Then run this playbook again."
  fi
  stop_now
  if ! problem=$(take_back 2>&1); then
    restart
    explain "Its former files could not be put back. They are in $records/$work/former.tar" "$problem"
    say_messages "Its last messages:" "$messages"
    echo "Correct what is wrong on this machine, and run this playbook again."
    exit 3
  fi
  ! changes_user || as_deployed give_data
  for other in $stopped; do service=$other restart; done
  case $before in
    new | stopped | paused)
      echo "It has its former files again, and is stopped, as before."
      result=1
      ;;
    sole | leading | working)
      if restart && as_deployed await "$who"; then
        echo "It has its former files again, and works."
        result=1
      else
        echo "It has its former files again, and doesn't work with them either. $(as_deployed describe)"
      fi
      ;;
    *)
      restart
      echo "It has its former files again, with which it didn't work before."
      ;;
  esac
  say_messages "Its last messages with the new files:" "$messages"
  [ $result = 1 ] || say_messages "Its last messages now:" "$(last_messages)"
  forget_attempt
  echo "$advice"
  exit $result
}

describe() {
  case $(state) in
    starting) echo "It runs, but serves nobody yet." ;;
    refused) echo "It wants a login or a certificate that the cluster file doesn't have." ;;
    sole | leading | working) echo "It works, but the others know it as a new one." ;;
    *) echo "It doesn't run." ;;
  esac
}

# The new files aren't there. $1 is 99 if the former ones aren't complete either.
give_up() {
  local now=""
  case $before in
    sole | leading | working | starting)
      is_running || restart
      now=" $service runs as before."
      ;;
    ?*) now=" $service is stopped, as before." ;;
  esac
  explain "The new files of $service could not be put in place:" "$problem"
  if [ "${1-}" = 99 ]; then
    echo "Some of its former files could not be put back. They are in $records/$work/former.tar"
    echo "Correct what is wrong on this machine, and run this playbook again."
    exit 3
  fi
  echo "Nothing was changed.$now Correct what is wrong on this machine, and run this playbook again."
  [ -n "$resumed" ] || forget_attempt
  exit 4
}

# The machine is as it was.
forget_attempt() {
  rm -f "$work/former.tar" && rm -rf "$work" "new/$service.tar"
  [ -e "$service.files" ] || rm -f "$service.owner" "$service.program"
}

# Prints a sentence, and below it what a program said.
explain() {
  echo "$1"
  printf '  %s\n' "${2//$'\n'/$'\n'  }"
}

say_messages() {
  [ -z "$2" ] || explain "$@"
}
