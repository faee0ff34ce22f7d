# Selects the files of a master's replicated log. It is a LevelDB database, which can only be copied while the master is stopped.
#: reads address directories port service
#: sets data_id loadable
#: internal database database_stamps

select_files() {
  local file
  database=${directories[0]}/replicated_log
  [ -f "$database/CURRENT" ] || fail "$service has no data: $database/CURRENT doesn't exist."
  require_stopped
  database_stamps=$(stamps_of "$database"/*) || fail "can't read $database."
  for file in "$database"/*; do
    [[ -f $file && ${file##*/} =~ ^[A-Za-z0-9._-]{1,80}$ ]] || fail "$file doesn't belong to a LevelDB database. Move it elsewhere."
    add_member "data/replicated_log/${file##*/}" "$file" "$(size_of "$file")"
  done
}

identify_data() {
  read -r data_id 2>/dev/null <"${directories[0]}/replicated_log/mesosc.id"
}

require_stopped() {
  [ "$(connection "$address" "$port")" = refused ] ||
    fail "$service may be running (port $port of $address doesn't refuse connections). Stop it first: a copy of an open replicated log can be corrupt."
}

check_unchanged() {
  [ "$(stamps_of "$database"/*)" = "$database_stamps" ] || { echo "$database changed during the backup" && return 1; }
}

# Only a master can open a replicated log, so there is no verdict.
judge_archive() {
  loadable=""
}

print_corruption() {
  :
}
