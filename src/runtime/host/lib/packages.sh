# Queries the package database. Preflight uses this file too, so it must change nothing.

# Prints apt-get, dnf or yum. Each family can have the other's tools as an ordinary package.
package_manager() {
  local name
  if [ -e /etc/debian_version ]; then set -- apt-get; else set -- dnf yum; fi
  for name; do if type -P "$name" >/dev/null; then echo "$name" && return; fi; done
  return 1
}

# Returns 0 if the package $1 is installed, 1 if it isn't, and 2 if that is unknown. It can have a version, or be a virtual package.
has_package() {
  local found
  case $(package_manager) in
    apt-get) has_debian_package "$1" ;;
    dnf | yum)
      if found=$(rpm -q -- "$1" 2>&1 || rpm -q --whatprovides -- "$1" 2>&1); then return 0; fi
      [[ $found != *error:* ]] || return 2
      return 1
      ;;
    *) return 2 ;;
  esac
}

has_debian_package() {
  local all status name version provided wanted=${1%%[=:/]*} pattern='*'
  [[ $1 != *=* ]] || pattern=${1#*=}
  all=$(dpkg-query -W -f '${Status}|${Package}|${Version}|${Provides}\n') || return 2
  while IFS='|' read -r status name version provided; do
    [[ $status == *" installed" ]] || continue
    # shellcheck disable=SC2053 # apt accepts a glob as the version.
    if [[ $name == "$wanted" && $version == $pattern ]] || [[ ", $provided," == *", $1"[,\ ]* ]]; then return 0; fi
  done < <(printf '%s\n' "$all" | grep -F -e "$wanted")
  return 1
}
