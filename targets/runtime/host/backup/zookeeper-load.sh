# Decides whether ZooKeeper can load a backup (lib/load.sh), and records corruption on this server for `status`.
#: reads allows_stale command is_only_voter load_problem load_user loadable logs names node records server_files service snapshots
#: reads sources stopped unchanged version work zxid
#: sets failure load_problem load_version loadable work

# Sets `loadable` and `load_problem` for the selected members. Their checksums later show that the archive has the same bytes.
judge_files() {
  local extent=stop index members=()
  # Nothing appends to the logs of a stopped server, so a server would have to read them to their end.
  [ -z "$stopped" ] || extent=all
  for index in "${!names[@]}"; do
    [[ ${names[index]} == *Epoch ]] || members+=("${names[index]##*/}" "${sources[index]}")
  done
  load_selection "${server_files[@]}"
  [[ $loadable != yes && $loadable != disagrees ]] || rm -f -- "$records/$service.corrupt"
  [ "$loadable" = no ] || return 0
  record_corruption "$load_problem"
  # A server also reads the log before its snapshot, which the archive may not need.
  if [[ -z $stopped && ${#members[@]} != "${#server_files[@]}" ]]; then load_selection "${members[@]}"; fi
  [[ $loadable != no || -n $allows_stale ]] || fail_corrupt "$load_problem"
  echo "The data of $service is corrupt on this server. $(repair_advice)"
}

# The check must not hold the locks of a script that was killed.
load_selection() {
  read -r loadable _ _ load_problem < <(load_version=$version load_files "$zxid" "$extent" "" "$@" 6>&- 7>&-)
  case $loadable in yes) load_problem="" ;; limited) loadable=unknown ;; esac
}

# Sets `loadable` and `load_problem` for the archive $1, whose metadata is in `properties`.
judge_archive() {
  local errors
  loadable=unknown
  work=$(mktemp -d "${TMPDIR:-/var/tmp}/mesosc-verify.XXXXXX") || { load_problem="can't write to ${TMPDIR:-/var/tmp}" && return; }
  errors=$(tar -x -b 2048 --force-local -f "$1" -C "$work" --no-same-owner --no-same-permissions --transform 's|.*/||' --wildcards '*version-2/?*' 2>&1) ||
    { load_problem="the archive can't be unpacked in ${work%/*}: ${errors%%$'\n'*}" && return; }
  chown -R -- "$load_user" "$work" 2>/dev/null
  read -r loadable _ _ load_problem < <(load_version=$(property version) load_verdict "$work" "$work" "$(property zxid)")
}

# The recorded error doesn't name the repair, because it remains afterwards, until the next run.
fail_corrupt() {
  record_corruption "$1"
  failure="the data was corrupt: $1. After the repair, run: $command run"
  echo "mesosc: the data of $service is corrupt on this server: $1. $unchanged $(repair_advice)" >&2
  exit 1
}

repair_advice() {
  if [ -n "$is_only_voter" ]; then
    echo "If the server runs, don't restart it before a backup has succeeded again. Otherwise, run: mesosc restore"
  else
    echo "To copy the data from the leader, run on the controller: mesosc apply --set resync=$node:$service"
  fi
}

# The record applies while the newest snapshot of that time exists, so a resync or a restore ends it.
record_corruption() {
  local file
  file=$(list_by_zxid "$snapshots" snapshot | tail -n 1)
  if [ -n "$file" ]; then file=$snapshots/${file#* }; else file=$(list_by_zxid "$logs" log | tail -n 1) && file=$logs/${file#* }; fi
  printf '%s\n' "${1//$'\n'/ }" "$file" "$(identity_of "$file")" >"$records/$service.corrupt"
}

# A log is still being appended to.
identity_of() {
  if [[ ${1##*/} == log.* ]]; then stat -c %i -- "$1"; else stat -c '%i %s %Y' -- "$1"; fi 2>/dev/null
}

print_corruption() {
  local problem file identity
  { IFS= read -r problem && IFS= read -r file && read -r identity; } 2>/dev/null <"$records/$service.corrupt" || return 0
  [ "$(identity_of "$file")" != "$identity" ] || echo "corrupt=$problem"
}
