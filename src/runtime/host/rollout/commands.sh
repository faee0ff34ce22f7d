# The commands that the playbook runs on a host.
#
# The executor, which is the Python code on the operator's machine, decides what to do, and sends one command at a time. To change
# a setting of a ZooKeeper server, it sends `gather`, `probe`, `change` and `release`, among others. All scripts in this directory
# are joined into one, so they share their functions. Shell variables such as `service=zookeeper` and `port=2181` describe the
# service, and a rollout stores them in SERVICE.facts. OWNER is the name and ID of a cluster, such as `prod 4f2a`.
#
# In messages, `[[again]]` and the like are placeholders, which the executor replaces with advice such as "run the playbook
# again".
#
# tasks/host.sh in the project has the library, the scripts in this directory, and these commands:
#
#   gather …                       takes the lock, and gathers facts (gather.sh)
#   preflight                      runs the preflight script on standard input (gather.sh)
#   probe SERVICE                  reports on a service (probe.sh)
#   find_archives …                searches for the backups of an ensemble that has no data (find-archives.sh)
#   test_connections ADDRESS:PORT…   tests whether this host can connect to other masters (lib/reachability.sh)
#   intend OWNER [NAME ADDRESS]…   records the hosts of a rollout that begins
#   stop OWNER SERVICE…          * stops services permanently if they still belong to this cluster, and removes their files;
#                                  prints `kept SERVICE DIRECTORY` for their data
#   release [OWNER [NAME ADDRESS]…]   releases the lock; after a successful run, records the hosts of the cluster
#   removed_lines BUNDLE, remove_bundle BUNDLE   show or remove a bundle of node-level files (bundles.sh)
#   open_ports BUNDLE [OWNER], close_ports BUNDLE   add or remove the temporary rules of a firewall (firewall.sh)
#   install_software, install_tarball …   install packages, users and tarballs; replacing a daemon requires a permit (install.sh)
#   enable_at_boot SERVICE         makes a deployed service start at boot (boot.sh)
#   close_backups SERVICE…         records that the change is complete (backup.sh)
#   note_displaced SERVICE         records the tasks that have to return after a drain (masters.sh)
#   note_release                   records that the run has ended (lock.sh)
#   restart_service SERVICE      * restarts it with the files that it has (maintenance.sh, like the following commands)
#   add_voter SERVICE            * adds server_line=… to its server list, restarts it, and stores new_record=… in SERVICE.facts
#   stop_service SERVICE         * keeps it down until start_service; stopped_by=… is the marker's content
#   start_service SERVICE          starts it unless it runs, and waits like `change`
#   retire_agent SERVICE         * ends an agent and its tasks
#   run_command, reboot_host SERVICE…   * run standard input; stop the services, and reboot
#   note_progress PHASE            records the phase of the restart in progress='KEY ID TIME'; run_command and reboot_host do too
#
# NODE/.services/SERVICE.sh has the variables of a service, and the archive with its files. Joined with these scripts, it adds:
#
#   lines, drift, clashes OWNER, compare_secrets   compare the new files with the host (compare.sh)
#   roster LIST…                   queries the leading master (masters.sh)
#   fetch_page PATH                prints the service's response to an HTTP request (credentials.sh)
#   unanswered ADDRESS:PORT…       finds the agents whose hosts are down
#   drain ID…                    * asks the leading master to drain these agents
#   errors_since_change            prints the errors in its log since `change` (logs.sh)
#   remember OWNER                 stores the variables, and the cluster that the service belongs to
#   update_scripts OWNER           replaces mesosc's own code in its files, without a restart (scripts.sh)
#   pull_image                     pulls its container image, unless the host has it (change.sh)
#   back_up [SERVICE]              takes a backup of the running service (backup.sh)
#   pause                        * stops it until `change`
#   hand_over                    * the same, and prints its data
#   take_over                    * stops it, and reads such data from standard input
#   change OWNER                 * puts the new files in place and restarts it, or rolls it back (change.sh)
#   revert                       * undoes a successful `change` of this run (rollback.sh)
#   resume_predecessor             runs at boot, during a handover (handover.sh)
#
# NODE/.services/bundle@NAME.sh is the same for a bundle. It adds `lines`, `drift`, `compare_secrets` and `deliver OWNER`
# (bundles.sh).
#
# The commands with a star are disruptive, so they require a permit, which the executor's gate issues if fresh health checks show
# that the cluster can tolerate the action. These variables are in the environment:
#
#   holder=…           the run, as in the lock; empty with --check
#   deployment=…       the line for the history, which `release` and each command that changes the host record (history.sh)
#   permit=…           a boot ID, and the uptime until which the command may begin
#   unchecked='a b'    the services for which a running process is enough
#   probed=working     the state of the service at the gate
#   tries=300          how many seconds a service has to become healthy
#   deadline=300       the same from its stop, if its tasks are at risk; silent_deadline applies until it answers at all
#   absence=5          restart_service and add_voter keep the service down for this many seconds
#   expects=runs       a running process is enough, because the service can't be healthy before the next step
#   fresh=True         it joins as a new member, without the data that is here
#   fresh=kept         it joins with the data that it had before its removal, also if a later run resumes the change
#   resync=True        the operator requested a resync, so the service may be running if it is known not to serve the cluster
#   identifies=True    it is only healthy when it has an ID
#   drain_seconds=600  retire an agent before it is stopped or changed, and wait this long for its tasks (retire.sh)
#   undrained='a b'    the agents that a later step drains; they keep running although the new files disable them
#   drained=True       the masters have already drained it
#   former_identity_file=…   the deployed link to its ID, for a host without stored variables
#   imported=…         how the host's services were imported, and what runs them (predecessor.sh)
#   backup_id=…        `change` takes a backup while the service is stopped (backup.sh)
#   last_quorum=2      for `stop`: the quorum of a group that ends, or 0 if other members keep the data
#   data_id=…          the ID to store with its data
#   probed_id=…        the ID that its data had at the health check; `change` refuses if the data no longer has it
#
# `change` and `revert` print messages for the operator, and a report if they succeed. Their exit status is:
#
#   0   the service is healthy
#   1   it wasn't healthy with its new files, so it was rolled back, and is as before
#   2   the change was refused, and nothing was changed
#   3   the service is healthy neither with its new files nor with its previous ones
#   4   the new files could not be put in place
#   5   its health is unknown, which is no evidence against the change
#
# A restore replaces a ZooKeeper server's data (restore.sh). BACKUP is the SHA-256 of the archive's member SHA256SUMS. Together with
# EPOCH, it identifies the restore. Each command leads to a phase, and does nothing if the host is in that phase or a later one:
#
#   restore_stage BACKUP EPOCH [FILE]   staged     unpacks, verifies and loads FILE or standard input, while the server runs
#   restore_stop BACKUP EPOCH         * stopped    stops the server, and blocks its start, also after a reboot
#   restore_swap BACKUP EPOCH OWNER   * swapped    deploys the new files, and moves the data aside; `swapping` if interrupted
#   restore_start BACKUP EPOCH        * started    starts the server unless it runs, and waits like `change`
#   restore_finish BACKUP EPOCH         finished   checks the version of the healthy server
#   restore_discard BACKUP EPOCH                   removes a backup that is only staged
#
# If no server starts, these commands undo the restore (restore-undo.sh). `stop` with restore='BACKUP EPOCH' leads to `retired`:
#
#   restore_withdraw BACKUP EPOCH          * withdrawn   stops a server that has logged nothing; restore_start still works
#   restore_revert BACKUP EPOCH SERVICE    * reverted    puts the previous data and files back; `reverting` if interrupted
#   restore_restart BACKUP EPOCH SERVICE   * undone      starts the service, unless it was new or paused
#   restore_forget BACKUP EPOCH SERVICE                  after a successful restore, deletes what was kept of a retired server
#
# restore_stage checks the free space with snapshot_bytes=… and log_bytes=…, the sizes of the members in data/ and log/. restore_swap
# reads data_id, and restore_start reads tries and expects. The exit status is 2 for a refusal, 3 for an unhealthy server, and 4 for
# another failure. `gather` prints `restore SERVICE BACKUP EPOCH PHASE`. A report has `restore BACKUP EPOCH PHASE`, and `epoch N`,
# the highest epoch in the current data (0 without data, or `unknown`). The executor must guarantee that:
#
#   1. A new restore's EPOCH exceeds every epoch that any old server can have: it is the greater of the seconds since 2020, and 100
#      more than the highest epoch in the backup, the hosts' data and their restores. A resumed restore keeps its EPOCH.
#   2. The old servers that it can't stop are no quorum of the old ensemble, and the servers that it restores are a quorum of the new
#      one. Otherwise, the old servers can serve their data without any restored server.
#   3. Every reachable server is stopped before any is swapped, and swapped before any is started.
#   4. Software is installed before restore_swap, which needs the user. An installation that replaces a version follows restore_stop.
#   5. Once any host is `started`, a host without a phase, or only `staged`, has missed the restore. It is resynced or changed by
#      the gate's rules. It may have voted since, which is also why the commands refuse data from an epoch after EPOCH.
#   6. At most one old server misses the restore, and none if the backup is from a different ensemble (see restore-epoch.sh). With
#      reconfigEnabled, no old server misses a restore that changes the voters: it could impose the old ones in the first election.
#   7. No host is reverted until every restored server is withdrawn, and then reports `undo possible`. A withdrawn server only
#      starts again if it is known that no host has been reverted.
#
# For each service, /var/lib/mesosc has the deployed archive (.tar), the list of its files (.files), the name of its daemon
# (.program), its cluster (.owner), and its health check and configuration (.facts). A removed service has only .ended, with
# last_quorum. Unmanaged files that mesosc had to replace are archived in `replaced`, and the command prints `replaced PATH` for
# each.
#: environment holder last_quorum restore
#: reads directories records service
#: sets service

# A service's script starts with its variables, and ends with its archive.
facts() {
  sed '/^# End of the facts$/q' "$0"
}

archive() {
  sed '1,/^# The archive$/d' "$0"
}

# `intend 'prod 4f2a' z1 192.0.2.1` writes `prod 4f2a z1 192.0.2.1` to the file intended-prod-4f2a. The executor resends `intend`
# and `release` if the connection stalls, so `await_other_copy` keeps two copies from running at once.
intend() {
  await_other_copy
  holds_lock || { echo "This run has lost its lock: another run has taken over."; exit 2; }
  write_atomically "$records/intended-${1/ /-}" print_hosts "$@" && sync
}

release() {
  local undo saved result=0
  await_other_copy
  [ "$(lock_holder)" = "$holder" ] || return 0
  cd "$records" || exit
  record_deployment
  if [ $# -gt 0 ]; then record_hosts "$@" || result=4; fi
  for undo in *.undo; do [ ! -e "$undo" ] || rm -rf "$undo"; done
  # A service with .files has completed its handover, so the backups of its predecessor are no longer needed.
  for saved in *.predecessor; do [ ! -e "${saved%.*}.files" ] || { service=${saved%.*} remove_boot_hook; rm -rf "$saved"; }; done
  drop_lock && return $result
}

record_hosts() {
  local list=machines-${1/ /-}
  [ "$(cat_existing "$list")" = "$(print_hosts "$@")" ] || write_atomically "$list" print_hosts "$@" || return
  [ ! -e "intended-${1/ /-}" ] || rm "intended-${1/ /-}"
  # A list without an owner is from an early version of mesosc.
  if [ -e machines ] && grep -qxF -f <(print_hosts "$@" | cut -d ' ' -f 3-) machines; then rm machines; fi
}

print_hosts() {
  local owner=$1
  shift
  while [ $# -ge 2 ]; do
    echo "$owner $1 $2" || return
    shift 2
  done
}

remember() {
  open_records
  write_atomically "$service.facts" facts && write_atomically "$service.owner" echo "$1"
}

pause() {
  open_records
  if ! touch "$service.paused"; then
    echo "$service was not stopped, because the rollout could not record in $records that it has to start it again."
    exit 4
  fi
  stop_and_wait
}

# Only supported for a daemon with a single data directory.
hand_over() {
  local directory
  pause || exit
  directory=$(first_data_dir "$(data_directories)")
  set -o pipefail
  tar -czSC "$directory" . | base64 -w 4096 | sed 's/^/data /' && echo end
}

take_over() {
  local directory copy
  open_records
  # The package may have started it already.
  stop_and_wait || exit
  directory=$(first_data_dir "$directories") copy=$directory.mesosc
  rm -rf "$copy" && mkdir -p "$copy" && tar -xzpC "$copy" || exit
  [ ! -e "$directory" ] || mv -T --backup=numbered "$directory" "$directory.$(date +%Y%m%d-%H%M%S)" || exit
  # The start guard's list of data directories is deleted, so that the next start counts as a first one.
  mv -T "$copy" "$directory" && forget_marker && sync
}

# A service that now belongs to another cluster keeps running.
stop() {
  local service owner cluster=$1 result=0
  trap '' HUP PIPE
  open_records
  for service in "${@:2}"; do
    owner=$cluster
    [ ! -e "$service.owner" ] || read -r owner <"$service.owner"
    if [ "$owner" = "$cluster" ]; then end_service || result=4; fi
  done
  exit $result
}

# Removes $service: ends an agent's tasks, takes a last backup if one was requested, stops the service, and deletes its files.
end_service() {
  local problem script was_running=
  retire || return
  ! is_daemon_running || was_running=yes
  if has_last_backup && ! problem=$({ stop_and_wait && await_free_port && script=$(read_backup_script) && take_backup "$script"; } 2>&1); then
    [ -z "$was_running" ] || start_as_before
    explain "The backup of $service has failed, so it was not removed:" "$problem"
    report_fact backup-failed
    return 1
  fi
  ! has_last_backup || echo "${problem##*$'\n'}"
  # A voter must have freed its port. During a restore, `keep_retired` saves the files in SERVICE.restore, which therefore stays.
  if ! problem=$(stop_and_wait 2>&1 && await_end_of_voter 2>&1 && keep_retired 2>&1 && remove_files 2>&1); then
    enable_predecessor
    [ -z "$was_running" ] || start_as_before
    explain "$service is still on this host, because its files could not be removed:" "$problem"
    echo "Fix the problem on this host, and [[again]]."
    return 1
  fi
  # If the service was imported, this prints what was done to its predecessor.
  describe_handover
  remove_boot_hook
  with_deployed_variables list_kept_data
  # The package may have a service of this name, which would start at boot.
  if has_systemd && systemctl daemon-reload && systemctl cat "$service" >/dev/null 2>&1; then systemctl --quiet mask "$service"; fi
  # After a power cut, a removed voter must not start again.
  sync
  # This deletes the files with which `mesosc stop` may have blocked the service.
  allow_start
  # The .program file is deleted last, so that the next run resumes an interrupted removal.
  find . -maxdepth 1 -name "$service.*" ! -name "$service.program" ! -name "$service.owner" ${restore:+! -name "$service.restore"} \
    -exec rm -rf {} + && : >"$service.ended" || return
  # This may fail on a full disk, which only makes the quorum unknown.
  [ -z "${last_quorum-}" ] || echo "$last_quorum" >"$service.ended"
  rm -f "$service.program" "$service.owner" && sync
}

remove_files() {
  local work=$service.change
  mkdir -p "$work" && tar -cf "$work/none.tar" -T /dev/null && place "$work/none.tar" || return
  # An interrupted change may have replaced files that mesosc didn't write.
  [ ! -e "$work/replaced.tar" ] || mv "$work/replaced.tar" "replaced/$service-$(date +%Y%m%d-%H%M%S).tar"
}

if [ "$EUID" != 0 ]; then
  echo "problem $(id -un) can't manage services. Connect as root, or add --become (--sudo for mesosc restore)."
  exit 2
fi
"$@"
