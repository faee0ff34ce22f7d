# yaml-language-server: $schema=../schemas/yaml/program.json
definitions:
  - &java-opts { variable: JAVA_OPTS }
  - &library-path { options: ["-Djava.library.path=/usr/local/lib:/usr/lib:/usr/lib64"], last: true }
  - &open-java-lang { from: 16, option: --add-opens=java.base/java.lang=ALL-UNNAMED }
  # Without it, a standby exits when it verifies the leader's certificate (seen with 1.9.109 on Java 17).
  - &export-hostname-checker
    from: 16
    option: --add-exports=java.base/sun.security.util=ALL-UNNAMED
    with: ssl_keystore_path
  - &reserved-java-opts
    name: JAVA_OPTS
    instead: jvm { options = […] }
    when: { section: jvm }
  - &settings-view { settings: settings, jvm: jvm.arguments, environment: environment }
  - &environment-file
    path: /etc/default/{service}
    template: environment.hbs
    view: *settings-view
    reader: envfile
  - &command-line-only-options { options: [killBatchDuration, killsPerBatch, app_info_module_execution_context_size] }
  - &unquoted-command-line { by: command-line, alters: [words, equals, dash-at-start] }
  - &start-script-transports
    - *unquoted-command-line
    - { since: 1.5.9, by: command-line, alters: [words, dash-at-start] }
    - { since: 1.5.10, by: environment, alters: [dash-at-start] }
    - { since: 1.6.322, by: command-line, alters: [words, equals, dash-at-start] }
    - { since: 1.6.486, by: command-line, alters: [words, dash-at-start] }
    - { since: 1.6.535, by: environment, alters: [dash-at-start] }
  - &start-script-variables
    - app_classpath
    - app_commands
    - app_home
    - app_mainclass
    - custom_mainclass
    - java_args
    - java_cmd
    - java_opts
    - java_version
    - lib_dir
    - mainclass
    - real_script_path
    - residual_args
    - script_conf_file
  - &libmesos-environment { LIBPROCESS_IP: "{ipv4}", MESOS_NATIVE_JAVA_LIBRARY: "{libmesos}" }

name: marathon
title: Marathon
role: framework

releases:
  - 0.8.0
  - 0.8.1
  - 0.8.1.1
  - 0.8.2
  - 0.9.0
  - 0.9.1
  - 0.9.2
  - 0.10.0
  - 0.10.1
  - 0.11.0
  - 0.11.1
  - 0.13.0
  - 0.13.1
  - 0.14.0
  - 0.14.1
  - 0.14.2
  - 0.14.3
  - 0.15.0
  - 0.15.1
  - 0.15.2
  - 0.15.3
  - 0.15.4
  - 0.15.5
  - 0.15.6
  - 0.15.7
  - 1.1.0
  - 1.1.1
  - 1.1.2
  - 1.1.3
  - 1.1.4
  - 1.1.5
  - 1.1.6
  - 1.1.7
  - 1.3.0
  - 1.3.1
  - 1.3.2
  - 1.3.3
  - 1.3.4
  - 1.3.5
  - 1.3.6
  - 1.3.7
  - 1.3.8
  - 1.3.9
  - 1.3.10
  - 1.3.11
  - 1.3.12
  - 1.3.13
  - 1.3.14
  - 1.4.0
  - 1.4.1
  - 1.4.2
  - 1.4.3
  - 1.4.4
  - 1.4.5
  - 1.4.6
  - 1.4.7
  - 1.4.8
  - 1.4.9
  - 1.4.10
  - 1.4.11
  - 1.4.12
  - 1.4.13
  - 1.5.0
  - 1.5.1
  - 1.5.1.1
  - 1.5.1.2
  - 1.5.2
  - 1.5.3
  - 1.5.4
  - 1.5.5
  - 1.5.6
  - 1.5.7
  - 1.5.8
  - 1.5.9
  - 1.5.10
  - 1.5.11
  - 1.5.12
  - 1.5.13
  - 1.5.14
  - 1.5.15
  - 1.6.322
  - 1.6.352
  - 1.6.392
  - 1.6.486
  - 1.6.488
  - 1.6.490
  - 1.6.493
  - 1.6.496
  - 1.6.535
  - 1.6.544
  - 1.6.549
  - 1.6.564
  - 1.6.567
  - 1.6.590
  - 1.7.37
  - 1.7.50
  - 1.7.149
  - 1.7.174
  - 1.7.188
  - 1.7.189
  - 1.7.202
  - 1.7.203
  - 1.7.216
  - 1.7.230
  - 1.7.236
  - 1.8.180
  - 1.8.207
  - 1.8.218
  - 1.8.222
  - 1.8.230
  - 1.8.232
  - 1.8.244
  - 1.9.32
  - 1.9.34
  - 1.9.64
  - 1.9.71
  - 1.9.73
  - 1.9.81
  - 1.9.100
  - 1.9.109
  - 1.9.136
  - 1.10.5
  - 1.10.17
  - 1.10.26
  - 1.11.24

traits:
  # The start script, and later Marathon itself, turns every variable with the prefix into a flag.
  rejects-unknown-variables: [{ since: 0.8.0 }]

environmentPrefix: MARATHON_
freeVariables: [MARATHON_APP*]
variables:
  - { from: libprocess, prefix: LIBPROCESS_, program: mesos }
assumedRelease: 1.11.24
testedReleases: [1.9.109]
numbers: { storedAs: int32 }
defaultPackaging: { "*": mesosphere }
derived:
  master:
    from: masters-zk
    # apache/mesos: src/zookeeper/group.cpp (GroupProcess::create, and the `acl` in its constructor)
    needsCredentials: without them, libmesos creates the masters' path with an open ACL if it is missing
  zk: own-zk
  hostname: node-address
  # No default: mesosc assumes this value, which earlier releases deployed, until the cluster file sets the option.
  mesos_user: { value: root, since: 1.5.0 }
statePaths: [zk]

contracts:
  abilities:
    authentication:
      - until: 0.15.7
        needs:
          - { option: mesos_authentication_principal }
      - since: 1.1.0
        until: 1.1.7
        needs:
          - { option: mesos_authentication_principal }
          - { option: mesos_authentication_secret_file }
      - since: 1.3.0
        needs:
          - { option: mesos_authentication, is: "true" }
    GPUs:
      - since: 1.3.0
        needs:
          - { option: enable_features, is: gpu_resources }
    other regions:
      - { since: 1.6.322 }
    user other than root:
      - needs:
          - { option: mesos_user, not: root }
  releases:
    - since: 1.3.0
      until: 1.3.14
      of: masters
      accepts: { since: 0.28.3 }
      library: only
      otherwise: libmesos rejects the Java library of Mesos 1.0
    - since: 1.4.0
      until: 1.6.590
      of: masters
      accepts: { since: 1.1.0 }
      library: also
      otherwise: Marathon exits
    - since: 1.7.37
      of: masters
      accepts: { since: 1.5.0 }
      library: also
      otherwise: Marathon exits
  electionsSince: 1.3.0
  uniform:
    - checkpoint
    - default_network_name
    - disable_http
    - enable_features
    - env_vars_prefix
    - failover_timeout
    - framework_name
    - ha
    - http_credentials
    - internal_store_backend
    - leader_election_backend
    - mesos_authentication_principal
    - mesos_role
    - mesos_user
  registration:
    principal: mesos_authentication_principal
    keptBy: { since: 1.9.0 }
    secrets: [mesos_authentication_secret, mesos_authentication_secret_file]
    role: { until: 1.8.244, option: mesos_role }
    user: mesos_user

leaks:
  - since: 0.11.0
    until: 1.9.136
    exposes: [options]
    how: writes {secret} to its log at every startup
    label: visible in the log
    help: upgrade to Marathon 1.10.5 or newer, or restrict access to the log
    sources:
      - "mesosphere/marathon: src/main/scala/mesosphere/marathon/Main.scala (v1.9.109)"

features:
  tls:
    variablesOf: mesos-master
    sets:
      - option: ssl_keystore_path
        value: "/etc/mesosc/marathon{instance}.jks"
        why: built from the node's certificate before each start
      - option: ssl_keystore_password
        value: not-a-secret
        unless: { option: ssl_keystore_path }
        why: Java requires a password, but the file's permissions protect the key
      - { option: https_address, sameAs: http_address, why: the same as `http_address` }
      - { option: disable_http, value: true, why: "serves only HTTPS, which standbys then use to reach the leader" }
    keystore:
      option: ssl_keystore_path
      password: ssl_keystore_password
      key: LIBPROCESS_SSL_KEY_FILE
      certificate: LIBPROCESS_SSL_CERT_FILE
      authorities: LIBPROCESS_SSL_CA_FILE
      template: keystore.hbs
      library: keystore-library.hbs
    hosts: [hostname, https_address, LIBPROCESS_IP, LIBPROCESS_ADVERTISE_IP]
    unavailable:
      - until: 0.8.2
        why: standbys can't forward requests over HTTPS before 0.9.0
        help: upgrade Marathon

common: [tls, jvm, service, http_port, http_credentials, mesos_role, mesos_user, mesos_authentication, mesos_authentication_principal, zk, hostname, framework_name, task_launch_timeout]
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
  - { setting: LIBPROCESS_PORT, purpose: messages from Mesos, serves: mesos, behindFirewall: 5151 }
  - { setting: com.sun.management.jmxremote.port, purpose: JMX, serves: monitoring }
  - { setting: com.sun.management.jmxremote.rmi.port, purpose: JMX connections, serves: monitoring }

dependencies:
  - title: libmesos
    library: libmesos.so
    # ClusterD's build has had no option for them since 1.11.0-0.4.0.
    bindings: Java_org_apache_mesos_
    variables: [MESOS_NATIVE_JAVA_LIBRARY, MESOS_NATIVE_LIBRARY]
  - title: OpenSSL
    command: [openssl, version]
    when: { option: ssl_keystore_path, like: '^/etc/mesosc/marathon[^/]*\.jks$', means: is built by mesosc }

java:
  - until: 0.10.1
    oldest: 6
    newest: 8
    sources:
      - "mesosphere/marathon@v0.10.1: changelog.md"
  - since: 0.11.0
    until: 1.6.567
    oldest: 8
    newest: 8
    sources:
      - "mesosphere/marathon@v1.6.567: changelog.md"
  - since: 1.6.590
    until: 1.6.590
    oldest: 8
    options: [*open-java-lang, *export-hostname-checker]
    sources:
      - "mesosphere/marathon@v1.6.590: project/Dependencies.scala (Guice 4.1.0)"
  - since: 1.7.37
    until: 1.7.174
    oldest: 8
    newest: 8
    sources:
      - >-
        https://github.com/mesosphere/marathon/commit/964e0bbc4fe3f8ffdae47154a1980f0ab87f4538 (starts on Java 9 and
        newer)
  - since: 1.7.188
    oldest: 8
    options: [*open-java-lang, *export-hostname-checker]
    sources:
      - "mesosphere/marathon: project/Dependencies.scala (Guice 4.1.0)"

authenticates:
  - { party: HTTP requests, when: { option: http_credentials } }

# mesosphere/marathon@v1.9.109: src/main/scala/mesosphere/marathon/ZookeeperConf.scala (zkDefaultCreationACL)
taskAccess:
  - through: its API
    # A plugin can authenticate requests too.
    unless: [{ option: http_credentials }, { option: plugin_conf }]
    missing: "`http_credentials`"
  - through: its apps in ZooKeeper
    since: 1.3.0
    unless: { option: zk, like: "@|^file:" }
    missing: credentials in `zk`
    inZooKeeper: true
  - through: JMX
    ports: [com.sun.management.jmxremote.port]
    missing: "`com.sun.management.jmxremote.authenticate`"

rollout:
  restart: leader-last
  meetAt: zk
  until: it responds to /ping
  stableSeconds: 5
  restartDelay: 5
  downtime:
    restartSeconds: 30
    limits:
      - { timeout: [failover_timeout] }
  interruptedBy:
    - { role: ensemble, effect: it exits when its ZooKeeper connection drops }
    - { role: masters, onlyByLeader: true, effect: its leader exits when another master is elected }
    - role: agents
      when: { option: checkpoint, is: "false" }
      effect: its tasks on these agents are killed, because `checkpoint` is false
  afterRestore: its apps return to their state in the backup, so it kills the tasks that were launched since
  added: first
  removed: last
  needs:
    - program: libmesos
      release: 0.28.3
      comesWith: mesos
      since: 1.3.0
      until: 1.3.14
      sources:
        - "apache/mesos@0.28.2: src/java/jni/convert.cpp (before 0.28.3)"
    - program: libmesos
      release: 1.1.0
      comesWith: mesos
      since: 1.4.0
      until: 1.6.590
      sources:
        - "mesosphere/marathon@v1.6.590: src/main/scala/mesosphere/mesos/LibMesos.scala"
    - program: libmesos
      release: 1.5.0
      comesWith: mesos
      since: 1.7.37
      sources:
        - "mesosphere/marathon: src/main/scala/mesosphere/mesos/LibMesos.scala"
  access:
    stores:
      - certificate: LIBPROCESS_SSL_CERT_FILE
        key: LIBPROCESS_SSL_KEY_FILE
        truststore: LIBPROCESS_SSL_CA_FILE
        peers: true
        outside: give each HTTPS client `{directory}/trust.pem`, which has both CAs
    credentials: [http_credentials]
    certificate: [ssl_keystore_path]
    requiresCredentials:
      - { option: http_credentials }
    tlsAddress: https_address
  outside:
    - after: [removed]
      text: remove the nodes that it no longer runs on from load balancers
    - after: [ended]
      text: "migrate its apps first: when `failover_timeout` expires, usually after a week, Mesos kills their tasks"
    - after: [zk]
      when: { option: zk, like: "@" }
      text: afterward, protect the existing znodes with `setAcl`, because credentials in `zk` protect only new ones
    - after: [http_port, https_port]
      text: update load balancers and API clients with the new port
    - after: [release]
      since: 0.9.0
      text: "back up old app versions that you still need: Marathon deletes all versions beyond `zk_max_versions`"
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 0.11.0
      text: "set `requirePorts` in apps that expect their `ports` on the host: host ports are now always random"
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 0.13.0
      text: convert any custom `log4j.properties` to a `logback.xml`
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.1.0
      when:
        - { option: plugin_dir }
      text: use authentication plugins built for Marathon 1.0 or newer
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.3.0
      text: "assign unique service ports to each app: changes to apps that share a port are rejected"
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.3.0
      when:
        - { option: mesos_authentication_principal }
        - { option: mesos_authentication, is: "false" }
      text: >-
        set `mesos_authentication = true` if Marathon must authenticate: a principal alone no longer enables
        authentication
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.3.5
      text: "fix apps whose constraints have an invalid regular expression: Marathon removes these constraints"
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.4.0
      text: update event stream clients to use `instance_health_changed_event` instead of `health_status_changed_event`
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.4.0
      when:
        - { option: plugin_dir }
      text: use plugins built for Marathon 1.4 or newer
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.5.0
      text: >-
        update API clients to read the app fields `networks` and `container.portMappings` instead of `ipAddress`,
        `ports` and `container.docker.network`
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.5.0
      text: first add a network name to apps that have their own IP address, or set `default_network_name`
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.5.0
      text: >-
        update tools to use `/v2/events` instead of `/v2/eventSubscriptions`, and store artifacts elsewhere:
        `/v2/artifacts` has been removed
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.5.0
      text: "review dashboards and alerts: some metrics have different names or meanings"
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.6.322
      when:
        - { option: sentry }
      text: update the Sentry settings for version 8.0 of its client library
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.6.322
      when:
        - { option: plugin_dir }
      text: use plugins built with Scala 2.12
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.7.37
      text: "update tools to stop using `/v2/schemas`: the API is described in `/public/api/v2`"
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.7.37
      text: "update dashboards and alerts: all metrics have new names"
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.7.37
      text: >-
        update clients of `/v2/events` to follow redirects to the leader, and to stop using the fields `plan.original`
        and `plan.target`
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.8.180
      text: update tools that parse task IDs to accept a numeric suffix, such as `._app.42`
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.8.180
      text: "update clients of `/v2/events` to reconnect: Marathon disconnects slow clients"
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.8.180
      text: "first rename apps whose IDs end in `restart`, `tasks` or `versions`: they can't be changed afterward"
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.8.180
      when:
        - { option: enable_features, is: gpu_resources }
        - { option: gpu_scheduling_behavior, is: restricted }
      text: set `gpu_scheduling_behavior = unrestricted` if apps without GPUs run on agents with GPUs
      sources:
        - "mesosphere/marathon: changelog.md"
    - after: [release]
      since: 1.10.5
      text: "allocate enough memory to each container of a new pod: containers no longer share memory limits"
      sources:
        - "mesosphere/marathon@v1.10.26: changelog.md"
    - after: [release]
      since: 1.10.5
      text: "fix apps whose `acceptedResourceRoles` include a role that Marathon doesn't have: they are rejected"
      sources:
        - "mesosphere/marathon@v1.10.26: changelog.md"
    - after: [release]
      since: 1.10.5
      text: "update tools to request `/v2/tasks` as JSON: requests for plain text are rejected"
      sources:
        - "mesosphere/marathon@v1.10.26: changelog.md"
  readsStateSince:
    - { since: 1.4.0, oldest: 0.8.0 }
    - { since: 1.5.0, oldest: 1.4.0 }
    - { since: 1.8.180, oldest: 1.6.322 }
  meanwhile: tasks keep running
  health:
    address: http_address
    login: http_credentials
    tls:
      - { port: https_port }
    request: /ping
    works: pong
    log_noise: '\] INFO |^\* continueOnError|successfully imported|jersey.internal.(Errors|inject.Providers)|contains empty path annotation'
    forwarding: ^HTTP/1.[01] (401|50[0-4])

status:
  asks:
    - pages: [/v2/leader]
      tells: { leader: leader }
    - pages: [/v2/info]
      of: leader
      tells: { leader: leader, release: version, options: marathon_config }
      except: [mesos_leader_ui_url]
      renames:
        features: enable_features
        launch_token: launch_tokens
        leader_proxy_connection_timeout_ms: leader_proxy_connection_timeout
        leader_proxy_read_timeout_ms: leader_proxy_read_timeout
        max_instances_per_offer: max_tasks_per_offer
    - pages: [/v2/info]
      of: leader
      tells: { options: zookeeper_config }
      except: [zk_hosts]
    - pages: [/v2/info]
      of: leader
      tells: { options: http_config }
    - pages: [/v2/info]
      of: leader
      tells: { options: event_subscriber }
      renames: { type: event_subscriber }
  registersAs: framework_name
  tlsPorts:
    - { port: https_port, certificate: ssl_keystore_path }
    - { port: LIBPROCESS_PORT, if: LIBPROCESS_SSL_ENABLED, certificate: LIBPROCESS_SSL_CERT_FILE }
  metrics:
    path: /metrics/prometheus
    port: http_port
    tlsPort: https_port
    address: http_address
    login: http_credentials
    when: { option: metrics_prometheus, is: "true" }
    since: 1.7.50
  sources:
    - "mesosphere/marathon: src/main/scala/mesosphere/marathon/api/v2/InfoResource.scala"

images:
  - sources:
      - "mesoscloud/marathon: 1.1.1/centos/7/Dockerfile, entrypoint.sh"
    names: [mesoscloud/marathon]
    command: [/usr/bin/marathon]
    ownVariables: [SECRET, PRINCIPAL]
  - sources:
      - "mesosphere/marathon@v1.4.13: Dockerfile"
    names: [mesosphere/marathon, marathon]
    ofAnybody: true
    until: 1.4.13
    command: [/marathon/bin/start]
  - { names: [mesosphere/marathon, marathon], ofAnybody: true, since: 1.5.0, command: [/marathon/bin/marathon] }

inLogs: [mesosphere., org.apache.mesos]

packagings:
  mesosphere:
    - until: 1.4.13
      unpublished: true
      files:
        - path: /etc/default/marathon
          template: defaults.hbs
          view: { jvm: jvm.arguments, environment: environment }
          reader: envfile
          exportsAll: true
          readBy: "{user}"
        - { path: /etc/marathon/conf, layout: file-per-option, readBy: "{user}" }
      overrides:
        - { paths: [/etc/marathon/conf/*/*] }
      service:
        name: marathon
        description: Marathon
        command: [/usr/bin/marathon]
        otherCommands:
          - [mesosphere.marathon.Main]
        environment: { LIBPROCESS_IP: "{ipv4}" }
        arguments: { options: [killBatchDuration, killsPerBatch] }
        environmentFile: /etc/default/marathon
        successStatus: [143]
      switchedOff: [mesos-master, mesos-slave]
      transport:
        - { by: command-line, alters: [newlines-at-end, dash-at-start, script-options] }
        - { since: 1.3.7, by: environment, alters: [newlines-at-end, dash-at-start, script-options] }
      reservedVariables: [*reserved-java-opts]
      scriptJvmOptions: [*java-opts]
      serviceCaveats:
        - { setting: open_files, below: 8192, asRoot: true, why: the start script raises the limit to 8192 }
      scriptVariables:
        - clean_cmd
        - cmd
        - cmds
        - conf_dir
        - conf_file
        - env_op
        - i
        - j_opt
        - JAVA_BIN
        - key
        - log_format
        - marathon_jar
        - name
        - path
        - self
        - tLen
        - token
        - value
        - vm_opts
      startWords: [-Djava.util.logging.SimpleFormatter.format=*%n]
      fallbackJvmWords: [-Xmx512m]
      classpath: [/usr/bin/marathon, /usr/local/bin/marathon, /tmp/marathon-*.jar, "/var/lib/{service}/marathon.jar"]
      startPrefix: MARATHON_CMD_
      ignoresJavaHome: { until: 0.10.1 }
      implied:
        - { option: master, path: /etc/mesos/zk }
        - { option: zk, path: /etc/mesos/zk, as: "zk://{hosts}/marathon" }
      contentPath: /etc/marathon/{option}
      further:
        files:
          - path: /etc/{service}/start
            template: start.hbs
            view: *settings-view
            reader: shell
            mode: "0755"
            readBy: "{user}"
        overrides: []
        service:
          name: marathon
          description: Marathon
          command: ["/etc/{service}/start"]
          environment: { LC_ALL: en_US.UTF-8, LIBPROCESS_IP: "{ipv4}" }
          workingDirectory: /var/lib/{service}
          directories: ["/var/lib/{service}"]
          successStatus: [143]
        switchedOff: [marathon, mesos-master, mesos-slave]
        transport:
          - { by: command-line, alters: [dash-at-start] }
        scriptVariables: []
        scriptJvmOptions: [*java-opts, *library-path]
        serviceCaveats: []
        contentPath: /etc/{service}/{option}
    - since: 1.5.0
      unpublished: true
      files: [*environment-file]
      overrides:
        - { paths: [/usr/share/marathon/conf/application.ini] }
      classpath: [/usr/share/marathon/*]
      installed: { jar: ["/usr/share/marathon/lib/*marathon-[0-9]*.jar"] }
      service:
        name: marathon
        description: Marathon
        command: [/usr/share/marathon/bin/marathon]
        otherCommands:
          - [mesosphere.marathon.Main]
        environment: { LIBPROCESS_IP: "{ipv4}" }
        arguments: *command-line-only-options
        environmentFile: /etc/default/{service}
        user: marathon
        workingDirectory: /usr/share/marathon
        successStatus: [143]
      switchedOff: [marathon, mesos-master, mesos-slave]
      transport: *start-script-transports
      reservedVariables: [*reserved-java-opts]
      scriptJvmOptions: [*java-opts]
      scriptVariables: *start-script-variables
      contentPath: /etc/{service}/{option}
  tarball:
    - until: 1.4.13
      files:
        - path: /etc/default/marathon
          template: environment.hbs
          view: *settings-view
          reader: envfile
          exportsAll: true
          readBy: "{user}"
      installed: { jar: ["{prefix}/target/marathon-assembly-*.jar", "{prefix}/target/*/marathon-assembly-*.jar"] }
      service:
        name: marathon
        description: Marathon
        command: ["{prefix}/bin/start"]
        otherCommands:
          - [mesosphere.marathon.Main]
        environment: *libmesos-environment
        arguments: { options: public, alters: [dash-at-start] }
        environmentFile: /etc/default/marathon
        workingDirectory: "{prefix}"
        successStatus: [143]
      transport: [*unquoted-command-line]
      reservedVariables: [*reserved-java-opts]
      scriptJvmOptions: [*java-opts]
      scriptVariables:
        - app_args
        - arg
        - CONF_FILE
        - env_op
        - FRAMEWORK_HOME
        - java_args
        - marathon_jar
        - search_paths
        - starthook_env
      classpath: ["{prefix}/target/*"]
      ignoresJavaHome: { until: 1.4.13 }
      contentPath: /etc/marathon/{option}
      further:
        files:
          - path: /etc/{service}/start
            template: start-tarball.hbs
            view: { prefix: prefix, settings: settings, jvm: jvm.arguments, environment: environment }
            reader: shell
            mode: "0755"
            readBy: "{user}"
        service:
          name: marathon
          description: Marathon
          command: ["/etc/{service}/start"]
          environment: *libmesos-environment
          successStatus: [143]
        transport:
          - { by: command-line, alters: [dash-at-start] }
        scriptVariables: []
        scriptJvmOptions: [*java-opts, *library-path]
        contentPath: /etc/{service}/{option}
      prefix:
        - { path: "/opt/marathon-{release}" }
    - since: 1.5.0
      files: [*environment-file]
      overrides:
        - { paths: ["{prefix}/conf/application.ini"] }
      classpath: ["{prefix}/lib/*", "{prefix}/conf"]
      installed: { jar: ["{prefix}/lib/*marathon-[0-9]*.jar"] }
      service:
        name: marathon
        description: Marathon
        command: ["{prefix}/bin/marathon"]
        otherCommands:
          - [mesosphere.marathon.Main]
        environment: *libmesos-environment
        arguments: *command-line-only-options
        environmentFile: /etc/default/{service}
        workingDirectory: "{prefix}"
        successStatus: [143]
      transport: *start-script-transports
      reservedVariables: [*reserved-java-opts]
      scriptJvmOptions: [*java-opts]
      scriptVariables: *start-script-variables
      contentPath: /etc/{service}/{option}
      prefix:
        - { path: "/opt/marathon-{release}" }
  custom:
    - until: 1.6.496
      launch: &custom-launch { mainClasses: [mesosphere.marathon.Main] }
      files:
        - path: /etc/mesosc/{service}/start
          template: custom-start.hbs
          view: &custom-view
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
      service:
        name: marathon
        description: Marathon
        command: ["/etc/mesosc/{service}/start"]
        environment: *libmesos-environment
        successStatus: [143]
      transport:
        - { by: command-line, alters: [dash-at-start] }
      reservedVariables: &custom-reserved-variables
        - { name: CLASSPATH, instead: "jvm { classpath = […] }" }
      contentPath: /etc/mesosc/{service}/{option}
    - since: 1.6.535
      launch: *custom-launch
      files:
        - path: /etc/mesosc/{service}/start
          template: custom-start-variables.hbs
          view: *custom-view
          reader: shell
          mode: "0755"
          readBy: "{user}"
      service:
        name: marathon
        description: Marathon
        command: ["/etc/mesosc/{service}/start"]
        environment: *libmesos-environment
        arguments: *command-line-only-options
        successStatus: [143]
      transport:
        - { by: environment, alters: [dash-at-start] }
      reservedVariables: *custom-reserved-variables
      contentPath: /etc/mesosc/{service}/{option}
