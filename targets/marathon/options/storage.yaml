# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &at-sign-in-password
    why: makes Marathon exit at startup if the password contains `@`
    help: use a ZooKeeper password without `@`
    sources:
      - "mesosphere/marathon: src/main/scala/mesosphere/marathon/ZookeeperConf.scala (ZkUrlPattern)"
  - &needs-legacy-store
    since: 1.4.0
    until: 1.4.13
    unless: { option: internal_store_backend, is: legacy_zk }
    why: only `internal_store_backend = legacy_zk` uses it
    sources:
      - "mesosphere/marathon@v1.4.13: src/main/scala/mesosphere/marathon/storage/StorageConfig.scala"
  - &compression-removed
    since: 1.5.0
    why: Marathon no longer compresses its data
    sources:
      - >-
        mesosphere/marathon: src/main/scala/mesosphere/marathon/core/storage/store/impl/zk/ZkPersistenceStore.scala
        (setCompressed(false))
  - &replaced-by-zk
    why: mesosc sets `zk`, and Marathon accepts only one of the two
    instead: zk = main/marathon

options:
  - name: backup_location
    summary: Location for the backup written before a state migration
    type: url
    pattern: ^(?:file:/*[^/].*|s3://[^/]+/.+)$
    expects: a location such as file:///backup or s3://bucket/path
    since: 1.5.0
    notes:
      - text: >-
          With `file:`, the backup is written on the host that is the leader after an upgrade, and the next backup
          overwrites it.
        sources:
          - "mesosphere/marathon: src/main/scala/mesosphere/marathon/stream/UriIO.scala (writer)"

  - name: group_versions_cache_size
    summary: Maximum number of group versions to cache in memory
    type: integer
    since: 1.7.37
    default:
      - { value: 1000 }
    compared:
      - { option: max_running_deployments, must: exceed, times: 2 }

  - name: internal_store_backend
    summary: Storage backend for Marathon's state
    type: string
    values: [mem, mesos_zk, zk]
    since: 0.9.0
    default:
      - { value: zk }
    types:
      - { since: 1.4.0, values: [legacy_zk, mem, mesos_zk, zk] }
      - { since: 1.5.0, values: [mem, zk] }
    risky:
      - when: { is: [mem] }
        why: keeps all apps in memory, so they are lost at a restart
        sources:
          - "mesosphere/marathon: src/main/scala/mesosphere/marathon/storage/StorageConfig.scala (InMem)"
    invalidates:
      - when: { option: internal_store_backend, is: mem }
        effect: Marathon has no apps
        why: it doesn't read the apps that are stored in ZooKeeper
        action: back up `/v2/groups` before the rollout, and deploy the apps again afterward

  - name: marathon_store_timeout
    summary: Timeout for storage operations
    type: duration
    unit: ms
    storedAs: int64
    until: 1.3.14
    default:
      - { value: 2000 }
      - { since: 0.13.0, value: null }
    deprecated:
      since: 0.13.0
      note: has no effect
    ineffective:
      - since: 0.9.0
        until: 0.11.1
        why: Marathon reads it, but doesn't use it
        sources:
          - >-
            mesosphere/marathon@v0.11.1: src/main/scala/mesosphere/marathon/MarathonConf.scala (the only place that
            names it)
  - name: storage_compaction_interval
    summary: Time between compactions of the storage
    type: duration
    unit: s
    zero: compacts after every deployment
    maximum: 2147483647
    since: 1.6.486
    default:
      - { value: 30 }

  - name: storage_compaction_scan_batch_size
    summary: Number of entries read per compaction step
    type: integer
    since: 1.6.486
    default:
      - { value: 32 }

  - name: storage_execution_context_size
    summary: Number of threads for storage operations
    type: integer
    minimum: 1
    since: 1.5.7
    default:
      - { value: null, words: the number of processors }

  - name: store_cache
    summary: Cache the state in memory
    type: boolean
    since: 0.13.0
    default:
      - { value: true }
    form:
      - form: toggle
        "off": disable_store_cache

  - name: zk
    summary: ZooKeeper URL for state and leader election
    type: zk
    defaultPort: 2181
    types:
      - { since: 1.3.0, slashInPassword: true }
    insecure:
      - until: 1.1.7
        when: { like: "@", stated: true }
        why: "{role} {release} ignores the credentials in its ZooKeeper URL"
        label: credentials are ignored
        help: Marathon supports ZooKeeper credentials since 1.3.0
    default:
      - { value: null }
      - { since: 0.9.0, value: zk://localhost:2181/marathon }
    notes:
      - text: Each Marathon cluster needs its own path, even if the framework names differ.
      - since: 1.3.0
        text: >-
          To protect Marathon's state, add credentials, as in `"marathon:${password}@main/marathon"`. The masters'
          credentials don't apply to this URL.
    detours:
      - title: changing the Marathon version
        changes: release
        stops: true
        sources:
          - https://mesosphere.github.io/marathon/docs/upgrade/index.html
      - title: downgrade of Marathon
        changes: release
        below:
          - 0.11.0
          - 0.13.0
          - 1.1.0
          - 1.1.5
          - 1.3.0
          - 1.3.5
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
          - 1.7.37
          - 1.8.180
          - 1.8.207
          - 1.9.32
          - 1.9.34
          - 1.9.64
          - 1.10.5
        problem: "{after} can't read the state written by {before}, and exits"
        first: stay on {before}, or stop all instances and restore the ZooKeeper state from before the upgrade
        sources:
          - >-
            mesosphere/marathon: src/main/scala/mesosphere/marathon/storage/migration/Migration.scala (until 1.5, each
            version has its own format)
      - title: changing the ZooKeeper credentials
        login: true
        since: 1.3.0
        problem: Marathon's data in ZooKeeper can be read only with the previous credentials
        first: stop Marathon, and grant the new credentials access to its data with ZooKeeper's `setAcl`
        sources:
          - "mesosphere/marathon: src/main/scala/mesosphere/marathon/ZookeeperConf.scala (zkDefaultCreationACL)"
    fatal:
      - <<: *at-sign-in-password
        until: 1.1.7
        when: { like: "^zk://[^/]*@[^/]*@", stated: true }
      - <<: *at-sign-in-password
        since: 1.3.0
        when: { like: "^zk://[^/:]*:[^/]*@[^/]*@", stated: true }
      - since: 1.3.0
        when: { like: "^zk://(?:[^/:]*:?|:[^/]*)@[^/@]*/", stated: true }
        why: makes Marathon exit at startup if the credentials lack the user or the password
        help: write `zk://user:password@host:port/path`
        sources:
          - "mesosphere/marathon: src/main/scala/mesosphere/marathon/ZookeeperConf.scala (ZkUrlPattern)"
  - name: zk_compression
    summary: Compress large ZooKeeper nodes
    type: boolean
    since: 0.11.1
    default:
      - { value: false }
      - { since: 0.13.0, value: true }
    form:
      - form: toggle
        "off": disable_zk_compression
    ineffective:
      - *needs-legacy-store
      - *compression-removed

  - name: zk_compression_threshold
    summary: Size above which ZooKeeper nodes are compressed
    type: size
    unit: B
    storedAs: int64
    minimum: 0
    zero: compresses all nodes
    since: 0.11.1
    default:
      - { value: 65536 }
    ineffective:
      - *needs-legacy-store
      - *compression-removed

  - name: zk_connection_timeout
    summary: Timeout for connecting to ZooKeeper
    type: duration
    unit: ms
    storedAs: int64
    softMaximum: 2147483647
    since: 1.4.9
    default:
      - { value: 10000 }

  - name: zk_hosts
    summary: ZooKeeper servers
    type: zk-hosts
    until: 0.8.2
    default:
      - { value: localhost:2181 }
    deprecated: { use: zk }
    managed: *replaced-by-zk

  - name: zk_max_concurrency
    summary: Maximum number of concurrent ZooKeeper requests
    type: integer
    minimum: 1
    since: 1.4.0
    default:
      - { value: 32 }

  - name: zk_max_node_size
    summary: Maximum size of a ZooKeeper node
    type: size
    unit: B
    storedAs: int64
    since: 1.1.2
    default:
      - { value: 1024000 }
    compared:
      - of: ensemble
        option: jute.maxbuffer
        must: not-exceed
        until: 1.3.14
        otherwise: ZooKeeper closes the connection when Marathon writes a larger node
    ineffective:
      - *needs-legacy-store
      - since: 1.5.0
        why: Marathon no longer checks the size of its data
        sources:
          - "mesosphere/marathon: src/main/scala/mesosphere/marathon/ZookeeperConf.scala (the only place that names it)"
  - name: zk_max_versions
    summary: Number of versions to keep of each app
    type: integer
    default:
      - { value: null }
      - { since: 0.9.0, value: 25 }
      - { since: 1.4.0, value: 50 }

  - name: zk_operation_base_retry_sleep_ms
    summary: Delay before the first retry of a ZooKeeper operation
    type: duration
    unit: ms
    maximum: 2147483647
    since: 1.5.12
    absentIn: [1.6.322, 1.6.352, 1.6.392]
    default:
      - { value: 10 }

  - name: zk_operation_max_retries
    summary: Maximum number of retries of a ZooKeeper operation
    type: integer
    zero: disables retries
    since: 1.5.12
    absentIn: [1.6.322, 1.6.352, 1.6.392]
    default:
      - { value: 5 }

  - name: zk_session_timeout
    summary: ZooKeeper session timeout, after which a disconnected leader is replaced
    type: duration
    unit: ms
    storedAs: int64
    maximum: 2147483646
    since: 0.9.0
    default:
      - { value: 1800000 }
      - { since: 0.13.0, value: 10000 }

  - name: zk_state
    summary: ZooKeeper path for Marathon's state
    type: zk-path
    until: 0.8.2
    default:
      - { value: /marathon }
    deprecated: { use: zk }
    managed: *replaced-by-zk

  - name: zk_timeout
    summary: Timeout for ZooKeeper operations
    type: duration
    unit: ms
    storedAs: int64
    minimum: 1
    maximum: 2147483646
    default:
      - { value: 10000 }
