# yaml-language-server: $schema=../schemas/yaml/program.json
definitions:
  - &zk-url-file { path: /etc/mesos/zk, setting: zk, shared: true, readBy: "{user}" }
  - &mesos-defaults-file
    path: /etc/default/mesos
    template: mesos.hbs
    reader: shell
    exportsAll: true
    shared: true
  - &master-defaults-file
    path: /etc/default/mesos-master
    template: master.hbs
    view: { openFiles: service.open_files, zk: setting:zk, zkFile: secret-file:zk, environment: environment }
    reader: shell
    exportsAll: true
    readBy: "{user}"
  - &wrapper-files
    - *zk-url-file
    - *mesos-defaults-file
    - *master-defaults-file
    - { path: /etc/mesos-master, layout: file-per-option, except: [zk], readBy: "{user}" }
  - &wrapper-service
    name: mesos-master
    description: Mesos master
    command: [/usr/bin/mesos-init-wrapper, master]
    directories: [work_dir, log_dir]
  - &packaged-defaults
    /etc/default/mesos: |
      LOGS=/var/log/mesos
      ULIMIT="-n 8192"
    /etc/default/mesos-master: |
      PORT=5050
      ZK=`cat /etc/mesos/zk`
    /etc/mesos-master/quorum: "1\n"
    /etc/mesos-master/work_dir: "/var/lib/mesos\n"
  - &wrapper-command-line { by: command-line, alters: [white-space-at-end, file-url] }
  - &wrapper-reserved-variables
    - { name: ULIMIT, instead: "service { open_files = … }" }
    - { name: ZK, instead: zk }
    - { name: MASTER, instead: zk }
    - { name: IP, instead: ip }
    - { name: PORT, instead: port }
    - { name: CLUSTER, instead: cluster }
    - { name: LOGS, instead: log_dir }
    - { name: ISOLATION }
    - { name: LIBPROCESS_PORT, instead: port }

name: mesos-master
title: Mesos master
role: masters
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
fileUrls: { zk: 0.20.0, "*": 0.22.0 }
variables:
  - { from: libprocess, prefix: LIBPROCESS_, program: mesos }
numbers: { storedAs: int64 }
defaultPackaging: { "*": mesosphere }

derived:
  zk: { from: own-zk, unless: [master_contender, master_detector] }
  quorum: quorum
  ip:
    from: node-ip
    unless: [ip_discovery_command]
    otherwise: Mesos advertises the address that the host's own name resolves to, which can be a loopback address
  hostname: { from: node-address, unless: [hostname_lookup] }
  webui_dir: { value: /usr/share/mesos/webui, since: 1.11.0-0.4.0, until: 1.11.0-0.7.0 }
  work_dir: { value: /var/lib/mesos }

# The packages log to the second one by default.
logDirectories: [log_dir, /var/log/mesos]

leaks:
  - since: 0.23.0
    when: { option: logging_level, is: INFO }
    exposes: [options, loaded-files]
    how: writes {secret} to its log at every startup
    label: visible in the log
    help: set `logging_level = WARNING`, or restrict access to the log
    sources:
      - "apache/mesos: src/master/master.cpp (1.11.0, Flags at startup)"

features:
  tls:
    variables:
      - { name: LIBPROCESS_SSL_ENABLED, value: true, why: encrypts Mesos' connections }
      - { name: LIBPROCESS_SSL_KEY_FILE, certificate: node, why: the node's key }
      - { name: LIBPROCESS_SSL_CERT_FILE, certificate: node, why: the node's certificate }
      - { name: LIBPROCESS_SSL_CA_FILE, certificate: ca, why: the trusted CAs }
      - { name: LIBPROCESS_SSL_VERIFY_CERT, value: true, until: 1.9.0, why: verifies the certificates of servers }
      - name: LIBPROCESS_SSL_VERIFY_SERVER_CERT
        formerName: LIBPROCESS_SSL_VERIFY_CERT
        value: true
        since: 1.10.0
        why: verifies the certificates of servers
      - { name: LIBPROCESS_SSL_VERIFY_IPADD, value: true, why: Mesos connects by IP address }
      - name: LIBPROCESS_SSL_CIPHERS
        value: ECDHE-RSA-AES128-GCM-SHA256:ECDHE-RSA-AES256-GCM-SHA384:AES128-SHA:AES256-SHA
        why: current Go clients require ECDHE, and Mesos' default list has only older ciphers
    hosts: [hostname, ip, advertise_ip, LIBPROCESS_IP, LIBPROCESS_ADVERTISE_IP]
    unavailable:
      - until: 0.28.3
        why: before 1.0, Mesos can't verify IP addresses in certificates, and its packages are built without TLS
        help: upgrade to 1.0 or newer; for your own build with `--enable-ssl`, set the `SSL_*` variables in `environment`
        sources:
          - https://github.com/d2iq-archive/mesos-deb-packaging/issues/78

common: [tls, work_dir, cluster, service, credentials, authenticate_agents, authenticate_frameworks, acls, zk, hostname, ip, port, log_dir, offer_timeout]
ports:
  - { setting: port, purpose: master, page: "http://{host}:{port}/", fallback: 5050 }
stateDirectories: [work_dir]

traits:
  needs-credentials:
    - { until: 0.20.1 }
  reads-digits-as-booleans:
    - {}
  validates-roles:
    - { since: 1.0.0 }
  # apache/mesos@1.2.0: src/master/master.hpp (updateFrameworkInfo)
  keeps-framework-roles:
    - { until: 1.2.3 }
  nests-roles:
    - { since: 1.3.0 }

contracts:
  demands:
    - of: agents
      ability: authentication
      if:
        - { option: authenticate_agents, is: "true" }
        - { option: authenticate_slaves, is: "true" }
      otherwise: masters refuse to register them
    - of: framework
      ability: authentication
      if:
        - { option: authenticate_frameworks, is: "true" }
        - { option: authenticate, is: "true" }
      otherwise: masters refuse to register it
    - of: framework
      ability: HTTP authentication
      if:
        - { option: authenticate_http_frameworks, is: "true" }
      ifListed: true
      otherwise: masters refuse to register it
    - of: framework
      ability: authentication for reading
      if:
        - { option: authenticate_http_readonly, is: "true" }
      ifListed: true
      otherwise: masters deny it access to information about agents and tasks
    - of: framework
      ability: client certificates
      if:
        - { option: LIBPROCESS_SSL_REQUIRE_CERT, is: "true" }
        - { option: LIBPROCESS_SSL_REQUIRE_CLIENT_CERT, is: "true" }
      ifListed: true
      otherwise: masters close its connections
    - of: agents
      ability: domain
      if:
        - { option: require_agent_domain, is: "true" }
      otherwise: masters refuse to register them
    - of: framework
      ability: user other than root
      if:
        - { option: root_submissions, is: "false" }
      otherwise: masters refuse to register it
  cipherVariables: { list: [LIBPROCESS_SSL_CIPHERS, SSL_CIPHERS], unless: LIBPROCESS_SSL_ENABLE_TLS_V1_3 }
  abilities:
    domain:
      - since: 1.4.0
        needs:
          - { option: domain }
  releases:
    - until: 1.11.0
      of: ensemble
      accepts: { absentIn: [3.9.0, 3.9.1, 3.9.2] }
      otherwise: the server's response contains a byte that Mesos's ZooKeeper client doesn't expect
      sources:
        - https://github.com/apache/zookeeper/commit/90f8d835e (ZOOKEEPER-4814)
    - since: 0.24.0
      until: 1.0.4
      of: agents
      accepts: { since: 0.23.0 }
      otherwise: agents cannot read the leader's address in ZooKeeper
    - since: 1.1.0
      until: 1.1.3
      of: agents
      accepts: { since: 0.23.0 }
      supports: { since: 1.0.0 }
      otherwise: agents cannot read the leader's address in ZooKeeper
      sources:
        - https://mesos.apache.org/documentation/latest/versioning/ (upgrades can skip versions since 1.0.0)
    - since: 1.2.0
      until: 1.2.0
      of: agents
      accepts: { since: 1.0.0 }
      otherwise: masters crash (MESOS-7389)
      sources:
        - "apache/mesos@1.2.1: CHANGELOG (1.2.1)"
    - since: 1.2.1
      of: agents
      accepts: { since: 1.0.0 }
      otherwise: masters ignore the agents
  uniform:
    - acls
    - agent_reregister_timeout
    - allocator
    - authenticate
    - authenticate_agents
    - authenticate_frameworks
    - authenticate_slaves
    - authenticators
    - authorizers
    - cluster
    - credentials
    - filter_gpu_resources
    - framework_sorter
    - rate_limits
    - registry
    - require_agent_domain
    - role_sorter
    - roles
    - root_submissions
    - slave_reregister_timeout
    - user_sorter
    - weights
    - whitelist

authenticates:
  - { party: agents, when: { option: authenticate_agents, is: "true" } }
  - { party: agents, when: { option: authenticate_slaves, is: "true" } }
  - { party: frameworks, when: { option: authenticate_frameworks, is: "true" } }
  - { party: frameworks, when: { option: authenticate, is: "true" } }
  - { party: HTTP frameworks, when: { option: authenticate_http_frameworks, is: "true" } }
  - { party: HTTP reads, when: { option: authenticate_http_readonly, is: "true" } }
  - { party: HTTP writes, when: { option: authenticate_http_readwrite, is: "true" } }
  - { party: HTTP writes, when: { option: authenticate_http, is: "true" } }

# apache/mesos@1.11.0: src/master/master.cpp (initialize, which gives each route its realm), and src/zookeeper/group.cpp
taskAccess:
  - through: the scheduler driver
    until: 0.28.3
    unless: { option: authenticate, is: "true" }
    missing: "`authenticate`"
  - through: the scheduler driver
    since: 1.0.0
    unless: { option: authenticate_frameworks, is: "true" }
    missing: "`authenticate_frameworks`"
  # Before 1.0, `authenticate` disables this API.
  - through: the scheduler API
    since: 1.0.0
    unless: { option: authenticate_http_frameworks, is: "true" }
    missing: "`authenticate_http_frameworks`"
  # Before 0.27, the endpoint that removes a framework requires credentials as soon as the master has any.
  - through: the operator API
    since: 0.27.0
    until: 0.28.3
    unless: { option: authenticate_http, is: "true" }
    missing: "`authenticate_http`"
  - through: the operator API
    since: 1.0.0
    unless: { option: authenticate_http_readwrite, is: "true" }
    missing: "`authenticate_http_readwrite`"
  # A false agent receives other users' tasks, and can drop them.
  - through: the registration of agents
    until: 0.28.3
    unless: { option: authenticate_slaves, is: "true" }
    missing: "`authenticate_slaves`"
  - through: the registration of agents
    since: 1.0.0
    unless: { option: authenticate_agents, is: "true" }
    missing: "`authenticate_agents`"
  # Agents run the tasks of whichever master the znodes name as the leader.
  - through: the election in ZooKeeper
    when: { option: zk, unlike: "@|^file:" }
    missing: credentials in `zk`
    inZooKeeper: true
  # MESOS-8413
  - through: the ZooKeeper password in `/flags`
    since: 1.0.0
    until: 1.4.3
    when: { option: zk, like: "@" }
    unless: { option: authenticate_http_readonly, is: "true" }
    missing: "`authenticate_http_readonly`"

rollout:
  restart: leader-last
  until: it has recovered its log
  stableSeconds: 3
  added: last
  removed: first
  meetAt: zk
  interruptedBy:
    - { role: ensemble, onlyByDowntime: true, effect: its leader exits if its ZooKeeper session expires }
  afterRestore: tasks keep running; the registry is in the replicated log, which the restore doesn't change
  access:
    stores:
      - certificate: LIBPROCESS_SSL_CERT_FILE
        key: LIBPROCESS_SSL_KEY_FILE
        truststore: LIBPROCESS_SSL_CA_FILE
        peers: true
        outside: give each HTTPS client `{directory}/trust.pem`, which has both CAs
    alertSettings: [quorum]
    credentials: [credentials]
    certificate: [LIBPROCESS_SSL_CERT_FILE, SSL_CERT_FILE]
    truststore: [LIBPROCESS_SSL_CA_FILE, SSL_CA_FILE, LIBPROCESS_SSL_CA_DIR, SSL_CA_DIR]
    requiresCredentials:
      - { option: authenticate_http, is: "true" }
      - { option: authenticate_http_readonly, is: "true" }
      - { option: authenticate_http_readwrite, is: "true" }
    requiresCertificate:
      - { option: LIBPROCESS_SSL_REQUIRE_CLIENT_CERT, is: "true" }
      - { option: LIBPROCESS_SSL_REQUIRE_CERT, is: "true" }
      - { option: SSL_REQUIRE_CERT, is: "true" }
  outside:
    - after: [release]
      when: { option: modules }
      text: build the libraries in `modules` for the new version, and install them on the masters before they restart
      sources:
        - "apache/mesos: docs/modules.md"
    - after: [release]
      when: { option: modules_dir }
      text: >-
        build the libraries in `modules_dir` for the new version, and install them on the masters before they restart
      sources:
        - "apache/mesos: docs/modules.md"
    - after: [zk]
      text: configure frameworks that are not in the cluster file with the masters' new ZooKeeper URL
    - after: [zk]
      when: { option: zk, like: "@" }
      text: afterward, protect the existing znodes with `setAcl`, because credentials in `zk` protect only new ones
    - after: [port]
      text: switch tools that use the HTTP API to the new port
    - after: [credentials]
      text: configure frameworks that are not in the cluster file with their new credentials
    - after: [release]
      when:
        - { option: modules }
      text: >-
        first install modules built for the new version: masters fail to start with modules built for another version
      sources:
        - "apache/mesos: src/module/manager.cpp (verifyModule)"
    - after: [release]
      when:
        - { option: modules_dir }
      text: >-
        first install modules built for the new version: masters fail to start with modules built for another version
      sources:
        - "apache/mesos: src/module/manager.cpp (verifyModule)"
    - after: [release]
      since: 0.20.0
      text: >-
        first upgrade frameworks that don't use libmesos, so that they acknowledge status updates through the masters
      sources:
        - "apache/mesos: docs/upgrades.md"
    - after: [release]
      since: 0.23.0
      text: update monitoring to read `/metrics/snapshot` instead of `/stats.json`, which no longer exists
      sources:
        - "apache/mesos: docs/upgrades.md"
    - after: [release]
      since: 0.24.0
      text: >-
        first upgrade frameworks to libmesos 0.23.0 or newer: older versions can't read the leader's address in
        ZooKeeper
      sources:
        - "apache/mesos: docs/upgrades.md"
    - after: [release]
      since: 0.26.0
      text: "update tools that read the `data` field of tasks and executors in `/state`: the field has been removed"
      sources:
        - "apache/mesos: docs/upgrades.md"
    - after: [release]
      since: 0.27.0
      when:
        - { option: weights }
      text: "review `weights`: reserved resources now count toward a role's share"
      sources:
        - "apache/mesos: docs/upgrades.md"
    - after: [release]
      since: 0.27.0
      when:
        - { option: credentials }
        - { option: authenticate_http, is: "false" }
        - { option: authenticate_http_readwrite, is: "false" }
      text: >-
        set `authenticate_http = true`, or `authenticate_http_readwrite` since 1.0: `credentials` alone no longer
        protect `/teardown` and other endpoints that change state
      sources:
        - "apache/mesos@0.26.2: src/master/http.cpp (0.26.2, authenticate), src/master/master.cpp (0.27.0, initialize)"
    - after: [release]
      since: 1.0.0
      text: >-
        update tools that use `/reserve`, `/unreserve`, `/create-volumes` or `/destroy-volumes` to accept HTTP status
        202
      sources:
        - "apache/mesos: docs/upgrades.md"
    - after: [release]
      since: 1.0.0
      when:
        - { option: acls }
      text: "if `acls` has `permissive: false`, allow `get_endpoints`: otherwise, metrics and logs can't be read"
      sources:
        - "apache/mesos: docs/upgrades.md"
    - after: [release]
      since: 1.0.0
      when:
        - { option: authenticate_http_readwrite, is: "true" }
      text: >-
        configure credentials in tools that schedule maintenance or change log levels: these endpoints now require
        authentication
      sources:
        - "apache/mesos: docs/upgrades.md"
    - after: [release]
      since: 1.0.0
      when:
        - { option: authenticate_http_readwrite, is: "true" }
      text: >-
        update clients that store passwords by realm to use `mesos-master-readonly` and `mesos-master-readwrite` instead
        of `mesos`
      sources:
        - "apache/mesos: src/master/constants.hpp"
    - after: [release]
      since: 1.1.0
      text: >-
        update alerts to use `master/slave_unreachable_scheduled`, `_canceled` and `_completed` instead of
        `master/slave_shutdowns_…`, which remain 0
      sources:
        - "apache/mesos@1.1.0: CHANGELOG (1.1.0)"
    - after: [release]
      since: 1.2.0
      text: >-
        update tools that read `recovered_frameworks`, `orphan_tasks` or `orphan_executors`: the lists are always empty
      sources:
        - "apache/mesos: docs/upgrades.md"
    - after: [release]
      since: 1.8.0
      text: "update tools to read `/state`, `/tasks` and `/roles`: the variants that end in `.json` no longer exist"
      sources:
        - "apache/mesos@1.8.0: CHANGELOG (1.8.0, MESOS-4509)"
    - after: [release]
      since: 1.9.0
      when:
        - { option: LIBPROCESS_SSL_VERIFY_CERT }
      text: >-
        set `LIBPROCESS_SSL_REQUIRE_CERT` if clients must present valid certificates: `LIBPROCESS_SSL_VERIFY_CERT` now
        verifies only servers
      sources:
        - "apache/mesos: docs/upgrades.md"
    - after: [release]
      since: 1.10.0
      text: "update tools that read `pending_tasks` of `GET_TASKS`: the list is always empty"
      sources:
        - "apache/mesos: docs/upgrades.md"
    - after: [release]
      since: 1.11.0
      when:
        - { option: credentials, like: ^/ }
      text: >-
        convert the `credentials` file to JSON if it still has a principal and a secret on each line: masters no longer
        read that format
      sources:
        - "apache/mesos: src/credentials/credentials.hpp (read)"
  data:
    work_dir:
      directory: replicated_log
      files: ["*"]
      unless: { option: registry, is: in_memory }
  handover:
    in: work_dir
    directory: replicated_log
    sources:
      - "apache/mesos: src/log/recover.cpp"
  health:
    address: ip
    login: credentials
    tls:
      - since: 1.0.0
        if: LIBPROCESS_SSL_ENABLED
        unless: LIBPROCESS_SSL_SUPPORT_DOWNGRADE
        verifies:
          - LIBPROCESS_SSL_VERIFY_SERVER_CERT
          - LIBPROCESS_SSL_REQUIRE_CLIENT_CERT
          - LIBPROCESS_SSL_VERIFY_CERT
          - LIBPROCESS_SSL_REQUIRE_CERT
        key: LIBPROCESS_SSL_KEY_FILE
        certificate: LIBPROCESS_SSL_CERT_FILE
      - since: 0.23.0
        absentIn: [1.0.0, 1.0.1]
        if: SSL_ENABLED
        unless: SSL_SUPPORT_DOWNGRADE
        verifies: [SSL_VERIFY_CERT, SSL_REQUIRE_CERT]
        key: SSL_KEY_FILE
        certificate: SSL_CERT_FILE
    request: /metrics/snapshot
    works: master.{1,2}elected":0|state_store_ms
    starting:
      - says: log.{1,2}recovered":0
        means: it hasn't recovered its log yet
    refuses:
      - says: Endpoint '[^']*' is disabled
        means: "`firewall_rules` disables `{page}`"
      - says: ^HTTP/1.1 403
        means: "`acls` denies mesosc access to `{page}`"
    empty: master.{1,2}(elected|slaves_active)":0
    leads: master.{1,2}elected":1
    log_corruption: "Failed to recover the log: .*(Corruption|Failed to deserialize)"
    sole_page: /flags
    sole: '"quorum":"1"'
    sources:
      - https://mesos.apache.org/documentation/latest/monitoring/
      - "apache/mesos: src/log/replica.cpp and leveldb.cpp (`restore`)"
      - "apache/mesos: src/master/registrar.cpp (recovery ends with the first store)"
      - "apache/mesos: src/slave/slave.hpp (`slave/registered` is 1 if the agent has found a master)"
      - "apache/mesos: src/master/readonly_handler.cpp (the list of agents)"
      - "apache/mesos: 3rdparty/libprocess/include/process/firewall.hpp (disabled endpoints)"
    members: { leader: /redirect, pages: /slaves /state.json, frameworks: /state-summary /state.json }

status:
  asks:
    - pages: [/version, /state.json]
      tells: { release: version }
    - pages: [/flags, /state.json]
      tells: { options: flags }
      tellsAll: true
    - pages: [/redirect]
      tells: { leader: Location }
    - pages: [/master/state-summary, /state.json]
      of: leader
      tells: { agents: slaves, frameworks: frameworks }
    - pages: [/metrics/snapshot]
      of: leader
      tells: { frameworkCount: master/frameworks_active }
  shows:
    at: /flags
    unless: { option: authenticate_http_readonly, is: "true" }
  sources:
    - https://mesos.apache.org/documentation/latest/endpoints/
    - "apache/mesos: src/master/readonly_handler.cpp"

images:
  - sources:
      - "mesoscloud/mesos-master: 0.28.1/centos/7/Dockerfile, entrypoint.sh"
    names: [mesoscloud/mesos-master]
    command: [/usr/sbin/mesos-master, "--work_dir=${MESOS_WORK_DIR:-/tmp/mesos}"]
    ownVariables: [SECRET, PRINCIPAL]
  - sources:
      - "mesosphere/docker-containers: mesos/dockerfile-templates/mesos-master"
    names: [mesosphere/mesos-master]
    command: [mesos-master]
    arguments: [--registry=in_memory]
  - { names: [mesos-master], ofAnybody: true, command: [mesos-master] }

inLogs: [master.cpp, registrar.cpp, registry.cpp, mesos-master]

packagings:
  mesosphere:
    - until: 1.11.0
      unpublished: true # https://github.com/d2iq-archive/mesos-deb-packaging/issues/123
      files: *wrapper-files
      installed: { executable: /usr/sbin/mesos-master }
      service: *wrapper-service
      packaged: *packaged-defaults
      switchedOff: [mesos-slave]
      transport: [*wrapper-command-line]
      reservedVariables: *wrapper-reserved-variables
      scriptVariables: [args, etc_master, f, name, tag]
      contentPath: /etc/mesos/master-{option}
  apache:
    - since: 1.5.0
      until: 1.11.0
      unpublished: true # https://github.com/apache/mesos/pull/421
      files: *wrapper-files
      installed: { executable: /usr/sbin/mesos-master }
      service: *wrapper-service
      packaged: *packaged-defaults
      switchedOff: [mesos-slave]
      transport: [*wrapper-command-line]
      reservedVariables: *wrapper-reserved-variables
      scriptVariables: [args, etc_master, f, name, tag]
      contentPath: /etc/mesos/master-{option}
  aventer:
    - since: 1.11.0-0.4.0
      files:
        - *zk-url-file
        - *mesos-defaults-file
        - *master-defaults-file
        - path: /etc/mesos-master
          layout: file-per-option
          ignores: \.(?:dpkg-dist|rpmnew)$
          except: [zk]
          readBy: "{user}"
      installed: { executable: /usr/bin/mesos-master }
      service:
        name: mesos-master
        description: ClusterD master
        command: [/usr/bin/mesos-init-wrapper, master]
        directories: [work_dir, log_dir]
      switchedOff: [mesos-agent]
      transport: [*wrapper-command-line]
      reservedVariables: *wrapper-reserved-variables
      scriptVariables: [args, clean_args, etc_master, f, i, name, tag]
      contentPath: /etc/mesos/master-{option}
  tarball:
    - until: 1.11.0
      files:
        - path: /etc/default/mesos-master
          template: environment.hbs
          view: { settings: settings, environment: environment }
          reader: envfile
      installed: { executable: "{prefix}/sbin/mesos-master" }
      service:
        name: mesos-master
        description: Mesos master
        command: ["{prefix}/sbin/mesos-master"]
        arguments:
          options: public
          form: --name=value
          alters: [white-space-at-end, file-url]
          defaults: { webui_dir: "{prefix}/share/mesos/webui" }
        environmentFile: /etc/default/mesos-master
        directories: [work_dir, log_dir]
      transport:
        - { by: environment, alters: [file-url] }
      reservedVariables:
        - { name: LIBPROCESS_PORT, instead: port }
      contentPath: /etc/mesos/master-{option}
      libmesos: "{prefix}/lib/libmesos.so"
      prefix:
        - { path: "/opt/mesos-{release}" }
  custom:
    - launch: { executables: [mesos-master, mesos-master.sh, lt-mesos-master] }
      files:
        - path: /etc/mesosc/{service}/environment
          template: environment.hbs
          view: { settings: settings, environment: environment }
          reader: envfile
      service:
        name: mesos-master
        description: Mesos master
        command: ["{executable}"]
        arguments: { options: public, form: --name=value, alters: [white-space-at-end, file-url] }
        environmentFile: /etc/mesosc/{service}/environment
        directories: [work_dir, log_dir]
      transport:
        - { by: environment, alters: [file-url] }
      reservedVariables:
        - { name: LIBPROCESS_PORT, instead: port }
      contentPath: /etc/mesosc/{service}/{option}
