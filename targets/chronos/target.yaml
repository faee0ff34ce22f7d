# yaml-language-server: $schema=../schemas/yaml/program.json
definitions:
  - &java-opts { variable: JAVA_OPTS }
  - &library-path { options: ["-Djava.library.path=/usr/local/lib:/usr/lib64:/usr/lib"], last: true }
  - &reserved-java-opts
    name: JAVA_OPTS
    instead: jvm { options = […] }
    when: { section: jvm }
  - &start-script-view { prefix: prefix, settings: settings, jvm: jvm.arguments, environment: environment }
  - &libmesos-environment { LIBPROCESS_IP: "{ipv4}", MESOS_NATIVE_JAVA_LIBRARY: "{libmesos}" }

name: chronos
title: Chronos
role: framework
releases: [2.0.1, 2.1.0, 2.3.2, 2.3.3, 2.3.4, 2.4.0, 2.5.0, 2.5.1, 3.0.0, 3.0.1, 3.0.2]
environmentPrefix: CHRONOS_
variables:
  - { from: libprocess, prefix: LIBPROCESS_, program: mesos }
# Chronos passes `master` to libmesos, which reads the file. apache/mesos: src/master/detector/detector.cpp
fileUrls: { master: 2.0.1 }
assumedRelease: 3.0.2
testedReleases: [3.0.2]
numbers: { storedAs: int32 }
defaultPackaging: { "*": mesosphere }
derived:
  master:
    from: masters-zk
    # apache/mesos: src/zookeeper/group.cpp (GroupProcess::create, and the `acl` in its constructor)
    needsCredentials: without them, libmesos creates the masters' path with an open ACL if it is missing
  zk_hosts: own-zk-hosts
  zk_path: own-zk-path
  hostname: node-address
  http_port: { value: 4400 }
  # Later versions have these defaults themselves.
  failover_timeout:
    value: 604800
    until: 2.1.0
    otherwise: Mesos kills the running jobs if Chronos is down for 20 minutes
  mesos_checkpoint:
    value: true
    until: 2.1.0
    otherwise: the restart of an agent kills the jobs that run there
statePaths: [zk_path]

contracts:
  abilities:
    authentication:
      - since: 2.3.3
        until: 2.3.4
        needs:
          - { option: mesos_authentication_principal }
      - since: 2.4.0
        absentIn: [2.5.0, 2.5.1, 3.0.0, 3.0.1]
        needs:
          - { option: mesos_authentication_principal }
          - { option: mesos_authentication_secret_file }
    user other than root:
      - needs:
          - { option: user, not: root }
  releases:
    - since: 2.5.0
      of: masters
      accepts: { since: 0.28.3 }
      library: only
      otherwise: libmesos rejects the Java library of Mesos 1.0
  electionsSince: 2.3.2
  uniform:
    - disable_after_failures
    - failover_timeout
    - http_credentials
    - mesos_authentication_principal
    - mesos_checkpoint
    - mesos_framework_name
    - mesos_role
    - user
    - zk_auth
  registration:
    principal: mesos_authentication_principal
    keptBy: { since: 1.9.0 }
    secrets: [mesos_authentication_secret_file]
    role: { option: mesos_role }
    user: user

leaks:
  - when: { packaging: [mesosphere] }
    firstInstanceOnly: true
    exposes: [options, variables]
    how: has a start script that writes {secret} to the system log
    label: visible in the log
    help: use `packaging = tarball`, or restrict access to the log
    sources:
      - "mesosphere/chronos-pkg: bin/chronos-framework (set -x)"

features:
  tls:
    variablesOf: mesos-master
    hosts: [hostname, LIBPROCESS_IP, LIBPROCESS_ADVERTISE_IP]

common: [http_port, jvm, service, http_credentials, mesos_role, mesos_authentication_principal, zk, hostname, mail_server, mail_from]
ports:
  - setting: http_port
    purpose: web interface and API
    page: http://{host}:{port}/
    fallback: 8080
    unless: { option: disable_http, is: "true" }
  - setting: https_port
    address: https_address
    purpose: web interface and API over TLS
    page: https://{host}:{port}/
    fallback: 8443
    when: { option: ssl_keystore_path }
  - { setting: LIBPROCESS_PORT, purpose: messages from Mesos, serves: mesos, behindFirewall: 5251 }
  - { setting: com.sun.management.jmxremote.port, purpose: JMX, serves: monitoring }
  - { setting: com.sun.management.jmxremote.rmi.port, purpose: JMX connections, serves: monitoring }

dependencies:
  - title: libmesos
    library: libmesos.so
    # ClusterD's build has had no option for them since 1.11.0-0.4.0.
    bindings: Java_org_apache_mesos_
    variables: [MESOS_NATIVE_JAVA_LIBRARY, MESOS_NATIVE_LIBRARY]

java:
  - until: 2.1.0
    oldest: 6
    newest: 8
    sources:
      - "mesos/chronos@2.1.0: pom.xml (java.abi; no dependency on JAXB)"
  - since: 2.3.2
    until: 2.5.1
    oldest: 7
    newest: 8
    sources:
      - "mesos/chronos@2.5.1: pom.xml (java.abi; no dependency on JAXB)"
  - since: 3.0.0
    oldest: 8
    newest: 8
    sources:
      - "mesos/chronos: pom.xml (java.abi; no dependency on JAXB)"

authenticates:
  - { party: HTTP requests, when: { option: http_credentials } }

# mesos/chronos@v3.0.2: src/main/scala/org/apache/mesos/chronos/scheduler/config/ZookeeperModule.scala
taskAccess:
  - through: its API
    unless: { option: http_credentials }
    missing: "`http_credentials`"
  - through: its jobs in ZooKeeper
    since: 3.0.0
    unless: { option: zk_auth }
    missing: "`zk_auth`"
    inZooKeeper: true
  - through: JMX
    ports: [com.sun.management.jmxremote.port]
    missing: "`com.sun.management.jmxremote.authenticate`"

rollout:
  restart: leader-last
  meetAt: zk_hosts
  until: it responds to /ping
  stableSeconds: 5
  restartDelay: 5
  downtime:
    restartSeconds: 30
    limits:
      - { timeout: [failover_timeout] }
  interruptedBy:
    - { role: ensemble, effect: its leader steps down when its ZooKeeper connection drops }
    - role: agents
      when: { option: mesos_checkpoint, is: "false" }
      effect: its tasks on these agents are killed, because `mesos_checkpoint` is false
  afterRestore: its jobs return to their state in the backup, so runs since then may be repeated
  added: first
  removed: last
  needs:
    - program: libmesos
      release: 0.28.3
      comesWith: mesos
      since: 2.5.0
      sources:
        - "apache/mesos@0.28.2: src/java/jni/convert.cpp (before 0.28.3)"
  access:
    stores:
      - certificate: LIBPROCESS_SSL_CERT_FILE
        key: LIBPROCESS_SSL_KEY_FILE
        truststore: LIBPROCESS_SSL_CA_FILE
        peers: true
    credentials: [http_credentials]
    certificate: [ssl_keystore_path]
    requiresCredentials:
      - { option: http_credentials }
  outside:
    - after: [zk_auth]
      when: { option: zk_auth }
      text: afterward, protect its path in ZooKeeper with `setAcl`, which `zk_auth` alone doesn't do
    - after: [removed]
      text: remove the nodes that it no longer runs on from load balancers
    - after: [http_port, https_port]
      text: update load balancers and API clients with the new port
    - after: [release]
      since: 3.0.0
      text: update API clients to use `/v1/scheduler` instead of `/scheduler`
      sources:
        - >-
          mesos/chronos: src/main/scala/org/apache/mesos/chronos/scheduler/api/ChronosRestModule.scala
          (guiceContainerUrl)
  meanwhile: tasks keep running
  health:
    address: http_address
    login: http_credentials
    tls:
      - { port: https_port }
    request: /ping
    works: pong
    forwarding: ^HTTP/1.[01] (401|50[0-4])

status:
  asks: []
  connectOnly: true
  tlsPorts:
    - { port: https_port, certificate: ssl_keystore_path }
    - { port: LIBPROCESS_PORT, if: LIBPROCESS_SSL_ENABLED, certificate: LIBPROCESS_SSL_CERT_FILE }
  registersAs: mesos_framework_name
  sources:
    - >-
      mesos/chronos: src/main/scala/org/apache/mesos/chronos/scheduler/api/RedirectFilter.scala (every request calls
      `getLeader`)
    - >-
      mesos/chronos: src/main/scala/org/apache/mesos/chronos/scheduler/jobs/JobScheduler.scala (`getLeader` exits if
      ZooKeeper fails)
images:
  - sources:
      - "mesos/chronos@HEAD: docs/docs/index.md (PORT0 and PORT1)"
    names: [mesosphere/chronos]
    command: [env, LIBPROCESS_PORT=$PORT1, /usr/bin/chronos, --http_port=$PORT0]
  - { names: [chronos], ofAnybody: true, command: [/usr/bin/chronos] }
inLogs: [com.airbnb, org.apache.mesos]

packagings:
  mesosphere:
    - unpublished: true
      files:
        - path: /etc/mesos/zk
          setting: master
          alsoRead: [zk_hosts]
          # The script in mesosphere/chronos-pkg skips the options that are already set since 2016-03-22.
          alwaysPassed: { until: 2.4.0 }
          shared: true
          readBy: "{user}"
        - path: /etc/default/chronos
          template: defaults.hbs
          view: { jvm: jvm.arguments, environment: environment }
          reader: envfile
          exportsAll: true
          readBy: "{user}"
        - { path: /etc/chronos/conf, layout: file-per-option, except: [master, zk_hosts], readBy: "{user}" }
      overrides:
        - { paths: [/etc/chronos/conf/*/*] }
      service:
        name: chronos
        description: Chronos
        command: [/usr/bin/chronos]
        otherCommands:
          - [org.apache.mesos.chronos.scheduler.Main]
          - [com.airbnb.scheduler.Main]
        environment: { LIBPROCESS_IP: "{ipv4}" }
        environmentFile: /etc/default/chronos
        successStatus: [143]
      switchedOff: [mesos-master, mesos-slave]
      transport:
        - { by: command-line, alters: [newlines-at-end, dash-at-start, script-options] }
      reservedVariables: [*reserved-java-opts]
      scriptJvmOptions: [*java-opts]
      serviceCaveats:
        - { setting: open_files, below: 8192, asRoot: true, why: the start script raises the limit to 8192 }
      scriptVariables:
        - chronos_jar
        - clean_cmd
        - cmd
        - conf_dir
        - conf_file
        - env_op
        - i
        - j_opt
        - JAVA_BIN
        - log_format
        - name
        - path
        - self
        - token
        - vm_opts
      startWords: [-Djava.util.logging.SimpleFormatter.format=*%n]
      fallbackJvmWords: [-Xmx512m]
      classpath: [/usr/bin/chronos, /usr/local/bin/chronos]
      ignoresJavaHome: { until: 2.4.0 }
      implied:
        - { option: zk_hosts, path: /etc/mesos/zk, as: "{hosts}" }
      contentPath: /etc/chronos/{option}
      further:
        files:
          - path: /etc/default/{service}
            template: defaults.hbs
            view: { jvm: jvm.arguments, environment: environment }
            reader: envfile
        overrides: []
        service:
          name: chronos
          description: Chronos
          command: [/usr/bin/chronos, run_jar]
          arguments: { options: all, alters: [dash-at-start] }
          environment: { LIBPROCESS_IP: "{ipv4}" }
          environmentFile: /etc/default/{service}
          successStatus: [143]
        switchedOff: [chronos, mesos-master, mesos-slave]
        contentPath: /etc/{service}/{option}
  tarball:
    - until: 2.1.0
      files:
        - path: /etc/{service}/start
          template: start-airbnb.hbs
          view: *start-script-view
          reader: shell
          mode: "0755"
          readBy: "{user}"
      installed: { jar: ["{prefix}/chronos.jar"] }
      service:
        name: chronos
        description: Chronos
        command: ["/etc/{service}/start"]
        otherCommands:
          - [com.airbnb.scheduler.Main]
        environment: *libmesos-environment
        successStatus: [143]
      transport:
        - { by: command-line, alters: [dash-at-start] }
      reservedVariables: [*reserved-java-opts]
      scriptJvmOptions: [*java-opts, *library-path]
      fallbackJvmWords: [-Xmx512m]
      contentPath: /etc/{service}/{option}
      classpath: ["{prefix}/chronos.jar"]
      prefix:
        - { path: "/opt/chronos-{release}" }
    - since: 2.3.2
      files:
        - path: /etc/{service}/start
          template: start.hbs
          view: *start-script-view
          reader: shell
          mode: "0755"
          readBy: "{user}"
      installed: { jar: ["{prefix}/chronos.jar"] }
      service:
        name: chronos
        description: Chronos
        command: ["/etc/{service}/start"]
        otherCommands:
          - [org.apache.mesos.chronos.scheduler.Main]
        environment: *libmesos-environment
        successStatus: [143]
      transport:
        - { by: command-line, alters: [dash-at-start] }
      reservedVariables: [*reserved-java-opts]
      scriptJvmOptions: [*java-opts, *library-path]
      fallbackJvmWords: [-Xmx512m]
      contentPath: /etc/{service}/{option}
      classpath: ["{prefix}/chronos.jar"]
      prefix:
        - { path: "/opt/chronos-{release}" }
  custom:
    - until: 2.1.0
      launch: { mainClasses: [com.airbnb.scheduler.Main] }
      files: &custom-files
        - path: /etc/mesosc/{service}/start
          template: custom-start.hbs
          view:
            environment: environment
            directory: launch.working_directory
            settings: settings
            jvm: jvm.words
            jar: launch.jar
            classpath: launch.classpath
            mainClass: launch.main_class
          reader: shell
          mode: "0755"
          readBy: "{user}"
      service: &custom-service
        name: chronos
        description: Chronos
        command: ["/etc/mesosc/{service}/start"]
        environment: *libmesos-environment
        successStatus: [143]
      transport:
        - { by: command-line, alters: [dash-at-start] }
      reservedVariables:
        - { name: CLASSPATH, instead: "jvm { classpath = […] }" }
      contentPath: /etc/mesosc/{service}/{option}
    - since: 2.3.2
      launch: { mainClasses: [org.apache.mesos.chronos.scheduler.Main] }
      files: *custom-files
      service: *custom-service
      transport:
        - { by: command-line, alters: [dash-at-start] }
      reservedVariables:
        - { name: CLASSPATH, instead: "jvm { classpath = […] }" }
      contentPath: /etc/mesosc/{service}/{option}
