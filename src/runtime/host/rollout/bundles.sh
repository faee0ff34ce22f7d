# Delivers and removes bundles of node-level files, such as a firewall or the backup script. No service is stopped, so these
# commands require the rollout's lock, but no permit.
#
# A bundle is stored like a service whose name is `bundle@NAME`, without a .program file. Three of its variables hold shell code,
# which may be empty: $activate, $deactivate and $verify. An example is `systemctl restart zookeeper-backup.timer`.
#
# While a bundle changes, the directory bundle@NAME.change has the new variables in `facts`, and former.tar with the previous
# files. If the directory exists at the start, an earlier change was interrupted.
#: reads activate deactivate digest records service verify
#: sets service

# compare_bundle BUNDLE PLANNED: prints the facts of a bundle on this host, and succeeds if this run won't touch it. PLANNED has a line
# `BUNDLE ARCHIVE_DIGEST FACTS_DIGEST` for each bundle of the cluster file.
compare_bundle() {
  local service=$1 facts=$1.facts owner state
  [ -e "$facts" ] || facts=$service.change/facts
  read -r owner <"$service.owner"
  state=$(with_facts "$facts" bundle_state "$2")
  echo "bundle $service $state $owner"
  with_facts "$facts" print_record bundle-record
  list_temporary_rules
  # A firewall with temporary rules still changes when they are removed.
  [ "$state" = same ] && [ ! -e "$(temporary_rules)" ]
}

# bundle_state PLANNED
bundle_state() {
  if [ -e "$service.change" ] || [ ! -e "$service.tar" ] || [ ! -e "$service.files" ]; then echo drifted
  elif [ -n "$(drifted_files "$service.tar" "$(<"$service.files")")" ] || ! run_hook "${verify-}" 10 >/dev/null; then echo drifted
  elif grep -qxF "$service $(sha256sum <"$service.tar" | cut -d ' ' -f 1) ${digest-}" <<<"$1"; then echo same
  else echo changed
  fi
}

# Runs the shell code $1 for at most $2 seconds. A process that it starts must not keep the file lock.
run_hook() {
  [ -n "$1" ] || return 0
  timeout "${2:-60}" bash -c "$1" 2>&1 9>&- </dev/null || { echo "\`$1\` failed with exit status $?."; return 1; }
}

open_under_lock() {
  trap '' HUP PIPE
  open_records
  holds_lock || { echo "This run has lost its lock: another run has taken over. Nothing was changed here."; exit 2; }
}

# Puts the new files in place and activates them, or restores the previous ones. $1 is the cluster that owns the bundle. The exit
# status is 1 after a rollback, 2 for a refusal, 3 if the rollback has failed too, and 4 if the files or records can't be saved.
deliver() {
  open_under_lock
  replace_bundle "$1"
}

replace_bundle() {
  local problem owner=$1 resumed="" began
  began=$(date +%Y%m%d-%H%M%S)
  [ ! -e "$service.change" ] || resumed=yes
  if ! problem=$(save_bundle "$owner" 2>&1); then
    [ -n "$resumed" ] || forget_delivery
    explain "${service#bundle@} was not changed, because its current files could not be saved:" "$problem"
    exit 4
  fi
  if problem=$({ deactivate_other "$service.facts" && place "new/$service.tar" && run_hook "$activate"; } 2>&1); then
    commit_bundle "$owner" "$began" && return
    echo "${service#bundle@} has its new files, but $records could not be updated. [[Again]]."
    exit 4
  fi
  explain "The new files of ${service#bundle@} could not be put into effect:" "$problem"
  problem=$(restore_bundle 2>&1) || { explain "Its previous files could not be restored either:" "$problem"; exit 3; }
  echo "Rolled back; no service was restarted."
  exit 1
}

# save_bundle OWNER
save_bundle() {
  local owner=$1 work=$service.change
  # An interrupted delivery may have activated its version, whose variables are about to be overwritten.
  mkdir -p "$work" && deactivate_other "$work/facts" || return
  write_atomically "new/$service.tar" archive && write_atomically "$work/facts" facts || return
  # If the delivery is interrupted, the next run finds the bundle by its owner.
  [ -e "$service.owner" ] || write_atomically "$service.owner" echo "$owner" || return
  [ ! -e "$work/former.tar" ] || return 0
  # `own` has the paths that belong to the bundle now, and `all` adds the new ones. `keep_foreign` archives those that mesosc
  # didn't write, and `keep_replaced` later moves that archive to a permanent place.
  write_atomically "$work/new.files" contents "new/$service.tar" && write_atomically "$work/own" own_paths "$work" &&
    write_atomically "$work/all" sort -u "$work/own" "$work/new.files" && keep_foreign && pack "$work/former.tar" "$work/all"
}

# Runs a hook from the variables in file $1, if that exists.
run_stored_hook() {
  [ ! -e "$1" ] || run_hook "$(stored_hook "$@")"
}

stored_hook() {
  with_facts "$1" print_variable "$2"
}

print_variable() {
  printf %s "${!1-}"
}

deactivate_other() {
  takes_place_of "$1" || run_stored_hook "$1" deactivate
}

# Whether the new version takes the place of the one with the variables in file $1. A cron entry doesn't take that of a timer.
# A firewall always does: deactivating it would open its ports, and delete the rollout's temporary rules.
takes_place_of() {
  [[ $service == *-firewall ]] || [ "$(stored_hook "$1" deactivate)" = "$deactivate" ]
}

# commit_bundle OWNER BEGAN
commit_bundle() {
  local owner=$1 work=$service.change
  keep_replaced "$2" && write_atomically "$service.owner" echo "$owner" && write_atomically "$service.facts" cat "$work/facts" &&
    mv -f "$work/new.files" "$service.files" && mv -f "new/$service.tar" "$service.tar" && sync && rm -rf "$work"
}

restore_bundle() {
  # The activation has failed, so a failure to undo it must not prevent the rollback.
  if [ ! -e "$service.facts" ] || ! takes_place_of "$service.facts"; then run_hook "$deactivate"; fi
  place "$service.change/former.tar" && run_stored_hook "$service.facts" activate && forget_delivery
}

forget_delivery() {
  rm -rf "$service.change" "new/$service.tar" && { [ -e "$service.facts" ] || rm -f "$service.owner"; }
}

# Prints the files of a bundle that is about to be removed, for the operator's diff: `old PATH: LINE` for each of their lines.
removed_lines() {
  cat_existing "$records/$1.lines" | sed 's/^/old /'
}

remove_bundle() {
  local problem service=$1
  open_under_lock
  problem=$(end_bundle 2>&1) && return
  explain "${service#bundle@} is still on this host, because it could not be removed:" "$problem"
  exit 4
}

end_bundle() {
  local work=$service.change
  mkdir -p "$work" && run_stored_hook "$work/facts" deactivate && run_stored_hook "$service.facts" deactivate && remove_files || return
  # The owner is deleted last, so that the next run resumes an interrupted removal.
  sync && rm -rf "$work" "new/$service.tar" "$service".{tar,files,facts} && rm -f "$service.owner"
}
