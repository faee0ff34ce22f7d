# Searches a host for the backups of an ensemble that is about to start empty. mesosc_rollout/work/archives.py reads the lines.
#
# find_archives CLUSTER ENSEMBLE PREFIX DIRECTORY…
#
#   newest PATH       the newest backup of the ensemble, whichever node has taken it
#   unreadable TEXT   why a directory may have backups that weren't found
#   end               the search is complete
#
# An archive's properties name its cluster and its ensemble, so other clusters can share the directory. If they can't be read, the
# archive counts if its name begins with PREFIX. `other_directories` has globs for further directories, one per line.
#: environment other_directories
find_archives() {
  local cluster=$1 ensemble=$2 prefix=$3 directory pattern file properties taken newest="" newest_time=""
  local -a searched=("${@:4}")
  while IFS= read -r pattern; do
    while IFS= read -r directory; do searched+=("$directory"); done < <([ -z "$pattern" ] || compgen -G "$pattern/")
  done <<<"${other_directories-}"
  for directory in "${searched[@]}"; do
    can_list_archives "$directory" || continue
    for file in "${directory%/}"/*.tar; do
      [[ -f $file && $file != *$'\n'* ]] || continue
      taken=""
      if properties=$'\n'$(tar -x -O --force-local -f "$file" --occurrence backup.properties 2>/dev/null)$'\n'; then
        [[ $properties == *$'\n'"cluster=$cluster"$'\n'* && $properties == *$'\n'"ensemble=$ensemble"$'\n'* ]] || continue
        taken=$(sed -n 's/^time=//p' <<<"$properties")
      elif [[ ${file##*/} != "$prefix"* ]]; then continue
      fi
      if [[ -z $newest || $taken > $newest_time ]]; then newest=$file newest_time=$taken; fi
    done
  done
  [ -z "$newest" ] || echo "newest $newest"
  echo end
}

# A directory that doesn't exist has no backups, unless it has disappeared with a file system or with the target of a link.
can_list_archives() {
  local answer path=$1
  answer=$(missing_mount "$1")
  case $? in
    0) echo "unreadable $answer is not mounted"; return 1 ;;
    2) echo "unreadable $answer"; return 1 ;;
  esac
  answer=$(LC_ALL=C ls -- "$1/." 2>&1 >/dev/null) && return
  [[ $answer == *"No such file or directory" ]] || { echo "unreadable can't read $1: ${answer##*: }"; return 1; }
  while [ -n "$path" ] && [ ! -e "$path" ]; do
    [ ! -L "$path" ] || { echo "unreadable $path links to $(readlink -- "$path"), which doesn't exist"; break; }
    path=${path%/*}
  done
  return 1
}
