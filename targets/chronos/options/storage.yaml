# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &zookeeper-credentials-change
    problem: Chronos's data in ZooKeeper can be modified only with the previous credentials
    sources:
      - "apache/mesos: src/state/zookeeper.cpp (EVERYONE_READ_CREATOR_ALL)"

options:
  - name: zk_auth
    summary: Credentials for ZooKeeper, as user:password
    type: string
    since: 3.0.0
    sensitive: true
    detours:
      - <<: *zookeeper-credentials-change
        title: changing the ZooKeeper credentials
        replaces: true
        first: stop Chronos, and grant the new credentials access to its data with ZooKeeper's `setAcl`
      - <<: *zookeeper-credentials-change
        title: removing the ZooKeeper credentials
        to: ""
        first: stop Chronos, and grant everyone access to its data with ZooKeeper's `setAcl`

  - name: zk_hosts
    summary: ZooKeeper servers
    type: zk-hosts
    default:
      - { value: localhost:2181 }
    notes:
      - text: Each server needs a port. Credentials are not supported.
    detours:
      - title: upgrade to Chronos 2.3.2 or newer, whose leaders older versions can't detect
        changes: release
        before: { until: 2.3.1 }
        since: 2.3.2
        stops: true
        sources:
          - "mesos/chronos@HEAD: changelog.md"
      - title: downgrade to a Chronos version before 2.3.2, which can't detect newer leaders
        changes: release
        below: [2.3.2]
        stops: true
        sources:
          - "mesos/chronos@HEAD: changelog.md"

  - name: zk_path
    summary: ZooKeeper path for state and leader election
    type: zk-path
    default:
      - { value: /chronos/state }
    unsafeDefault:
      # An instance with a name gets a path with that name, which no other program would have chosen.
      when: { is: [/chronos] }
      why: if the path differs from the one in use, Chronos starts without its jobs
      help: set `zk_path = "/chronos"`
      helpIfDeployed: >-
        set `zk_path = "/chronos"` if Chronos is new or mesosc has deployed it, or `zk_path = "/chronos/state"` if it already
        runs with its own default
      keep: '"/chronos"'
    notes:
      - text: Each Chronos cluster needs its own path.
    detours:
      - title: downgrade of Chronos
        changes: release
        below: [2.1.0, 2.3.2, 2.3.3, 2.3.4, 2.4.0, 2.5.0, 3.0.0, 3.0.1]
        problem: >-
          {after} doesn't support all job data stored by {before}: it discards the unsupported data, or fails to start
        first: first export all jobs through the Chronos API, and compare them with the jobs after this change
        sources:
          - "mesos/chronos: src/main/scala/org/apache/mesos/chronos/utils/JobSerializer.scala, JobDeserializer.scala"
  - name: zk_timeout
    summary: Timeout for ZooKeeper operations
    type: duration
    unit: ms
    storedAs: int64
    softMaximum: 2147483647
    default:
      - { value: 10000 }
