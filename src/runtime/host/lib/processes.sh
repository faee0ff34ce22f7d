# Reads facts about processes from /proc. POSIX sh; this file only defines functions, which change nothing.
#
# The status of a query is 0 with a result, 1 if there is none, and 2 if that is unknown. A process that can't be read is
# unknown, because /proc can hide the processes of other users.
#: reads service

has_systemd() {
  [ -d /run/systemd/system ]
}

# Whether the host boots only the SysV scripts that insserv has listed, as Debian does without systemd.
has_boot_list() {
  ! has_systemd && [ -s /etc/init.d/.depend.start ] && [ ! -e /etc/init.d/.legacy-bootordering ]
}

# unit_of PID [direct]: prints the name of the system service whose cgroup contains the process, at any depth.
#
# With `direct`, it prints the service that gave the process its settings: a user's service counts too, but a nested cgroup doesn't.
unit_of() (
  has_systemd || return 1
  if [ "${2-}" = direct ]; then skipped='/\.service$/!d'; else skipped='/\/user@/d'; fi
  # With cgroups v1, only systemd's own hierarchy is reliable.
  units=$(sed -nr -e "$skipped" -e '/^0::|:name=systemd:/ s|.*/([^/]+)\.service(/.*)?$|\1|p' "/proc/$1/cgroup" 2>/dev/null) || return 2
  [ -n "$units" ] && printf '%s\n' "${units%%[[:space:]]*}"
)

# Prints field $2 of /proc/$1/stat, as numbered in proc(5). The second field is the name, which can contain any character.
stat_field() (
  [ -n "$1" ] && fields=$(cat "/proc/$1/stat" 2>/dev/null) || return 2
  echo "${fields##*) }" | cut -d ' ' -f $(($2 - 2))
)

parent_of() {
  stat_field "$1" 4
}

session_of() {
  stat_field "$1" 6
}

# In clock ticks since the boot.
start_time_of() {
  stat_field "$1" 22
}

# In seconds since 1970.
start_date_of() (
  ticks=$(start_time_of "$1") || return
  echo $(($(sed -n 's/^btime //p' /proc/stat) + ticks / $(getconf CLK_TCK)))
)

# Whether process $1 is process $2, or one of its descendants.
descends_from() (
  pid=$1
  [ -n "$2" ] || return 1
  until [ "$pid" = "$2" ]; do
    case $pid in 0 | 1) return 1 ;; esac
    pid=$(parent_of "$pid") || return 2
  done
)

# The command line could contain a password, so this has only the name.
describe_process() {
  printf 'PID %s (%s)\n' "$1" "$(sed -n 's/^Name:[[:space:]]*//p' "/proc/$1/status" 2>/dev/null)"
}

# Prints a command line or an environment from /proc, with one word on each line.
words_in() {
  tr '\0' '\n' 2>/dev/null <"$1" || return 2
}

# With `init = sysv`, the unit only starts the script, and stays active when the daemon exits. The scripts of 0.5 and older
# have no library.
has_own_script() {
  grep -qsE '^ *supervise$| \. /etc/mesosc/lib/sysv\.sh$' "/etc/init.d/$service"
}
