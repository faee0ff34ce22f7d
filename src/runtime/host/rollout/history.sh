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
#
# Keep the name: a SERVICE.facts of mesosc 0.6 to 0.11 ends with code that prints a refusal unless this function exists.
list_history() {
  local file
  ! compgen -G '*.ended' >/dev/null ||
    sed -n 's/^1 \([^ ]*\) .*"goal":"\([0-9a-f.]\{1,\}\)".*"commit":"\([0-9a-f]*\)".*/earlier \1 \2 \3/p' history-* 2>/dev/null | sort -u
  for file in history-*; do
    # shellcheck disable=SC2016 # For sed, $ is the last line.
    if [ -e "$file" ] && [[ $file != *.part ]]; then sed -n '/^1 [^ ]* [^ ]* undone /!h; ${g; s/^./history &/p;}' "$file"; fi
  done
}
