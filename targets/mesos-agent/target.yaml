# yaml-language-server: $schema=../schemas/yaml/program.json
definitions:
  - &image-names [mesosphere/mesos-slave, mesos-slave, mesos-agent]
  - &zk-url-file { path: /etc/mesos/zk, setting: master, shared: true, readBy: "{user}" }
  - &mesos-defaults-file
    path: /etc/default/mesos
    template: mesos.hbs
    reader: shell
    exportsAll: true
    shared: true
  - &wrapper-view
    openFiles: service.open_files
    zk: setting:master
    zkFile: secret-file:master
    environment: environment
  - &wrapper-command-line { by: command-line, alters: [white-space-at-end, file-url] }
  - &reserved-ulimit { name: ULIMIT, instead: "service { open_files = … }" }
  - &wrapper-reserved-variables
    - *reserved-ulimit
    - { name: ZK, instead: master }
    - { name: MASTER, instead: master }
    - { name: IP, instead: ip }
    - { name: PORT, instead: port }
    - { name: CLUSTER }
    - { name: LOGS, instead: log_dir }
    - { name: ISOLATION, instead: isolation }
    - { name: LIBPROCESS_PORT, instead: port }
  - &environment-file
    path: /etc/default/{service}
    template: environment.hbs
    view: { settings: settings, environment: environment }
    reader: envfile
  - &public-arguments
    options: public
    form: --name=value
    alters: [white-space-at-end, file-url]
  - &agent-defaults-file
    path: /etc/default/mesos-agent
    template: agent.hbs
    view: *wrapper-view
    reader: shell
    exportsAll: true
    readBy: "{user}"
  - &attribute-and-resource-files { paths: [/etc/mesos-agent/attributes/*, /etc/mesos-agent/resources/*] }
  - &tarball-arguments
    options: public
    form: --name=value
    alters: [white-space-at-end, file-url]
    defaults: { launcher_dir: "{prefix}/libexec/mesos" }

name: mesos-agent
title: Mesos agent
role: agents
program: mesos

releases:
  - 0.19.0
  - 0.19.1
  - 0.20.0
  - 0.20.1
  - 0.21.0
  - 0.21.1
  - 0.21.2
  - 0.22.0
  - 0.22.1
  - 0.22.2
  - 0.23.0
  - 0.23.1
  - 0.24.0
  - 0.24.1
  - 0.24.2
  - 0.25.0
  - 0.25.1
  - 0.26.0
  - 0.26.1
  - 0.26.2
  - 0.27.0
  - 0.27.1
  - 0.27.2
  - 0.27.3
  - 0.28.0
  - 0.28.1
  - 0.28.2
  - 0.28.3
  - 1.0.0
  - 1.0.1
  - 1.0.2
  - 1.0.3
  - 1.0.4
  - 1.1.0
  - 1.1.1
  - 1.1.2
  - 1.1.3
  - 1.2.0
  - 1.2.1
  - 1.2.2
  - 1.2.3
  - 1.3.0
  - 1.3.1
  - 1.3.2
  - 1.4.0
  - 1.4.1
  - 1.4.2
  - 1.4.3
  - 1.5.0
  - 1.5.1
  - 1.5.2
  - 1.5.3
  - 1.6.0
  - 1.6.1
  - 1.6.2
  - 1.7.0
  - 1.7.1
  - 1.7.2
  - 1.7.3
  - 1.8.0
  - 1.8.1
  - 1.9.0
  - 1.10.0
  - 1.11.0
  - 1.11.0-0.4.0
  - 1.11.0-0.5.0
  - 1.11.0-0.5.1
  - 1.11.0-0.6.0
  - 1.11.0-0.6.1
  - 1.11.0-0.7.0
  - 1.11.0-0.7.1
  - 1.11.0-0.8.0
  - 1.11.0-0.9.0

lifecycle:
  asOf: "2026-12-28"
  endOfLife:
    - { until: 1.11.0, date: "2025-08", successor: "ClusterD, which continues Mesos" }
  sources:
    - https://attic.apache.org/projects/mesos.html

assumedRelease: 1.11.0
testedReleases: [1.11.0, 1.11.0-0.9.0]
environmentPrefix: MESOS_
freeVariables: [MESOS_NATIVE_*]
fileUrls: { master: 0.20.0, "*": 0.22.0 }
variables:
  - { from: libprocess, prefix: LIBPROCESS_, program: mesos }
numbers: { storedAs: int64 }
defaultPackaging: { "*": mesosphere }

derived:
  master:
    from: masters-zk
    unless: [master_detector]
    # apache/mesos: src/zookeeper/group.cpp (GroupProcess::create, and the `acl` in its constructor)
    needsCredentials: without them, an agent that starts before the masters creates their path with an open ACL
  ip:
    from: node-ip
    unless: [ip_discovery_command]
    otherwise: Mesos advertises the address that the host's own name resolves to, which can be a loopback address
  hostname: { from: node-address, unless: [hostname_lookup] }
  systemd_enable_support: has-cgroups-v1
  executor_environment_variables: { from: tls-variables, since: 1.0.0 }
  work_dir: { value: "/var/lib/mesos{instance}" }
  runtime_dir: { value: "/var/run/mesos{instance}", for: further-instances, with: http_executor_domain_sockets }
  cgroups_root: { value: "mesos{instance}", for: further-instances }
  docker_kill_orphans: { value: false, since: 1.0.0, for: further-instances }
  fetcher_cache_dir: { value: "/tmp/mesos{instance}/fetch", for: further-instances }
  docker_store_dir: { value: "/tmp/mesos{instance}/store/docker", for: further-instances }
  appc_store_dir: { value: "/tmp/mesos{instance}/store/appc", for: further-instances }
  docker_volume_checkpoint_dir: { value: "/var/run/mesos{instance}/isolators/docker/volume", for: further-instances }

# The packages log to the second one by default.
logDirectories: [log_dir, "/var/log/mesos{instance}"]

leaks:
  - since: 0.23.0
    when: { option: logging_level, is: INFO }
    exposes: [options, loaded-files]
    how: writes {secret} to its log at every startup
    label: visible in the log
    help: set `logging_level = WARNING`, or restrict access to the log
    sources:
      - "apache/mesos: src/slave/slave.cpp (1.11.0, Flags at startup)"

features:
  tls:
    variablesOf: mesos-master
    variables:
      - name: LIBPROCESS_SSL_SUPPORT_DOWNGRADE
        value: true
        why: executors can't read the node's key, so the agent also accepts plaintext
    hosts: [hostname, ip, advertise_ip, LIBPROCESS_IP, LIBPROCESS_ADVERTISE_IP]
    unavailable:
      - until: 0.28.3
        why: before 1.0, Mesos can't verify IP addresses in certificates, and its packages are built without TLS
        help: upgrade to 1.0 or newer; for your own build with `--enable-ssl`, set the `SSL_*` variables in `environment`
        sources:
          - https://github.com/d2iq-archive/mesos-deb-packaging/issues/78

common: [resources, attributes, containerizers, isolation, work_dir, tls, service, credential, executor_registration_timeout, image_providers, gc_delay, hostname, ip, port]
ports:
  - { setting: port, purpose: agent, fallback: 5051 }
stateDirectories: [work_dir]

dependencies:
  - title: Docker
    when: { option: containerizers, is: docker }
    until: 0.24.2
    command: ["{setting:docker}", version]
  - title: Docker
    when: { option: containerizers, is: docker }
    since: 0.25.0
    command: ["{setting:docker}", -H, "unix://{setting:docker_socket}", version]
  # src/uri/fetchers/{curl,docker}.cpp
  - title: curl
    when: { option: image_providers, is: [docker, DOCKER, appc, APPC] }
    command: [curl, --version]
    onlyFor: pulling an image from a registry
  # src/common/command_utils.cpp
  - title: gzip
    when: { option: image_providers, is: [docker, DOCKER, appc, APPC] }
    command: [gzip, --version]
    onlyFor: unpacking an image
  # src/slave/containerizer/mesos/isolators/posix/disk.cpp
  - { title: du, when: { option: isolation, is: [disk/du, posix/disk] }, command: [du, --version], onlyFor: measuring disk usage }
  # src/linux/perf.cpp
  - title: perf
    when: { option: isolation, is: cgroups/perf_event }
    command: [perf, --version]
    onlyFor: the isolator cgroups/perf_event
    requiredAtStart: { when: [{ option: containerizers, is: mesos }, { option: perf_events }] }
  # src/slave/containerizer/mesos/isolators/docker/volume/isolator.cpp
  - title: dvdcli
    when: { option: isolation, is: docker/volume }
    command: [dvdcli, version]
    onlyFor: the isolator docker/volume
    requiredAtStart: &with-isolators { when: { option: containerizers, is: mesos } }
  # src/slave/containerizer/mesos/isolators/network/port_mapping.cpp
  - title: iproute2
    when: { option: isolation, is: network/port_mapping }
    command: [ip, -V]
    onlyFor: port mapping
    requiredAtStart: *with-isolators
  - title: tc
    when: { option: isolation, is: network/port_mapping }
    command: [tc, -V]
    onlyFor: port mapping
    requiredAtStart: *with-isolators
  - title: ethtool
    when: { option: isolation, is: network/port_mapping }
    command: [ethtool, --version]
    onlyFor: port mapping
    requiredAtStart: *with-isolators
  # src/slave/container_loggers/lib_logrotate.hpp
  - title: logrotate
    when: { option: container_logger, is: org_apache_mesos_LogrotateContainerLogger }
    command: [logrotate, --usage]
    onlyFor: rotating the logs of tasks
    # The module's parameters can name a different program, and they are unknown if a file on the host has them.
    requiredAtStart:
      when: { option: modules, like: LogrotateContainerLogger, lacking: logrotate_path }

cgroups:
  - { on: [v2], since: 0.25.1, until: 0.26.2, absentIn: [0.26.0], source: "apache/mesos@0.26.2: src/slave/main.cpp" }
  - on: [v2]
    since: 0.25.0
    until: 0.27.0
    absentIn: [0.25.1, 0.26.1, 0.26.2]
    unless: { option: launcher, is: posix }
    source: "apache/mesos@0.26.0: src/slave/containerizer/linux_launcher.cpp"
  - on: [v2]
    since: 0.27.1
    when: { option: systemd_enable_support, is: ["true"] }
    unless: { option: enable_cgroupsv2, is: "true" }
    source: "apache/mesos: src/slave/main.cpp"
  - on: [v2]
    until: 1.11.0-0.5.0
    when: { option: containerizers, is: [docker] }
    unless: { option: enable_cgroupsv2, is: "true" }
    source: "apache/mesos: src/docker/docker.cpp"
  - on: [v2]
    until: 1.11.0-0.5.0
    when:
      option: isolation
      is:
        - cgroups
        - cgroups/all
        - cgroups/blkio
        - cgroups/cpu
        - cgroups/cpuset
        - cgroups/devices
        - cgroups/hugetlb
        - cgroups/mem
        - cgroups/net_cls
        - cgroups/net_prio
        - cgroups/perf_event
        - cgroups/pids
    source: "apache/mesos: src/slave/containerizer/mesos/isolators/cgroups/cgroups.cpp"
  - on: [v2]
    until: 0.28.3
    when: { option: slave_subsystems }
    source: "apache/mesos@0.28.3: src/slave/slave.cpp"
  - on: [v2]
    until: 1.11.0-0.5.0
    when: { option: agent_subsystems }
    source: "apache/mesos: src/slave/main.cpp"
  - on: [v2]
    since: 1.11.0-0.5.1
    when: { option: cgroups_limit_swap, is: ["true"] }
    source: "m3scluster/clusterd: src/slave/flags.cpp"
  - { on: [hybrid], since: 1.11.0-0.5.1, source: "m3scluster/clusterd: src/linux/cgroups2.cpp" }
  - { on: [v1], since: 1.11.0-0.6.0, source: "m3scluster/clusterd: README.md" }

# Without it, the agent registers, and then aborts at its first task (seen with 1.11.0-0.9.0). These versions require cgroups v2.
requiredCgroups:
  - option: cgroups_root
    since: 1.11.0-0.6.0
    when: [{ option: containerizers, is: [mesos] }, { option: systemd_enable_support, is: "false" }]
    unless: [{ option: launcher, is: posix }, { option: agent_subsystems }]

runtimeDirectories:
  - runtime_dir
  - cgroups_root
  - fetcher_cache_dir
  - docker_store_dir
  - appc_store_dir
  - docker_volume_checkpoint_dir

identity:
  - { option: hostname }
  - { option: port, since: 0.23.0, announced: advertise_port }
  - { option: checkpoint }
  - { option: default_role }
  - option: attributes
    extensibleWith: { option: reconfiguration_policy, is: additive }
  - option: resources
    extensibleWith: { option: reconfiguration_policy, is: additive }
  - option: domain
    extensibleWith: { option: reconfiguration_policy, is: additive }

traits:
  counts-gpus:
    - { since: 1.0.0 }
  replaces-executor-address: # apache/mesos@0.26.0: src/slave/containerizer/containerizer.cpp (executorEnvironment)
    - { until: 0.25.1 }
  reads-digits-as-booleans:
    - {}

contracts:
  releases:
    - until: 1.11.0
      of: ensemble
      accepts: { absentIn: [3.9.0, 3.9.1, 3.9.2] }
      otherwise: the server's response contains a byte that Mesos's ZooKeeper client doesn't expect
      sources:
        - https://github.com/apache/zookeeper/commit/90f8d835e (ZOOKEEPER-4814)
  demands:
    - of: masters
      ability: domain
      if:
        - { option: domain }
      otherwise: masters ignore agents that have one
  abilities:
    authentication:
      - needs:
          - { option: credential }
        example: 'credential = { principal: …, secret: secret("env:MESOS_SECRET") }'
    the Docker containerizer:
      - since: 0.20.0
        needs:
          - { option: containerizers, is: docker }
        example: containerizers = [docker, mesos]
    domain:
      - since: 1.4.0
        needs:
          - { option: domain }
  interference:
    - since: 0.20.1
      until: 0.22.2
      when: { option: containerizers, is: docker }
      removes: Docker containers
    - since: 1.0.0
      when: { option: containerizers, is: docker }
      unless: { option: docker_kill_orphans, is: "false" }
      removes: Docker containers
    - when: { option: isolation, is: network/port_mapping }
      removes: network settings
    - since: 1.0.0
      until: 1.7.0
      absentIn: [1.4.3, 1.5.2, 1.5.3, 1.6.2]
      when: { option: network_cni_config_dir }
      removes: CNI networks
  registration: { credential: credential }

authenticates:
  - { party: executors, when: { option: authenticate_http_executors, is: "true" } }
  - { party: HTTP reads, when: { option: authenticate_http_readonly, is: "true" } }
  - { party: HTTP writes, when: { option: authenticate_http_readwrite, is: "true" } }

# apache/mesos@1.11.0: src/slave/slave.cpp (initialize, subscribe), and src/slave/http.cpp (launchContainer)
taskAccess:
  - through: the operator API
    since: 1.1.0
    unless: { option: authenticate_http_readwrite, is: "true" }
    missing: "`authenticate_http_readwrite`"
  # A false executor replaces the connection of the real one, and can report its tasks as finished.
  - through: the executor API
    since: 1.3.0
    unless: { option: authenticate_http_executors, is: "true" }
    missing: "`authenticate_http_executors`"
  # MESOS-8413
  - through: the ZooKeeper password in `/flags`
    since: 1.0.0
    until: 1.4.3
    when: { option: master, like: "@" }
    unless: { option: authenticate_http_readonly, is: "true" }
    missing: "`authenticate_http_readonly`"

rollout:
  afterRestore: tasks survive the restart if their framework uses checkpointing
  needs:
    - program: Docker
      release: 1.8.0
      since: 1.4.0
      when:
        - { option: containerizers, is: docker }
      sources:
        - "apache/mesos: docs/upgrades.md"
  access:
    stores:
      - certificate: LIBPROCESS_SSL_CERT_FILE
        key: LIBPROCESS_SSL_KEY_FILE
        truststore: LIBPROCESS_SSL_CA_FILE
        peers: true
    credentials: [http_credentials]
    certificate: [LIBPROCESS_SSL_CERT_FILE, SSL_CERT_FILE]
    truststore: [LIBPROCESS_SSL_CA_FILE, SSL_CA_FILE, LIBPROCESS_SSL_CA_DIR, SSL_CA_DIR]
    requiresCredentials:
      - { option: authenticate_http_readonly, is: "true" }
      - { option: authenticate_http_readwrite, is: "true" }
    requiresCertificate:
      - { option: LIBPROCESS_SSL_REQUIRE_CLIENT_CERT, is: "true" }
      - { option: LIBPROCESS_SSL_REQUIRE_CERT, is: "true" }
      - { option: SSL_REQUIRE_CERT, is: "true" }
  outside:
    - after: [release]
      when: { option: modules }
      text: build the libraries in `modules` for the new version, and install them on the agents before they restart
      sources:
        - "apache/mesos: docs/modules.md"
    - after: [release]
      when: { option: modules_dir }
      text: build the libraries in `modules_dir` for the new version, and install them on the agents before they restart
      sources:
        - "apache/mesos: docs/modules.md"
    - after: [release]
      since: 0.28.0
      text: "round the resources of tasks and reservations to three decimal places: Mesos ignores further digits"
      sources:
        - "apache/mesos: docs/upgrades.md"
    - after: [release]
      since: 1.0.0
      text: >-
        add the agent's environment variables that tasks need to `executor_environment_variables`: executors don't
        inherit them
      sources:
        - "apache/mesos: docs/upgrades.md"
    - after: [release]
      since: 1.0.0
      text: >-
        grant each task's user read access to the local files that the task fetches, and back up persistent volumes
        before you destroy them: their data is deleted too
      sources:
        - "apache/mesos: docs/upgrades.md"
    - after: [release]
      since: 1.5.0
      text: first upgrade frameworks that don't support the `TASK_STARTING` state
      sources:
        - "apache/mesos: docs/upgrades.md"
    - after: [release]
      since: 1.6.0
      text: run tools that read sandboxes as the task's user or group
      sources:
        - "apache/mesos@1.6.0: CHANGELOG (1.6.0)"
    - after: [release]
      since: 1.6.0
      when:
        - { option: resource_provider_config_dir }
      text: "remove storage resource providers first: CSI 0.1 is no longer supported"
      sources:
        - "apache/mesos: docs/upgrades.md"
    - after: [release]
      since: 1.7.0
      text: "check for tasks that write to volumes with mode `RO`: these writes now fail"
      sources:
        - "apache/mesos: docs/upgrades.md"
    - after: [release]
      since: 1.9.0
      when:
        - { option: LIBPROCESS_SSL_VERIFY_CERT }
      text: >-
        set `LIBPROCESS_SSL_REQUIRE_CERT` if clients must present valid certificates: `LIBPROCESS_SSL_VERIFY_CERT` now
        verifies only servers
      sources:
        - "apache/mesos: docs/upgrades.md"
  restart: batches
  until: it has registered
  added: last
  removed: first
  drained: true
  downtime:
    restartSeconds: 5
    backoff: [registration_backoff_factor, authentication_backoff_factor]
    limits:
      - of: masters
        timeout: [agent_ping_timeout, slave_ping_timeout]
        times: [max_agent_ping_timeouts, max_slave_ping_timeouts]
        seconds: 75
        whileSilent: true
      - { of: masters, timeout: [agent_reregister_timeout, slave_reregister_timeout], seconds: 600 }
      - { timeout: [recovery_timeout] }
    sources:
      - "apache/mesos: src/master/master.cpp (SlaveObserver, Master::exited)"
  identity:
    in: work_dir
    file: meta/slaves/latest
    sources:
      - "apache/mesos: src/slave/paths.hpp (LATEST_SYMLINK)"
      - "apache/mesos: src/master/master.cpp (registerSlave: a new agent at the same address replaces the old one)"
  meanwhile: tasks keep running
  health:
    address: ip
    login: http_credentials
    tls:
      - since: 1.0.0
        if: LIBPROCESS_SSL_ENABLED
        unless: LIBPROCESS_SSL_SUPPORT_DOWNGRADE
        key: LIBPROCESS_SSL_KEY_FILE
        certificate: LIBPROCESS_SSL_CERT_FILE
      - since: 0.23.0
        absentIn: [1.0.0, 1.0.1]
        if: SSL_ENABLED
        unless: SSL_SUPPORT_DOWNGRADE
        key: SSL_KEY_FILE
        certificate: SSL_CERT_FILE
    request: /metrics/snapshot
    works: slave.{1,2}registered":1
    starting:
      - says: slave.{1,2}registered":0
        means: it hasn't detected a master yet
    refuses:
      - says: Endpoint '[^']*' is disabled
        means: "`firewall_rules` disables `{page}`"
      - says: ^HTTP/1.1 403
        means: "`acls` denies mesosc access to `{page}`"
    identity_pages: /state /state.json
    identity: '"id":"[^"]*-S[0-9]+"'
    sources:
      - https://mesos.apache.org/documentation/latest/monitoring/
      - "apache/mesos: src/slave/slave.hpp (`slave/registered` is 1 if the agent has found a master)"
      - "apache/mesos: src/master/master.cpp (`newSlaveId`)"
    variants:
      - { until: 0.20.1, identity: '"id":"[^"]+","killed_tasks' }

status:
  asks:
    - pages: [/version, /state.json]
      tells: { release: version }
    - pages: [/flags, /state.json]
      tells: { options: flags }
      tellsAll: true
      except: [domain_socket_location]
  shows:
    at: /flags
    unless: { option: authenticate_http_readonly, is: "true" }
  sources:
    - https://mesos.apache.org/documentation/latest/endpoints/

images:
  - sources:
      - "mesoscloud/mesos-slave: 0.28.1/centos/7/Dockerfile, entrypoint.sh"
    names: [mesoscloud/mesos-slave]
    command:
      - /usr/sbin/mesos-slave
      - --work_dir=${MESOS_WORK_DIR:-/tmp/mesos}
      - --containerizers=${MESOS_CONTAINERIZERS:-docker,mesos}
      - --executor_registration_timeout=${MESOS_EXECUTOR_REGISTRATION_TIMEOUT:-5mins}
    ownVariables: [SECRET, PRINCIPAL]
  - { names: *image-names, ofAnybody: true, until: 0.28.3, command: [mesos-slave] }
  - { names: *image-names, ofAnybody: true, since: 1.0.0, command: [mesos-agent] }

inLogs: [slave.cpp, containerizer, mesos-agent, mesos-slave]

packagings:
  mesosphere:
    - until: 1.11.0
      unpublished: true # https://github.com/d2iq-archive/mesos-deb-packaging/issues/123
      files:
        - *zk-url-file
        - *mesos-defaults-file
        - path: /etc/default/mesos-slave
          template: agent.hbs
          view: *wrapper-view
          reader: shell
          exportsAll: true
          readBy: "{user}"
        - { path: /etc/mesos-slave, layout: file-per-option, except: [master], readBy: "{user}" }
      overrides:
        - { paths: [/etc/mesos-slave/attributes/*, /etc/mesos-slave/resources/*] }
      installed: { executable: /usr/sbin/mesos-slave }
      service:
        name: mesos-slave
        description: Mesos agent
        command: [/usr/bin/mesos-init-wrapper, slave]
        directories: [work_dir, log_dir, runtime_dir]
        kill: process
      packaged:
        /etc/default/mesos: |
          LOGS=/var/log/mesos
          ULIMIT="-n 8192"
        /etc/default/mesos-slave: "MASTER=`cat /etc/mesos/zk`\n"
      switchedOff: [mesos-master]
      transport: [*wrapper-command-line]
      reservedVariables: *wrapper-reserved-variables
      scriptVariables: [args, attributes, etc_slave, f, formatted, name, resources, tag]
      contentPath: /etc/mesos/agent-{option}
      further:
        files: [*environment-file]
        overrides: []
        service:
          name: mesos-slave
          description: Mesos agent
          command: [/usr/sbin/mesos-slave]
          environment: { LC_ALL: en_US.UTF-8 }
          arguments: *public-arguments
          environmentFile: /etc/default/{service}
          directories: [work_dir, log_dir, runtime_dir]
          kill: process
        switchedOff: [mesos-master, mesos-slave]
        transport:
          - { by: environment, alters: [file-url] }
        reservedVariables:
          - { name: LIBPROCESS_PORT, instead: port }
        scriptVariables: []
        contentPath: /etc/mesos/agent{instance}-{option}
  apache:
    - since: 1.5.0
      until: 1.11.0
      unpublished: true # https://github.com/apache/mesos/pull/421
      files:
        - *zk-url-file
        - *mesos-defaults-file
        - *agent-defaults-file
        - { path: /etc/mesos-agent, layout: file-per-option, except: [master], readBy: "{user}" }
      overrides: [*attribute-and-resource-files]
      installed: { executable: /usr/sbin/mesos-agent }
      service:
        name: mesos-slave
        description: Mesos agent
        command: [/usr/bin/mesos-init-wrapper, agent]
        directories: [work_dir, log_dir, runtime_dir]
        kill: process
      switchedOff: [mesos-master]
      transport: [*wrapper-command-line]
      reservedVariables: *wrapper-reserved-variables
      scriptVariables: [args, attributes, etc_agent, f, formatted, name, resources, tag]
      contentPath: /etc/mesos/agent-{option}
      further:
        files: [*environment-file]
        overrides: []
        service:
          name: mesos-slave
          description: Mesos agent
          command: [/usr/sbin/mesos-agent]
          environment: { LC_ALL: en_US.UTF-8 }
          arguments: *public-arguments
          environmentFile: /etc/default/{service}
          directories: [work_dir, log_dir, runtime_dir]
          kill: process
        switchedOff: [mesos-master, mesos-slave]
        transport:
          - { by: environment, alters: [file-url] }
        reservedVariables:
          - { name: LIBPROCESS_PORT, instead: port }
        scriptVariables: []
        contentPath: /etc/mesos/agent{instance}-{option}
  aventer:
    - since: 1.11.0-0.4.0
      files:
        - *zk-url-file
        - *mesos-defaults-file
        - *agent-defaults-file
        - path: /etc/mesos-agent
          layout: file-per-option
          ignores: \.(?:dpkg-dist|rpmnew)$
          except: [master]
          readBy: "{user}"
      overrides: [*attribute-and-resource-files]
      installed: { executable: /usr/bin/mesos-agent }
      service:
        name: mesos-agent
        description: ClusterD agent
        command: [/usr/bin/mesos-init-wrapper, agent]
        directories: [work_dir, log_dir, runtime_dir]
        kill: process
      switchedOff: [mesos-master]
      transport: [*wrapper-command-line]
      reservedVariables:
        - *reserved-ulimit
        - { name: ZK, instead: master }
        - { name: MASTER, instead: master }
        - { name: IP, instead: ip }
        - { name: LOGS, instead: log_dir }
        - { name: ISOLATION, instead: isolation }
        - { name: LIBPROCESS_PORT, instead: port }
      scriptVariables: [args, attributes, clean_args, etc_agent, f, formatted, i, name, resources, tag]
      contentPath: /etc/mesos/agent-{option}
      further:
        files: [*environment-file]
        overrides: []
        service:
          name: mesos-agent
          description: ClusterD agent
          command: [/usr/bin/mesos-agent]
          environment: { LC_ALL: en_US.UTF-8 }
          arguments: *public-arguments
          environmentFile: /etc/default/{service}
          directories: [work_dir, log_dir, runtime_dir]
          kill: process
        switchedOff: [mesos-master, mesos-agent]
        transport:
          - { by: environment, alters: [file-url] }
        reservedVariables:
          - { name: LIBPROCESS_PORT, instead: port }
        scriptVariables: []
        contentPath: /etc/mesos/agent{instance}-{option}
  tarball:
    - until: 0.28.3
      files: [*environment-file]
      installed: { executable: "{prefix}/sbin/mesos-slave" }
      service:
        name: mesos-slave
        description: Mesos agent
        command: ["{prefix}/sbin/mesos-slave"]
        arguments: *tarball-arguments
        environmentFile: /etc/default/{service}
        directories: [work_dir, log_dir, runtime_dir]
        kill: process
      transport:
        - { by: environment, alters: [file-url] }
      reservedVariables:
        - { name: LIBPROCESS_PORT, instead: port }
      contentPath: /etc/mesos/agent{instance}-{option}
      libmesos: "{prefix}/lib/libmesos.so"
      prefix:
        - { path: "/opt/mesos-{release}" }
    - since: 1.0.0
      until: 1.11.0
      files: [*environment-file]
      installed: { executable: "{prefix}/sbin/mesos-agent" }
      service:
        name: mesos-agent
        description: Mesos agent
        command: ["{prefix}/sbin/mesos-agent"]
        otherCommands:
          - ["{prefix}/sbin/mesos-slave"]
        arguments: *tarball-arguments
        environmentFile: /etc/default/{service}
        directories: [work_dir, log_dir, runtime_dir]
        kill: process
      transport:
        - { by: environment, alters: [file-url] }
      reservedVariables:
        - { name: LIBPROCESS_PORT, instead: port }
      contentPath: /etc/mesos/agent{instance}-{option}
      libmesos: "{prefix}/lib/libmesos.so"
      prefix:
        - { path: "/opt/mesos-{release}" }
  custom:
    - launch:
        executables: [mesos-agent, mesos-agent.sh, lt-mesos-agent, mesos-slave, mesos-slave.sh, lt-mesos-slave]
      files:
        - path: /etc/mesosc/{service}/environment
          template: environment.hbs
          view: { settings: settings, environment: environment }
          reader: envfile
      service:
        name: mesos-agent
        description: Mesos agent
        command: ["{executable}"]
        arguments: *public-arguments
        environmentFile: /etc/mesosc/{service}/environment
        directories: [work_dir, log_dir, runtime_dir]
        kill: process
      transport:
        - { by: environment, alters: [file-url] }
      reservedVariables:
        - { name: LIBPROCESS_PORT, instead: port }
      contentPath: /etc/mesosc/{service}/{option}
