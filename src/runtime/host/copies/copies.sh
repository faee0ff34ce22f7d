# Finds, checks and packs the copies of an ensemble's data for `mesosc restore`. It changes nothing on the host.
#
# src/operations/backup/restore/find-copies.ts sets the variables, appends one of these commands, and reads its blocks of key=value lines:
#
#   list_copies                                the state of the server, its last restore, its data directories and the backups
#   check_directories SNAPSHOTS LOGS MARKS     whether ZooKeeper can load the data, from which snapshot, and its fingerprints
#   check_archive FILE MARKS
#   pack_directories SNAPSHOTS LOGS FROM TO    prints an archive. The same two zxids give the same bytes, so a restore can resume
#
# A zxid is the ID of a transaction, and `position` is the last zxid in the selected files. The functions that aren't defined here
# come from targets/runtime/host, such as backup/archive.sh. A check of the data answers with `VERDICT ZXID TIME REASON`, as in
# `no - 0 it has no complete snapshot`. The verdict is `yes`, `no`, `limited` (by jute.maxbuffer), `disagrees` or `unknown`.
# Its other lines are key=value lines, such as the fingerprints at the zxids in MARKS.
#: reads address backup_directories cluster corruption ensemble held load_user log_directories names node port position
#: reads problem scratch service sizes snapshot_directories sources version
#: sets began logs names position sizes snapshot snapshot_zxid snapshots sources target to unchanged work
#: internal log_directories problem seconds seen snapshot_directories zxid

export LC_ALL=C PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
unset TAR_OPTIONS GZIP
umask 077
set -o pipefail
records=/var/lib/mesosc
# For archive.sh, which appends `unchanged` to its error messages, and uses `began` as the time of an archive's members.
work=$scratch to=$scratch unchanged="" began=0

fail() {
  echo "$1" >&2
  exit 1
}

fail_corrupt() {
  fail "$1"
}

attempt() {
  "${@:2}" || fail "$1"
}

# print_block LINE…
print_block() {
  echo
  printf '%s\n' "${@//$'\n'/ }"
}

list_copies() {
  local deployed index directory seen=$'\n'
  [ "$(id -u)" = 0 ] || { echo "only root can read the data" >&2; exit 77; }
  if [ -s "$records/$service.restore/progress" ]; then
    print_block "restore=$(<"$records/$service.restore/progress")"
    cat "$records/$service.restore/archive/backup.properties" 2>/dev/null
  fi
  deployed=$(with_facts print_directories)
  if [ -n "$deployed" ]; then
    snapshot_directories=("${deployed%%$'\n'*}" "${snapshot_directories[@]}") log_directories=("${deployed##*$'\n'}" "${log_directories[@]}")
  fi
  for index in "${!snapshot_directories[@]}"; do list_directories "$index"; done
  for directory in "${backup_directories[@]}"; do
    if is_readable "$directory"; then list_archives "$directory"; fi
  done
  print_block "state=$(with_facts server_state)" "now=$(date +%s)" "owner=$(owner)"
}

# The facts of the last rollout describe how the server runs now.
with_facts() (
  local directories=""
  # shellcheck disable=SC1090
  [ ! -e "$records/$service.facts" ] || . "$records/$service.facts"
  "$@"
)

print_directories() {
  printf %s "$directories"
}

# Prints the cluster that the server belongs to. Early versions of mesosc stored no owner, so a deployed server counts as this
# cluster's. So does a voter of a removed ensemble: its .ended file has the last quorum, or 0 if only this server was removed.
owner() {
  if [ -e "$records/$service.owner" ]; then cat "$records/$service.owner"
  elif [ -e "$records/$service.files" ] || grep -qs '^[1-9]' "$records/$service.ended"; then echo "$cluster"
  fi
}

server_state() {
  case $(ask srvr) in
    *"Mode: leader"*) echo leading ;;
    *"Mode: follower"* | *"Mode: observer"*) echo serving ;;
    *"Mode: standalone"*) echo standalone ;;
    *"not currently serving"* | *"Mode: read-only"*) echo waiting ;;
    *) if [ "$(connection "$address" "$port")" = refused ]; then echo stopped; else echo unknown; fi ;;
  esac
}

# A directory that doesn't exist has no copies, unless its disk is missing.
is_readable() {
  local answer
  answer=$(missing_mount "$1")
  case $? in
    0) answer="$answer is not mounted" ;;
    1) if answer=$(ls -- "$1/" 2>&1 >/dev/null) || [[ $answer == *"No such file or directory" ]]; then return; fi ;;
  esac
  print_block "unreadable=${answer#ls: }"
  return 1
}

# The first pair of directories is the server's. Data that is moved aside gets the same suffix in both.
list_directories() {
  local base=${snapshot_directories[$1]%/} log_base=${log_directories[$1]%/} real path kind
  is_readable "$base" && is_readable "$log_base" || return 0
  # A restore moves the target of a link aside.
  real=$(readlink -m -- "$base/version-2")
  for path in "$base/version-2" "$real".*; do
    # These are temporary: a rollout unpacks a copy in *.mesosc, and a restore its archive in *.mesosc-restore.
    case $path in *.mesosc | *.mesosc-restore | *$'\n'*) continue ;; esac
    if [ "$path" = "$base/version-2" ]; then
      kind=server
      [ "$1" = 0 ] || kind=aside
      print_copy $kind "$path" "$log_base/version-2"
    elif [ -d "$path" ]; then
      print_copy aside "$path" "$(find_logs "$path" "${path#"$real"}" "$log_base")"
    fi
  done
}

# find_logs SNAPSHOTS SUFFIX BASE: `dataLogDir` may have changed since the data was moved aside.
find_logs() {
  local base path
  for base in "$3" "${log_directories[@]}"; do
    path=$(readlink -m -- "$base/version-2")$2
    if [ -n "$(list_by_zxid "$path" log)" ]; then echo "$path" && return; fi
  done
  if [ -n "$(list_by_zxid "$1" log)" ]; then echo "$1"; else echo "$(readlink -m -- "$3/version-2")$2"; fi
}

# print_copy KIND SNAPSHOTS LOGS
print_copy() {
  local real id=""
  real=$(readlink -m -- "$2")
  [[ $seen != *$'\n'"$real"$'\n'* && -n $(list_by_zxid "$2" snapshot && list_by_zxid "$3" log && list_by_zxid "$3" snapshot) ]] || return 0
  seen+=$real$'\n'
  read -r id 2>/dev/null <"$2/mesosc.id"
  print_block "kind=$1" "path=$2" "logs=$3" "data_id=$id"
  describe_directories "$2" "$3"
}

describe_directories() (
  local snapshots logs snapshot snapshot_zxid position=0 problem zxid seconds
  select_copy "$1" "$2" || echo "damage=$problem"
  find_last_transaction
  printf '%s\n' "zxid=$zxid" "seconds=$seconds"
)

# select_copy SNAPSHOTS LOGS [FROM [TO]]: adds the newest complete snapshot up to the zxid FROM, and its logs up to the zxid TO.
# If it fails, `problem` says why.
select_copy() {
  local target=${4-} held corruption="" server_files
  snapshots=$1 logs=$2 names=() sources=() sizes=() position=0
  # In an ensemble, 3.4.11 swaps the two directories (ZOOKEEPER-2960).
  if [ -e "$2/currentEpoch" ] && [ ! -e "$1/currentEpoch" ]; then snapshots=$2 logs=$1; fi
  while read -r snapshot_zxid snapshot; do
    # `hold` opens the file, and sets `held` to a path that stays readable if the server deletes the file.
    [ "$snapshot_zxid" -le "${3:-$snapshot_zxid}" ] && hold "$snapshots/$snapshot" && is_complete_snapshot "$snapshot" "$held" || continue
    add_member "data/version-2/$snapshot" "$held" "$(size_of "$held")"
    break
  done < <(list_by_zxid "$snapshots" snapshot | tac)
  snapshot_zxid=${snapshot_zxid:-0} position=$snapshot_zxid
  [ -d "$logs" ] || { problem="its transaction logs are missing from $logs" && return 1; }
  add_logs || { problem=${corruption:-$problem} && return 1; }
  # The logs in their own directory would just end early, without a visible gap.
  problem="its newest transaction logs are in $snapshots, but belong in $logs"
  [ "$(newest_log "$snapshots")" -le "$(newest_log "$logs")" ] || return 1
  problem="it has no complete snapshot"
  # Without a snapshot, the logs are only enough if they begin with the first transaction, or the version is before 3.5.3.
  [ -n "$snapshot" ] || { [ ${#names[@]} -gt 0 ] && (require_whole_history) 2>/dev/null; }
}

# Prints the zxid in its name, or 0 if the directory has no log.
newest_log() {
  { echo 0; list_by_zxid "$1" log; } | tail -n 1 | cut -d ' ' -f 1
}

# Sets `zxid` and `seconds`. The empty transactions that a restore adds have a log of their own, and no time.
find_last_transaction() {
  local index start header
  for ((index = ${#names[@]} - 1; index >= 0; index--)); do
    if [[ ${names[index]} == data/* ]]; then
      zxid=$(hex "$snapshot_zxid") seconds=$(stat -L -c %Y -- "${sources[index]}")
      return
    fi
    # The first record follows the log's header of 16 bytes, and each further one follows the end of the previous record.
    # At offset 24, a record has its zxid and its time in milliseconds, with 8 bytes each.
    start=$(list_records "${sources[index]}" | awk -v size="${sizes[index]}" -v start=16 '$1 < size { start = $1 } END { print start }')
    header=$(od -An -v -tx1 -j $((start + 24)) -N 16 -- "${sources[index]}" | tr -d ' \n')
    zxid=$(hex $((16#${header:0:16}))) seconds=$((16#${header:16} / 1000))
    [ "$seconds" = 0 ] || return 0
  done
  zxid="" seconds=""
}

# Includes the archives of other nodes, which may be gone.
list_archives() {
  local file properties
  for file in "${1%/}"/*.tar; do
    [[ -f $file && $file != *$'\n'* ]] || continue
    if ! properties=$'\n'$(read_member "$file" backup.properties 2>/dev/null)$'\n'; then
      [[ ${file##*/} != "$cluster-$ensemble-"* ]] || print_block kind=backup "path=$file" "damage=its metadata can't be read"
    elif [[ $properties == *$'\n'"cluster=$cluster"$'\n'* && $properties == *$'\n'"ensemble=$ensemble"$'\n'* ]]; then
      print_block kind=backup "path=$file" "seconds=$(archived_time "$file" "$properties")"
      grep . <<<"$properties"
    fi
  done
}

# archived_time FILE PROPERTIES: prints the time of the archive's last transaction, if that may be long before the backup.
# The backup of a serving server commits a transaction itself, so the time in its properties is enough.
archived_time() {
  local found
  [[ $2 =~ (stale|stopped)=true && $2 =~ zxid=(0x[0-9a-f]{1,16}) ]] || return 0
  # The last transaction is near the end of the archive, and by default has at most 1 MB. Its zxid is followed by its time in
  # milliseconds, whose 16 hexadecimal digits begin with 000001 from 2004 to 2039.
  found=$(tail -c 1100000 -- "$1" | od -An -v -tx1 | tr -d ' \n' | grep -oE "$(printf %016x "${BASH_REMATCH[1]}")000001[0-9a-f]{10}" | tail -n 1)
  [ -z "$found" ] || echo $((16#${found:16} / 1000))
}

# Prints the verdict of the command as a block. Until then, empty lines show that the connection is alive.
report_verdict() {
  local pulse answer verdict reason
  while sleep 5 >/dev/null 2>&1 && echo; do :; done &
  pulse=$!
  answer=$("$@")
  kill "$pulse"
  read -r verdict _ _ reason <<<"${answer%%$'\n'*}"
  print_block "verdict=$verdict" "reason=$reason"
  tail -n +2 <<<"$answer"
}

check_directories() {
  report_verdict load_directories "$@"
}

# Like a server, it falls back to older snapshots.
load_directories() {
  local snapshots logs snapshot snapshot_zxid position problem limit="" answer first=""
  while select_copy "$1" "$2" "$limit"; do
    answer=$(load_selected "$3")
    if [[ $answer != no* ]]; then
      printf '%s\n' "$answer" "snapshot=$snapshot_zxid"
      if [[ $answer == yes* || $answer == disagrees* ]]; then print_earlier_fingerprints "$1" "$2" "$3" "$snapshot_zxid" "$position"; fi
      return
    fi
    first=${first:-$answer} limit=$((snapshot_zxid - 1))
    [ -n "$snapshot" ] || break
  done
  echo "${first:-no - 0 $problem}"
}

# load_selected MARKS: with `stop`, the check ignores what follows `position`, because a running server may still append to its log.
load_selected() {
  local index files=()
  for index in "${!names[@]}"; do files+=("${names[index]##*/}" "${sources[index]}"); done
  load_files "$position" stop "$1" "${files[@]}"
}

# print_earlier_fingerprints SNAPSHOTS LOGS MARKS FROM TO: a load from the snapshot FROM up to TO misses the marks before its
# first transaction. An older snapshot can still lead to them.
print_earlier_fingerprints() {
  local mark
  for mark in $3; do
    ((mark <= $4 && mark != $5)) && select_copy "$1" "$2" $((mark)) $((mark)) && ((position == mark)) || continue
    load_selected "$mark" | tail -n +2
  done
}

check_archive() {
  report_verdict load_archive "$@"
}

load_archive() (
  local unpacked
  is_intact "$1" 2>/dev/null || { echo "no - 0 it doesn't match its checksums" && exit; }
  unpacked=$(mktemp -d /var/tmp/mesosc-copy.XXXXXX) || exit
  trap 'rm -rf -- "$unpacked"' EXIT
  # The data may be on the same file system.
  [ $(($(stat -f -c '%a * %S' -- "$unpacked"))) -gt $((2 * $(size_of "$1"))) ] || { echo "unknown - 0 /var/tmp has too little space" && exit; }
  tar -x --force-local -f "$1" --no-same-owner --transform 's|.*/||' -C "$unpacked" || exit
  chown -hR -- "$load_user" "$unpacked" 2>/dev/null
  load_verdict "$unpacked" "$unpacked" 0 "$2"
)

pack_directories() {
  local snapshots logs snapshot snapshot_zxid position problem zxid seconds index
  select_copy "$@" || fail "$problem"
  find_last_transaction
  # Omits the empty transactions of an earlier restore.
  [ "$position" = $((zxid)) ] || select_copy "$1" "$2" "$snapshot_zxid" $((zxid)) || fail "$problem"
  began=$seconds
  add_epochs
  printf '%s\n' format=1 daemon=zookeeper "cluster=$cluster" "ensemble=$ensemble" "node=$node" "version=$version" "zxid=$zxid" \
    "time=$(date -u -d "@$seconds" +%Y-%m-%dT%H:%M:%SZ)" reason=copy "snapshot=$(hex "$snapshot_zxid")" >"$work/properties" || exit
  names=(backup.properties "${names[@]}") sources=("$work/properties" "${sources[@]}") sizes=("$(size_of "$work/properties")" "${sizes[@]}")
  for index in "${!names[@]}"; do print_member "${names[index]}" "${sources[index]}" "${sizes[index]}" || exit; done
  source_sums >"$work/sums" && print_member SHA256SUMS "$work/sums" "$(size_of "$work/sums")" && print_zeros 1024
}
