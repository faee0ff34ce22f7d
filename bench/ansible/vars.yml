# The configuration of the benchmark cluster. Each inventory group has a variable named GROUP_service.
open_files: 16384
zk_url: "zk://{{ groups['zookeeper'] | map('extract', hostvars, 'ip') | join(':2181,') }}:2181"

zookeeper_settings:
  tickTime: 2000
  initLimit: 10
  syncLimit: 5
  dataDir: /var/lib/zookeeper
  clientPort: 2181
  4lw.commands.whitelist: srvr,ruok,mntr,stat,isro
  admin.enableServer: "false"
  autopurge.purgeInterval: 24
  forceSnapshotSync: "true"
  snapshotSizeFactor: -1

zookeeper_service:
  name: zookeeper
  description: ZooKeeper
  user: zookeeper
  java: true
  environment: ['Environment="JMXDISABLE=true"', 'Environment="JMXLOCALONLY=true"']
  directories: [/var/lib/zookeeper, /var/log/zookeeper]
  libraries: [start-guard.sh, zookeeper-java-agent.sh]
  logs: /var/log/zookeeper
  command: /usr/share/zookeeper/bin/zkServer.sh start-foreground /etc/zookeeper/conf/zoo.cfg
  guard:
    mount: /var/lib/zookeeper/version-2
    directories:
      - {
          source: /var/lib/zookeeper /etc/zookeeper/conf/zoo.cfg dataDir,
          below: /version-2,
          patterns: snapshot.* *Epoch*,
        }
      - { source: '"$directory_1" /etc/zookeeper/conf/zoo.cfg dataLogDir', below: /version-2, patterns: log.* }
    file: '"$1" link "$directory_1"/myid /etc/zookeeper/conf/myid'
  parents: [etc/zookeeper/conf, var/lib/zookeeper]
  templates:
    - { src: zoo.cfg.j2, dest: etc/zookeeper/conf/zoo.cfg }
  files:
    - { src: log4j.properties, dest: etc/zookeeper/conf/log4j.properties }
    - { src: zookeeper-environment, dest: etc/zookeeper/conf/environment }
  options:
    - { dest: etc/zookeeper/conf/myid, value: "{{ groups['zookeeper'].index(inventory_hostname) + 1 }}" }
  links:
    - { src: /etc/zookeeper/conf/myid, dest: var/lib/zookeeper/myid }

master_service:
  name: mesos-master
  description: Mesos master
  after: [zookeeper]
  directories: [/var/lib/mesos, /var/log/mesos]
  libraries: [start-guard.sh]
  logs: /var/log/mesos
  command: /usr/bin/mesos-init-wrapper master
  zk_variable: ZK
  guard:
    mount: /var/lib/mesos/replicated_log
    directories:
      - { source: /var/lib/mesos /etc/mesos-master/work_dir, below: /replicated_log, patterns: "*" }
  parents: [etc/mesos, etc/mesos-master]
  templates:
    - { src: mesos-service.j2, dest: etc/default/mesos-master }
  files:
    - { src: mesos-defaults, dest: etc/default/mesos }
  options:
    - { dest: etc/mesos/zk, value: "{{ zk_url }}/mesos" }
    - { dest: etc/mesos-master/hostname, value: "{{ ip }}" }
    - { dest: etc/mesos-master/ip, value: "{{ ip }}" }
    - { dest: etc/mesos-master/log_dir, value: /var/log/mesos }
    - { dest: etc/mesos-master/quorum, value: "{{ groups['master'] | length // 2 + 1 }}" }
    - { dest: etc/mesos-master/work_dir, value: /var/lib/mesos }
  links:
    - { src: /dev/null, dest: etc/systemd/system/mesos-slave.service }

agent_service:
  name: mesos-slave
  description: Mesos agent
  directories: [/var/lib/mesos, /var/log/mesos]
  libraries: [start-guard.sh]
  logs: /var/log/mesos
  command: /usr/bin/mesos-init-wrapper slave
  keeps_children: true
  zk_variable: MASTER
  guard:
    mount: /var/lib/mesos
    directories:
      - { source: /var/lib/mesos /etc/mesos-slave/work_dir, below: "", patterns: "" }
  parents: [etc/mesos, etc/mesos-slave/attributes, etc/mesos-slave/resources]
  templates:
    - { src: mesos-service.j2, dest: etc/default/mesos-slave }
  files:
    - { src: mesos-defaults, dest: etc/default/mesos }
  options:
    - { dest: etc/mesos/zk, value: "{{ zk_url }}/mesos" }
    - { dest: etc/mesos-slave/attributes/rack, value: "{{ rack }}" }
    - { dest: etc/mesos-slave/hostname, value: "{{ inventory_hostname }}" }
    - { dest: etc/mesos-slave/ip, value: "{{ ip }}" }
    - { dest: etc/mesos-slave/log_dir, value: /var/log/mesos }
    - { dest: etc/mesos-slave/resources/cpus, value: 8 }
    - { dest: etc/mesos-slave/resources/mem, value: 30720 }
    - { dest: etc/mesos-slave/resources/ports, value: "[31000-32000]" }
    - { dest: etc/mesos-slave/systemd_enable_support, value: "false" }
    - { dest: etc/mesos-slave/work_dir, value: /var/lib/mesos }
  links:
    - { src: /dev/null, dest: etc/systemd/system/mesos-master.service }

marathon_service:
  name: marathon
  description: Marathon
  after: [zookeeper, mesos-master]
  user: marathon
  java: true
  environment:
    - WorkingDirectory=/usr/share/marathon
    - Environment="LIBPROCESS_IP={{ ip }}"
    - EnvironmentFile=/etc/default/marathon
  command: /usr/share/marathon/bin/marathon
  restart_delay: 5
  libraries: []
  parents: []
  templates:
    - { src: marathon.j2, dest: etc/default/marathon }
  files: []
  options: []
  links: []
