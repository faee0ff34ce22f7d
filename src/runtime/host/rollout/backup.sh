# Takes the backup that precedes a risky change. The backup script arrives on standard input, because the host may not have it yet.
#
#   backup_reason=upgrade   the risk, as in the archive's name
#   backup_id=…             identifies the backup, so that a repeated command reuses its archive; empty if no backup is wanted
#   backup_version=…        the deployed version
#   backup_origin=…         the deployed state of the cluster; see mesosc_rollout/decisions/backups.py
#   last_backups='a b'      the services that are removed. The project has no script for them, so the deployed one runs.
#
# Until a rollout is complete, /var/lib/mesosc/SERVICE.backups has a line for each of its backups: ID REASON ORIGIN ARCHIVE.
#: environment allows_stale backup_id backup_origin backup_reason backup_version last_backups
#: reads address key_store load_classes load_image load_java load_options load_path load_user password password_file port records
#: reads service tls
#: sets service

# A service's own script sets $service. The shared script, tasks/host.sh, doesn't, so it gets the service as $1.
back_up() {
  local script service=${1-$service}
  script=$(read_backup_script)
  open_records
  holds_lock || { echo "This run has lost its lock: another run has taken over."; exit 2; }
  take_backup "$script"
}

read_backup_script() {
  if has_last_backup; then cat "/etc/mesosc/$service-backup.sh"
  elif [ -n "${backup_id-}" ]; then cat
  fi
}

has_last_backup() {
  [[ " ${last_backups-} " == *" $service "* ]]
}

# take_backup SCRIPT: prints `backup SERVICE` and the new line of SERVICE.backups.
take_backup() {
  local output entry earlier
  # With a state such as `lost /srv/zk/version-2`, there is nothing to back up. That must not prevent the service's removal.
  if has_last_backup && [[ $(with_deployed_variables data_state "$(data_directories)") =~ ^(lost|none)\ / ]]; then
    report_fact no-data
    return
  fi
  earlier=$(cat_existing "$service.backups" | cut -d ' ' -f 4-)
  output=$(MESOSC_BACKUP_KEEP=$earlier MESOSC_BACKUP_DIRECTORIES=$(data_directories) with_deployed_variables run_backup_script "$1") || return
  entry="$backup_id $backup_reason $backup_origin ${output##*$'\n'}"
  grep -qsF -e "$backup_id " "$service.backups" || { write_atomically "$service.backups" with_line "$service.backups" "$entry" && sync; } || return
  echo "backup $service $entry"
}

# The service still has its deployed settings, which can differ from those in the script $1.
run_backup_script() {
  MESOSC_BACKUP_VERSION=${backup_version-} MESOSC_BACKUP_ADDRESS=${address-} MESOSC_BACKUP_PORT=${port-} MESOSC_BACKUP_TLS=${tls-} \
    MESOSC_BACKUP_KEY_STORE=${key_store-} MESOSC_BACKUP_PASSWORD=${password-} MESOSC_BACKUP_PASSWORD_FILE=${password_file-} \
    MESOSC_BACKUP_LOAD_JAVA=${load_java-} MESOSC_BACKUP_LOAD_PATH=${load_path-} MESOSC_BACKUP_LOAD_CLASSES=${load_classes-} \
    MESOSC_BACKUP_LOAD_OPTIONS=${load_options-} MESOSC_BACKUP_LOAD_IMAGE=${load_image-} MESOSC_BACKUP_LOAD_USER=${load_user-} \
    bash <(printf '%s\n' "$1") take ${allows_stale:+--allow-stale} "$backup_reason" "$backup_id" </dev/null
}

with_line() {
  cat_existing "$1" && printf '%s\n' "$2"
}

# For a service whose data can only be copied while it is stopped.
stop_for_backup() {
  [ -z "${backup_id-}" ] || { stop_and_wait && await_free_port; }
}

# back_up_stopped SCRIPT: saves the output in a file, which `change` (change.sh) prints if the backup has succeeded.
back_up_stopped() {
  take_backup "$1" >"$service.change/backup" || { echo "The backup of $service has failed."; return 1; }
}

# An archive that was deleted doesn't count. One on a file system that doesn't respond does.
list_backups() {
  local file id reason origin archive
  for file in *.backups; do
    [ -e "$file" ] || continue
    while read -r id reason origin archive; do
      timeout -s KILL 10 test -f "$archive"
      [ $? = 1 ] || echo "backup ${file%.backups} $id $reason $origin $archive"
    done <"$file"
  done
}

# Deletes the lists once the rollout is complete. The archives stay. If another run has taken over the lock, the lists stay too.
close_backups() {
  local service
  holds_lock || return 0
  for service; do rm -f "$records/$service.backups" || return; done
}
