# Installs packages, users and tarballs.
#
# While packages are installed, /var/lib/mesosc/installing lists the services that are blocked from starting, and installing-daemons
# those whose software changes. If the files remain, preflight reports them, and the next `install_software` finishes the work.
# install.log has the last command's output, and `installed` has the start and the end of each installation.
#
# The commands run in /var/lib/mesosc, where NAME.program exists once mesosc has begun to deploy the service NAME. They hold a
# file lock on descriptor 9, and exit with 2 for a refusal and 4 for a failure.
#: environment daemon_command daemon_packages daemon_services new_users system_packages
#: sets may_lack_flock service

# Only the command that can install flock runs without it.
may_lack_flock=""

# The variables are lists of words, except for the command. It precedes the daemon's packages, so that it can add their repository.
install_software() {
  local name result=0 was_interrupted=""
  may_lack_flock=yes open_under_lock
  refuse_unfinished_daemon
  [ ! -e installing ] || was_interrupted=yes
  # Packages run scripts from this directory, and /dev/shm is often mounted with noexec.
  unset TMPDIR
  # Ubuntu's needrestart would restart every service that uses an upgraded library.
  local -x DEBIAN_FRONTEND=noninteractive NEEDRESTART_SUSPEND=1 MESOSC_INSTALLING=1
  begin_installation "$was_interrupted" && install_packages "${system_packages-}" && flock_if_installed -w 60 9 && start_cron &&
    run_daemon_command && install_packages "${daemon_packages-}" || result=4
  # If finishing an interrupted installation fails, its files and blocks stay for the next run. A first failure is cleaned up.
  [ $result = 0 ] || [ -z "$was_interrupted" ] || exit 4
  end_installation && [ $result = 0 ] || exit 4
  for name in ${new_users-}; do create_user "$name" || exit 4; done
  sync
}

# Any run of apt would finish the daemon's packages, which can affect the running service. The executor only checks that the
# cluster can tolerate that for a command with $daemon_services.
refuse_unfinished_daemon() {
  [ -s installing-daemons ] && [ -z "${daemon_services-}" ] || return 0
  echo "The installation of $(head -n 1 installing-daemons) was interrupted, and finishing it can affect a running service."
  echo "First apply the cluster file that began it. Or finish it with the package manager, and delete $PWD/installing-daemons."
  exit 2
}

# $1 is empty unless the last installation was interrupted.
begin_installation() {
  local name
  : >>installing || return
  for name in ${daemon_services-}; do
    echo "$name" >>installing-daemons || return
    is_defined "$name" || { echo "$name" >>installing && block_start "$name"; } || return
  done
  sync
  [ "$(package_manager)" = apt-get ] || return 0
  add_policy || return
  [ -n "$1" ] || return 0
  # dpkg fails if a package or its dependencies aren't unpacked yet.
  with_apt_lock dpkg --force-confdef --force-confold --configure -a >/dev/null || apt_install --fix-broken
}

end_installation() {
  local name
  remove_policy || return
  for name in $(cat_existing installing); do disable_packaged_service "$name" || return; done
  if [ -s installing ] && has_systemd; then systemctl daemon-reload; fi
  echo "$(stat -c %Y installing) $(date +%s)" >>installed
  # Otherwise, a power cut could leave incomplete files without a marker.
  sync && rm -f installing-daemons installing
}

is_defined() {
  [ -e "/etc/init.d/$1" ] || [ -e "/etc/init/$1.conf" ] || { has_systemd && systemctl cat "$1.service" >/dev/null 2>&1; }
}

# Keeps a package's service from starting before mesosc deploys it, also after a reboot. Masking the unit would fail the scripts
# of a package that enables it.
block_start() {
  if has_systemd; then
    mkdir -p "/etc/systemd/system/$1.service.d" &&
      printf '[Unit]\nConditionPathExists=%s\n' "$PWD/$1.program" >"/etc/systemd/system/$1.service.d/mesosc-installing.conf"
  else
    { ! has_upstart || echo manual >"/etc/init/$1.override"; } && block_runlevels "$1"
  fi
}

# `update-rc.d defaults` and `chkconfig --add` keep existing links. insserv deletes links without a script, but reads an override.
block_runlevels() {
  local directory
  for directory in /etc/rc[0-6].d; do [ ! -d "$directory" ] || ln -sf "../init.d/$1" "$directory/K01$1" || return; done
  [ -e /etc/insserv.conf ] && [ ! -e "/etc/insserv/overrides/$1" ] || return 0
  mkdir -p /etc/insserv/overrides && cat >"/etc/insserv/overrides/$1" <<END
# MESOSC_INSTALLING
### BEGIN INIT INFO
# Provides: $1
# Required-Start:
# Required-Stop:
# Default-Start:
# Default-Stop: 0 1 2 3 4 5 6
### END INIT INFO
END
}

# Removes the blocks. Unless mesosc has deployed the service in the meantime, it is stopped, and won't start at boot.
disable_packaged_service() {
  if [ ! -e "$1.program" ]; then
    rm -f /etc/systemd/system/*.wants/"$1.service" /etc/rc[0-6].d/[SK][0-9][0-9]"$1" || return
    # Without systemd, the block doesn't keep a package's script from starting the service directly.
    ! service=$1 is_running || service=$1 stop_now
    sync
  fi
  ! grep -qs MESOSC_INSTALLING "/etc/insserv/overrides/$1" || rm "/etc/insserv/overrides/$1" || return
  rm -f "/etc/systemd/system/$1.service.d/mesosc-installing.conf" || return
  rmdir "/etc/systemd/system/$1.service.d" 2>/dev/null || true
}

# Debian's packages ask this script before they start, stop or restart a service. For other callers, the host's own policy applies,
# so the script is harmless if a power cut leaves it behind.
add_policy() {
  local policy=/usr/sbin/policy-rc.d
  ! grep -qs MESOSC_INSTALLING $policy || return 0
  rm -f $policy.before-mesosc && { ! exists "${policy#/}" || cp -a $policy $policy.before-mesosc; } || return
  cat >$policy.part <<END && chmod 755 $policy.part && sync && mv -f $policy.part $policy
#!/bin/sh
[ -z "\$MESOSC_INSTALLING" ] || exit 101
[ ! -x $policy.before-mesosc ] || exec $policy.before-mesosc "\$@"
END
}

remove_policy() {
  local policy=/usr/sbin/policy-rc.d
  grep -qs MESOSC_INSTALLING $policy || return 0
  if exists "${policy#/}.before-mesosc"; then mv -f $policy.before-mesosc $policy; else rm $policy; fi
}

# Skips the packages that are installed, because the package manager would upgrade them.
install_packages() {
  local name names manager stale missing=()
  read -ra names <<<"$1"
  for name in "${names[@]}"; do
    has_package "$name"
    case $? in
      1) missing+=("$name") ;;
      2) echo "$name can't be installed: the host has no working apt, dnf or yum." && return 1 ;;
    esac
  done
  [ ${#missing[@]} != 0 ] || return 0
  manager=$(package_manager)
  [ "$manager" = apt-get ] || { with_install_log "$manager" -y install "${missing[@]}" && require_packages "${missing[@]}"; return; }
  # A broken repository only matters if it has one of the packages.
  stale=$(with_apt_lock apt-get -q update)
  apt_install "${missing[@]}" && return
  [ -z "$stale" ] || echo "$stale"
  return 1
}

# yum succeeds if it finds any of the packages.
require_packages() {
  local name
  for name; do has_package "$name" || { echo "The repositories have no package $name."; return 1; }; done
}

apt_install() {
  with_apt_lock apt-get -qy --no-install-recommends --no-remove -o APT::Get::allow-downgrades=true \
    -o Dpkg::Options::=--force-confdef -o Dpkg::Options::=--force-confold install "$@"
}

# A new host often runs unattended upgrades. dnf and yum wait by themselves, but apt's own timeout doesn't cover all its locks.
with_apt_lock() {
  local output limit=$((SECONDS + 600))
  until output=$(LC_ALL=C with_install_log "$@"); do
    if [[ ! $output =~ Could\ not\ get\ lock|locked\ by ]] || [ $SECONDS -ge $limit ] || ! holds_lock; then
      echo "$output"
      return 1
    fi
    sleep 2
  done
}

# Its package enables it, but backups must not wait for a reboot.
start_cron() {
  local name
  case " ${system_packages-} " in
    *" cron "*) name=cron ;;
    *" cronie "*) name=crond ;;
    *) return 0 ;;
  esac
  service=$name is_running || with_install_log env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin service $name start
}

run_daemon_command() {
  [ -n "${daemon_command-}" ] || return 0
  # As an argument, a secret in the command would appear in the process list. A daemon that it starts must not inherit it.
  # shellcheck disable=SC2016
  daemon_command=$daemon_command with_install_log bash -c 'export -n daemon_command; eval "$daemon_command"'
}

# Prints the end of the output if the command fails. A daemon that it starts must not keep the file lock or the connection.
with_install_log() {
  (trap - PIPE && cd / && "$@") >install.log 2>&1 </dev/null 9>&- && return
  echo "The command $1 has failed with exit status $?:"
  # The compiler moves the secrets of a command into these variables (after-command.ts).
  if [[ $1 == bash && ${daemon_command-} == *mesosc_secret_1=* ]]; then
    echo "Its output could contain a secret, so it is only in $PWD/install.log."
  else
    tail -n 8 install.log
  fi
  return 1
}

# install_tarball PREFIX SHA512 FILE. The directory appears complete or not at all, and never replaces another one.
install_tarball() {
  local partial=${1%/*}/.${1##*/}.mesosc
  exec 6<"$3" || exit 4
  [ "$(sha512sum <"$3")" = "$2  -" ] || { echo "The uploaded tarball has a wrong checksum."; exit 2; }
  open_under_lock
  [ -z "$(ls -A "$1" 2>/dev/null)" ] || { echo "$1 exists, but is not a complete installation. Move it aside."; exit 2; }
  rm -rf "$partial" && mkdir -p "$partial" && tar -xz --strip-components=1 --no-same-owner --no-same-permissions -C "$partial" <&6 &&
    chmod -R a+rX "$partial" && sync && mv -T "$partial" "$1" && sync && return
  rm -rf "$partial"
  exit 4
}
