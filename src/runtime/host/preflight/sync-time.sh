# Tests whether a ZooKeeper server could send a snapshot of its data in time.

# sync_time SERVICE ADDRESS PORT DATA_DIR LOG_DIR INIT_LIMIT TICK_TIME MEGABYTE_MS ZNODE_MICROSECONDS: short ADVICE
#
# The first five arguments describe the server as it runs now, unless its last rollout has stored them. The last two are the
# time that a sync takes for each megabyte and each znode.
#
# A server that answers `mntr` reports the size of its data. Otherwise, its latest snapshot is taken as the least size, and that
# snapshot with the later logs as the greatest. If only the greatest size takes too long, the outcome is unknown.
test_sync_time() {
  local bytes znodes least most
  # A snapshot has 76 bytes for each znode, besides its path and its data.
  read -r bytes znodes < <(ask_server "$1" "$2" "$3" mntr | awk '
    $1 == "zk_approximate_data_size" { bytes = $2 }
    $1 == "zk_znode_count" { znodes = $2 }
    END { if (bytes != "" && znodes != "") printf "%.0f %.0f\n", bytes + 76 * znodes, znodes }')
  if [ -n "$bytes" ]; then
    least=$bytes most=$bytes
  else
    bytes=$(stored_sizes "$1" "$4" "$5") || { outcome unknown "the server doesn't answer \`mntr\`, and $bytes"; return; }
    least=${bytes% *} most=${bytes#* }
    znodes=$(ask_server "$1" "$2" "$3" srvr | sed -n 's/^Node count: \([0-9]*\)$/\1/p')
  fi
  local most_znodes=${znodes:-$((most / 80))}
  local shortest=$(((least * $8 >> 20) + ${znodes:-0} * $9 / 1000)) longest=$(((most * $8 >> 20) + most_znodes * $9 / 1000))
  # Twice the time leaves room for growth, and for hosts that report slightly more data.
  local advice="\`initLimit = $(((2 * longest / $7 / 10 + 1) * 10))\`"
  # The numbers are rounded up, so that the hosts of a busy ensemble have the same finding.
  local size="$(((most >> 20) + 1)) MB${znodes:+ in $(((znodes + 999) / 1000 * 1000)) znodes}"
  [ "$least" = "$most" ] || size="up to $size"
  if ((shortest > $6 * $7)); then outcome short "$advice, which is enough for $size"
  elif ((longest > $6 * $7)); then outcome unknown "the server doesn't answer \`mntr\`, and its files have $size, for which $advice is enough"
  else outcome ok
  fi
}

# ask_server SERVICE ADDRESS PORT COMMAND: prints the response to a four-letter word, or nothing.
#
# lib/requests.sh can also convert a JKS keystore, but needs a temporary file for that.
ask_server() (
  local address=$2 port=$3 tls="" key_store="" certificate="" password="" password_file="" pem
  # shellcheck disable=SC1090
  [ ! -r "/var/lib/mesosc/$1.facts" ] || . "/var/lib/mesosc/$1.facts"
  if [ -z "$tls" ]; then
    # shellcheck disable=SC2016 # The second bash expands it.
    timeout 5 bash -c 'exec 3<>"/dev/tcp/$0/$1" && printf %s "$2" >&3 && exec cat <&3' "$address" "$port" "$4"
    return
  fi
  [ -z "$password_file" ] || password=$(cat "$password_file")
  export password
  if grep -qs -e -----BEGIN "$key_store"; then pem=$(cat "${certificate:-/dev/null}" "$key_store")
  else pem=$(openssl pkcs12 -in "$key_store" -nodes -passin env:password)
  fi
  [[ $address != *:* ]] || address="[$address]"
  printf %s "$4" | timeout 5 openssl s_client -quiet -connect "$address:$port" -cert <(echo "$pem") -key <(echo "$pem") -pass env:password
)

# stored_sizes SERVICE DATA_DIR LOG_DIR: prints the bytes of the latest snapshot, and their sum with the logs since then. If it
# fails, it prints the reason.
stored_sizes() (
  local directories=""
  # shellcheck disable=SC1090
  [ ! -r "/var/lib/mesosc/$1.facts" ] || . "/var/lib/mesosc/$1.facts"
  local data=$2/version-2 logs=$3/version-2 directory snapshots size=0 snapshot blocks newer=()
  if [ -n "$directories" ]; then
    data=${directories%%$'\n'*}/version-2 logs=${directories#*$'\n'}/version-2
    [[ $logs == /?*/version-2 ]] || logs=$data
  fi
  for directory in "$data" "$logs"; do
    directory=$(nearest_existing "$directory")
    [[ -r $directory && -x $directory ]] || { echo "$directory can't be read"; return 1; }
  done
  [ -d "$data" ] || { echo 0 0; return; }
  snapshots=$(limited find "$data/" -maxdepth 1 -name 'snapshot.*' -printf '%T@ %s %f\n') || { echo "$data can't be listed"; return 1; }
  # The server may still be writing the latest snapshot, so this takes the larger of the last two.
  [ -z "$snapshots" ] || read -r _ size snapshot < <(echo "$snapshots" | sort -n | tail -n 2 | sort -s -n -k 2,2 | tail -n 1)
  case ${snapshot-} in
    *.gz | *.snappy) echo "its snapshots are compressed"; return 1 ;;
    ?*) newer=(-newer "$data/$snapshot") ;;
  esac
  # A log is preallocated as a sparse file, so only its blocks count.
  blocks=$(limited find "$logs/" -maxdepth 1 -name 'log.*' "${newer[@]}" -printf '%b+') || { echo "$logs can't be listed"; return 1; }
  echo "$size $((size + 512 * (${blocks}0)))"
)
