# The commands of the backup script, its locks, and the record of the last scheduled run.
#: environment MESOSC_BACKUP_DIRECTORIES MESOSC_BACKUP_PATIENCE MESOSC_BACKUP_VERSION
#: reads after archive daemon every failure load_problem loadable plain records repacked schedule_file scratch service
#: reads step_backups version work
#: sets allows_stale command directories is_only_voter last_mount load_problem loadable patience properties version work
#: internal failure run_began

export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
unset TAR_OPTIONS GZIP
umask 077
set -o pipefail
command=/etc/mesosc/$service-backup.sh
last_run=$records/$service.last-run last_mount=$records/$service.last-mount
work="" run_began="" failure="" allows_stale=""

# How long to wait for a server that is starting or electing a leader.
patience=${MESOSC_BACKUP_PATIENCE:-60}
# During a rollout, the service still runs with other settings than this script has. MESOSC_BACKUP_PORT overrides `port`, and so on.
for name in address port tls key_store password password_file load_java load_path load_classes load_options load_image load_user; do
  override=MESOSC_BACKUP_${name^^}
  [ -z "${!override+set}" ] || printf -v "$name" %s "${!override}"
done
version=${MESOSC_BACKUP_VERSION:-$version}
[ -z "${MESOSC_BACKUP_DIRECTORIES-}" ] || mapfile -t directories <<<"$MESOSC_BACKUP_DIRECTORIES"

usage() {
  cat >&2 <<END
Usage: $command COMMAND

  run                take a scheduled backup, delete old ones, and run the \`after\` command
  take REASON [ID]   take a backup, unless one with this ID exists. REASON is manual, upgrade, data-move or membership.
                     Manual backups are never deleted; of the others, the newest $step_backups of each reason are kept
  take --allow-stale REASON [ID]
                     the same, even if the server is stopped or has no quorum, and may lack recent writes
  list               print the schedule, the last run and this node's archives
  verify ARCHIVE     check the checksums of an archive, and that ZooKeeper can load it
END
  exit 2
}

fail() {
  failure=$1
  echo "mesosc: $1" >&2
  exit 1
}

# attempt MESSAGE COMMAND…: if the command fails, the reason that it prints replaces the last `%s` in the message.
attempt() {
  local errors
  errors=$("${@:2}" 2>&1) && return
  errors=${errors%%$'\n'*}
  fail "${1%\%s*}${errors##*: }${1##*%s}"
}

finish() {
  local status=$?
  [ -z "$work" ] || rm -rf -- "$work"
  [ -z "$repacked" ] || rm -rf -- "$repacked"
  [ ! -d "$scratch" ] || rm -rf -- "$scratch"
  [ -n "$run_began" ] || return 0
  if [ "$status" = 0 ]; then record_run ok; return; fi
  record_run failed "${failure:=the backup was interrupted.}"
  # cron only sends mail, which many hosts don't deliver.
  [[ $schedule_file != /etc/cron.d/* ]] || logger -p daemon.err -t "$service-backup" -- "$failure"
}

require_root() {
  [ "$(id -u)" = 0 ] || fail "$command must run as root."
}

prepare_records() {
  require_root
  attempt "can't create the directory $records: %s." mkdir -p "$records"
  attempt "can't write to $records: %s." touch "$records/$service".{lock,run-lock}
}

# One backup at a time. A child process that outlives a killed script keeps the lock until it has stopped writing.
lock_archives() {
  exec 7>>"$records/$service.lock" && flock -w 3600 7 || fail "another backup of $service has been running for an hour."
}

record_run() {
  local error=${2-}
  printf '%s\n' "last_run=$(iso_time "$run_began")" "last_result=$1" ${error:+"last_error=${error//$'\n'/ }"} >"$last_run.part" &&
    mv -f "$last_run.part" "$last_run"
}

# A run that is recorded as running, but holds no lock, was killed or lost power.
print_last_run() {
  [ -e "$last_run" ] || return 0
  if flock -n -s 6; then
    sed 's/^last_result=running$/last_result=failed\nlast_error=the backup was interrupted./' "$last_run"
  else
    cat "$last_run"
  fi 6<"$records/$service.run-lock"
}

run() {
  prepare_records
  if [ -e "/var/lib/mesosc/$service.stopped" ]; then echo "No backup: \`mesosc stop\` has taken $service out of service."; return; fi
  exec 6>>"$records/$service.run-lock" && flock -w 2 6 || fail "the previous scheduled backup of $service is still running."
  run_began=$(date +%s)
  record_run running
  lock_archives
  take scheduled
  exec 7>&-
  echo "$archive"
  [ -z "$after" ] || run_after
}

# The archive's path is $1. A command that is a single word gets it as its argument. A hanging command would block all later runs.
run_after() {
  local script=$after seconds=$((every > 3600 ? every : 3600)) status
  [[ $script == *[[:space:]]* ]] || script+=' "$1"'
  env -u password timeout "$seconds" sh -c "$script" after "$archive" 6>&- </dev/null
  status=$?
  [ $status != 124 ] || fail "saved $archive, but the \`after\` command didn't finish within $seconds seconds."
  [ $status = 0 ] || fail "saved $archive, but the \`after\` command exited with status $status."
}

take_once() {
  if [ "${1-}" = --allow-stale ]; then allows_stale=yes && shift; fi
  [[ $# -le 2 && ${1-} =~ ^(manual|upgrade|data-move|membership)$ && ${2-} =~ ^[A-Za-z0-9._:-]*$ ]] || usage
  # The deployed ensemble has other voters than this script does.
  [ "$1" != membership ] || is_only_voter=""
  prepare_records
  lock_archives
  take "$@"
  echo "$archive"
}

verify() {
  local properties loadable="" load_problem="" hasher
  require_plain "$1"
  is_intact "$plain" &
  hasher=$!
  properties=$(read_member "$plain" backup.properties)
  if has_property daemon "$daemon"; then judge_archive "$plain"; fi
  wait "$hasher" || fail "$1 is damaged: its members don't match SHA256SUMS."
  echo "$1 is intact."
  print_verdict
  [ "$loadable" != yes ] || load_problem=""
  if [[ $loadable =~ ^(yes|no|disagrees)$ ]] && mkdir -p "$records" 2>/dev/null; then
    echo "$(property node) $(property time) $loadable $load_problem" >>"$records/$service.verdicts"
  fi
  [ "$loadable" != no ]
}

trap finish EXIT
trap 'exit 1' HUP INT TERM
case ${1-}:$# in
  run:1) run ;;
  take:*) take_once "${@:2}" ;;
  list:1) require_root && list ;;
  verify:2) verify "$2" ;;
  *) usage ;;
esac
exit
