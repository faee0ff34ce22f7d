# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &needs-admin-server
    why: the admin server is disabled unless `admin.enableServer = true`
    sources:
      - >-
        apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/admin/AdminServerFactory.java
        (createAdminServer)
  - &https-without-keystore
    when: { is: ["true"] }
    unless: { option: ssl.quorum.keyStore.location }
    why: >-
      prevents the admin server from starting, because it has no certificate: set `ssl.quorum.keyStore.location`, even
      if TLS between servers is disabled
    sources:
      - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/admin/JettyAdminServer.java"
  - &https-without-truststore
    when:
      - { is: ["true"] }
      - { option: ssl.quorum.keyStore.location }
    unless: { option: ssl.quorum.trustStore.location }
    why: prevents the admin server from starting unless `ssl.quorum.trustStore.location` is set
    sources:
      - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/admin/JettyAdminServer.java"
  - &admin-tls-enabled
    - { option: admin.forceHttps, is: "true" }
    - { option: admin.portUnification, is: "true" }
  - &needs-serialized-zxid
    when:
      - { is: ["true"] }
      - { option: serializeLastProcessedZxid.enabled, is: "false" }
    why: the command fails without `serializeLastProcessedZxid.enabled = true`
  - &needs-root-permissions
    text: >-
      The command requires a user with all permissions on `/`. By default, `/` is open to everyone, so any username and
      password are accepted.

options:
  - name: 4lw.commands.whitelist
    summary: Four-letter-word commands to enable
    type: list
    suggestions:
      - { name: mntr, summary: metrics for monitoring }
      - { name: ruok, summary: whether the process is running }
      - { name: srvr, summary: "the mode, latency and counters" }
      - { name: stat, summary: the output of srvr with a list of clients }
      - { name: conf, summary: the effective configuration }
      - { name: isro, summary: whether the server is read-only }
      - { name: cons, summary: the connections of all clients }
      - { name: dirs, summary: the size of snapshots and logs, since: 3.5.1 }
      - { name: dump, summary: sessions and ephemeral znodes }
      - { name: envi, summary: the Java environment }
      - { name: hash, summary: the latest digests of the tree, since: 3.6.0 }
      - { name: wchs, summary: the number of watches }
      - { name: wchc, summary: watches by session; expensive }
      - { name: wchp, summary: watches by path; expensive }
      - { name: crst, summary: resets the connections' statistics }
      - { name: srst, summary: resets the server's statistics }
      - { name: gtmk, summary: the trace mask }
      - { name: stmk, summary: sets the trace mask }
      - { name: "*", summary: all commands }
    implied: "*"
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2]
    default:
      - { value: null, words: all commands except wchc and wchp }
      - { since: 3.5.3, value: srvr }
    notes:
      - text: "`srvr` is always enabled."
    risky:
      - when:
          like: (^|,) *(?!(conf|cons|crst|dirs|dump|envi|gtmk|hash|isro|mntr|ruok|srst|srvr|stat|stmk|wchc|wchp|wchs|\*) *(,|$))[^, ]
          stated: true
        why: >-
          has an entry that ZooKeeper ignores, because it accepts only these commands, separated by commas: `conf`,
          `cons`, `crst`, `dirs`, `dump`, `envi`,
          `gtmk`, `hash`, `isro`, `mntr`, `ruok`, `srst`, `srvr`, `stat`, `stmk`, `wchc`, `wchp`, `wchs` and `*`
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/command/FourLetterCommands.java
  - name: admin.commandURL
    summary: URL path of the admin server's commands
    type: string
    since: 3.5.0
    default:
      - { value: /commands }
    ineffective:
      - <<: *needs-admin-server
        when: { option: admin.enableServer, is: "false" }
    risky:
      - since: 3.6.0
        when: { unlike: ^/, stated: true }
        why: prevents the admin server from starting unless the value begins with `/`
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/admin/JettyAdminServer.java"
    outside:
      - unless: { option: admin.enableServer, is: "false" }
        text: update the admin server's URL in your monitoring
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/admin/JettyAdminServer.java"
  - name: admin.enableServer
    summary: Run the admin server, an embedded HTTP server
    type: boolean
    implied: false
    since: 3.5.0
    default:
      - { value: true }

  - name: admin.forceHttps
    summary: Accept only TLS connections on the admin server
    type: boolean
    since: 3.6.3
    absentIn: [3.7.0]
    default:
      - { value: false }
    ineffective:
      - <<: *needs-admin-server
        when:
          - { is: ["true"] }
          - { option: admin.enableServer, is: "false" }
    outside:
      - when: { option: admin.forceHttps, is: "true" }
        text: update monitoring to connect to the admin server with `https://`
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/admin/JettyAdminServer.java"
    risky:
      - *https-without-keystore
      - *https-without-truststore

  - name: admin.httpVersion
    summary: HTTP version of the admin server, without the dot
    type: integer
    since: 3.6.0
    default:
      - { value: 11 }
    ineffective:
      - <<: *needs-admin-server
        when: { option: admin.enableServer, is: "false" }
      - unless: *admin-tls-enabled
        why: it applies only to TLS, which requires `admin.forceHttps = true`
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/admin/JettyAdminServer.java"
    risky:
      - when: { unlike: ^11$, stated: true }
        why: >-
          prevents the admin server from responding over TLS unless the value is `11`, because only HTTP 1.1 is
          supported
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/admin/JettyAdminServer.java"
  - name: admin.idleTimeout
    summary: Time after which idle connections to the admin server are closed
    type: duration
    unit: ms
    zero: means no limit
    maximum: 2147483647
    since: 3.5.3
    default:
      - { value: 30000 }
    ineffective:
      - <<: *needs-admin-server
        when: { option: admin.enableServer, is: "false" }

  - name: admin.needClientAuth
    summary: Require client certificates on the admin server
    type: boolean
    since: 3.9.0
    default:
      - { value: false }
    ineffective:
      - <<: *needs-admin-server
        when:
          - { is: ["true"] }
          - { option: admin.enableServer, is: "false" }
      - when: { is: ["true"] }
        unless: *admin-tls-enabled
        why: the admin server doesn't use TLS without `admin.forceHttps = true`
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/admin/JettyAdminServer.java"
    risky:
      - when:
          - { is: ["true"] }
          - { option: admin.portUnification, is: "true" }
        unless: { option: admin.forceHttps, is: "true" }
        why: >-
          can be bypassed, because the admin server also accepts connections without TLS: replace
          `admin.portUnification` with `admin.forceHttps = true`
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/admin/JettyAdminServer.java"
  - name: admin.portUnification
    summary: Accept both plain and TLS connections on the admin server's port
    type: boolean
    since: 3.6.0
    default:
      - { value: false }
    ineffective:
      - <<: *needs-admin-server
        when:
          - { is: ["true"] }
          - { option: admin.enableServer, is: "false" }
      - when:
          - { is: ["true"] }
          - { option: admin.forceHttps, is: "true" }
        why: with `admin.forceHttps = true`, the admin server only accepts TLS
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/admin/JettyAdminServer.java"
    risky:
      - *https-without-keystore
      - *https-without-truststore

  - name: admin.rateLimiterIntervalInMS
    summary: Minimum time between snapshot or restore commands
    type: duration
    unit: ms
    zero: means no limit
    maximum: 2147483647
    since: 3.9.0
    default:
      - { value: 300000 }
    notes:
      - text: For snapshots, ZooKeeper interprets the value as microseconds, so the effective default is 0.3 s.
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/admin/Commands.java
            (SnapshotCommand)
    ineffective:
      - <<: *needs-admin-server
        when: { option: admin.enableServer, is: "false" }
        severity: information
  - name: admin.restore.enabled
    summary: Enable the restore command
    type: boolean
    since: 3.9.0
    default:
      - { value: true }
    ineffective:
      - <<: *needs-serialized-zxid
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/admin/Commands.java
            (RestoreCommand)
      - <<: *needs-admin-server
        when: [{ is: "true" }, { option: admin.enableServer, is: "false" }]
        severity: information
    notes:
      - <<: *needs-root-permissions
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/admin/Commands.java
            (RestoreCommand)
  - name: admin.serverAddress
    summary: Address the admin server listens on
    type: host
    since: 3.5.1
    default:
      - { value: 0.0.0.0 }
    ineffective:
      - <<: *needs-admin-server
        when: { option: admin.enableServer, is: "false" }

  - name: admin.serverPort
    summary: Port of the admin server
    type: port
    since: 3.5.0
    default:
      - { value: 8080 }
    notes:
      - text: Marathon also uses 8080 by default.
    outside:
      - unless: { option: admin.enableServer, is: "false" }
        text: update the admin server's port in your monitoring
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/admin/JettyAdminServer.java"
    ineffective:
      - <<: *needs-admin-server
        when: { option: admin.enableServer, is: "false" }
        severity: information
  - name: admin.snapshot.enabled
    summary: Enable the snapshot command
    type: boolean
    since: 3.9.0
    default:
      - { value: true }
    ineffective:
      - <<: *needs-serialized-zxid
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/admin/Commands.java
            (SnapshotCommand)
      - <<: *needs-admin-server
        when: [{ is: "true" }, { option: admin.enableServer, is: "false" }]
        severity: information
    notes:
      - <<: *needs-root-permissions
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/admin/Commands.java
            (SnapshotCommand)
