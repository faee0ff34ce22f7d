# yaml-language-server: $schema=../schemas/yaml/program.json
definitions:
  - &sasl-required { option: sessionRequireClientSASLAuth, is: "true" }
  - &read-only-mode
    says: "Mode: read-only"
    means: it is disconnected from the other servers, and serves only read-only clients
  - &bitnami-command [/opt/bitnami/zookeeper/bin/zkServer.sh, start-foreground]
  - &bitnami-unnumbered-list
    separators: ";, "
    line: "server.{number}={value}"
    firstLineOnly: true
    ignoresSingleValue: true
    values: &host-and-ports { pattern: "[^:]+:[^:]+:[^:]+", means: "`host:port:port`" }
  - &bitnami-move { to: bitnamilegacy/zookeeper, last: 3.9.3 }
  # `zookeeper_configure_heap_size` in libzookeeper.sh, unchanged since bitnami/bitnami-docker-zookeeper@41cd501.
  - &bitnami-java-env ["JVMFLAGS='$JVMFLAGS ${ZOO_HEAP_SIZE:+-Xmx${ZOO_HEAP_SIZE}m -Xms${ZOO_HEAP_SIZE}m}'"]
  - &zoo-cfg-view
    tickTime: setting:tickTime
    initLimit: setting:initLimit
    syncLimit: setting:syncLimit
    dataDir: setting:dataDir
    clientPort: setting:clientPort
    settings: settings
    servers: servers
  - &zoo-cfg-fixed-keys [tickTime, initLimit, syncLimit, dataDir, clientPort]
  - &logging-view { level: setting:logging_level, directory: setting:log_dir }
  - &debian-environment-view
    service: service.name
    jvm: jvm.arguments
    properties: properties
    environment: environment
  - &reserved-server-jvmflags { name: SERVER_JVMFLAGS, instead: "jvm { options = […] }" }
  - &reserved-jvmflags
    name: JVMFLAGS
    instead: jvm { options = […] }
    when: { section: jvm }
  - &reserved-log4j-prop { name: ZOO_LOG4J_PROP, instead: logging_level }
  - &reserved-root-logger
    name: -Dzookeeper.root.logger
    instead: logging_level
    unless: { option: log4j.configuration }
  - &reserved-log-size
    name: -Dzookeeper.log.maxfilesize
    unless: { option: log4j.configuration }
  - &reserved-log-backups
    name: -Dzookeeper.log.maxbackupindex
    unless: { option: log4j.configuration }
  - &myid-in-conf
    path: /etc/{service}/conf/myid
    template: myid.hbs
    view: { id: member.id }
    reader: plain
  - &myid-link { path: "{setting:dataDir}/myid", link: "/etc/{service}/conf/myid" }
  - &service-directories [dataDir, dataLogDir, log_dir, "/var/log/{service}"]
  - &log4j-file
    path: /etc/{service}/conf/log4j.properties
    template: log4j.properties.hbs
    replacedBy: log4j.configuration
    view: *logging-view
    until: 3.7.2
  - &logback-file
    path: /etc/{service}/conf/logback.xml
    template: logback.xml.hbs
    replacedBy: logback.configurationFile
    view: *logging-view
    since: 3.8.0
  - &jvm-environment-view { jvm: jvm.arguments, properties: properties, environment: environment }
  - &log4j-xml-override { until: 3.7.2, paths: ["/etc/{service}/conf/log4j.xml"] }
  - &zkserver-reserved-variables
    - *reserved-server-jvmflags
    - *reserved-jvmflags
    - { name: ZOOCFGDIR }
    - *reserved-log4j-prop
    - *reserved-root-logger
    - *reserved-log-size
    - *reserved-log-backups
    - { name: JAVA, instead: "jvm { home = … }" }
  - &java-agent -javaagent:/run/mesosc/exit-on-log-error.jar
  - &zkserver-own-words [-XX:HeapDumpPath=/dev/null, *java-agent]
  - &jvmflags { variable: JVMFLAGS, last: true }
  # The start scripts enable JMX, which listens on a random port of every address even if it accepts only local clients.
  # `JMXLOCALONLY` applies if the cluster file overrides `JMXDISABLE`.
  - &zkserver-without-jmx { variable: JMXDISABLE, unless: [JMXPORT, JMXLOCALONLY] }
  - &kafka-without-jmx { variable: KAFKA_JMX_OPTS, unless: [JMX_PORT] }
  # Kafka's script replaces an empty value with its own options, and `-Dcom.sun.management.jmxremote=false` starts JMX too.
  - &kafka-jmx-options -Dmesosc.jmx=off
  - &local-jmx
    options: ["-Dcom.sun.management.jmxremote.local.only=${JMXLOCALONLY:-false}"]
    last: true
    unless: [{ option: JMXDISABLE }, { option: JMXPORT }]
  - &remote-jmx
    since: 3.4.7
    options:
      - -Dcom.sun.management.jmxremote.port=${JMXPORT}
      - -Dcom.sun.management.jmxremote.authenticate=${JMXAUTH:-false}
      - -Dcom.sun.management.jmxremote.ssl=${JMXSSL:-false}
      - -Dzookeeper.jmx.log4j.disable=${JMXLOG4J:-true}
    last: true
    when: { option: JMXPORT }
    unless: { option: JMXDISABLE }
  - &zkserver-jvm-options
    - { since: 3.5.0, options: ["-Xmx${ZK_SERVER_HEAP:-1000}m"] }
    - *jvmflags
    - *local-jmx
    - *remote-jmx
  - &kafka-jvm-options
    - { variable: KAFKA_HEAP_OPTS, options: [-Xmx512M, -Xms512M], unless: { section: jvm } }
    - { since: 3.4.7, variable: KAFKA_JVM_PERFORMANCE_OPTS, options: [-XX:+UseG1GC] }
    - { variable: KAFKA_GC_LOG_OPTS }
    - { variable: KAFKA_JMX_OPTS, options: [-Dcom.sun.management.jmxremote.authenticate=false] }
    - { variable: KAFKA_LOG4J_OPTS }
  - &zkserver-script-variables
    - GREP
    - KILL
    - ZOOBIN
    - ZOOBINDIR
    - ZOO_CMD
    - ZOO_DATADIR
    - ZOO_DATALOGDIR
    - ZOO_LOG_FILE
    - _ZOO_DAEMON_OUT
    - ZOOCFG
    - ZOOMAIN
    - d
    - f
    - i
  - &myid-in-data-dir
    path: "{setting:dataDir}/myid"
    template: myid.hbs
    view: { id: member.id }
    reader: plain
  - &kafka-start-view { memory: jvm.memory, options: jvm.options, properties: properties, environment: environment }
  # Kafka's own configuration starts a new log file every hour, and deletes none.
  - &kafka-log4j-options -Dlog4j.configuration=file:/etc/{service}/log4j.properties
  - &kafka-log4j-file { path: "/etc/{service}/log4j.properties", template: log4j.properties.hbs, view: *logging-view }
  - &kafka-reserved-variables
    - name: KAFKA_HEAP_OPTS
      instead: jvm { heap = … }
      when: { section: jvm }
    - { name: KAFKA_OPTS, instead: "jvm { options = […] }" }
    - { name: JAVA, instead: "jvm { home = … }" }
  - &kafka-jvm-arguments
    - -XX:+UseG1GC
    - -XX:MaxGCPauseMillis=20
    - -XX:InitiatingHeapOccupancyPercent=35
    - -XX:+ExplicitGCInvokesConcurrent
    - -XX:MaxInlineLevel=15
    - -Djava.awt.headless=true
    - *kafka-jmx-options
    - -Dcom.sun.management.jmxremote.authenticate=false
    - -Dcom.sun.management.jmxremote.ssl=false
    - ${JMX_PORT:+-Dcom.sun.management.jmxremote.port=$JMX_PORT}
    - -verbose:gc
    - -Xlog:gc*
    - -Xloggc:*
    - -XX:+PrintGC*
    - -XX:+UseGCLogFileRotation
    - -XX:NumberOfGCLogFiles=10
    - -XX:GCLogFileSize=100M
    - -Dlog4j.configuration=*/log4j.properties
  - &kafka-script-variables
    - COMMAND
    - CONSOLE_OUTPUT_FILE
    - CYGWIN
    - DAEMON_MODE
    - DAEMON_NAME
    - GC_FILE_SUFFIX
    - GC_LOG_ENABLED
    - GC_LOG_FILE_NAME
    - JAVA_MAJOR_VERSION
    - base_dir
    - dir
    - file
    - regex

name: zookeeper
title: ZooKeeper
role: ensemble

releases:
  - 3.4.5
  - 3.4.6
  - 3.4.7
  - 3.4.8
  - 3.4.9
  - 3.4.10
  - 3.4.11
  - 3.4.12
  - 3.4.13
  - 3.4.14
  - 3.5.0
  - 3.5.1
  - 3.5.2
  - 3.5.3
  - 3.5.4
  - 3.5.5
  - 3.5.6
  - 3.5.7
  - 3.5.8
  - 3.5.9
  - 3.5.10
  - 3.6.0
  - 3.6.1
  - 3.6.2
  - 3.6.3
  - 3.6.4
  - 3.7.0
  - 3.7.1
  - 3.7.2
  - 3.8.0
  - 3.8.1
  - 3.8.2
  - 3.8.3
  - 3.8.4
  - 3.8.5
  - 3.8.6
  - 3.8.7
  - 3.8.8
  - 3.9.0
  - 3.9.1
  - 3.9.2
  - 3.9.3
  - 3.9.4
  - 3.9.5
  - 3.9.6
  - 3.9.7
  - 3.10.0

lifecycle:
  asOf: "2026-12-28"
  recommendedSeries: "3.9"
  endOfLife:
    - { until: 3.4.14, date: "2020-06" }
    - { until: 3.5.10, date: "2022-06" }
    - { until: 3.6.4, date: "2022-12" }
    - { until: 3.7.2, date: "2024-02" }
  advisories:
    CVE-2018-8012: [{ until: 3.4.9 }, { since: 3.5.0, until: 3.5.3 }]
    CVE-2019-0201: [{ until: 3.4.13 }, { since: 3.5.0, until: 3.5.4 }]
    CVE-2023-44981: [{ until: 3.7.1 }, { since: 3.8.0, until: 3.8.2 }, { since: 3.9.0, until: 3.9.0 }]
    CVE-2024-23944: [{ since: 3.6.0, until: 3.8.3 }, { since: 3.9.0, until: 3.9.1 }]
    CVE-2026-59739: [{ since: 3.8.0, until: 3.8.6 }, { since: 3.9.0, until: 3.9.5 }]
    CVE-2026-79993: [{ since: 3.8.0, until: 3.8.6 }, { since: 3.9.0, until: 3.9.5 }]
  sources:
    - "apache/zookeeper@53a78e36f996: zookeeper-website/app/pages/_landing/security/content.md"
    - "apache/zookeeper@53a78e36f996: zookeeper-website/app/pages/_landing/news/content.md (the end of 3.5, 3.6 and 3.7)"
    - "endoflife-date/endoflife.date@HEAD: products/zookeeper.md (the end of 3.4)"
    - https://www.openwall.com/lists/oss-security/2026/09/15/3 (CVE-2026-59739)
    - https://www.openwall.com/lists/oss-security/2026/09/15/5 (CVE-2026-79993)

assumedRelease: 3.8.0
testedReleases: [3.8.0, 3.9.3, 3.9.7, 3.10.0]
numbers: { storedAs: int32, overflow: tolerated }
defaultPackaging: { debian: debian, redhat: tarball }

derived:
  tickTime: { value: 2000 }
  initLimit: { value: 10 }
  syncLimit: { value: 5 }
  dataDir: { value: "/var/lib/zookeeper{instance}" }
  clientPort: { value: 2181 }
  quorumListenOnAllIPs: own-name-is-loopback
  autopurge.purgeInterval:
    value: 24
    otherwise: old snapshots and transaction logs are never deleted, so the disk fills up unless another job purges them
  admin.enableServer:
    value: false
    unless: [admin.serverPort]
    otherwise: the admin server answers on port 8080 without authentication, and takes that port from other services
  4lw.commands.whitelist:
    value: srvr,ruok,mntr,stat,isro
    since: 3.5.3
    otherwise: servers reject `ruok` and `mntr`, which most monitoring tools use
  authProvider.sasl: { value: org.apache.zookeeper.server.auth.SASLAuthenticationProvider, with: users }
  sessionRequireClientSASLAuth: { value: true, with: users }
  fips-mode: { value: false, with: users, since: 3.9.6 }
  # test/scenarios/lost-writes.scenario.ts reproduces these three defects.
  snapshotSizeFactor:
    value: -1
    prevents:
      # A server that receives a snapshot keeps its older log. As a leader, it syncs followers from that log.
      - name: a gap in the leader's log
        versions: [{ since: 3.5.0 }]
        unless:
          - { option: snapshotSizeFactor, like: ^- }
          - &snapshot-sync { option: forceSnapshotSync, is: "true" }
        sources:
          - "apache/zookeeper@release-3.9.5: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/LearnerHandler.java (syncFollower)"
    # A snapshot has the ACLs before the znodes, so a znode that gets a new ACL meanwhile refers to one that is missing.
    causes: &missing-acl
      name: ZOOKEEPER-4846
      versions: [{ until: 3.8.4 }, { since: 3.9.0, until: 3.9.3 }]
      sources:
        - https://github.com/apache/zookeeper/pull/2222 (the fix, in 3.8.5 and 3.9.4)
  forceSnapshotSync:
    value: true
    isAssumed: true
    causes: *missing-acl
    prevents:
      # A follower records the new epoch before it logs the leader's transactions. After a crash, it can win an election.
      - name: ZOOKEEPER-4785
        versions: [{ since: 3.4.10, until: 3.4.14 }, { since: 3.5.3, until: 3.8.4 }, { since: 3.9.0, until: 3.9.1 }]
        unless: *snapshot-sync
        sources:
          - https://github.com/apache/zookeeper/commit/c164ee454 (ZOOKEEPER-2678, the cause, in 3.4.10 and 3.5.3)
          - https://github.com/apache/zookeeper/commit/34f292924 (the fix, in 3.8.5 and 3.9.2)
      # A follower doesn't cache the transactions of a diff. As a leader, it omits them from its own diffs.
      - name: ZOOKEEPER-4925
        versions: [{ since: 3.9.3, until: 3.9.3 }]
        unless: *snapshot-sync
        sources:
          - https://github.com/apache/zookeeper/commit/685048a7b (the fix, in 3.9.4)

features:
  metrics:
    sets:
      - { option: metricsProvider.className, value: org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider }
      - option: metricsProvider.httpPort
        value: 7000
        since: 3.10.0
        unless: { option: metricsProvider.httpsPort }
        why: this version has no default port, and doesn't start without one
    unavailable:
      - until: 3.5.10
        why: the Prometheus endpoint was added in 3.6.0
        help: get metrics from `mesosc status --format prometheus` instead, or upgrade to a newer tarball
      - when: { packaging: [debian] }
        why: Debian's package lacks the Prometheus library
        help: get metrics from `mesosc status --format prometheus` instead, or use `packaging = tarball` and name its version
      - when: { packaging: [kafka, confluent] }
        unless: { option: CLASSPATH }
        why: Kafka's distributions lack the Prometheus library
        help: >-
          get metrics from `mesosc status --format prometheus` instead, use `packaging = tarball`, or add
          zookeeper-prometheus-metrics and its dependencies to `environment { CLASSPATH = … }`
  tls:
    sets:
      - { option: sslQuorum, value: true, why: encrypts the connections between servers }
      - { option: ssl.quorum.keyStore.location, certificate: node, why: the node's key and certificate }
      - { option: ssl.quorum.trustStore.location, certificate: ca, why: the trusted CAs }
      - { option: secureClientPort, value: 2281, why: the port for TLS clients }
      - { option: secureClientPortAddress, sameAs: clientPortAddress, why: the same as `clientPortAddress` }
      - option: serverCnxnFactory
        value: org.apache.zookeeper.server.NettyServerCnxnFactory
        why: only Netty supports TLS
      - { option: ssl.keyStore.location, certificate: node, why: the node's key and certificate }
      - { option: ssl.trustStore.location, certificate: ca, why: the trusted CAs }
      - option: ssl.enabledProtocols
        value: TLSv1.2,TLSv1.3
        oldestJava: 11
        unless: { option: ssl.protocol }
        why: by default, older clients use only TLS 1.2, and newer ones only TLS 1.3
      - option: ssl.enabledProtocols
        value: TLSv1.2
        unless: { option: ssl.protocol }
        why: before Java 11, only some updates support TLS 1.3
      - option: ssl.ciphersuites
        value: "TLS_AES_256_GCM_SHA384,TLS_AES_128_GCM_SHA256,\
          TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,\
          TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"
        until: 3.9.1
        oldestJava: 11
        why: this version's default has no suite for TLS 1.3
      - option: fips-mode
        value: false
        since: 3.9.0
        why: in FIPS mode, servers before 3.9.6 don't verify each other's names, so a client's certificate could join the quorum
    hosts: [clientPortAddress, secureClientPortAddress, admin.serverAddress]
    unavailable:
      - until: 3.5.4
        why: TLS between servers and PEM files were added in 3.5.5
        help: set a newer `version`; if your system has no package for it, use `packaging = tarball`

common: [tls, backup, jvm, service, users, metrics, dataDir, dataLogDir, maxClientCnxns, 4lw.commands.whitelist, ids, observers, autopurge.snapRetainCount, autopurge.purgeInterval, tickTime, initLimit, syncLimit, clientPort, maxSessionTimeout, peer_users]
ports:
  - { setting: clientPort, purpose: clients, serves: sessions }
  - { setting: secureClientPort, address: secureClientPortAddress, purpose: clients over TLS, serves: sessions }
  - setting: admin.serverPort
    address: admin.serverAddress
    purpose: admin server
    optional: true # In an ensemble, QuorumPeer only logs the failure.
    page: http://{host}:{port}/commands
    since: 3.5.0
    fallback: 8080
    unless: { option: admin.enableServer, is: "false" }
  - setting: observerMasterPort
    purpose: observers
    serves: observers
    when: { option: observerMasterPort }
    unless: { option: observerMasterPort, is: "0" }
  - setting: metricsProvider.httpPort
    address: metricsProvider.httpHost
    purpose: metrics
    serves: monitoring
    fallback: 7000
    until: 3.9.99
    when: &prometheus-provider
      option: metricsProvider.className
      is: org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
  - &metrics-port-without-default
    setting: metricsProvider.httpPort
    address: metricsProvider.httpHost
    purpose: metrics
    serves: monitoring
    since: 3.10.0
    when: *prometheus-provider
  - { <<: *metrics-port-without-default, setting: metricsProvider.httpsPort, purpose: metrics over TLS }
  - { setting: JMXPORT, purpose: JMX, serves: monitoring }
  - { setting: JMX_PORT, purpose: JMX, serves: monitoring, when: { packaging: [confluent, kafka] } }
  - { setting: com.sun.management.jmxremote.port, purpose: JMX, serves: monitoring }
  - { setting: com.sun.management.jmxremote.rmi.port, purpose: JMX connections, serves: monitoring }

traits:
  authenticates-only-observers-with-higher-ids: # ZOOKEEPER-4886
    - { until: 3.8.4 }
    - { since: 3.9.0, until: 3.9.3 }
  rejects-peer-passwords-in-fips-mode: # ZOOKEEPER-4889
    - { since: 3.9.4 }
  rejects-misplaced-data:
    - { since: 3.4.12, until: 3.4.14 }
    - { since: 3.5.4 }
  has-no-client-port-in-server-lines:
    - { until: 3.4.14 }
  counts-group-members:
    - { until: 3.4.14 }
  trims-server-lines:
    - { until: 3.4.14 }
  trims-server-roles:
    - { since: 3.6.0 }
  has-secure-port-in-server-lines:
    - { since: 3.10.0 }
  skips-unused-server-fields:
    - { until: 3.4.14 }
  rejects-equal-server-ports:
    - { since: 3.5.5 }
  has-one-address-per-server:
    - { until: 3.5.10 }
  needs-both-session-limits:
    - { until: 3.4.14 }
  reads-units-in-purge-interval:
    - { since: 3.10.0 }
  rejects-invalid-booleans:
    - { since: 3.7.0 }
  advertises-wildcard-address: # ZOOKEEPER-2164
    - { since: 3.5.0, until: 3.5.7 }
    - { since: 3.6.0, until: 3.6.0 }
  cannot-prevent-lost-writes: # ZOOKEEPER-4785
    - { until: 3.4.14 }
  splits-addresses-at-colons:
    - { until: 3.4.8 }
    - { since: 3.5.0, until: 3.5.1 }

contracts:
  demands:
    - since: 3.5.9
      of: masters
      ability: SASL for ZooKeeper
      if: [*sasl-required]
      otherwise: ZooKeeper closes their sessions, and no master is ever elected
    - since: 3.5.9
      of: agents
      ability: SASL for ZooKeeper
      if: [*sasl-required]
      otherwise: ZooKeeper closes their sessions, and they never find the masters
    - of: framework
      ability: authentication to ZooKeeper
      ifListed: true
      if: [{ option: enforce.auth.enabled, is: "true" }]
      # The scheme `ip` admits everyone.
      severity: warning
      otherwise: ZooKeeper can close its session, so that it never finds the masters
  uniform:
    - group.N
    - initLimit
    - jute.maxbuffer
    - localSessionsEnabled
    - maxSessionTimeout
    - minSessionTimeout
    - skipACL
    - syncLimit
    - tickTime
    - weight.N

# The JVM requires writable and executable memory. With `PrivateTmp`, `jps` and Java 8's `jstack` wouldn't find it.
hardening:
  NoNewPrivileges: "yes"
  CapabilityBoundingSet: ""
  RestrictAddressFamilies: AF_UNIX AF_INET AF_INET6 AF_NETLINK
  SystemCallArchitectures: native
  ProtectSystem: strict
  ProtectHome: read-only
  PrivateDevices: "yes"
  ProtectClock: "yes"
  ProtectControlGroups: "yes"
  ProtectHostname: "yes"
  ProtectKernelLogs: "yes"
  ProtectKernelModules: "yes"
  ProtectKernelTunables: "yes"
  ProtectProc: invisible
  LockPersonality: "yes"
  RestrictNamespaces: "yes"
  RestrictRealtime: "yes"
  RestrictSUIDSGID: "yes"
  SystemCallFilter: "@system-service"
  SystemCallErrorNumber: EPERM

stateDirectories: [dataDir, dataLogDir]
propertyPrefix: zookeeper.
fileUrls: { log4j.configuration: 3.4.5 }

notProperties:
  - autopurge.purgeInterval
  - autopurge.snapRetainCount
  - clientPort
  - clientPortAddress
  - clientPortListenBacklog
  - connectToLearnerMasterLimit
  - dataDir
  - dataLogDir
  - dynamicConfigFile
  - electionAlg
  - group.N
  - initLimit
  - jvm.pause.info-threshold.ms
  - jvm.pause.monitor
  - jvm.pause.sleep.time.ms
  - jvm.pause.warn-threshold.ms
  - localSessionsEnabled
  - localSessionsUpgradingEnabled
  - maxClientCnxns
  - maxSessionTimeout
  - metricsProvider.className
  - metricsProvider.exportJvmInfo
  - metricsProvider.httpHost
  - metricsProvider.httpPort
  - metricsProvider.httpsPort
  - metricsProvider.maxQueueSize
  - metricsProvider.numWorkerThreads
  - metricsProvider.prometheusMetricsSummaryRotateIntervalSeconds
  - metricsProvider.ssl.ciphersuites
  - metricsProvider.ssl.enabledProtocols
  - metricsProvider.ssl.keyStore.location
  - metricsProvider.ssl.keyStore.password
  - metricsProvider.ssl.keyStore.type
  - metricsProvider.ssl.need.client.auth
  - metricsProvider.ssl.trustStore.location
  - metricsProvider.ssl.trustStore.password
  - metricsProvider.ssl.trustStore.type
  - metricsProvider.ssl.want.client.auth
  - metricsProvider.workerShutdownTimeoutMs
  - minSessionTimeout
  - multiAddress.enabled
  - multiAddress.reachabilityCheckEnabled
  - multiAddress.reachabilityCheckTimeoutMs
  - observerMasterPort
  - oraclePath
  - peerType
  - portUnification
  - quorum.auth.enableSasl
  - quorum.auth.kerberos.servicePrincipal
  - quorum.auth.learner.saslLoginContext
  - quorum.auth.learnerRequireSasl
  - quorum.auth.server.saslLoginContext
  - quorum.auth.serverRequireSasl
  - quorum.cnxn.threads.size
  - quorumListenOnAllIPs
  - reconfigEnabled
  - secureClientPort
  - secureClientPortAddress
  - server.N
  - sslQuorum
  - sslQuorumReloadCertFiles
  - standaloneEnabled
  - syncEnabled
  - syncLimit
  - tickTime
  - weight.N
# apache/zookeeper@release-3.9.5: QuorumPeer.java, QuorumPeerConfig.java and FileTxnLog.java
otherProperties:
  fsync.warningthresholdms: fsync.warningthresholdms
  zookeeper.multiAddress.enabled: multiAddress.enabled
  zookeeper.multiAddress.reachabilityCheckEnabled: multiAddress.reachabilityCheckEnabled
  zookeeper.multiAddress.reachabilityCheckTimeoutMs: multiAddress.reachabilityCheckTimeoutMs
  zookeeper.observer.syncEnabled: syncEnabled
# The string constants in the JAR files of 3.4.6 to 3.10.0, and the variables of conf/log4j.properties and conf/logback.xml.
extraProperties:
  - auditlog.
  - client.secure
  - clientCnxnSocket
  - console.threshold
  - disableAutoWatchReset
  - hostProvider.dnsSrvRefreshIntervalSeconds
  - jmx.log4j.
  - log.
  - request.timeout
  - root.logger
  - sasl.client
  - sasl.client.
  - sasl.clientconfig
  - server.principal
  - server.realm
  - shuffleDnsResponse
  - test.
  - testingonly.
  - tracelog.

java:
  - until: 3.5.0
    oldest: 6
    sources:
      - "apache/zookeeper@release-3.4.14: build.xml (javac.target)"
  - since: 3.5.1
    until: 3.5.3
    oldest: 7
    sources:
      - "apache/zookeeper@release-3.5.1: build.xml (javac.target)"
  - since: 3.5.4
    until: 3.9.7
    oldest: 8
    sources:
      - "apache/zookeeper@release-3.5.4: build.xml (javac.target)"
  - since: 3.10.0
    oldest: 17
    sources:
      - "apache/zookeeper@53a78e36f996: pom.xml (maven.compiler.release)"

authenticates:
  - { party: clients, when: { option: sessionRequireClientSASLAuth, is: "true" } }
  - { party: clients, when: { option: enforce.auth.enabled, is: "true" } }
  - { party: servers, when: { option: quorum.auth.serverRequireSasl, is: "true" } }

authenticatedPorts:
  - { ports: &client-ports [clientPort, secureClientPort], when: *sasl-required }
  # The schemes `digest` and `ip` admit everyone.
  - ports: *client-ports
    when:
      - { option: enforce.auth.enabled, is: "true" }
      - { option: enforce.auth.schemes, like: "^(sasl|x509)(, *(sasl|x509))*$" }
  # Without a truststore, Java accepts the certificates of all public CAs.
  - ports: [secureClientPort]
    when: [{ option: ssl.clientAuth, is: need }, { option: ssl.trustStore.location }]
  # ObserverMaster.java authenticates observers in the same ways as the leader.
  - ports: &peer-ports [peerPort, electionPort, observerMasterPort]
    when: { option: quorum.auth.serverRequireSasl, is: "true" }
  - ports: *peer-ports
    when:
      - { option: sslQuorum, is: "true" }
      - { option: ssl.quorum.clientAuth, is: need }
      - { option: ssl.quorum.trustStore.location }
    unless: { option: portUnification, is: "true" }
  - ports: [admin.serverPort]
    when: [{ option: admin.forceHttps, is: "true" }, { option: admin.needClientAuth, is: "true" }]

# Each of these bypasses the ACLs of the znodes that Mesos and its frameworks keep here. Those with `ports` also bypass the
# authentication of clients.
taskAccess:
  # The leader sends its data to any server, and trusts the identities in the requests that one forwards (LearnerHandler.java).
  - &peer-access
    through: the ports between servers
    ports: *peer-ports
    since: 3.4.10
    missing: "`peer_users`"
  # `snapshot` and `restore` check only the ACL of `/`, which is open by default, and accept any `digest` user (Commands.java).
  - &admin-access
    through: the admin server
    ports: [admin.serverPort]
    since: 3.9.0
    when: { option: admin.snapshot.enabled, is: "true" }
    unless: { option: serializeLastProcessedZxid.enabled, is: "false" }
    missing: "`admin.serverAddress = 127.0.0.1`"
  - { <<: *admin-access, when: { option: admin.restore.enabled, is: "true" } }
  # `system_properties` shows the password.
  - through: the admin server
    ports: [admin.serverPort]
    since: 3.5.1
    when: { option: SASLAuthenticationProvider.superPassword }
    missing: "`admin.serverAddress = 127.0.0.1`"
  # A JMX client can run its own code in the JVM.
  - { through: JMX, ports: [JMXPORT], missing: "`JMXAUTH`" }
  - through: JMX
    ports: [JMX_PORT, com.sun.management.jmxremote.port]
    missing: "`com.sun.management.jmxremote.authenticate`"
  - through: znodes with ACLs
    when: { option: skipACL, is: "yes" }
    missing: "`skipACL = no`"

logDirectories: [log_dir, "/var/log/zookeeper{instance}"]

rollout:
  restart: leader-last
  until: "`srvr` reports its mode"
  stableSeconds: 1
  added: first
  removed: first
  late: { until: 3.4.14 }
  succession:
    # In the other versions, followers adopt the leader's old list, and the new server can't commit as a leader (ZOOKEEPER-3829).
    versions: [{ until: 3.4.14 }, { since: 3.5.9, until: 3.5.10 }, { since: 3.6.2 }]
    # With Kerberos, SaslQuorumServerCallbackHandler authorizes only the hosts in the server's own list.
    unless: quorum.auth.kerberos.servicePrincipal
  access:
    stores:
      - certificate: ssl.quorum.keyStore.location
        related: [ssl.quorum.keyStore.type, ssl.quorum.keyStore.password, ssl.quorum.keyStore.passwordPath]
        truststore: ssl.quorum.trustStore.location
        bySubject: true
        peers: true
      - certificate: ssl.keyStore.location
        related: [ssl.keyStore.type, ssl.keyStore.password, ssl.keyStore.passwordPath]
        truststore: ssl.trustStore.location
        bySubject: true
        outside: give each TLS client `{directory}/trust.pem`, which has both CAs, and its new certificate
    credentials: [java.security.auth.login.config]
    certificate: [ssl.keyStore.location]
    truststore: [ssl.trustStore.location]
    requiresCredentials:
      - { option: sessionRequireClientSASLAuth, is: "true" }
      - { option: enforce.auth.enabled, is: "true" }
    requiresCertificate:
      - { option: ssl.clientAuth, is: need }
    tlsAddress: secureClientPortAddress
    unifiedPort: client.portUnification
    maxBuffer: jute.maxbuffer
    alertSettings: [maxCnxns, open_files, fsync.warningthresholdms, tickTime, syncLimit, jute.maxbuffer]
  outside:
    - after: [ended]
      text: stop its clients, or give them another ensemble
    - after: [removed, server.*]
      unless: [ended]
      text: update the server list in clients outside the cluster file; `mesosc client-config` prints the new list
    - after: [jute.maxbuffer, jute.maxbuffer.extrasize]
      lowered: true
      text: >-
        before the rollout, check that no znode or logged transaction exceeds the lower `jute.maxbuffer`: a server that
        has one can't read its data, and fails to start until the limit is raised again
    - after: [promoted]
      text: >-
        watch the clients' writes: a leader that is elected before the promoted observer restarts can stall them; if they
        hang, restart a follower
    - after: [clientPort, secureClientPort]
      text: "update the port in clients outside the cluster file: otherwise they can't connect"
    - after: [sessionRequireClientSASLAuth]
      when: [*sasl-required]
      atPause: true
      text: >-
        configure all clients with credentials; `mesosc client-config` prints their settings
    - after: [sessionRequireClientSASLAuth]
      when:
        - { option: sessionRequireClientSASLAuth, is: "false" }
      text: if the servers lose their JAAS file, remove the credentials from clients before the last restart
    - after: [enforce.auth.enabled]
      when:
        - { option: enforce.auth.enabled, is: "true" }
      atPause: true
      text: configure all clients to authenticate with one of `enforce.auth.schemes`
    - after: [ssl.clientAuth]
      when:
        - { option: ssl.clientAuth, is: need }
      text: "configure all TLS clients with a certificate: servers reject clients that have none"
    - after: [java.security.auth.login.config]
      unless: [sessionRequireClientSASLAuth]
      text: >-
        if the credentials of SASL clients change, update those clients as soon as the first server has restarted:
        restarted servers accept only the new credentials
    - after: [release]
      since: 3.5.3
      text: >-
        add the four-letter-word commands that your monitoring uses to `4lw.commands.whitelist`: servers reject unlisted
        commands
      sources:
        - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/command/FourLetterCommands.java"
    - after: [release]
      since: 3.6.0
      text: update monitoring to read `zk_learners` instead of `zk_followers` from `mntr`
      sources:
        - >-
          apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/LeaderZooKeeperServer.java
    - after: [release]
      since: 3.9.0
      until: 3.9.5
      when:
        - { option: sslQuorum, is: "true" }
        - { option: fips-mode, is: "true" }
      text: >-
        set `fips-mode = false` if servers should keep verifying each other's hostnames: the new default disables that
        check
      sources:
        - "apache/zookeeper@release-3.9.0: zookeeper-docs/src/main/resources/markdown/zookeeperAdmin.md (fips-mode)"
    - &verifies-peers-in-fips-mode
      after: [release]
      since: 3.9.6
      when:
        - { option: sslQuorum, is: "true" }
        - { option: fips-mode, is: "true" }
        - { option: ssl.quorum.hostnameVerification, is: "true" }
      text: >-
        first give each server a certificate with its own IP address and its name in `server.N`, or set
        `ssl.quorum.hostnameVerification = false`: servers now verify each other's names in FIPS mode too, and form no
        quorum with a certificate for another host
      sources:
        - https://lists.apache.org/thread/qf9kwsgtgbgtvwls6f41281846xg0rss (CVE-2026-59969)
    - { <<: *verifies-peers-in-fips-mode, since: 3.8.7, until: 3.8.99 }
    - after: [release]
      since: 3.4.12
      when:
        - { option: dataLogDir }
      text: >-
        if a server has run 3.4.11, which swaps the two directories, stop it, then move its `version-2/log.*` to
        `dataLogDir` and the other files in `version-2` to `dataDir`
      sources:
        - >-
          apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeerMain.java
          (3.4.11, ZOOKEEPER-2960)
    - after: [release]
      since: 3.5.0
      when:
        - { packaging: [tarball] }
      text: set `jvm { heap }` if the data needs more than 1000 MB, which is the start script's default heap limit
      sources:
        - "apache/zookeeper: bin/zkEnv.sh (ZK_SERVER_HEAP)"
    - after: [release]
      since: 3.5.5
      when:
        - { packaging: [tarball] }
      text: "download the archive whose name ends in `-bin.tar.gz`: the other archive contains only source code"
      sources:
        - https://zookeeper.apache.org/releases.html (3.5.5)
    - after: [release]
      since: 3.6.0
      when:
        - { option: serverCnxnFactory, is: org.apache.zookeeper.server.NettyServerCnxnFactory }
      text: "check that `maxClientCnxns` allows enough connections per host: servers that use Netty start enforcing it"
      sources:
        - >-
          apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java
          (ZOOKEEPER-3146)
    - after: [release]
      since: 3.8.4
      text: >-
        grant clients read permission on the znodes that they call `exists` on: since 3.8.4 and 3.9.2, the call fails
        with `NoAuth` otherwise
      sources:
        - >-
          apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/FinalRequestProcessor.java
          (ZOOKEEPER-2590)
    - after: [release]
      since: 3.9.4
      text: >-
        if an upgraded server exits with `Committed proposal cached out of order`, resync it from the others with
        `mesosc apply --set resync=NODE`: 3.9.4 and newer reject a gap in the transaction log that older versions ignored. Back up
        a standalone server first, because it can't resync
      sources:
        - >-
          apache/zookeeper@release-3.9.4: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZKDatabase.java
          (`addCommittedProposal`; ZOOKEEPER-4925)
    - &multi-read-limits
      after: [release]
      since: 3.9.7
      text: >-
        raise `multiRead.maxOps` or `multiRead.maxResponseBytes` if a client reads more than 1,000 znodes or 64 MB in one
        multi-read request: servers reject larger requests
      sources:
        - https://lists.apache.org/thread.html/gj2vxwx8myq31js6tvb7bgls4nnxohj7 (CVE-2026-100302)
    - { <<: *multi-read-limits, since: 3.8.8, until: 3.8.99 }
    - after: [release]
      since: 3.10.0
      when: [*prometheus-provider]
      text: >-
        regenerate the alert rules with `mesosc client-config --for prometheus --alerts`, and update your dashboards:
        counters get the suffix `_total`, and JVM metrics such as `jvm_memory_pool_bytes_used` become
        `jvm_memory_pool_used_bytes`
      sources: ["apache/zookeeper@53a78e36f996: PrometheusMetricsProvider.java"]
    - after: [release]
      since: 3.10.0
      when:
        - { option: sslQuorum, is: "true" }
        - { option: ssl.quorum.hostnameVerification, is: "true" }
        - { option: fips-mode, is: "false" }
        - { option: ssl.quorum.allowReverseDnsLookup, is: "false" }
      text: >-
        unless `mesosc certs` issued the servers' certificates, check that each has its server's IP address, or set
        `ssl.quorum.allowReverseDnsLookup = true`: by default, servers no longer look up the name of a server that connects
      sources: ["apache/zookeeper@53a78e36f996: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java (allowReverseDnsLookup)"]
  data:
    dataDir: { directory: version-2, files: [snapshot.*, "*Epoch*"] }
    dataLogDir:
      directory: version-2
      files: [log.*]
      unset: dataDir
      sources:
        - >-
          apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileTxnSnapLog.java
          (refuses to start if snapshots or logs are in the directory of the others)
  unreadableBackups:
    - &newer-transactions
      until: 3.4.14
      takenBy: { since: 3.5.0 }
      problem: version {version} took it, whose transaction log can have newer types of transactions and znodes
      help: set `version = {version}` in the ensemble, and install that version
      sources:
        - >-
          apache/zookeeper@release-3.5.10: zookeeper-server/src/main/java/org/apache/zookeeper/server/util/SerializeUtils.java
          (`create2` and `reconfig` since 3.5.0, containers since 3.5.1, TTL nodes since 3.5.3)
    - { <<: *newer-transactions, until: 3.5.0, takenBy: { since: 3.5.1 } }
    - { <<: *newer-transactions, until: 3.5.2, takenBy: { since: 3.5.3 } }
    - since: 3.4.11
      until: 3.4.11
      when: { option: dataLogDir }
      problem: version 3.4.11 swaps `dataDir` and `dataLogDir`, so it wouldn't find the restored data
      help: choose version 3.4.12 or newer
      sources:
        - https://issues.apache.org/jira/browse/ZOOKEEPER-2960
    - until: 3.5.10
      snapshot: { name: '\.(gz|snappy)$' }
      problem: its snapshot is compressed, and versions before 3.6 ignore compressed snapshots
      help: set `version = {version}` in the ensemble, and install that version
      sources:
        - >-
          apache/zookeeper@release-3.6.0:
          zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/SnapStream.java
    - since: 3.5.3
      until: 3.5.6
      snapshot: none
      problem: it has a transaction log but no snapshot, and versions 3.5.3 to 3.5.6 can't start from that
      help: set `version = {version}` in the ensemble, or choose 3.5.7 or newer
      sources:
        - https://issues.apache.org/jira/browse/ZOOKEEPER-3644
    - since: 3.5.7
      unless: { option: snapshot.trust.empty, is: "true" }
      snapshot: none
      problem: it has a transaction log but no snapshot, which version {version} permitted
      help: set `snapshot.trust.empty = true` in the ensemble, and remove it when every server has written a snapshot
      sources:
        - >-
          apache/zookeeper@release-3.9.4:
          zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileTxnSnapLog.java (restore)
    # Each section of a snapshot ends with a checksum of 8 bytes and the string "/". The tree is followed by a digest of
    # 20 bytes, and then by a zxid of 8 bytes. Only the server's options determine which of the two it expects.
    # Verified with the snapshots of 3.8.0 and 3.9.6, in each direction.
    - since: 3.9.0
      when:
        - { option: digest.enabled, is: "false" }
        - { option: serializeLastProcessedZxid.enabled, is: "true" }
      snapshot: { end: "000000012f.{16}000000012f.{56}000000012f(.{32}000000012f)?" }
      problem: its snapshot has a digest, which a server with `digest.enabled = false` misreads
      help: remove `digest.enabled = false`, or add `serializeLastProcessedZxid.enabled = false`
      sources: &snapshot-sections
        - >-
          apache/zookeeper@release-3.9.4: zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileSnap.java
          (deserialize)
    - since: 3.6.0
      when: { option: digest.enabled, is: "true" }
      snapshot: { end: "000000012f.{16}000000012f.{32}000000012f" }
      problem: its snapshot was written without a digest, and a server with digests enabled misreads it
      help: set `digest.enabled = false` in the ensemble
      sources: *snapshot-sections
  rewrites:
    file: zoo.cfg.hbs
    when: { option: reconfigEnabled, is: "true" }
  health:
    port: clientPort
    address: clientPortAddress
    tls:
      - port: secureClientPort
        key: ssl.keyStore.location
        password: ssl.keyStore.password
        passwordFile: ssl.keyStore.passwordPath
    request: srvr
    position: "^Zxid: 0x([0-9a-f]{1,8}|[0-9a-f]*[1-9a-f][0-9a-f]{0,7})$"
    log_noise: >-
      Processing srvr command|(Accepted|Closed) socket connection|ZooKeeperServer not running|Exception reading or
      writing challenge|Refusing session request|Empty client certificate chain|Error occurred while purging|maxCnxns is
      not configured|[ .]contextPath|Got zxid|Forcing snapshot sync|txnLogSyncEnabled=false
    # A member of an ensemble logs the first message for every unreadable file. A standalone server logs only the exception.
    # From FileTxnLog, FileSnap, FileTxnSnapLog and QuorumPeer.loadDataBase. Verified with 3.8.0.
    log_corruption: >-
      Unable to load database on disk|CRC check failed|has invalid magic number|Not able to find valid snapshots|No snapshot
      found, but there are log entries\. Something|Failed to process transaction type|at [^ ]*FileTxnLog.FileTxnIterator\.
    peers:
      tls: sslQuorum
      anyAddress: quorumListenOnAllIPs
      sendsAddress: { since: 3.5.7, until: 3.8.1 }
      sources:
        - >-
          apache/zookeeper@release-3.8.1: zookeeper-server/src/main/java/org/apache/zookeeper/common/NetUtils.java
          (`formatInetAddr`; ZOOKEEPER-3860)
    works: "Mode: |srvr is not executed"
    starting:
      - *read-only-mode
      - says: not currently serving requests
        means: "it is not serving clients: it is starting or has no quorum"
    refuses:
      - says: is not executed because
        means: "`4lw.commands.whitelist` doesn't allow `{page}`"
    leads: "Mode: (leader|standalone)"
    empty: "Node count: [0-5]$"
    sole: "Mode: standalone"
    client:
      sends: 0000002d0000000000000000000000000000177000000000000000000000001000000000000000000000000000000000000000000d0000000100000009000000012f0000000e0000000200000004000000012f000000000800000003fffffff5
      gets: ^0000002[45][0-9a-f]{72,74}[0-9a-f]{8}00000001[0-9a-f]{16}(ffffff84|00000000.*00000002[0-9a-f]{16})
      skipsCommit:
        when: { option: localSessionsEnabled, is: "true" }
        means: with `localSessionsEnabled`, opening a session requires no commit
    sources:
      - >-
        apache/zookeeper: zookeeper-jute/src/main/resources/zookeeper.jute (a session, then `sync /`, `getData /` and
        the end of the session)
      - >-
        apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java (`leaderServes`)
    variants:
      - when: { option: leaderServes, is: "no" }
        leads_port: peerPort
        starting:
          - *read-only-mode
          - says: not currently serving requests
            means: "it is not serving clients: it is the leader, is starting, or has no quorum"

status:
  asks:
    - pages: [srvr]
      tells: { release: Zookeeper version, connections: Connections, transaction: Zxid, znodes: Node count }
    - pages: [conf]
      followerPages:
        - 0000002d0000000000000000000000000000177000000000000000000000001000000000000000000000000000000000000000001e0000000100000004000000112f7a6f6f6b65657065722f636f6e666967000000000800000002fffffff5
      tells: { options: "*" }
      adds: /version-2
  plainPort: 2181
  tlsPorts:
    - { port: clientPort, certificate: ssl.keyStore.location, when: { option: client.portUnification, is: "true" } }
    # The peer port has the same certificate, but only the leader opens it.
    - &quorum-certificate
      port: electionPort
      certificate: ssl.quorum.keyStore.location
      when: { option: sslQuorum, is: "true" }
    - <<: *quorum-certificate
      when: [{ option: portUnification, is: "true" }, { option: ssl.quorum.keyStore.location }]
    - { <<: *quorum-certificate, port: admin.serverPort, when: { option: admin.forceHttps, is: "true" } }
    - { <<: *quorum-certificate, port: admin.serverPort, when: { option: admin.portUnification, is: "true" } }
    - { port: metricsProvider.httpsPort, certificate: metricsProvider.ssl.keyStore.location, since: 3.10.0 }
  metrics:
    path: /metrics
    port: metricsProvider.httpPort
    tlsPort: metricsProvider.httpsPort
    address: metricsProvider.httpHost
    series:
      serving: uptime
      inQuorum: quorum_size
      connections: num_alive_connections
      rejections: connection_rejected
      elections: looking_count
      digestMismatches: digest_mismatches_count
      fsyncs: fsynctime_count
      fsyncTime: fsynctime_sum
    loadSeries:
      outstanding: outstanding_requests
      watches: watch_count
      largestResponse: max_client_response_size
      writes: updatelatency_count
      writeTime: updatelatency_sum
      poolUsed: jvm_memory_pool_bytes_used
      poolCapacity: jvm_memory_pool_bytes_max
      collections: jvm_gc_collection_seconds_count
      collectionTime: jvm_gc_collection_seconds_sum
    renames:
      - since: 3.10.0 # The provider uses version 1 of Prometheus' Java client.
        names:
          connection_rejected: connection_rejected_total
          looking_count: looking_count_total
          digest_mismatches_count: digest_mismatches_count_total
          jvm_memory_pool_bytes_used: jvm_memory_pool_used_bytes
          jvm_memory_pool_bytes_max: jvm_memory_pool_max_bytes
  counters:
    since: 3.6.0
    when: { option: 4lw.commands.whitelist, is: [mntr, "*"] }
    whitelist: 4lw.commands.whitelist
    responseLimit: jute.maxbuffer
    thresholds:
      # With seven servers, each stops reading from its clients at 166 requests: a sixth of `globalOutstandingLimit`.
      outstandingRequests: 100
      waitMilliseconds: 100
      saturatedRequests: 250
      heapPercent: 90
      collectionPercent: 50
      watches: 100000
      responsePercent: 90
      diskPercent: 90
      latency: { milliseconds: 40, factor: 4, recentWrites: 3, overallRequests: 100, warmUpSeconds: 30 }
    asks:
      - pages: [mntr, srvr]
        tells: { outstanding: Outstanding, responses: Sent, latency: Latency min/avg/max, znodes: Node count }
      - pages: [mntr]
        tells:
          outstanding: zk_outstanding_requests
          responses: zk_packets_sent
          latency: zk_avg_latency
          znodes: zk_znode_count
          watches: zk_watch_count
          uptime: zk_uptime
          largestResponse: zk_max_client_response_size
          writes: zk_cnt_updatelatency
          writeTime: zk_sum_updatelatency
          rejections: zk_connection_rejected
          elections: zk_looking_count
          digestMismatches: zk_digest_mismatches_count
          fsyncs: zk_cnt_fsynctime
          fsyncTime: zk_sum_fsynctime
          unrecoverableErrors: zk_unrecoverable_error_count
          flushesBegun: zk_cnt_sync_processor_batch_size
          flushesEnded: zk_cnt_sync_processor_queue_flush_time_ms
          logQueued: zk_sync_processor_request_queued
          # Unlike the sum of the batch sizes, this also counts the reads that pass through a standalone server's queue.
          logDequeued: zk_cnt_sync_processor_queue_time_ms
      # The names with the Prometheus provider.
      - pages: [mntr]
        tells:
          fsyncs: zk_fsynctime_count
          fsyncTime: zk_fsynctime_sum
          writes: zk_updatelatency_count
          writeTime: zk_updatelatency_sum
          logDequeued: zk_sync_processor_queue_time_ms_count
          # That provider also reports the JVM, with different names for each collector.
          heapLive: zk_jvm_memory_pool_bytes_used{pool="G1 Old Gen"}
          heapCapacity: zk_jvm_memory_pool_bytes_max{pool="G1 Old Gen"}
          fullCollections: zk_jvm_gc_collection_seconds_count{gc="G1 Old Generation"}
          fullCollectionTime: zk_jvm_gc_collection_seconds_sum{gc="G1 Old Generation"}
      - pages: [mntr]
        tells:
          heapUsed: zk_jvm_memory_pool_bytes_used{pool="PS Old Gen"}
          heapCapacity: zk_jvm_memory_pool_bytes_max{pool="PS Old Gen"}
          fullCollections: zk_jvm_gc_collection_seconds_count{gc="PS MarkSweep"}
          fullCollectionTime: zk_jvm_gc_collection_seconds_sum{gc="PS MarkSweep"}
      - pages: [mntr]
        tells:
          heapUsed: zk_jvm_memory_pool_bytes_used{pool="Tenured Gen"}
          heapCapacity: zk_jvm_memory_pool_bytes_max{pool="Tenured Gen"}
          fullCollections: zk_jvm_gc_collection_seconds_count{gc="MarkSweepCompact"}
          fullCollectionTime: zk_jvm_gc_collection_seconds_sum{gc="MarkSweepCompact"}
      # The provider's names since 3.10.0.
      - pages: [mntr]
        tells:
          digestMismatches: zk_digest_mismatches_count_total
          unrecoverableErrors: zk_unrecoverable_error_count_total
          heapLive: zk_jvm_memory_pool_used_bytes{pool="G1 Old Gen"}
          heapCapacity: zk_jvm_memory_pool_max_bytes{pool="G1 Old Gen"}
      - pages: [mntr]
        tells:
          heapUsed: zk_jvm_memory_pool_used_bytes{pool="PS Old Gen"}
          heapCapacity: zk_jvm_memory_pool_max_bytes{pool="PS Old Gen"}
      - pages: [mntr]
        tells:
          heapUsed: zk_jvm_memory_pool_used_bytes{pool="Tenured Gen"}
          heapCapacity: zk_jvm_memory_pool_max_bytes{pool="Tenured Gen"}
  sources:
    - https://zookeeper.apache.org/doc/r3.8.0/zookeeperAdmin.html#sc_4lw
    - >-
      apache/zookeeper@release-3.8.1: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Learner.java
      (only followers update `/zookeeper/config` after loading a snapshot)
    - >-
      apache/zookeeper: zookeeper-jute/src/main/resources/zookeeper.jute (a session, then `getData /zookeeper/config`
      and the end of the session)
images:
  - sources:
      - "31z4/zookeeper-docker@1b908cf41530: 3.4.14/docker-entrypoint.sh, 3.4.14/Dockerfile"
    names: [zookeeper]
    until: 3.4.14
    command: [/zookeeper/bin/zkServer.sh, start-foreground]
    startCommand: /docker-entrypoint.sh zkServer.sh start-foreground
    environment:
      ZOOCFGDIR: /conf
      ZOO_CONF_DIR: /conf
      ZOO_DATA_DIR: /data
      ZOO_DATA_LOG_DIR: /datalog
      ZOO_LOG_DIR: /logs
      ZOO_PORT: "2181"
      ZOO_TICK_TIME: "2000"
      ZOO_INIT_LIMIT: "5"
      ZOO_SYNC_LIMIT: "2"
      ZOO_AUTOPURGE_SNAPRETAINCOUNT: "3"
      ZOO_AUTOPURGE_PURGEINTERVAL: "0"
      ZOO_MAX_CLIENT_CNXNS: "60"
    lists:
      ZOO_SERVERS: { separators: " " }
      ZOO_CFG_EXTRA: { separators: " " }
    emptyVariables: written
    jvmVariable: JVMFLAGS
    changes:
      - sources: ["31z4/zookeeper-docker@3557e12"]
        tags: [{ until: 3.4.9 }]
        ignores: [ZOO_MAX_CLIENT_CNXNS]
      - sources: ["31z4/zookeeper-docker@d3825b8, d8b3012"]
        tags: [{ until: 3.4.12 }]
        ignores: [ZOO_AUTOPURGE_PURGEINTERVAL, ZOO_AUTOPURGE_SNAPRETAINCOUNT]
        volumes: [/data, /datalog]
      - sources: ["31z4/zookeeper-docker@95e63be"]
        tags: [{ until: 3.4.13 }]
        ignores: [ZOO_CFG_EXTRA]
      - sources: ["31z4/zookeeper-docker@78b76cc"]
        tags: [{ since: 3.4.14 }]
        ignores: [ZOO_PORT]
    writes:
      $ZOO_CONF_DIR/zoo.cfg:
        - clientPort=$ZOO_PORT
        - dataDir=$ZOO_DATA_DIR
        - dataLogDir=$ZOO_DATA_LOG_DIR
        - tickTime=$ZOO_TICK_TIME
        - initLimit=$ZOO_INIT_LIMIT
        - syncLimit=$ZOO_SYNC_LIMIT
        - autopurge.snapRetainCount=$ZOO_AUTOPURGE_SNAPRETAINCOUNT
        - autopurge.purgeInterval=$ZOO_AUTOPURGE_PURGEINTERVAL
        - maxClientCnxns=$ZOO_MAX_CLIENT_CNXNS
        - $ZOO_SERVERS
        - $ZOO_CFG_EXTRA
      $ZOO_DATA_DIR/myid: ["${ZOO_MY_ID:-1}"]
    volumes: [/data, /datalog, /logs]
    user: { id: 1000, ownsVolumes: true }
    packaging: container
  - sources:
      - "31z4/zookeeper-docker: 3.9.4/docker-entrypoint.sh, 3.9.4/Dockerfile"
    names: [zookeeper]
    since: 3.5.0
    followsReleases: true
    latestSeries: "3.9"
    command: [/zookeeper/bin/zkServer.sh, start-foreground]
    startCommand: /docker-entrypoint.sh zkServer.sh start-foreground
    environment:
      ZOOCFGDIR: /conf
      ZOO_CONF_DIR: /conf
      ZOO_DATA_DIR: /data
      ZOO_DATA_LOG_DIR: /datalog
      ZOO_LOG_DIR: /logs
      ZOO_TICK_TIME: "2000"
      ZOO_INIT_LIMIT: "5"
      ZOO_SYNC_LIMIT: "2"
      ZOO_AUTOPURGE_SNAPRETAINCOUNT: "3"
      ZOO_AUTOPURGE_PURGEINTERVAL: "0"
      ZOO_MAX_CLIENT_CNXNS: "60"
      ZOO_PORT: "2181"
      ZOO_STANDALONE_ENABLED: "true"
      ZOO_ADMINSERVER_ENABLED: "true"
    lists:
      ZOO_SERVERS: { separators: " " }
      ZOO_CFG_EXTRA: { separators: " " }
    emptyVariables: written
    jvmVariable: JVMFLAGS
    changes:
      - sources: ["31z4/zookeeper-docker@d3825b8, d8b3012, d062866"]
        tags: [{ until: 3.5.3 }]
        ignores: [ZOO_AUTOPURGE_PURGEINTERVAL, ZOO_AUTOPURGE_SNAPRETAINCOUNT]
        environment: { ZOO_STANDALONE_ENABLED: "false" }
        volumes: [/data, /datalog]
      - sources: ["31z4/zookeeper-docker@5939196, 5a82d0b"]
        tags: [{ until: 3.5.4 }]
        ignores: [ZOO_ADMINSERVER_ENABLED, ZOO_4LW_COMMANDS_WHITELIST]
      - sources: ["31z4/zookeeper-docker@78b76cc"]
        tags: [{ since: 3.5.5 }]
        ignores: [ZOO_PORT]
      - sources: ["31z4/zookeeper-docker@95e63be"]
        tags: [{ until: 3.5.7 }, { since: 3.6.0, until: 3.6.0 }]
        ignores: [ZOO_CFG_EXTRA]
    writes:
      $ZOO_CONF_DIR/zoo.cfg:
        - dataDir=$ZOO_DATA_DIR
        - dataLogDir=$ZOO_DATA_LOG_DIR
        - tickTime=$ZOO_TICK_TIME
        - initLimit=$ZOO_INIT_LIMIT
        - syncLimit=$ZOO_SYNC_LIMIT
        - autopurge.snapRetainCount=$ZOO_AUTOPURGE_SNAPRETAINCOUNT
        - autopurge.purgeInterval=$ZOO_AUTOPURGE_PURGEINTERVAL
        - maxClientCnxns=$ZOO_MAX_CLIENT_CNXNS
        - standaloneEnabled=$ZOO_STANDALONE_ENABLED
        - admin.enableServer=$ZOO_ADMINSERVER_ENABLED
        - ${ZOO_SERVERS:-server.1=localhost:2888:3888;$ZOO_PORT}
        - 4lw.commands.whitelist=${ZOO_4LW_COMMANDS_WHITELIST:-}
        - $ZOO_CFG_EXTRA
      $ZOO_DATA_DIR/myid: ["${ZOO_MY_ID:-1}"]
    volumes: [/data, /datalog, /logs]
    user: { id: 1000, ownsVolumes: true }
    packaging: container
  - sources:
      - "jplock/docker-zookeeper: Dockerfile, docker-entrypoint.sh"
      - "sekka1/mesosphere-docker: zookeeper/Dockerfile, zookeeper/run.sh"
    names: [jplock/zookeeper, garland/zookeeper]
    command: [/opt/zookeeper/bin/zkServer.sh, start-foreground]
    lists:
      SERVERS: { separators: "," }
    writes:
      /opt/zookeeper/conf/zoo.cfg:
        - tickTime=2000
        - initLimit=10
        - syncLimit=5
        - dataDir=/tmp/zookeeper
        - clientPort=2181
        - $SERVERS
        - $ADDITIONAL_ZOOKEEPER_1
        - $ADDITIONAL_ZOOKEEPER_2
        - $ADDITIONAL_ZOOKEEPER_3
        - $ADDITIONAL_ZOOKEEPER_4
        - $ADDITIONAL_ZOOKEEPER_5
        - $ADDITIONAL_ZOOKEEPER_6
        - $ADDITIONAL_ZOOKEEPER_7
        - $ADDITIONAL_ZOOKEEPER_8
        - $ADDITIONAL_ZOOKEEPER_9
        - $ADDITIONAL_ZOOKEEPER_10
      /tmp/zookeeper/myid: [$SERVER_ID]
    packaging: container
  - sources:
      - "confluentinc/kafka-images: zookeeper/include/etc/confluent/docker"
      - "confluentinc/cp-docker-images: debian/zookeeper/include/etc/confluent/docker/launch"
      - "confluentinc/kafka: gradle/dependencies.gradle (ZooKeeper versions)"
    names: [confluentinc/cp-zookeeper]
    followsReleases: true
    partOf:
      - { since: 3.0.0, release: 3.4.6 }
      - { since: 3.1.0, release: 3.4.8 }
      - { since: 3.2.0, release: 3.4.9 }
      - { since: 3.3.0, release: 3.4.10 }
      - { since: 5.0.0, release: 3.4.13 }
      - { since: 5.2.5, release: 3.4.14 }
      - { since: 5.4.0, release: 3.5.6 }
      - { since: 5.4.1, release: 3.5.7 }
      - { since: 5.4.3, release: 3.5.8 }
      - { since: 5.4.4, release: 3.5.9 }
      - { since: 5.5.0, release: 3.5.7 }
      - { since: 5.5.1, release: 3.5.8 }
      - { since: 5.5.4, release: 3.5.9 }
      - { since: 6.0.0, release: 3.5.8 }
      - { since: 6.0.2, release: 3.5.9 }
      - { since: 6.1.0, release: 3.5.8 }
      - { since: 6.1.1, release: 3.5.9 }
      - { since: 6.1.15, release: 3.8.3 }
      - { since: 6.2.0, release: 3.5.9 }
      - { since: 6.2.14, release: 3.8.3 }
      - { since: 7.0.0, release: 3.6.3 }
      - { since: 7.0.10, release: 3.6.4 }
      - { since: 7.0.13, release: 3.8.3 }
      - { since: 7.0.15, release: 3.8.4 }
      - { since: 7.1.0, release: 3.6.3 }
      - { since: 7.1.8, release: 3.6.4 }
      - { since: 7.1.11, release: 3.8.3 }
      - { since: 7.1.13, release: 3.8.4 }
      - { since: 7.2.0, release: 3.6.3 }
      - { since: 7.2.6, release: 3.6.4 }
      - { since: 7.2.9, release: 3.8.3 }
      - { since: 7.2.11, release: 3.8.4 }
      - { since: 7.3.0, release: 3.6.3 }
      - { since: 7.3.3, release: 3.6.4 }
      - { since: 7.3.7, release: 3.8.3 }
      - { since: 7.3.9, release: 3.8.4 }
      - { since: 7.4.0, release: 3.6.4 }
      - { since: 7.4.4, release: 3.8.3 }
      - { since: 7.4.6, release: 3.8.4 }
      - { since: 7.5.0, release: 3.6.4 }
      - { since: 7.5.3, release: 3.8.3 }
      - { since: 7.5.5, release: 3.8.4 }
      - { since: 7.5.14, release: 3.8.6 }
      - { since: 7.6.0, release: 3.8.3 }
      - { since: 7.6.1, release: 3.8.4 }
      - { since: 7.6.11, release: 3.8.6 }
      - { since: 7.7.0, release: 3.8.4 }
      - { since: 7.7.9, release: 3.8.6 }
      - { since: 7.8.0, release: 3.8.4 }
      - { since: 7.8.8, release: 3.8.6 }
      - { since: 7.9.0, release: 3.8.4 }
      - { since: 7.9.7, release: 3.8.6 }
    command: [/usr/bin/zookeeper-server-start, /etc/kafka/zookeeper.properties]
    startCommand: /etc/confluent/docker/run
    lists:
      ZOOKEEPER_SERVERS: { separators: ;, line: "server.{number}={value}", keepsEmptyValues: true }
      ZOOKEEPER_GROUPS: { separators: ;, line: "group.{number}={value}" }
      ZOOKEEPER_WEIGHTS: { separators: ;, line: "weight.{number}={value}" }
    heap: 512m
    ownVariables: [ZOOKEEPER_, KAFKA_, CONFLUENT_, CUB_]
    emptyVariables: written
    jvmVariable: KAFKA_OPTS
    template: /etc/confluent/docker/zookeeper.properties.template
    # Only a branch that was never released reads it (confluentinc/kafka-images@93414f5ba).
    ignores: [ZOOKEEPER_4LW_COMMANDS_WHITELIST]
    changes:
      - sources: ["confluentinc/kafka-images@v5.4.11, v5.5.0: zookeeper.properties.template"]
        tags: [{ until: 5.4.11 }]
        ignores:
          - ZOOKEEPER_ADMIN_*
          - ZOOKEEPER_AUTH_PROVIDER_*
          - ZOOKEEPER_CLIENT_CNXN_SOCKET
          - ZOOKEEPER_CLIENT_PORT_UNIFICATION
          - ZOOKEEPER_SECURE_CLIENT_PORT
          - ZOOKEEPER_SERVER_CNXN_*
          - ZOOKEEPER_SSL_*
          - ZOOKEEPER_X509_*
      - sources: ["confluentinc/kafka-images@v5.5.15, v6.0.0: zookeeper/Dockerfile.deb8, zookeeper/Dockerfile.ubi8"]
        tags: [{ until: 5.5.15 }]
        user: { id: 0 }
      - sources: ["confluentinc/kafka-images: zookeeper/include/etc/confluent/docker/configure, at each tag"]
        tags:
          - { until: 5.5.7 }
          - { since: 6.0.0, until: 6.0.5 }
          - { since: 6.1.0, until: 6.1.4 }
          - { since: 6.2.0, until: 6.2.2 }
          - { since: 7.0.0, until: 7.0.1 }
        rules:
          - { variables: [ZOOKEEPER_CLIENT_PORT], must: any-set, example: "2181" }
          - { if: ZOOKEEPER_SERVERS, variables: [ZOOKEEPER_SERVER_ID], must: all-set }
    rules:
      - { variables: [ZOOKEEPER_CLIENT_PORT, ZOOKEEPER_SECURE_CLIENT_PORT], must: any-set, example: "2181" }
      - { if: ZOOKEEPER_SERVERS, variables: [ZOOKEEPER_SERVER_ID], must: all-set }
      - if: ZOOKEEPER_SERVERS
        variables: [ZOOKEEPER_GROUPS]
        must: { pattern: "[^;]+(;[^;]+)*", means: a list without empty entries }
    writes:
      /etc/kafka/zookeeper.properties:
        - dataDir=/var/lib/zookeeper/data
        - dataLogDir=/var/lib/zookeeper/log
        - clientPort=$ZOOKEEPER_CLIENT_PORT
        - tickTime=$ZOOKEEPER_TICK_TIME
        - globalOutstandingLimit=$ZOOKEEPER_GLOBAL_OUTSTANDING_LIMIT
        - preAllocSize=$ZOOKEEPER_PRE_ALLOC_SIZE
        - snapCount=$ZOOKEEPER_SNAP_COUNT
        - traceFile=$ZOOKEEPER_TRACE_FILE
        - maxClientCnxns=$ZOOKEEPER_MAX_CLIENT_CNXNS
        - clientPortAddress=$ZOOKEEPER_CLIENT_PORT_ADDRESS
        - minSessionTimeout=$ZOOKEEPER_MIN_SESSION_TIMEOUT
        - maxSessionTimeout=$ZOOKEEPER_MAX_SESSION_TIMEOUT
        - fsync.warningthresholdms=$ZOOKEEPER_FSYNC_WARNING_THRESHOLDMS
        - autopurge.snapRetainCount=$ZOOKEEPER_AUTOPURGE_SNAP_RETAIN_COUNT
        - autopurge.purgeInterval=$ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL
        - syncEnabled=$ZOOKEEPER_SYNC_ENABLED
        - electionAlg=$ZOOKEEPER_ELECTION_ALG
        - leaderServes=$ZOOKEEPER_LEADER_SERVES
        - cnxTimeout=$ZOOKEEPER_CNX_TIMEOUT
        - forceSync=$ZOOKEEPER_FORCE_SYNC
        - jute.maxbuffer=$ZOOKEEPER_JUTE_MAX_BUFFER
        - skipACL=$ZOOKEEPER_SKIP_ACL
        - quorumListenOnAllIPs=$ZOOKEEPER_QUORUM_LISTEN_ON_ALL_IPS
        - clientCnxnSocket=$ZOOKEEPER_CLIENT_CNXN_SOCKET
        - secureClientPort=$ZOOKEEPER_SECURE_CLIENT_PORT
        - serverCnxnSocket=$ZOOKEEPER_SERVER_CNXN_SOCKET
        - X509AuthenticationProvider.superUser=$ZOOKEEPER_X509_AUTHENTICATION_PROVIDER_SUPER_USER
        - ssl.authProvider=$ZOOKEEPER_SSL_AUTH_PROVIDER
        - sslQuorum=$ZOOKEEPER_SSL_QUORUM
        - serverCnxnFactory=$ZOOKEEPER_SERVER_CNXN_FACTORY
        - authProvider.x509=$ZOOKEEPER_AUTH_PROVIDER_X509
        - authProvider.sasl=$ZOOKEEPER_AUTH_PROVIDER_SASL
        - client.portUnification=$ZOOKEEPER_CLIENT_PORT_UNIFICATION
        - admin.enableServer=$ZOOKEEPER_ADMIN_ENABLE_SERVER
        - admin.serverAddress=$ZOOKEEPER_ADMIN_SERVER_ADDRESS
        - admin.serverPort=$ZOOKEEPER_ADMIN_SERVER_PORT
        - admin.idleTimeout=$ZOOKEEPER_ADMIN_IDLE_TIMEOUT
        - admin.commandURL=$ZOOKEEPER_ADMIN_COMMAND_URL
        - initLimit=${ZOOKEEPER_INIT_LIMIT:-${ZOOKEEPER_SERVERS:+10}}
        - syncLimit=${ZOOKEEPER_SYNC_LIMIT:-${ZOOKEEPER_SERVERS:+5}}
        - ssl.clientAuth=$ZOOKEEPER_SSL_CLIENT_AUTH
        - ssl.keyStore.location=$ZOOKEEPER_SSL_KEYSTORE_LOCATION
        - ssl.keyStore.password=$ZOOKEEPER_SSL_KEYSTORE_PASSWORD
        - ssl.keyStore.type=$ZOOKEEPER_SSL_KEYSTORE_TYPE
        - ssl.trustStore.location=$ZOOKEEPER_SSL_TRUSTSTORE_LOCATION
        - ssl.trustStore.password=$ZOOKEEPER_SSL_TRUSTSTORE_PASSWORD
        - ssl.trustStore.type=$ZOOKEEPER_SSL_TRUSTSTORE_TYPE
        - ssl.enabledProtocols=$ZOOKEEPER_SSL_ENABLED_PROTOCOLS
        - ssl.ciphersuites=$ZOOKEEPER_SSL_CIPHER_SUITES
        - ssl.context.supplier.class=$ZOOKEEPER_SSL_CONTEXT_SUPPLIER_CLASS
        - ssl.hostnameVerification=$ZOOKEEPER_SSL_HOSTNAME_VERIFICATION
        - ssl.crl=$ZOOKEEPER_SSL_CRL
        - ssl.ocsp=$ZOOKEEPER_SSL_OCPS
        - ssl.handshakeDetectionTimeoutMillis=$ZOOKEEPER_SSL_HANDSHAKE_DETECTION_TIMEOUT_MILLIS
        - ssl.quorum.clientAuth=$ZOOKEEPER_SSL_QUORUM_CLIENT_AUTH
        - ssl.quorum.keyStore.location=$ZOOKEEPER_SSL_QUORUM_KEYSTORE_LOCATION
        - ssl.quorum.keyStore.password=$ZOOKEEPER_SSL_QUORUM_KEYSTORE_PASSWORD
        - ssl.quorum.keyStore.type=$ZOOKEEPER_SSL_QUORUM_KEYSTORE_TYPE
        - ssl.quorum.trustStore.location=$ZOOKEEPER_SSL_QUORUM_TRUSTSTORE_LOCATION
        - ssl.quorum.trustStore.password=$ZOOKEEPER_SSL_QUORUM_TRUSTSTORE_PASSWORD
        - ssl.quorum.trustStore.type=$ZOOKEEPER_SSL_QUORUM_TRUSTSTORE_TYPE
        - ssl.quorum.enabledProtocols=$ZOOKEEPER_SSL_QUORUM_ENABLED_PROTOCOLS
        - ssl.quorum.ciphersuites=$ZOOKEEPER_SSL_QUORUM_CIPHER_SUITES
        - ssl.quorum.context.supplier.class=$ZOOKEEPER_SSL_QUORUM_CONTEXT_SUPPLIER_CLASS
        - ssl.quorum.hostnameVerification=$ZOOKEEPER_SSL_QUORUM_HOSTNAME_VERIFICATION
        - ssl.quorum.crl=$ZOOKEEPER_SSL_QUORUM_CRL
        - ssl.quorum.ocsp=$ZOOKEEPER_SSL_QUORUM_OCPS
        - ssl.quorum.handshakeDetectionTimeoutMillis=$ZOOKEEPER_SSL_QUORUM_HANDSHAKE_DETECTION_TIMEOUT_MILLIS
        - $ZOOKEEPER_SERVERS
        - $ZOOKEEPER_GROUPS
        - $ZOOKEEPER_WEIGHTS
      /var/lib/zookeeper/data/myid: [$ZOOKEEPER_SERVER_ID]
    volumes: [/var/lib/zookeeper/data, /var/lib/zookeeper/log, /etc/zookeeper/secrets]
    user: { id: 1000 }
    packaging: container
    libraries: confluent
  - sources:
      - "bitnami/bitnami-docker-zookeeper@3.4.14-debian-9-r33: 3/debian-9/Dockerfile, rootfs/zookeeper-inputs.json"
    names: [bitnami/zookeeper, bitnamilegacy/zookeeper]
    until: 3.4.14
    command: *bitnami-command
    startCommand: /opt/bitnami/scripts/zookeeper/entrypoint.sh /opt/bitnami/scripts/zookeeper/run.sh
    environment:
      ALLOW_ANONYMOUS_LOGIN: "no"
      BITNAMI_DEBUG: "false"
      ZOO_PORT_NUMBER: "2181"
      ZOO_SERVER_ID: "1"
      ZOO_TICK_TIME: "2000"
      ZOO_INIT_LIMIT: "10"
      ZOO_SYNC_LIMIT: "5"
      ZOO_MAX_CLIENT_CNXNS: "60"
      ZOO_HEAP_SIZE: "1024"
    # The scripts that read the list in these tags aren't in the repository.
    lists:
      ZOO_SERVERS: { separators: ";, ", line: "server.{number}={value}" }
    emptyVariables: default
    jvmVariable: JVMFLAGS
    heapVariable: ZOO_HEAP_SIZE
    moved: *bitnami-move
    changes:
      - sources: ["bitnami/bitnami-docker-zookeeper@3.4.10-r35: 3/rootfs/zookeeper-inputs.json"]
        tags: [{ until: 3.4.10 }]
        ignores: [ZOO_MAX_CLIENT_CNXNS]
    ownVariables: [ZOO_]
    writes:
      /opt/bitnami/zookeeper/conf/zoo.cfg:
        - dataDir=/bitnami/zookeeper/data
        - clientPort=$ZOO_PORT_NUMBER
        - tickTime=$ZOO_TICK_TIME
        - initLimit=$ZOO_INIT_LIMIT
        - syncLimit=$ZOO_SYNC_LIMIT
        - maxClientCnxns=$ZOO_MAX_CLIENT_CNXNS
        - $ZOO_SERVERS
      /opt/bitnami/zookeeper/conf/java.env: *bitnami-java-env
      /bitnami/zookeeper/data/myid: [$ZOO_SERVER_ID]
    volumes: []
    user: { id: 1001 }
    packaging: container
  - sources:
      - "bitnami/containers: bitnami/zookeeper/3.9/debian-12/rootfs/opt/bitnami/scripts"
      - "bitnami/containers, issues 83267 and 85844 (the move to bitnamilegacy)"
    names: [bitnami/zookeeper, bitnamilegacy/zookeeper]
    since: 3.5.0
    followsReleases: true
    latestSeries: "3.9"
    command: *bitnami-command
    startCommand: /opt/bitnami/scripts/zookeeper/entrypoint.sh /opt/bitnami/scripts/zookeeper/run.sh
    environment:
      ALLOW_ANONYMOUS_LOGIN: "no"
      BITNAMI_DEBUG: "false"
      ZOO_PORT_NUMBER: "2181"
      ZOO_SERVER_ID: "1"
      ZOO_TICK_TIME: "2000"
      ZOO_INIT_LIMIT: "10"
      ZOO_SYNC_LIMIT: "5"
      ZOO_MAX_CLIENT_CNXNS: "60"
      ZOO_4LW_COMMANDS_WHITELIST: srvr, mntr
      ZOO_HEAP_SIZE: "1024"
      ZOO_HC_TIMEOUT: "5"
      ZOO_MAX_CNXNS: "0"
      ZOO_AUTOPURGE_INTERVAL: "0"
      ZOO_AUTOPURGE_RETAIN_COUNT: "3"
      ZOO_MAX_SESSION_TIMEOUT: "40000"
      ZOO_PRE_ALLOC_SIZE: "65536"
      ZOO_SNAPCOUNT: "100000"
      ZOO_ENABLE_ADMIN_SERVER: "yes"
      ZOO_ADMIN_SERVER_PORT_NUMBER: "8080"
      ZOO_PROMETHEUS_METRICS_PORT_NUMBER: "7000"
      ZOO_TLS_PORT_NUMBER: "3181"
      ZOO_TLS_CLIENT_AUTH: need
      ZOO_TLS_QUORUM_CLIENT_AUTH: need
    lists:
      ZOO_SERVERS:
        separators: ";, "
        line: "server.{number}={value}"
        numberAfter: "::"
        firstLineOnly: true
        ignoresSingleValue: true
        values:
          pattern: '\S+:\d+:\d+(:observer|:participant)?'
          means: "`host:port:port` or `host:port:port:observer`"
    switches:
      - ZOO_ENABLE_AUTH
      - ZOO_ENABLE_QUORUM_AUTH
      - ZOO_FIPS_MODE
      - ZOO_ENABLE_ADMIN_SERVER
      - ZOO_ENABLE_PROMETHEUS_METRICS
      - ZOO_LISTEN_ALLIPS_ENABLED
      - ZOO_RECONFIG_ENABLED
      - ZOO_TLS_CLIENT_ENABLE
      - ZOO_TLS_QUORUM_ENABLE
    optionPrefix: ZOO_CFG_
    requiresOneOf: [ALLOW_ANONYMOUS_LOGIN, ZOO_ENABLE_AUTH]
    rules:
      - variables: [ZOO_PORT_NUMBER, ZOO_PROMETHEUS_METRICS_PORT_NUMBER]
        must: &unprivileged-port
          pattern: '102[4-9]|10[3-9]\d|1[1-9]\d\d|[2-9]\d{3}|\d{5}'
          means: a port from 1024 on
      - { variables: [ZOO_PORT_NUMBER, ZOO_PROMETHEUS_METRICS_PORT_NUMBER], must: differ }
      - { if: ZOO_ENABLE_ADMIN_SERVER, variables: [ZOO_ADMIN_SERVER_PORT_NUMBER], must: *unprivileged-port }
      - { if: ZOO_ENABLE_ADMIN_SERVER, variables: [ZOO_PORT_NUMBER, ZOO_ADMIN_SERVER_PORT_NUMBER], must: differ }
      - if: ZOO_ENABLE_ADMIN_SERVER
        variables: [ZOO_PROMETHEUS_METRICS_PORT_NUMBER, ZOO_ADMIN_SERVER_PORT_NUMBER]
        must: differ
      - { variables: [ZOO_SERVER_USERS, ZOO_SERVER_PASSWORDS], must: same-length }
      - if: ZOO_ENABLE_QUORUM_AUTH
        variables:
          [ZOO_QUORUM_LEARNER_USER, ZOO_QUORUM_LEARNER_PASSWORD, ZOO_QUORUM_SERVER_USERS, ZOO_QUORUM_SERVER_PASSWORDS]
        must: all-set
      - if: ZOO_ENABLE_QUORUM_AUTH
        variables: [ZOO_QUORUM_SERVER_USERS, ZOO_QUORUM_SERVER_PASSWORDS]
        must: same-length
      - if: ZOO_TLS_CLIENT_ENABLE
        variables: [ZOO_TLS_CLIENT_KEYSTORE_FILE, ZOO_TLS_CLIENT_TRUSTSTORE_FILE]
        must: all-set
      - if: ZOO_TLS_QUORUM_ENABLE
        variables: [ZOO_TLS_QUORUM_KEYSTORE_FILE, ZOO_TLS_QUORUM_TRUSTSTORE_FILE]
        must: all-set
      - variables: [ZOO_TLS_CLIENT_AUTH, ZOO_TLS_QUORUM_CLIENT_AUTH]
        must: { pattern: none|want|need, means: "`none`, `want` or `need`" }
      - variables: [ZOO_PEER_TYPE]
        must: { pattern: observer|participant, means: "`observer` or `participant`" }
    emptyVariables: default
    fileSuffix: _FILE
    jvmVariable: JVMFLAGS
    heapVariable: ZOO_HEAP_SIZE
    moved: *bitnami-move
    # The last builds of 3.5.9, 3.6.3 and 3.7.0 were made in 2022, with the scripts of 3.8.0.
    changes:
      - sources: ["bitnami/containers@f514b05a8726: bitnami/zookeeper/3.9/debian-12"]
        tags: [{ since: 3.9.4 }]
        requiresOneOf: []
        environment: { ZOO_FIPS_MODE: "yes" }
        rules:
          - { if: ZOO_ENABLE_AUTH, variables: [ZOO_FIPS_MODE], must: "off" }
      - sources: ["bitnami/containers@7536cae54704: bitnami/zookeeper/3.6/debian-11"]
        tags: [{ until: 3.7.0 }]
        ignores:
          - ZOO_TLS_CLIENT_KEYSTORE_TYPE
          - ZOO_TLS_CLIENT_TRUSTSTORE_TYPE
          - ZOO_TLS_QUORUM_KEYSTORE_TYPE
          - ZOO_TLS_QUORUM_TRUSTSTORE_TYPE
      - sources: ["bitnami/bitnami-docker-zookeeper@3.6.2-debian-10-r186, and pull request 78 (ZOO_CFG_)"]
        tags: [{ until: 3.5.8 }, { since: 3.6.0, until: 3.6.2 }]
        ignores:
          - ZOO_CFG_*
          - ZOO_ENABLE_ADMIN_SERVER
          - ZOO_ADMIN_SERVER_PORT_NUMBER
          - ZOO_ENABLE_QUORUM_AUTH
          - ZOO_PEER_TYPE
          - ZOO_PRE_ALLOC_SIZE
          - ZOO_SNAPCOUNT
        lists:
          ZOO_SERVERS:
            separators: ";, "
            line: "server.{number}={value}"
            numberAfter: "::"
            firstLineOnly: true
            ignoresSingleValue: true
            values: *host-and-ports
            numbers: { pattern: '[1-9]\d*', means: a number from 1 on }
      - sources: ["bitnami/bitnami-docker-zookeeper@3.6.1-debian-10-r109"]
        tags: [{ until: 3.5.8 }, { since: 3.6.0, until: 3.6.1 }]
        ignores: [ZOO_TLS_CLIENT_AUTH, ZOO_TLS_QUORUM_CLIENT_AUTH]
        lists:
          ZOO_SERVERS:
            separators: ";, "
            line: "server.{number}={value}"
            numberAfter: "::"
            firstLineOnly: true
            ignoresSingleValue: true
            values: *host-and-ports
            numbers: { pattern: "[1-9]+", means: a number without the digit 0 }
      - sources: ["bitnami/bitnami-docker-zookeeper@3.6.0-debian-10-r69"]
        tags: [{ until: 3.5.8 }, { since: 3.6.0, until: 3.6.0 }]
        ignores: [ZOO_DATA_LOG_DIR, ZOO_MAX_SESSION_TIMEOUT]
        environment: { ZOO_MAX_SESSION_TIMEOUT: "" }
        lists: { ZOO_SERVERS: *bitnami-unnumbered-list }
      - sources: ["bitnami/bitnami-docker-zookeeper@3.5.7-debian-10-r23"]
        tags: [{ until: 3.5.8 }]
        ignores:
          - ZOO_ENABLE_PROMETHEUS_METRICS
          - ZOO_PROMETHEUS_METRICS_PORT_NUMBER
          - ZOO_MAX_CNXNS
          - ZOO_TLS_*
        environment: { ZOO_MAX_CNXNS: "" }
      - sources: ["bitnami/bitnami-docker-zookeeper@3.5.5-debian-9-r134"]
        tags: [{ until: 3.5.5 }]
        ignores: [ZOO_LISTEN_ALLIPS_ENABLED]
    ownVariables: [ZOO_]
    writes:
      /opt/bitnami/zookeeper/conf/zoo.cfg:
        - dataDir=/bitnami/zookeeper/data
        - dataLogDir=$ZOO_DATA_LOG_DIR
        - clientPort=$ZOO_PORT_NUMBER
        - tickTime=$ZOO_TICK_TIME
        - initLimit=$ZOO_INIT_LIMIT
        - syncLimit=$ZOO_SYNC_LIMIT
        - maxClientCnxns=$ZOO_MAX_CLIENT_CNXNS
        - 4lw.commands.whitelist=$ZOO_4LW_COMMANDS_WHITELIST
        - maxCnxns=$ZOO_MAX_CNXNS
        - preAllocSize=$ZOO_PRE_ALLOC_SIZE
        - snapCount=$ZOO_SNAPCOUNT
        - maxSessionTimeout=$ZOO_MAX_SESSION_TIMEOUT
        - autopurge.purgeInterval=$ZOO_AUTOPURGE_INTERVAL
        - autopurge.snapRetainCount=$ZOO_AUTOPURGE_RETAIN_COUNT
        - peerType=$ZOO_PEER_TYPE
        - reconfigEnabled=${ZOO_RECONFIG_ENABLED:-false}
        - quorumListenOnAllIPs=${ZOO_LISTEN_ALLIPS_ENABLED:-false}
        - admin.enableServer=${ZOO_ENABLE_ADMIN_SERVER:-false}
        - admin.serverPort=${ZOO_ENABLE_ADMIN_SERVER:+$ZOO_ADMIN_SERVER_PORT_NUMBER}
        - metricsProvider.className=${ZOO_ENABLE_PROMETHEUS_METRICS:+org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider}
        - metricsProvider.httpPort=${ZOO_ENABLE_PROMETHEUS_METRICS:+$ZOO_PROMETHEUS_METRICS_PORT_NUMBER}
        - serverCnxnFactory=${ZOO_TLS_CLIENT_ENABLE:+org.apache.zookeeper.server.NettyServerCnxnFactory}
        - serverCnxnFactory=${ZOO_TLS_QUORUM_ENABLE:+org.apache.zookeeper.server.NettyServerCnxnFactory}
        - secureClientPort=${ZOO_TLS_CLIENT_ENABLE:+$ZOO_TLS_PORT_NUMBER}
        - sslQuorum=$ZOO_TLS_QUORUM_ENABLE
        - ssl.clientAuth=${ZOO_TLS_CLIENT_ENABLE:+$ZOO_TLS_CLIENT_AUTH}
        - ssl.keyStore.location=${ZOO_TLS_CLIENT_ENABLE:+$ZOO_TLS_CLIENT_KEYSTORE_FILE}
        - ssl.keyStore.type=${ZOO_TLS_CLIENT_ENABLE:+$ZOO_TLS_CLIENT_KEYSTORE_TYPE}
        - ssl.trustStore.type=${ZOO_TLS_CLIENT_ENABLE:+$ZOO_TLS_CLIENT_TRUSTSTORE_TYPE}
        - ssl.keyStore.password=${ZOO_TLS_CLIENT_ENABLE:+$ZOO_TLS_CLIENT_KEYSTORE_PASSWORD}
        - ssl.trustStore.location=${ZOO_TLS_CLIENT_ENABLE:+$ZOO_TLS_CLIENT_TRUSTSTORE_FILE}
        - ssl.trustStore.password=${ZOO_TLS_CLIENT_ENABLE:+$ZOO_TLS_CLIENT_TRUSTSTORE_PASSWORD}
        - ssl.quorum.clientAuth=${ZOO_TLS_QUORUM_ENABLE:+$ZOO_TLS_QUORUM_CLIENT_AUTH}
        - ssl.quorum.keyStore.location=${ZOO_TLS_QUORUM_ENABLE:+$ZOO_TLS_QUORUM_KEYSTORE_FILE}
        - ssl.quorum.keyStore.type=${ZOO_TLS_QUORUM_ENABLE:+$ZOO_TLS_QUORUM_KEYSTORE_TYPE}
        - ssl.quorum.trustStore.type=${ZOO_TLS_QUORUM_ENABLE:+$ZOO_TLS_QUORUM_TRUSTSTORE_TYPE}
        - ssl.quorum.keyStore.password=${ZOO_TLS_QUORUM_ENABLE:+$ZOO_TLS_QUORUM_KEYSTORE_PASSWORD}
        - ssl.quorum.trustStore.location=${ZOO_TLS_QUORUM_ENABLE:+$ZOO_TLS_QUORUM_TRUSTSTORE_FILE}
        - ssl.quorum.trustStore.password=${ZOO_TLS_QUORUM_ENABLE:+$ZOO_TLS_QUORUM_TRUSTSTORE_PASSWORD}
        - $ZOO_SERVERS
      /opt/bitnami/zookeeper/conf/java.env: *bitnami-java-env
      /bitnami/zookeeper/data/myid: [$ZOO_SERVER_ID]
    volumes: []
    user: { id: 1001 }
    packaging: container
  - sources:
      - "wurstmeister/zookeeper-docker: Dockerfile, start-zk.sh"
    names: [wurstmeister/zookeeper]
    latest: 3.4.13
    command: [/opt/zookeeper-$release/bin/zkServer.sh, start-foreground]
    writes:
      /opt/zookeeper-$release/conf/zoo.cfg:
        - tickTime=2000
        - initLimit=10
        - syncLimit=5
        - dataDir=/opt/zookeeper-$release/data
        - clientPort=2181
        - autopurge.snapRetainCount=3
        - autopurge.purgeInterval=1
    packaging: container
  - sources:
      - "mesoscloud/zookeeper: 3.4.7/centos/7/entrypoint.sh"
    names: [mesoscloud/zookeeper]
    command: [/opt/zookeeper/bin/zkServer.sh, start-foreground]
    lists:
      SERVERS: { separators: ",", line: "server.{number}={value}:2888:3888" }
    writes:
      /opt/zookeeper/conf/zoo.cfg:
        - tickTime=2000
        - initLimit=10
        - syncLimit=5
        - dataDir=/tmp/zookeeper
        - clientPort=2181
        - $SERVERS
      /tmp/zookeeper/myid: ["${MYID:-1}"]
    packaging: container

inLogs: [org.apache.zookeeper, o.a.z., QuorumPeer, NIOServerCxn, NIOServerCnxn, NettyServerCnxn, org.apache.curator]

packagings:
  debian:
    - families: [debian]
      ofPlatform: true
      packages: [zookeeper]
      classpath:
        - /usr/share/java/zookeeper*
        - /usr/share/java/slf4j-*
        - /usr/share/java/log4j-1.2*
        - /usr/share/java/netty*
        - /usr/share/java/servlet-api*
        - /usr/share/java/jline*
        - /usr/share/java/xercesImpl*
        - /usr/share/java/xmlParserAPIs*
      files:
        - path: /etc/zookeeper/conf/zoo.cfg
          template: zoo.cfg.hbs
          view: *zoo-cfg-view
          reader: properties
          except: *zoo-cfg-fixed-keys
          readBy: "{user}"
        - path: /etc/zookeeper/conf/myid
          template: myid.hbs
          view: { id: member.id }
          reader: plain
        - { path: "{setting:dataDir}/myid", link: /etc/zookeeper/conf/myid }
        - path: /etc/zookeeper/conf/log4j.properties
          template: log4j.properties.hbs
          replacedBy: log4j.configuration
          view: *logging-view
        - path: /etc/zookeeper/conf/environment
          template: environment.hbs
          view: *debian-environment-view
          reader: shell
          exportsAll: true
          readBy: "{user}"
      overrides:
        - { paths: [/etc/zookeeper/conf/log4j.xml] }
      installed: { jar: ["/usr/share/java/zookeeper-[0-9]*.jar", /usr/share/java/zookeeper.jar], java: /usr/bin/java }
      service:
        name: zookeeper
        description: ZooKeeper
        command: [/usr/share/zookeeper/bin/zkServer.sh, start-foreground, /etc/zookeeper/conf/zoo.cfg]
        otherCommands:
          - [org.apache.zookeeper.server.quorum.QuorumPeerMain, /etc/zookeeper/conf/zoo.cfg]
          - [/usr/share/zookeeper/bin/zkServer.sh, start, /etc/zookeeper/conf/zoo.cfg]
          - [/usr/share/zookeeper/bin/zkServer.sh, start-foreground]
          - [/usr/share/zookeeper/bin/zkServer.sh, start]
        environment: { JMXDISABLE: "true", JMXLOCALONLY: "true" }
        disablesJmx: *zkserver-without-jmx
        user: zookeeper
        directories: [dataDir, dataLogDir, log_dir, /var/log/zookeeper]
        successStatus: [143]
      transport:
        - { by: file, alters: [white-space-around] }
      propertyTransport:
        - { by: command-line, alters: [words] }
      reservedVariables:
        - *reserved-server-jvmflags
        - *reserved-jvmflags
        - { name: JAVA_OPTS, instead: "jvm { options = […] }" }
        - { name: ZOOMAIN }
        - { name: ZOOCFGDIR }
        - { name: ZOOCFG }
        - { name: ZOO_LOG_DIR, instead: log_dir = … }
        - *reserved-log4j-prop
        - *reserved-root-logger
        - *reserved-log-size
        - *reserved-log-backups
        - { name: JAVA, instead: "jvm { home = … }" }
        - { name: CLASSPATH }
      scriptJvmOptions: [*jvmflags, *local-jmx, *remote-jmx]
      ownJvmWords: *zkserver-own-words
      startWords:
        - -Dcom.sun.management.jmxremote.local.only=${JMXLOCALONLY}
        - -XX:+HeapDumpOnOutOfMemoryError
        - -XX:OnOutOfMemoryError=kill -9 %p
        - ${JMXPORT:+-Dcom.sun.management.jmxremote.*}
        - ${JMXPORT:+-Dzookeeper.jmx.log4j.disable=*}
        - ${JMXHOSTNAME:+-Djava.rmi.server.hostname=*}
      scriptVariables:
        - GREP
        - KILL
        - ZOOBIN
        - ZOOBINDIR
        - ZOO_CMD
        - ZOO_DATADIR
        - ZOO_DATALOGDIR
        - ZOO_LOG_FILE
        - _ZOO_DAEMON_OUT
        - jar
      disabled:
        - option: admin.enableServer
          without: servlet-api
          in: /etc/{service}/conf/environment
          since: 3.8.0
          until: 3.9.3
      packaged: { /etc/zookeeper/conf/environment: "JMXLOCALONLY=true\n" }
      packagedVariables: [GROUP, JAVA_OPTS, NAME, PIDDIR, PIDFILE, SCRIPTNAME, USER]
      further:
        files:
          - path: /etc/{service}/conf/zoo.cfg
            template: zoo.cfg.hbs
            view: *zoo-cfg-view
            reader: properties
            except: *zoo-cfg-fixed-keys
            readBy: "{user}"
          - *myid-in-conf
          - *myid-link
          - path: /etc/{service}/conf/log4j.properties
            template: log4j.properties.hbs
            replacedBy: log4j.configuration
            view: *logging-view
          - path: /etc/{service}/conf/environment
            template: environment.hbs
            view: *debian-environment-view
            reader: shell
            exportsAll: true
            readBy: "{user}"
          - { path: "/etc/{service}/bin/zkEnv.sh", link: "/etc/{service}/conf/environment" }
          - { path: "/etc/{service}/bin/zkServer.sh", link: /usr/share/zookeeper/bin/zkServer.sh }
        overrides:
          - { paths: ["/etc/{service}/conf/log4j.xml"] }
        service:
          name: zookeeper
          description: ZooKeeper
          command: ["/etc/{service}/bin/zkServer.sh", start-foreground, "/etc/{service}/conf/zoo.cfg"]
          environment: { JMXDISABLE: "true", JMXLOCALONLY: "true" }
          disablesJmx: *zkserver-without-jmx
          user: zookeeper
          directories: *service-directories
          successStatus: [143]
        switchedOff: [zookeeper]
  tarball:
    - files:
        - path: /etc/{service}/conf/zoo.cfg
          elsewhere: ["{ZOOCFGDIR}/zoo.cfg", "{prefix}/conf/zoo.cfg"]
          template: zoo.cfg.hbs
          view: *zoo-cfg-view
          reader: properties
          except: *zoo-cfg-fixed-keys
          readBy: "{user}"
        - *myid-in-conf
        - *myid-link
        - *log4j-file
        - *logback-file
        - path: /etc/{service}/conf/zookeeper-env.sh
          elsewhere:
            - "{ZOOCFGDIR}/zookeeper-env.sh"
            - "{ZOOCFGDIR}/java.env"
            - "{prefix}/conf/zookeeper-env.sh"
            - "{prefix}/conf/java.env"
          thenReads: java.env
          exportsAll: true
          template: zookeeper-env.sh.hbs
          view: *jvm-environment-view
          reader: shell
          readBy: "{user}"
      overrides: [*log4j-xml-override]
      installed:
        jar:
          - "{prefix}/zookeeper-[0-9]*.jar"
          - "{prefix}/lib/zookeeper-[0-9]*.jar"
          - "{prefix}/share/zookeeper/zookeeper-[0-9]*.jar"
      service:
        name: zookeeper
        description: ZooKeeper
        command: ["{prefix}/bin/zkServer.sh", start-foreground, "/etc/{service}/conf/zoo.cfg"]
        otherCommands:
          - [org.apache.zookeeper.server.quorum.QuorumPeerMain, "/etc/{service}/conf/zoo.cfg"]
          - ["{prefix}/bin/zkServer.sh", start, "/etc/{service}/conf/zoo.cfg"]
          - ["{prefix}/bin/zkServer.sh", --config, "{ZOOCFGDIR}", start]
          - ["{prefix}/bin/zkServer.sh", --config, "{ZOOCFGDIR}", start-foreground]
          - ["{prefix}/bin/zkServer.sh", start-foreground]
          - ["{prefix}/bin/zkServer.sh", start]
        environment:
          ZOOCFGDIR: /etc/{service}/conf
          ZOO_LOG_DIR: /var/log/{service}
          JMXDISABLE: "true"
          JMXLOCALONLY: "true"
        disablesJmx: *zkserver-without-jmx
        user: zookeeper
        createsUser: true
        directories: *service-directories
        successStatus: [143]
      transport:
        - { by: file, alters: [white-space-around] }
      propertyTransport:
        - { by: command-line, alters: [words] }
      reservedVariables: *zkserver-reserved-variables
      classpath:
        - "{prefix}/lib/*"
        - "{prefix}/zookeeper-*"
        - "{prefix}/build/*"
        - "{prefix}/src/*"
        - "{prefix}/share/zookeeper/*"
        - "{prefix}/conf"
      scriptJvmOptions: *zkserver-jvm-options
      ownJvmWords: *zkserver-own-words
      heapSince: 3.5.0
      startWords:
        - -Dcom.sun.management.jmxremote.local.only=${JMXLOCALONLY:-false}
        - -Xmx${ZK_SERVER_HEAP:-1000}m
        - -XX:+HeapDumpOnOutOfMemoryError
        - -XX:OnOutOfMemoryError=kill -9 %p
        - ${JMXPORT:+-Dcom.sun.management.jmxremote.*}
        - ${JMXPORT:+-Dzookeeper.jmx.log4j.disable=*}
        - ${JMXHOSTNAME:+-Djava.rmi.server.hostname=*}
      packagedVariables: [CLIENT_JVMFLAGS]
      scriptVariables: *zkserver-script-variables
      prefix:
        - { path: "/opt/zookeeper-{release}" }
        - { since: 3.5.5, path: "/opt/apache-zookeeper-{release}-bin" }
      download:
        current: https://downloads.apache.org/zookeeper
        mirror: https://archive.apache.org/dist/zookeeper
        directory: zookeeper-{release}
        suffixes: { 3.5.0: -alpha, 3.5.1: -alpha, 3.5.2: -alpha, 3.5.3: -beta, 3.5.4: -beta }
  confluent:
    - sources:
        - "confluentinc/cp-ansible: roles/zookeeper"
        - "apache/kafka: bin/kafka-run-class.sh"
      partOf: confluentinc/cp-zookeeper
      classpath: [/usr/share/java/kafka/*, /usr/share/java/confluent-*, /usr/share/java/support-metrics-*, /usr/support-metrics-*, /usr/ce-*]
      files:
        - path: /etc/kafka/zookeeper{instance}.properties
          template: zoo.cfg.hbs
          view: *zoo-cfg-view
          reader: properties
          except: *zoo-cfg-fixed-keys
          readBy: "{user}"
        - *myid-in-data-dir
        - *kafka-log4j-file
        - path: /etc/kafka/start-zookeeper{instance}
          template: kafka-start.hbs
          view: *kafka-start-view
          reader: shell
          mode: "0755"
          readBy: "{user}"
      installed: { jar: ["/usr/share/java/kafka/zookeeper-[0-9]*.jar"] }
      service:
        name: confluent-zookeeper
        description: ZooKeeper
        command:
          - /etc/kafka/start-zookeeper{instance}
          - /usr/bin/zookeeper-server-start
          - /etc/kafka/zookeeper{instance}.properties
        otherCommands:
          - [/usr/bin/zookeeper-server-start, "/etc/kafka/zookeeper{instance}.properties"]
          - [/usr/bin/zookeeper-server-start, -daemon, "/etc/kafka/zookeeper{instance}.properties"]
          - [org.apache.zookeeper.server.quorum.QuorumPeerMain, "/etc/kafka/zookeeper{instance}.properties"]
        environment:
          LOG_DIR: /var/log/zookeeper{instance}
          KAFKA_LOG4J_OPTS: *kafka-log4j-options
          KAFKA_JMX_OPTS: *kafka-jmx-options
        disablesJmx: *kafka-without-jmx
        logVariable: [LOG_DIR, KAFKA_LOG4J_OPTS]
        user: cp-kafka
        directories: [dataDir, dataLogDir, log_dir, "/var/log/zookeeper{instance}"]
        successStatus: [143]
      transport:
        - { by: file, alters: [white-space-around] }
      propertyTransport:
        - { by: command-line, alters: [words] }
      reservedVariables: *kafka-reserved-variables
      scriptJvmOptions: *kafka-jvm-options
      startWords: *kafka-jvm-arguments
      ownJvmWords: [-XX:InitialHeapSize=512m, *java-agent]
      scriptVariables: *kafka-script-variables
  kafka:
    - sources:
        - "apache/kafka: bin/zookeeper-server-start.sh, bin/kafka-run-class.sh"
        - https://central.sonatype.com/artifact/org.apache.kafka/kafka_2.12 (the ZooKeeper version in each POM)
      files:
        - path: /etc/{service}/zookeeper.properties
          elsewhere: ["{prefix}/config/zookeeper.properties"]
          template: zoo.cfg.hbs
          view: *zoo-cfg-view
          reader: properties
          except: *zoo-cfg-fixed-keys
          readBy: "{user}"
        - *myid-in-data-dir
        - *kafka-log4j-file
        - path: /etc/{service}/start
          template: kafka-start.hbs
          view: *kafka-start-view
          reader: shell
          mode: "0755"
          readBy: "{user}"
      installed: { jar: ["{prefix}/libs/zookeeper-[0-9]*.jar"] }
      service:
        name: zookeeper
        description: ZooKeeper
        command:
          - /etc/{service}/start
          - "{prefix}/bin/zookeeper-server-start.sh"
          - /etc/{service}/zookeeper.properties
        otherCommands:
          - ["{prefix}/bin/zookeeper-server-start.sh", "/etc/{service}/zookeeper.properties"]
          - ["{prefix}/bin/zookeeper-server-start.sh", -daemon, "/etc/{service}/zookeeper.properties"]
          - [org.apache.zookeeper.server.quorum.QuorumPeerMain, "/etc/{service}/zookeeper.properties"]
        environment:
          LOG_DIR: /var/log/{service}
          KAFKA_LOG4J_OPTS: *kafka-log4j-options
          KAFKA_JMX_OPTS: *kafka-jmx-options
        disablesJmx: *kafka-without-jmx
        logVariable: [LOG_DIR, KAFKA_LOG4J_OPTS]
        user: zookeeper
        createsUser: true
        directories: *service-directories
        successStatus: [143]
      transport:
        - { by: file, alters: [white-space-around] }
      propertyTransport:
        - { by: command-line, alters: [words] }
      reservedVariables: *kafka-reserved-variables
      scriptJvmOptions: *kafka-jvm-options
      startWords: *kafka-jvm-arguments
      ownJvmWords: [-XX:InitialHeapSize=512m, *java-agent]
      scriptVariables: *kafka-script-variables
      classpath: ["{prefix}/libs/*", "{prefix}/support-metrics-*"]
      prefix:
        - { path: /opt/kafka }
      partOf:
        - { since: 0.8.2, release: 3.4.6 }
        - { since: 0.10.1, release: 3.4.8 }
        - { since: 0.10.2, release: 3.4.9 }
        - { since: 0.11.0, release: 3.4.10 }
        - { since: 2.0.0, release: 3.4.13 }
        - { since: 2.3.0, release: 3.4.14 }
        - { since: 2.4.0, release: 3.5.6 }
        - { since: 2.4.1, release: 3.5.7 }
        - { since: 2.5.1, release: 3.5.8 }
        - { since: 2.6.2, release: 3.5.9 }
        - { since: 2.7.0, release: 3.5.8 }
        - { since: 2.7.1, release: 3.5.9 }
        - { since: 3.0.0, release: 3.6.3 }
        - { since: 3.4.1, release: 3.6.4 }
        - { since: 3.6.0, release: 3.8.2 }
        - { since: 3.6.1, release: 3.8.3 }
        - { since: 3.6.2, release: 3.8.4 }
        - { since: 3.7.0, release: 3.8.3 }
        - { since: 3.7.1, release: 3.8.4 }
  bigtop:
    - sources:
        - "apache/bigtop: bigtop-packages/src/common/zookeeper"
      classpath: [/usr/lib/zookeeper/*, /etc/zookeeper/conf]
      files:
        - path: /etc/zookeeper{instance}/conf/zoo.cfg
          template: zoo.cfg.hbs
          view: *zoo-cfg-view
          reader: properties
          except: *zoo-cfg-fixed-keys
          readBy: "{user}"
        - path: /etc/zookeeper{instance}/conf/myid
          template: myid.hbs
          view: { id: member.id }
          reader: plain
        - { path: "{setting:dataDir}/myid", link: "/etc/zookeeper{instance}/conf/myid" }
        - path: /etc/zookeeper{instance}/conf/log4j.properties
          template: log4j.properties.hbs
          replacedBy: log4j.configuration
          view: *logging-view
          until: 3.7.2
        - path: /etc/zookeeper{instance}/conf/logback.xml
          template: logback.xml.hbs
          replacedBy: logback.configurationFile
          view: *logging-view
          since: 3.8.0
        - path: /etc/zookeeper{instance}/conf/zookeeper-env.sh
          thenReads: java.env
          exportsAll: true
          template: zookeeper-env.sh.hbs
          view: *jvm-environment-view
          reader: shell
          readBy: "{user}"
      overrides:
        - { until: 3.7.2, paths: ["/etc/zookeeper{instance}/conf/log4j.xml"] }
      installed: { jar: ["/usr/lib/zookeeper/zookeeper-[0-9]*.jar", "/usr/lib/zookeeper/lib/zookeeper-[0-9]*.jar"] }
      service:
        name: zookeeper-server
        description: ZooKeeper
        command: [/usr/lib/zookeeper/bin/zkServer.sh, start-foreground, "/etc/zookeeper{instance}/conf/zoo.cfg"]
        otherCommands:
          - [/usr/lib/zookeeper/bin/zkServer.sh, start, "/etc/zookeeper{instance}/conf/zoo.cfg"]
          - [/usr/lib/zookeeper/bin/zkServer.sh, start-foreground]
          - [/usr/lib/zookeeper/bin/zkServer.sh, start]
          - [/usr/bin/zookeeper-server, start]
          - [/usr/bin/zookeeper-server, start-foreground]
          - [org.apache.zookeeper.server.quorum.QuorumPeerMain, "/etc/zookeeper{instance}/conf/zoo.cfg"]
        environment:
          ZOOCFGDIR: /etc/zookeeper{instance}/conf
          ZOO_LOG_DIR: /var/log/zookeeper{instance}
          JMXDISABLE: "true"
          JMXLOCALONLY: "true"
        disablesJmx: *zkserver-without-jmx
        user: zookeeper
        directories: [dataDir, dataLogDir, log_dir, "/var/log/zookeeper{instance}"]
        successStatus: [143]
      transport:
        - { by: file, alters: [white-space-around] }
      propertyTransport:
        - { by: command-line, alters: [words] }
      reservedVariables: *zkserver-reserved-variables
      scriptJvmOptions: *zkserver-jvm-options
      ownJvmWords: *zkserver-own-words
      startWords:
        - -Dcom.sun.management.jmxremote.local.only=${JMXLOCALONLY:-false}
        - -XX:+HeapDumpOnOutOfMemoryError
        - -XX:OnOutOfMemoryError=kill -9 %p
        - ${JMXPORT:+-Dcom.sun.management.jmxremote.*}
        - ${JMXPORT:+-Dzookeeper.jmx.log4j.disable=*}
        - ${JMXHOSTNAME:+-Djava.rmi.server.hostname=*}
      scriptVariables: *zkserver-script-variables
  container:
    - sources:
        - >-
          31z4/zookeeper-docker: 3.9.4/docker-entrypoint.sh (writes only missing files, and gives the data to its own
          user)
        - "31z4/zookeeper-docker@HEAD: 3.9.6/Dockerfile (user 1000)"
        - "docker/compose: cmd/compose/compose.go (exit status)"
      files:
        - path: /etc/{service}/compose.yaml
          template: compose.yaml.hbs
          view: { dataLogDir: setting:dataLogDir, openFiles: given.open_files, stopTimeout: given.stop_timeout }
          reader: plain
        - path: /etc/{service}/.env
          template: compose-env.hbs
          view: { service: service.name, release: release, dataDir: setting:dataDir, dataLogDir: setting:dataLogDir }
          reader: envfile
        - path: /etc/{service}/conf/zoo.cfg
          template: zoo.cfg.hbs
          view: *zoo-cfg-view
          reader: properties
          except: *zoo-cfg-fixed-keys
          readBy: "1000"
        - *log4j-file
        - *logback-file
        - path: /etc/{service}/conf/zookeeper-env.sh
          thenReads: java.env
          exportsAll: true
          template: zookeeper-env.sh.hbs
          view: *jvm-environment-view
          reader: shell
          readBy: "1000"
        - path: "{setting:dataDir}/myid"
          template: myid.hbs
          view: { id: member.id }
          reader: plain
          owner: "1000"
          group: root
      overrides: [*log4j-xml-override]
      dependencies:
        - { title: Docker, command: [/usr/bin/docker, version] }
        - { title: Docker Compose, command: [/usr/bin/docker, compose, version] }
      service:
        name: zookeeper
        description: ZooKeeper
        # Without `--exit-code-from`, Compose exits with 0 when the server crashes.
        command: [/usr/bin/docker, compose, --file, "/etc/{service}/compose.yaml", up, --exit-code-from, zookeeper]
        otherCommands:
          - [/usr/bin/docker, compose, --file, "/etc/{service}/compose.yaml", up]
        environment: { JMXDISABLE: "true", JMXLOCALONLY: "true" }
        disablesJmx: *zkserver-without-jmx
        needs: [docker]
        directories: [dataDir, dataLogDir]
        successStatus: [130, 143]
      contentReadBy: "1000"
      isImage: true
      serviceCaveats:
        - setting: user
          why: the image runs the server as user 1000. This user only runs Docker Compose, and needs access to Docker
      transport:
        - { by: file, alters: [white-space-around] }
      propertyTransport:
        - { by: command-line, alters: [words] }
      reservedVariables: *zkserver-reserved-variables
      scriptJvmOptions: *zkserver-jvm-options
      ownJvmWords: *zkserver-own-words
      scriptVariables:
        - SERVICE
        - RELEASE
        - DATA_DIR
        - LOG_DIR
        - GREP
        - KILL
        - ZOOBIN
        - ZOOBINDIR
        - ZOO_CMD
        - ZOO_DATADIR
        - ZOO_DATALOGDIR
        - ZOO_LOG_FILE
        - _ZOO_DAEMON_OUT
        - ZOOCFG
        - ZOOMAIN
        - d
        - f
        - i
      packagedVariables: [CLASSPATH, ZOOKEEPER_CONF, ZOOKEEPER_HOME, ZOOPIDFILE, ZOO_DATADIR_AUTOCREATE_DISABLE]
  custom:
    - sources:
        - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/ServerConfig.java (arguments)"
        - "apache/pulsar@377a2de1b824: pulsar-zookeeper/src/main/java/org/apache/pulsar/zookeeper/ZooKeeperStarter.java"
      launch:
        mainClasses:
          - org.apache.zookeeper.server.quorum.QuorumPeerMain
          - org.apache.zookeeper.server.ZooKeeperServerMain
          - org.apache.pulsar.zookeeper.ZooKeeperStarter
          - org.apache.pulsar.zookeeper.ConfigurationStoreStarter
          - org.apache.pulsar.zookeeper.GlobalZooKeeperStarter
        standaloneClasses: [org.apache.zookeeper.server.ZooKeeperServerMain]
        unsupportedClasses:
          org.apache.hadoop.hbase.zookeeper.HQuorumPeer: HBase configures it from hbase-site.xml
        configFile: /etc/mesosc/{service}/conf/zoo.cfg
        positional:
          - { option: clientPort }
          - { option: dataDir }
          - { option: tickTime }
          - { option: maxClientCnxns, default: "0" }
      files:
        - path: "{config_file}"
          template: zoo.cfg.hbs
          view: *zoo-cfg-view
          reader: properties
          except: *zoo-cfg-fixed-keys
          readBy: "{user}"
        - *myid-in-data-dir
        - path: /etc/mesosc/{service}/start
          template: custom-start.hbs
          view:
            environment: environment
            directory: launch.working_directory
            jvm: jvm.words
            properties: properties
            jar: launch.jar
            classpath: launch.classpath
            mainClass: launch.main_class
            configFile: launch.config_file
          reader: shell
          mode: "0755"
          readBy: "{user}"
      service:
        name: zookeeper
        description: ZooKeeper
        command: ["/etc/mesosc/{service}/start"]
        user: zookeeper
        createsUser: true
        directories: [dataDir, dataLogDir]
        successStatus: [143]
      contentPath: /etc/mesosc/{service}/{option}
      transport:
        - { by: file, alters: [white-space-around] }
      propertyTransport:
        - { by: command-line }
      ownJvmWords: [*java-agent]
      reservedVariables:
        - { name: CLASSPATH, instead: "jvm { classpath = […] }" }
