# Finds, lists and prunes this node's archives. Other nodes and clusters may use the same directory.
#: environment MESOSC_BACKUP_KEEP MESOSC_BACKUP_NODES
#: reads archive cluster ensemble every keep node prefix properties records schedule_file service stopped to
#: sets archive file properties step_backups
#: internal disagreeing last_verified newest_first others starts

# How many backups from before each kind of risky step are kept. Five cover an upgrade through every version from 3.4 to 3.9.
step_backups=5
# For how many of the latest disagreements two archives are kept, besides those of the first one.
latest_disagreements=4
earlier_mismatch="load_problem=(a digest shows that transactions are missing|the data loads, but differs from the leader's digest)"

# Calls $1 for each archive, oldest first, with `file` and `properties` set. `properties` is empty if they can't be read.
# If $2 is `all`, that includes the ensemble's archives with other node names, which may be former names of this host.
each_archive() {
  local file properties has_own_name
  for file in "$to"/*-[0-9]???????T??????Z*.tar; do
    has_own_name=""
    [[ $file != "$to/$prefix"-[0-9]???????T??????Z*.tar ]] || has_own_name=yes
    [ -f "$file" ] && [[ -n $has_own_name || ${2-} == all ]] || continue
    properties=$(read_member "$file" backup.properties 2>/dev/null) || properties=""
    # Names can contain dashes, so another node's archives can have the same prefix.
    if [ -z "$properties" ]; then
      [ -n "$has_own_name" ] || continue
    else
      has_property cluster "$cluster" && has_property ensemble "$ensemble" && { [ "${2-}" = all ] || has_property node "$node"; } || continue
    fi
    [[ -z $properties || ! -e $records/$service.verdicts ]] || apply_later_verdict
    # Scripts up to mesosc 0.11 recorded a mismatch of digests as `no` or `unknown`. See src/operations/compat/backup/digest-verdicts.ts.
    [[ ! $properties =~ $earlier_mismatch ]] || set_verdict disagrees "the data differs from the leader's, and either can be wrong"
    "$1"
  done
}

# `verify` and a restore append their verdicts to this file, as `NODE TIME VERDICT REASON`.
apply_later_verdict() {
  local line verdict problem
  line=$(awk -v node="$(property node)" -v time="$(property time)" '$1 == node && $2 == time { last = $0 } END { print last }' "$records/$service.verdicts")
  read -r _ _ verdict problem <<<"$line" && [ -n "$verdict" ] || return 0
  set_verdict "$verdict" "$problem"
}

set_verdict() {
  properties=$(grep -v -E '^(loadable|load_problem)=' <<<"$properties")$'\n'loadable=$1${2:+$'\n'load_problem=$2}
}

property() {
  sed -n "s/^$1=//p" <<<"$properties"
}

has_property() {
  [[ $'\n'$properties$'\n' == *$'\n'"$1=$2"$'\n'* ]]
}

# Sets `archive` to the oldest intact archive with the ID $1.
find_by_id() {
  local wanted=$1
  archive=""
  each_archive choose_if_wanted
  [ -n "$archive" ]
}

choose_if_wanted() {
  [ -z "$archive" ] && has_property id "$wanted" || return 0
  if is_intact "$file"; then archive=$file; else echo "mesosc: ignoring $file, which is damaged." >&2; fi
}

# prune REASON [VERDICT]: deletes the oldest archives with that reason, so that scheduled backups never displace the one from before
# an upgrade. VERDICT is that of the new archive, if there is one. An archive is only displaced by those with the same verdict or a
# better one. Manual and unreadable archives are never deleted, nor are those of another history (history.sh), or those of an
# unfinished rollout, which MESOSC_BACKUP_KEEP lists.
#
# When a server begins to disagree with its leader, its last verified archive and its first one that disagrees are kept too.
# Later archives can be verified although they lack writes, because the server may have copied the wrong data or become the leader.
# Verdicts can alternate without end, so that applies only to the first disagreement and to the latest ones.
#
# A server may have stopped because its data is corrupt, so its scheduled backup only replaces others that were taken while stopped.
prune() {
  local kind=$1 limit entry file newest_first=() surplus=() only_stopped="" verified=0 usable=0 all=0 others=0 rank
  local disagreeing="" last_verified="" starts=() protected
  case $kind in
    manual) return ;;
    scheduled) if [ -n "$stopped" ]; then limit=1 only_stopped=yes; else limit=$keep; fi ;;
    *) limit=$step_backups ;;
  esac
  each_archive add_if_prunable
  protected=$(printf '%s\n' "${starts[@]:0:latest_disagreements}" "${starts[@]: -1}")
  for entry in ${2:+"$2 $archive"} "${newest_first[@]}"; do
    [[ $'\n'$protected$'\n' != *$'\n'"${entry#* }"$'\n'* ]] || continue
    case $entry in
      yes\ *) rank=$((all++, usable++, ++verified)) ;;
      no\ *) rank=$((++all)) ;;
      *) rank=$((all++, ++usable)) ;;
    esac
    [ "$rank" -le "$limit" ] || surplus=("${entry#* }" "${surplus[@]}")
  done
  for file in "${surplus[@]}"; do
    attempt "${2:+saved $archive, but }can't delete the older backup $file: %s." rm -f -- "$file"
    echo "Deleted ${file##*/}."
  done
  [[ $others == 0 || -z ${2-} ]] || echo "Archives from before a restore or an empty start are never pruned; this node has $others in $to."
}

# Each element of `starts`, newest first, has the two archives around the start of a disagreement, on two lines.
add_if_prunable() {
  [[ $'\n'${MESOSC_BACKUP_KEEP-}$'\n' != *$'\n'"$file"$'\n'* ]] || return 0
  [ -z "$only_stopped" ] || has_property stopped true || return 0
  [ "$file" != "${archive-}" ] && has_property reason "$kind" || return 0
  shares_history || { others=$((others + 1)) && return; }
  newest_first=("$(property loadable) $file" "${newest_first[@]}")
  if has_property loadable yes; then
    disagreeing="" last_verified=$file
  elif has_property loadable disagrees && [ -z "$disagreeing" ]; then
    disagreeing=yes starts=("$last_verified"$'\n'"$file" "${starts[@]}")
  fi
}

# Prints blocks of key=value lines, with an empty line between them: the schedule and its last run, and then each archive.
list() {
  local since problem
  printf '%s\n' format=1 "now=$(iso_time "$(date +%s)")" "every=$every" "keep=$keep" "to=${to//$'\n'/ }"
  # The change time, because a copy can preserve the modification time.
  if since=$(stat -c %Z -- "$schedule_file" 2>/dev/null); then echo "scheduled_since=$(iso_time "$since")"; fi
  print_last_run
  print_corruption
  if ! problem=$(require_listable 2>&1); then
    problem=${problem#mesosc: }
    echo "error=${problem//$'\n'/ }"
    exit 1
  fi
  each_archive print_archive "${MESOSC_BACKUP_NODES-}"
}

require_listable() {
  local problem
  require_mounts "$to"
  require_destination
  problem=$(ls -- "$to/" 2>&1 >/dev/null) || [[ $problem == *"No such file or directory" ]] || fail "can't read $to: ${problem##*: }"
}

print_archive() {
  printf '%s\n' "" "archive=${file##*/}" "size=$(size_of "$file")" "${properties:-damaged=true}"
}
