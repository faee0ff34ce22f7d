# Tests of memory, cgroups, the operating system, the init system and the clock.

# memory MEGABYTES: less SIZE
test_memory() {
  local total limit
  total=$(awk '$1 == "MemTotal:" { print int($2 / 1024) }' /proc/meminfo)
  # A host that is a container sees its own limit at the root of the hierarchy.
  limit=$(cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null)
  if [[ $limit =~ ^[0-9]{1,18}$ ]] && ((limit >> 20 < ${total:-0})); then total=$((limit >> 20)); fi
  if [ -z "$total" ]; then outcome unknown "can't read /proc/meminfo"
  elif ((total < $1)); then outcome less "$total MB"
  else outcome ok
  fi
}

# cgroups: v1, hybrid, v2, none
test_cgroups() {
  local found
  found=$(awk '
    $3 == "cgroup" { has1 = 1 }
    $3 == "cgroup2" { has2 = 1 }
    $2 == "/sys/fs/cgroup" { top = $3 }
    END { print top == "cgroup2" ? "v2" : has1 && has2 ? "hybrid" : has1 ? "v1" : has2 ? "v2" : "none" }
  ' /proc/self/mounts) && outcome "$found"
}

# init: systemd, upstart, sysvinit, none
test_init() {
  if has_systemd; then outcome systemd
  elif has_upstart; then outcome upstart
  # Other users can reach upstart only through D-Bus.
  elif [ $EUID != 0 ] && command -v initctl >/dev/null; then needs_root
  elif [ -p /run/initctl ] || [ -p /dev/initctl ]; then outcome sysvinit
  else outcome none
  fi
}

# system NAME...: other TITLE
#
# A name is the ID of a system and its version, such as `debian12` or `ubuntu22.04`.
test_system() {
  local id version title name
  if [ -r /etc/os-release ] || [ -r /usr/lib/os-release ]; then
    id=$(release_field ID) version=$(release_field VERSION_ID) title=$(release_field PRETTY_NAME)
  elif [ -r /etc/redhat-release ]; then
    read -r title </etc/redhat-release
    [[ $title =~ ^([A-Za-z]+)[^0-9]*([0-9]+) ]] && id=${BASH_REMATCH[1],,} version=${BASH_REMATCH[2]}
  fi
  [ -n "$id" ] || { outcome unknown "there is no /etc/os-release"; return; }
  for name; do
    if [ "$name" = "$id$version" ] || [ "$name" = "$id${version%%.*}" ]; then outcome ok; return; fi
  done
  outcome other "${title:-$id $version}"
}

release_field() {
  sed -nr "s/^$1=[\"']?([^\"']*).*/\\1/p" /etc/os-release /usr/lib/os-release | sed -n 1p
}

# clock SECONDS: see run.sh
test_clock() {
  outcome ok
}
