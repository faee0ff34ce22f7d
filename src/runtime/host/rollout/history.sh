# The last 100 deployments of each cluster, as lines of `FORMAT CLUSTER RUN OUTCOME JSON`. mesosc_rollout/inputs/history_entry.py
# reads them.
#
# They are in /var/lib/mesosc/history-CLUSTER. In the JSON, `goal` is a digest of the deployed configuration. The outcome is
# `undone` if none of the run's steps remains in effect.
#: environment deployment
#: reads records

# Adds $deployment, or updates its outcome. A full disk must not prevent the command that follows, such as releasing the lock.
record_deployment() {
  local cluster run outcome file
  [ -n "${deployment-}" ] && holds_lock || return 0
  read -r _ cluster run outcome _ <<<"$deployment"
  file=$records/history-$cluster
  # A run without effect only updates its existing line, which it has on the hosts where it has tried to change something.
  [ "$outcome" != undone ] || grep -qsF " $cluster $run " "$file" || return 0
  write_atomically "$file" updated_history "$file" " $cluster $run " 2>/dev/null || rm -f "$file.part"
}

updated_history() {
  cat_existing "$1" | grep -avF "$2" | tail -n 99 && printf '%s\n' "$deployment"
}

# Prints `history LINE` for the latest deployment of each cluster that had an effect. It runs in /var/lib/mesosc.
#
# If a service was removed here, which leaves SERVICE.ended, it also prints a line such as `earlier prod-4f2a 9c1e 41c9e07` (the
# cluster, goal and commit) for every deployment. With these, the executor recognizes a checkout that has deployed that cluster.
list_history() {
  local file
  ! compgen -G '*.ended' >/dev/null ||
    sed -n 's/^1 \([^ ]*\) .*"goal":"\([0-9a-f.]\{1,\}\)".*"commit":"\([0-9a-f]*\)".*/earlier \1 \2 \3/p' history-* 2>/dev/null | sort -u
  for file in history-*; do
    # shellcheck disable=SC2016 # For sed, $ is the last line.
    if [ -e "$file" ] && [[ $file != *.part ]]; then sed -n '/^1 [^ ]* [^ ]* undone /!h; ${g; s/^./history &/p;}' "$file"; fi
  done
}

# Prints code for the end of SERVICE.facts, the shell variables that a rollout stores. The playbooks of 0.3 to 0.5 don't read the
# history, but they execute that file before they change a service. They have no `list_history`, so this code makes them stop and
# release their lock. `look` is the calling function in 0.3 and 0.4, which only accept a refusal about the inventory, and `gather`
# is the one in 0.5.
older_version_guard() {
  # shellcheck disable=SC2016 # It runs later.
  echo 'declare -F list_history >/dev/null || case " ${FUNCNAME[*]-} " in
  *" look "*) echo "inventory requires-newer-mesosc" ;;
  *" gather "*) echo "problem a newer mesosc has deployed this host. Upgrade mesosc." ;;
esac'
}
