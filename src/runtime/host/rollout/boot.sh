# Makes a service start at boot.
#
# Its archive has the links for that, but the system owns them: update-rc.d, insserv and chkconfig renumber them, and systemctl
# changes their targets. So they are never drift. Only their effect is checked, and repairing it needs no restart.
#
# `has_own_script` is true if /etc/init.d/SERVICE is a script that mesosc has generated, as opposed to a package's.
# SERVICE.files lists the paths of the deployed archive, such as `etc/rc3.d/S80zookeeper`.
#: reads records service
#: sets service

is_boot_link() {
  [[ $1 == etc/*rc[0-6].d/[SK][0-9][0-9]"$service" || $1 == etc/systemd/system/*.wants/"$service.service" ]]
}

# $1 has the paths of an archive.
has_runlevel_links() {
  [[ $1 == *rc3.d/S[0-9][0-9]"$service"* ]]
}

# Lists the links to the service's SysV script under their current names.
runlevel_links() {
  local link directory=/etc
  [ ! -d /etc/rc.d/rc3.d ] || directory=/etc/rc.d
  for link in "$directory"/rc[0-6].d/[SK][0-9][0-9]"$service"; do [ ! -L "$link" ] || echo "${link#/}"; done
}

starts_at_boot() {
  local path has_runlevels=""
  while IFS= read -r path; do
    is_boot_link "$path" || continue
    case $path in
      *.wants/*) [ -L "/$path" ] ;;
      *.d/S*) has_runlevels=yes && compgen -G "/${path%/*}/S[0-9][0-9]$service" >/dev/null ;;
    esac || return
  done <"$records/$service.files"
  # Links aren't enough on Debian without systemd, which boots only the scripts that insserv has listed in this file.
  [ -z "$has_runlevels" ] || ! has_boot_list || [[ "$(grep '^TARGETS' /etc/init.d/.depend.start) " == *" $service "* ]]
}

# Adds a generated script to insserv's list, on hosts that have one. `9>&-` keeps the command from inheriting the file lock.
register_script() {
  has_own_script && [ -e /etc/init.d/.depend.start ] || return 0
  # -f accepts a dependency that this host doesn't have yet, or that another init system starts.
  update-rc.d -f "$service" defaults 9>&- </dev/null
}

# A failure is no reason to stop a healthy service. The next run plans to enable it.
register_or_warn() {
  local output
  output=$(register_script 2>&1) || echo "Warning: $service doesn't start at boot, because update-rc.d has failed: ${output//$'\n'/ }"
}

# Restores the links of the deployed archive, while the service keeps running. On failure, the exit status is 4.
enable_at_boot() {
  local path service=$1
  # This also changes the directory to $records.
  open_under_lock
  ! starts_at_boot || return 0
  # The links to a generated script may have been renumbered, and would then exist twice. Those to a package's script stay.
  if has_own_script; then runlevel_links | while IFS= read -r path; do rm -f "/$path"; done; fi
  while IFS= read -r path; do
    ! is_boot_link "$path" || tar -C / -xf "$service.tar" "$path" || exit 4
  done <"$service.files"
  register_script && sync && starts_at_boot && return
  echo "$service still doesn't start at boot. Fix the problem on this host, and [[again]]."
  exit 4
}
