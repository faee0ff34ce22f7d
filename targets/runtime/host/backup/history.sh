# Decides which archives have the history of the current data. Archives from before a restore or an empty start may be the only
# copies of their data, so pruning neither counts nor deletes them.
#
# The data's ID doesn't suffice: an ensemble that starts empty on the same hosts can get its former ID, and imported data and the
# archives of mesosc 0.5 have none. The other evidence disappears as the data grows, so each archive records `history_after`.
#: reads data_id file founded history_after last_mount prefix properties to zxid
#: sets history_after
#: internal last_id last_taken last_zxid taken

# Sets `history_after` to the time of the last archive with an earlier history, in the format of its name. Empty if there is none.
find_history() {
  local taken last_taken="" last_id="" last_zxid=""
  history_after=""
  identify_data
  each_archive follow_history
  continues_last "$data_id" "$zxid" || history_after=$last_taken
  # An archive without an ID only counts on a host that has taken backups, which a reinstalled host hasn't.
  [[ -n $last_id || -z $data_id || -e $last_mount ]] || history_after=$last_taken
}

follow_history() {
  local id position recorded time
  may_share_history || return 0
  id=$(property data_id) position=$(property zxid) recorded=$(property history_after) time=$(property time)
  continues_last "$id" "$position" || history_after=$last_taken
  [[ ! $recorded > $history_after ]] || history_after=$recorded
  [[ -z $time || ! $time < $founded ]] || history_after=$taken
  last_taken=$taken last_id=$id last_zxid=$position
}

# Whether data with the ID $1 and the zxid $2 can descend from the last archive. Data can gain an ID, but never loses one.
continues_last() {
  [[ -n $1 || -z $last_id ]] || return
  [[ $last_zxid =~ ^0x[0-9a-f]+$ ]] || return 0
  [[ ! $2 =~ ^0x[0-9a-f]+$ ]] || (($2 >= last_zxid)) || return
  # A restore begins the epoch in its ID.
  [[ ! $1 =~ ^restore-([1-9][0-9]*)$ || -n $last_id ]] || ((last_zxid >> 32 >= BASH_REMATCH[1]))
}

# Sets `taken` to the time in the name of the archive. The place of an archive from the future is unknown.
may_share_history() {
  local id
  [[ -n $properties && ${file#"$to/$prefix"} =~ ^-([0-9]{8}T[0-9]{6}Z) ]] || return
  taken=${BASH_REMATCH[1]} id=$(property data_id)
  [[ ! $taken > $(name_time "$(date +%s)") ]] && [[ -z $id || -z $data_id || $id == "$data_id" ]]
}

shares_history() {
  local taken
  may_share_history && [[ $taken > $history_after ]]
}
