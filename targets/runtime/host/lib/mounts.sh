# Finds file systems that are configured but not mounted. POSIX sh; this file only defines functions.
#: internal file unit

# missing_mount DIRECTORY
#
#   0   a file system that belongs at or above DIRECTORY isn't mounted; prints its mount point
#   1   all of them are mounted
#   2   unknown; prints the reason
#
# DIRECTORY doesn't have to exist. `noauto` and `nofail` entries count: they say when a disk is mounted, not whether it has the data.
missing_mount() (
  set +ef
  unset IFS
  export LC_ALL=C
  case $1 in
    /*) ;;
    *) echo "$1 is not an absolute path"; return 2 ;;
  esac
  entries=$(mount_entries 2>&1) || { echo "can't read the configured mounts: $entries"; return 2; }
  mount_check "$1" "$entries" 0
)

# The same as missing_mount. $2 is the output of mount_entries, and $3 counts the bind mounts that led to this directory.
mount_check() (
  [ "$3" -lt 8 ] || { echo "the bind mounts at $1 form a loop"; return 2; }
  # Entering the directory triggers automounts.
  timeout 30 ls -d -- "$1/." >/dev/null 2>&1
  [ $? != 124 ] || { echo "the file system of $1 didn't respond within 30 seconds"; return 2; }
  directory=$(readlink -m -- "$1") || { echo "can't resolve the symbolic links in $1"; return 2; }
  mount=$(mount_holding "$directory") || { echo "can't read /proc/self/mountinfo"; return 2; }
  case $mount in "autofs "*) printf '%s\n' "${mount#* }"; return 0 ;; esac

  # A here-document would need a writable /tmp in bash.
  set -f
  for entry in $2; do
    listed=${entry%%:*} entry=${entry#*:}
    written=$(printf %b "${entry%%:*}")
    # A path in the mount table has no symbolic links, and resolving it would hang if it is an unresponsive network share.
    point=$written
    [ "$listed" = listed ] || point=$(readlink -m -- "$written") || { echo "can't resolve the symbolic links in $written"; return 2; }
    case $directory/ in
      "$point"/*) ;;
      *) case $1/ in "$written"/*) ;; *) continue ;; esac ;;
    esac
    mount=$(mount_holding "$point") || { echo "can't read /proc/self/mountinfo"; return 2; }
    if [ "${mount#* }" != "$point" ] || [ "${mount%% *}" = autofs ]; then printf '%s\n' "$written"; return 0; fi

    # A bind mount of a directory on a missing disk succeeds, and shows the empty directory below the disk's mount point.
    source=$(printf %b "${entry#*:}")
    [ -n "$source" ] || continue
    # A source at or below the mount point is hidden by the mount itself.
    case $(readlink -m -- "$source")/ in "$point"/*) continue ;; esac
    mount_check "$source" "$2" $(($3 + 1))
    result=$?
    [ $result = 1 ] || return $result
    if [ "$(stat -L -c %d:%i -- "$source" 2>&1)" != "$(stat -L -c %d:%i -- "$point")" ]; then printf '%s\n' "$written"; return 0; fi
  done
  return 1
)

# Prints a line for each mount in /etc/fstab and in systemd's mount units: "listed" if the mount table has its mount point or else
# "unlisted", the mount point, and the source of a bind mount, separated by colons. The paths are escaped for `printf %b`.
mount_entries() {
  set -- /proc/self/mountinfo
  if [ -e /etc/fstab ] || [ -L /etc/fstab ]; then set -- "$@" /etc/fstab; fi
  if [ -d /run/systemd/system ]; then
    # Units of packages, such as tmp.mount, count only if they are enabled. Masked units are links to /dev/null.
    for unit in /etc/systemd/system/*.mount /etc/systemd/system/*.wants/*.mount /etc/systemd/system/*.requires/*.mount \
      /run/systemd/system/*.mount; do
      if [ -f "$unit" ] && [ ! -c "/etc/systemd/system/${unit##*/}" ]; then set -- "$@" "$unit"; fi
    done
  fi
  for file; do cat -- "$file" >/dev/null || return; done
  awk '
    function escaped(path,    parts, count, i, result) {
      count = split(path, parts, /\\/)
      result = parts[1]
      for (i = 2; i <= count; i++) result = result (parts[i] ~ /^[0-3][0-7][0-7]/ ? "\\0" : "\\0134") parts[i]
      gsub(/:/, "\\0072", result)
      return result
    }
    function entry(point, source, options) {
      gsub(/\/+/, "/", point)
      sub(/\/$/, "", point)
      if (point !~ /^\//) return
      if (source !~ /^\// || options !~ /(^|,)r?bind(,|$)/) source = ""
      print (point in table ? "listed" : "unlisted") ":" escaped(point) ":" escaped(source)
    }
    function unit_value(    value) {
      value = $0
      sub(/^[^=]*=[ \t]*/, "", value)
      sub(/[ \t]+$/, "", value)
      gsub(/%%/, "%", value)
      gsub(/\\/, "&134", value)
      gsub(/ /, "\\040", value)
      return value
    }
    { sub(/\r$/, "") }
    FILENAME == "/proc/self/mountinfo" { table[$5]; next }
    FILENAME == "/etc/fstab" { if ($1 !~ /^#/ && $3 != "swap" && $3 != "ignore") entry($2, $1, $3 "," $4); next }
    /^[ \t]*Where[ \t]*=/ { where[FILENAME] = unit_value() }
    /^[ \t]*What[ \t]*=/ { what[FILENAME] = unit_value() }
    /^[ \t]*(Options|Type)[ \t]*=/ { flags[FILENAME] = flags[FILENAME] "," unit_value() }
    END { for (unit in where) entry(where[unit], what[unit], flags[unit]) }
  ' "$@"
}

# Prints the type and the mount point of the file system that contains $1, a path without symbolic links. It follows the tree of
# mounts from the root, because the table also lists mounts that a later one hides.
mount_holding() {
  MOUNT_PATH=$1 awk '
    function unescaped(path,    parts, count, i, code, result) {
      count = split(path, parts, /\\/)
      result = parts[1]
      for (i = 2; i <= count; i++) {
        code = substr(parts[i], 1, 1) * 64 + substr(parts[i], 2, 1) * 8 + substr(parts[i], 3, 1)
        result = result sprintf("%c", code) substr(parts[i], 4)
      }
      return result
    }
    {
      parent[$1] = $2
      point[$1] = unescaped($5)
      for (i = 7; i < NF && $i != "-"; i++) continue
      type[$1] = $(i + 1)
    }
    END {
      if (NR == 0) exit 1
      for (id in parent) child[(parent[id] in parent && parent[id] != id ? parent[id] : "top"), point[id]] = id
      current = "top"
      found = "unknown /"
      count = split(ENVIRON["MOUNT_PATH"], names, "/")
      for (i = 1; i <= count; i++) {
        path = (i <= 2 ? "" : path) "/" names[i]
        while ((current, path) in child) {
          current = child[current, path]
          found = type[current] " " path
        }
      }
      print found
    }
  ' /proc/self/mountinfo
}
