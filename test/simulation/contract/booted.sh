# shellcheck shell=bash
# Reads the state of a booted host, and causes the events of cases.txt, without the code under test. modeled.py is the counterpart.
set -eu
shopt -s nullglob
records=/var/lib/mesosc
server=/usr/share/zookeeper/bin/zkServer.sh

state() {
  local file service
  for file in "$records"/{machines,intended}-*; do show "${file##*/}" "$file"; done
  [ ! -e $records/rollout ] || echo "lock $(cut -d ' ' -f 1 $records/rollout)"
  for file in "$records"/history-*; do show history "$file"; done
  flag installing $records/installing
  for file in /opt/contract-*/hostname; do echo "unpacked ${file%/*}"; done
  show released $records/released
  for file in /backup/*.tar; do echo "archive $(tar -xOf "$file" backup.properties | sed -n 's/^id=//p')"; done
  for service in zookeeper mesos-master mesos-slave bundle@c-firewall; do
    [ $service = zookeeper ] || [ -e /contract/$service ] || continue
    { files_state && "${service//[@-]/_}_state"; } | sed "s/^/$service /"
  done
}

show() { [ ! -s "$2" ] || sed "s/^/$1 /" "$2"; }
flag() { [ ! -e "$2" ] || echo "$1"; }

files_state() {
  local archive
  show owner "$records/$service.owner"
  [ ! -e "$records/$service.tar" ] || echo "deployed $(sha256sum <"$records/$service.tar" | cut -d ' ' -f 1)"
  [ ! -e "$records/$service.facts" ] || sed -n 's/^digest=/facts /p' "$records/$service.facts"
  # The model doesn't say which files an interrupted bundle has.
  [[ $service != bundle@* || ! -e $records/$service.change ]] || return 0
  for archive in "/contract/$service"/*; do
    [[ $(tar --compare -f "$archive" -C / 2>&1) =~ (Contents|Size|Symlink)\ differ|No\ such ]] || echo "placed ${archive##*/}"
  done
}

service_state() {
  local at=$records/$service
  flag interrupted "$at.change/former.tar"
  flag undo "$at.undo"
  flag paused "$at.paused"
  show stopped-by "$at.stopped"
  show held-by "$at.paused"
  flag ended "$at.ended"
  flag marker "$at.data"
  show backup "$at.backups"
  systemctl show -p MainPID -p SubState "$service" | sed -n 's/^MainPID=\([1-9]\)/pid \1/p; s/^SubState=auto-restart/restarting/p'
}

data_state() {
  [ -z "$(ls -A "$1" 2>/dev/null)" ] || echo has-data
  show data-id "$1/mesosc.id"
}

zookeeper_state() {
  local pid
  # A start that no command has waited for either reaches Java, or fails.
  while pid=$(main_pid zookeeper) && [ "$pid" != 0 ] && ! grep -qsx java "/proc/$pid/comm"; do sleep 0.1; done
  service_state
  data_state /var/lib/zookeeper/version-2
  show restore $records/zookeeper.restore/progress
  flag staged /var/lib/zookeeper/version-2.mesosc-restore
  flag predecessor-saved $records/zookeeper.predecessor
  flag predecessor-enabled /etc/systemd/system/multi-user.target.wants/old.service
  for pid in $(pgrep -x java); do grep -qs zookeeper.service "/proc/$pid/cgroup" || echo "manual pid $pid"; done
  # An empty server has five znodes. Masters add their own.
  if [ ! -e /run/overloaded ] && [ ! -e /contract/mesos-master ]; then ask srvr | awk '/^Node count/ && $3 > 5 { print "writes", $3 - 5 }'; fi
}

mesos_master_state() { service_state && data_state /var/lib/mesos/replicated_log; }
mesos_slave_state() { service_state && readlink /var/lib/mesos/meta/slaves/latest | sed 's|.*/||; s/^/identity /'; }

bundle_c_firewall_state() {
  flag interrupted "$records/$service.change"
  flag temporary-rules /etc/mesosc/c-firewall.rollout.nft
}

# While a standalone ZooKeeper 3.8.0 starts, it can answer and then fail to close the connection.
ask() { (exec 3<>/dev/tcp/127.0.0.1/2181 && printf %b "$1" >&3 && timeout 20 cat <&3) 2>/dev/null; }
await_answer() { until [[ $(ask srvr) == *"$1"* ]]; do sleep 0.2; done; }
main_pid() { systemctl show --value -p MainPID "$1"; }
backup_digest() { tar -xOf "$1" SHA256SUMS | sha256sum | cut -d ' ' -f 1; }

# For the cluster file `hanging`.
in_background() {
  "$@" >/dev/null 2>&1 &
  until [ -e /tmp/paused ]; do sleep 0.2; done
}

# Events. booted.py adds the reboots.

reboots() { :; }
is_stopped() { systemctl stop zookeeper; }
is_overloaded() { kill -STOP "$(main_pid zookeeper)" && touch /run/overloaded; }
gets_tarball() { tar -czf /tarball -C / etc/hostname; }
lacks_software() { rm $server; }
loses_data() { is_stopped && rm -r /var/lib/zookeeper/*; }
corrupts_data() { for log in /var/lib/zookeeper/version-2/log.*; do printf damaged | dd of="$log" bs=1 seek=40 conv=notrunc status=none; done; }
loses_quorum() { await_answer "not currently serving"; }
fills_disk() { fill $records; }
fills_backup_disk() { fill /backup; }
firewall_is_flushed() { systemctl stop c-firewall && nft delete table inet mesosc-c; }
shares_unit() { systemctl reload old; }

drops_probes() {
  nft 'table inet cut { chain input { type filter hook input priority 0; iif lo tcp dport 2181 drop; }; }'
  touch /run/overloaded
}

accepts_probes() { nft delete table inet cut && rm /run/overloaded; }

crashes() {
  kill -KILL "$(main_pid zookeeper)" && rm -f /run/overloaded
  until [ "$(systemctl show --value -p SubState zookeeper)" = auto-restart ]; do sleep 0.1; done
}

loses_mount() {
  is_stopped && rm -r /var/lib/zookeeper/version-2
  echo "disk /var/lib/zookeeper/version-2 tmpfs nofail,size=invalid" >/etc/fstab
}

# The player reads the host's state after each command. maintenance.scenario.ts has real reboots.
ignores_reboots() {
  printf '%s\n' '#!/bin/sh' 'case " $* " in *" reboot "*) exit ;; esac' 'exec /bin/systemctl "$@"' | install /dev/stdin /usr/local/sbin/systemctl
}

rejects_bundles() {
  printf '%s\n' '#!/bin/sh' 'case " $* " in *" -f /dev/stdin "* | *" -c "*) exit 1 ;; esac' 'exec /usr/sbin/nft "$@"' |
    install /dev/stdin /usr/local/sbin/nft
}

# With the hard links, deleting a file frees no space.
fill() {
  mv "$1" "$1.copy" && mkdir "$1" && mount -t tmpfs -o size=4m,mode=700 disk "$1"
  cp -a "$1.copy" "$1/.links" && cp -al "$1/.links/." "$1"
  cat /dev/zero >"$1/.filler" 2>/dev/null || true
}

# Opens a session, creates a sequential znode, and closes the session. See zookeeper.jute.
client_writes() {
  local open=0000002d00000000000000000000000000009c400000000000000000000000100000000000000000000000000000000000
  local create=000000310000000100000001000000022f7700000000000000010000001f00000005776f726c6400000006616e796f6e6500000002
  ask "$(printf %s $open $create 0000000800000002fffffff5 | sed 's/../\\x&/g')" | grep -qa /w0
}

is_started_by_hand() {
  is_stopped && systemd-run --quiet --uid=zookeeper $server start-foreground
  await_answer Mode
}

configure_by_hand() {
  echo 1 >/var/lib/zookeeper/myid
  printf '%s\n' clientPort=2181 dataDir=/var/lib/zookeeper admin.enableServer=false 4lw.commands.whitelist=srvr,mntr \
    >/etc/zookeeper/conf/zoo.cfg
}

runs_imported_service() {
  configure_by_hand
  printf '%s\n' "[Service]" User=zookeeper "ExecStart=$server start-foreground" \
    "ExecReload=setsid --fork flock /tmp sleep infinity" "[Install]" WantedBy=multi-user.target >/etc/systemd/system/old.service
  systemctl --quiet enable --now old
  await_answer Mode
}

runs_imported_loop() {
  configure_by_hand
  systemd-run --quiet --unit=crond --uid=zookeeper -p KillMode=process sh -c "while :; do $server start-foreground; done"
  await_answer Mode
}

loop_ends() { systemctl stop crond && await_answer Mode; }

"$@"
