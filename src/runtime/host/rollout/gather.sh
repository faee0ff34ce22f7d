# Gathers the facts of a host. Every host runs this on every run, so it starts few processes.
#: environment holder is_review with_preflight with_storage
#: reads address certificate key_store login port record records rewritten service tls tls_endpoint winning
#: sets certificate key_store service tls_endpoint

# Runs a command with the service variables in the file $1, if that exists.
with_facts() (
  if [ -e "$1" ]; then
    local planned_key_store=${key_store-} planned_certificate=${certificate-}
    unset tls_endpoint
    # shellcheck disable=SC1090
    . "$1"
    [ -n "${tls_endpoint+set}" ] || [ -z "${login-}" ] || [ -n "${tls-}" ] || infer_tls_endpoint "$planned_key_store" "$planned_certificate"
  fi
  "${@:2}"
)

# In the variables of mesosc 0.5 and older, only the record shows that a service accepts TLS in addition to plaintext. Those
# variables also lack its key and certificate, which are $1 and $2.
infer_tls_endpoint() {
  if [[ ${record-} =~ \"(LIBPROCESS_)?SSL_ENABLED\":\"(true|1)\" ]]; then
    tls_endpoint=$address:$port key_store=$1 certificate=$2
  elif [[ ${record-} == *'"ssl_keystore_path":'* ]]; then
    tls_endpoint=$(recorded_value https_address "$address"):$(recorded_value https_port 8443)
  fi
}

# The string in $record with the key $1, or else $2.
recorded_value() {
  local pattern="\"$1\":\"([^\"]*)\""
  if [[ ${record-} =~ $pattern ]]; then echo "${BASH_REMATCH[1]}"; else echo "${2-}"; fi
}

# Until its restart, a service runs with the settings of the last rollout.
with_deployed_variables() {
  if is_imported; then with_imported_variables "$@"; else with_facts "$records/$service.facts" "$@"; fi
}

# Takes the lock unless $holder is empty; a review only reads it. Prints a line for each finding. mesosc_rollout/facts/facts.py
# reads them.
#   problem TEXT                    the facts can't be gathered
#   unwritable                      that problem is a full or read-only disk
#   locked TIME HOLDER AGE          another run has the lock, and renewed it this many seconds ago
#   released HOLDER                 that run has ended, but may have left its lock on another host
#   same SERVICE                    its files are in sync with the cluster file
#   changed SERVICE                 its files differ or have drifted, or a change was interrupted
#   drifted SERVICE                 its files differ from those of its last rollout
#   new SERVICE                     it wasn't rolled out here
#   off SERVICE                     it must not run here
#   left SERVICE                    it is still here, and leaves the cluster
#   obstacle TEXT                   why a predecessor can't be stopped (predecessor.sh)
#   old-scripts SERVICE             its files are in sync, except for mesosc's own code (scripts.sh)
#   outdated SERVICE                its files are in sync, but its stored variables or its owner are not
#   disabled SERVICE                its files are in sync, but it doesn't start at boot (boot.sh)
#   deployed JSON                   its deployed configuration, if that differs from the cluster file
#   pending JSON                    the configuration of an interrupted change
#   placed SERVICE NAME=VALUE       after such a change: a `server.N` line or the `quorum` in the files that it would start with
#   record SERVICE OWNER            it was rolled out here; early versions of mesosc stored no owner
#   bundle BUNDLE STATE OWNER       a bundle on this host: `same` as in the cluster file, `changed`, or `drifted` (bundles.sh)
#   bundle-record JSON              its deployed settings
#   temporary-rules BUNDLE JSON     the rules that an unfinished rollout has added to a firewall (firewall.sh)
#   connected PORT ADDRESS          before a firewall changes: another host is connected to this port (firewall.sh)
#   connected unknown               those connections can't be listed
#   connects-from ADDRESS           an address of this host in its connections
#   dynamic-ports FIRST LAST [RESERVED]   with those lines: the kernel's range of random ports, or `unknown`
#   bridge NAME NETWORK MASK        with those lines: the network of this host's containers
#   ended SERVICE [QUORUM]          a rollout has removed it; see last_quorum in commands.sh
#   restore SERVICE BACKUP EPOCH PHASE   its last restore (restore.sh)
#   held SERVICE                    a restore blocks its start
#   backup SERVICE ID REASON ORIGIN ARCHIVE   a backup from before a change that isn't complete (backup.sh)
#   storage SERVICE volatile|unknown TEXT   with `with_storage=True`: a reboot erases its data, or may erase it (data.sh)
#   report SERVICE …                see probe.sh
#   machine [OWNER] NAME ADDRESS    a host of a cluster after its last rollout
#   intended OWNER NAME ADDRESS     the same for a rollout that hasn't finished
#   history …                       the latest deployment of a cluster (history.sh)
#   earlier CLUSTER GOAL [COMMIT]   any of its deployments, if a service was removed from this host
#   progress …                      how far a recent restart has come (maintenance.sh)
#   displaced VERSION JSON          the tasks that have to return after a drain (masters.sh)
#   here INODE BOOT                 the same at all addresses of this host, and different on all others
#   preflight …                     with `with_preflight=True`, the output of the preflight script on standard input
#   end                             the facts are complete
#
# There are five arguments for each service and bundle: its name, the digests for `needs_only_scripts` (or `off` or `left`), the
# files that it changes itself, the files that would override those in the archive (see `overriding_files`), and a digest of its
# configuration. The digests are `SHA256[,SIZE:SHA256]…`, of which the first is that of the new archive. For example, on a host
# without a rollout, `gather zookeeper SHA256 '' '' DIGEST` prints `new zookeeper`, a line `here …`, and `end`.
gather() {
  local same=" " wanted=" " busy="" planned_bundles="" service problem file
  # On a new host, there is nothing to compare, and an install command may still bring these programs.
  if compgen -G "$records/*.tar" >/dev/null && ! problem=$(require_tools awk cat cut grep sed sha256sum stat tar timeout tr); then
    echo "problem its files can't be compared: $problem."
    return
  fi
  # A review is the dry run whose steps the operator approves. It only checks that the lock is free, whereas a real run takes it.
  # Both then wait up to 60 s for a change that a killed run has left running, whose end would make these facts outdated.
  if { [ "${is_review-}" = True ] && can_take_lock; } || { [ -n "${holder-}" ] && take_lock; }; then ! is_busy 60 || busy=yes; fi
  # It runs at the same time. Its output waits in the pipe, so that the lines don't mix.
  [ "${with_preflight-}" != True ] || exec 7< <(preflight) </dev/null
  while [ $# -ge 5 ]; do
    service=$1
    case $1:$2 in
      bundle@*) planned_bundles+="$1 $2 $5"$'\n' ;;
      *:off) echo "off $1" ;;
      *:left) if [ -e "$records/$1.program" ] || has_predecessor || [ "$(process)" != stopped ]; then echo "left $1"; fi ;;
      *) wanted+="$1 " && compare_with_project "$@" && same+="$1 " ;;
    esac
    shift 5
  done
  [ -z "$busy" ] || echo "problem $(describe_busy)"
  list_obstacles
  if [ -e "$records" ]; then
    cd "$records" || exit
    list_owners
    list_services "$wanted" "$same"
    for file in bundle@*.owner; do
      if [ -e "$file" ] && compare_bundle "${file%.owner}" "$planned_bundles"; then same+="${file%.owner} "; fi
    done
    list_restores
    list_backups
    list_hosts
    list_history
    list_progress
  fi
  identify_host
  list_connections "$planned_bundles" "$same"
  [ "${with_preflight-}" != True ] || cat <&7
  echo end
}

# The script has its own shell, because its functions and variables have names that these scripts use too.
# `bash -s` would read it from the pipe one byte at a time.
preflight() {
  bash -c 'eval "$(cat)"'
}

# Takes a service's five arguments of `gather`. Succeeds if both its files and its stored variables are up to date.
compare_with_project() {
  local drift old_scripts=""
  if [ ! -e "$records/$1.tar" ]; then echo "new $1"
  elif [ -e "$records/$1.change/former.tar" ] || [ ! -e "$records/$1.files" ]; then echo "changed $1"
  elif drift=$(rewritten=$3 winning=$4 drifted_files "$records/$1.tar" "$(<"$records/$1.files")") && [ -n "$drift" ]; then
    echo "changed $1"
    echo "drifted $1"
  # This includes a damaged archive, which the change replaces.
  elif [ "$(sha256sum <"$records/$1.tar")" != "${2%%,*}  -" ] && old_scripts=yes && ! needs_only_scripts "$2"; then
    echo "changed $1"
  elif [ -n "$drift" ]; then echo "problem the files of $1 can't be compared: $drift"
  # A step stopped it, and the run ended before the next one.
  elif [ -e "$records/$1.paused" ] && ! is_running; then echo "changed $1"
  else
    echo "same $1"
    starts_at_boot || echo "disabled $1"
    if [ -n "$old_scripts" ]; then echo "old-scripts $1"
    elif [ -e "$records/$1.owner" ] && grep -qsxF "digest=$5" "$records/$1.facts"; then return 0
    else echo "outdated $1"
    fi
  fi
  return 1
}

list_owners() {
  local file owner
  for file in *.program; do
    [ -e "$file" ] || continue
    owner=
    [ ! -e "${file%.program}.owner" ] || read -r owner <"${file%.program}.owner"
    echo "record ${file%.program} $owner"
  done
  for file in *.ended; do [ ! -e "$file" ] || echo "ended ${file%.ended} $(<"$file")"; done
}

# list_services WANTED SAME: the names of the cluster file's services, and of those that are up to date, each between spaces.
list_services() {
  local wanted=$1 same=$2 service file
  for file in *.program; do
    [ -e "$file" ] || continue
    service=${file%.program}
    [[ $same == *" $service "* ]] || with_deployed_variables print_record deployed
    [ ! -e "$service.change/former.tar" ] || { with_facts "$service.change/facts" print_record pending && list_placed_voters; }
    [ "${with_storage-}" != True ] || with_facts "$service.facts" list_volatile_data
    if [[ $wanted == *" $service "* ]] && [ -e "$service.facts" ]; then with_deployed_variables report current_state; fi
  done
  for file in *.displaced; do [ ! -e "$file" ] || echo "displaced $(<"$file")"; done
}

print_record() {
  echo "$1 ${record-}"
}

# Some packages read each option from a file with its name. A custom target can use any spelling that the daemon accepts. This
# searches the deployed files, and those that the interrupted change has tried to place. A line of the result is
# `placed zookeeper server.1=192.0.2.1:2888:3888`.
list_placed_voters() {
  local path
  cat_existing "$service.files" "$service.change/tried" | sort -u | while IFS= read -r path; do
    case $path in */quorum) echo "--quorum=$(cat "/$path")" ;; *) cat "/$path" && echo ;; esac
  done 2>/dev/null | LC_ALL=C sed -nE -e '/^\s*#/d' -e "s/^\s*(server\.[0-9]+)\s*[=:]\s*/placed $service \1=/p" \
    -e "s/.*(--quorum|MESOS_QUORUM)[=:] ?[\"']?([0-9]+).*/placed $service quorum=\2/p"
}

list_hosts() {
  local list
  for list in machines machines-*; do [ ! -e "$list" ] || sed 's/^/machine /' "$list"; done
  for list in intended-*; do [ ! -e "$list" ] || sed 's/^/intended /' "$list"; done
  [ ! -e released ] || sed 's/^/released /' released
}

# Tells whether two addresses lead to one host. Containers share their boot ID, and a review creates no records.
identify_host() {
  local boot directory=$records
  [ -e "$directory" ] || directory=${records%/*}
  read -r boot </proc/sys/kernel/random/boot_id
  echo "here $(stat -c %d:%i "$directory/") $boot"
}

# Lists the drift from the archive $1, whose paths are in $2: files that differ, files that override them, and unmanaged files that
# would be read as options. If the comparison fails, it prints the reason, and fails too.
drifted_files() {
  local line path output status differs="" known=$'\n'$2$'\n'
  output=$(LC_ALL=C tar --compare -f "$1" -C / 2>&1)
  status=$?
  while IFS= read -r line; do
    case $line in *': Mod time differs' | '') continue ;; esac
    path=${line#tar: }
    path=${path%%: *}
    case " ${rewritten-} " in *" /$path "*) continue ;; esac
    # The system renumbers boot links (boot.sh). A delivered file is one that mesosc has updated itself, such as a shared library.
    if is_boot_link "$path" || is_delivered "$path"; then continue; fi
    # Existing directories keep their mode and owner.
    case $known in *$'\n'"${path%/}/"$'\n'*) [ ! -d "/$path" ] || continue ;; esac
    case $known in *$'\n'"$path"$'\n'* | *$'\n'"$path/"$'\n'*) echo "$path" && differs=yes ;; esac
  done <<<"$output"
  # The status is also 1 for the differences that don't count.
  if [ -z "$differs" ] && [[ ! $status:$output =~ ^0:|^1:.*(differ|Warning:\ Cannot) ]]; then
    echo "tar failed with exit status $status. ${output##*$'\n'}"
    return 1
  fi
  unmanaged_options "$2"
  # After a change of `init`, the deployed files override the new ones, which isn't drift.
  overriding_files | while IFS= read -r path; do
    # If the deployed archive has runlevel links, this is one of them, although its number may have changed.
    if is_boot_link "$path" && has_runlevel_links "$2"; then continue; fi
    [[ $known == *$'\n'"$path"$'\n'* ]] || echo "$path"
  done
}

# Lists the unmanaged files in the archive's directories, where every file is read as an option. $1 has the archive's paths.
unmanaged_options() {
  local directory path known=$'\n'$1$'\n'
  while IFS= read -r directory; do
    case $directory in */) ;; *) continue ;; esac
    for path in "/$directory"*; do
      [ -f "$path" ] || continue
      case $known in *$'\n'"${path#/}"$'\n'*) ;; *) echo "${path#/}" ;; esac
    done
  done <<<"$1"
}

# Lists the unmanaged files that override generated ones. $winning has one glob per line, optionally followed by a tab and a regular
# expression. With an expression, only files that match it are listed.
overriding_files() {
  local pattern expression path
  while IFS=$'\t' read -r pattern expression; do
    # Without separators, the pattern expands but isn't split.
    local IFS=
    for path in $pattern; do
      if [ -f "$path" ] && grep -qsE -e "$expression" "$path"; then echo "${path#/}"; fi
    done
  done <<<"${winning-}"
}
