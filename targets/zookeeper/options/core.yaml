# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &needs-observers
    unless: { observers: true }
    severity: information
    why: the ensemble has no observers
    sources:
      - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Observer.java"
  - &needs-observer-master-port
    unless: { option: observerMasterPort }
    why: observers connect to followers only if `observerMasterPort` is set
  - &ignored-with-oracle
    since: 3.8.0
    when: { option: oraclePath }
    why: with `oraclePath`, all votes have the same weight
    sources:
      - >-
        apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeerConfig.java
        (createQuorumVerifier)
  - &needs-multi-address
    unless: { option: multiAddress.enabled, is: "true" }
    why: it requires `multiAddress.enabled = true`
    sources:
      - https://zookeeper.apache.org/doc/r3.8.4/zookeeperAdmin.html (multiAddress.reachabilityCheckEnabled)

options:
  - name: clientPort
    documentedAs: port
    summary: Port for client connections
    type: port
    types:
      - { since: 3.5.0, minimum: 0 }
    omittedIf: "0"
    required: { until: 3.4.14 }
    requiredIf:
      - { since: 3.5.0 }
    requires:
      - option: secureClientPort
        when: { is: ["0"] }
    notes:
      - until: 3.4.14
        text: The server does not start without it.
      - since: 3.5.0
        text: 0 disables the port, for ensembles that accept clients only over TLS.
    detours:
      - title: switching clients to TLS only
        to: ""
        with: secureClientPort
        rounds:
          - settings: {}
            keeps: [clientPort]
            result: clients can use both ports
            until: clients
        sources:
          - https://zookeeper.apache.org/doc/r3.8.4/zookeeperAdmin.html#Client-Server+TLS
      - title: closing the plaintext client port while enabling TLS between servers
        to: ""
        with: sslQuorum
        unless: secureClientPort
        rounds:
          - settings: {}
            keeps: [clientPort]
            result: clients can use both ports
            until: clients
        sources:
          - https://zookeeper.apache.org/doc/r3.8.4/zookeeperAdmin.html#Client-Server+TLS

  - name: clientPortAddress
    summary: Address to accept client connections on
    type: host
    default:
      - { value: null, words: all addresses }
    fatal:
      - when: { option: clientPort, is: "0", stated: true }
        why: prevents the server from starting, because its plaintext port is closed
        help: remove it, or set `clientPort = 2181` to open that port
        sources: ["apache/zookeeper: QuorumPeerConfig.java (parseProperties)"]
    outside:
      - text: >-
          update clients to use the addresses that `mesosc client-config` prints: the server doesn't listen on any other
          address

  - name: closeSessionTxn.enabled
    summary: List the ephemeral nodes to delete in the transaction that closes a session
    type: boolean
    since: 3.6.0
    default:
      - { value: true }
    risky:
      - when: { is: ["false"] }
        unless: { option: digest.enabled, is: "false" }
        why: >-
          writes a transaction log that servers can't read after the option is set back to `true`, so they fail to
          start: add `digest.enabled = false`
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/util/SerializeUtils.java
            (deserializeTxn takes the digest for the list of deleted nodes)
    detours:
      - title: re-enabling `closeSessionTxn.enabled`
        from: "false"
        to: "true"
        problem: >-
          servers can't read transactions that closed sessions with `closeSessionTxn.enabled = false`, and fail to start
        first: roll out `digest.enabled = false` first, and wait until each server has written a new snapshot
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/util/SerializeUtils.java
            (deserializeTxn takes the digest for the list of deleted nodes)
  - name: cnxTimeout
    summary: Timeout for opening leader election connections
    type: duration
    exitsIf: malformed-in-ensemble # QuorumCnxManager.java
    unit: ms
    maximum: 2147483647
    default:
      - { value: 5000 }

  - name: connectToLearnerMasterLimit
    summary: Time a follower has to connect to the leader; 0 uses initLimit
    type: duration
    unit: ticks
    period: tickTime
    overflow: fatal
    zero: uses initLimit
    since: 3.6.0
    default:
      - { value: 0 }

  - name: dynamicConfigFile
    summary: File with the list of servers, for dynamic reconfiguration
    type: path
    includes: true
    since: 3.5.0
    managed:
      why: mesosc writes the list of servers to zoo.cfg

  - name: electionAlg
    summary: Leader election algorithm
    type: string
    values: ["0", "1", "2", "3"]
    valueSummaries:
      "0": The original election, over UDP
      "1": Fast leader election over UDP, without authentication
      "2": Fast leader election over UDP, with authentication
      "3": Fast leader election over TCP
    default:
      - { value: "3" }
    types:
      - { since: 3.6.0, values: ["3"] }
    detours:
      - title: change of the election algorithm
        apart: true
        sources:
          - https://zookeeper.apache.org/doc/r3.8.4/zookeeperAdmin.html#sc_clusterOptions
    notes:
      - until: 3.5.10
        text: Algorithms 0, 1 and 2 use UDP and are deprecated.

  - name: electionPortBindRetry
    summary: Maximum number of attempts to bind the election port
    type: integer
    zero: means no limit
    since: 3.5.6
    default:
      - { value: 3 }
    notes:
      - text: 0 retries forever.

  - name: emulate353TTLNodes
    summary: Read TTL nodes in the format of 3.5.3
    type: boolean
    since: 3.5.4
    default:
      - { value: false }
    ineffective:
      - unless: { option: extendedTypesEnabled, is: "true" }
        why: TTL nodes are disabled unless `extendedTypesEnabled = true`
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/EphemeralType.java (get)"
    risky:
      - when:
          - { is: ["true"], idAbove: 127 }
          - { option: extendedTypesEnabled, is: "true" }
        why: >-
          makes ZooKeeper mistake ephemeral nodes created through servers with IDs above 127 for TTL nodes, so they
          outlive their sessions. Assign these servers lower IDs
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/EphemeralTypeEmulate353.java
            (get)
  - name: extendedTypesEnabled
    summary: Enable TTL nodes
    type: boolean
    since: 3.5.4
    default:
      - { value: false }
    fatal:
      - when: { is: ["true"], idAbove: 255 }
        why: prevents servers with IDs above 254 from leading, so the ensemble stops if one of them is elected
        help: remove it, or replace these servers with servers that have lower IDs
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/EphemeralType.java
            (validateServerId)
    risky:
      - when: { is: ["true"], idAbove: 254 }
        unless: { idAbove: 255 }
        why: >-
          prevents the server with ID 255 from leading, so the ensemble stops if that server is elected. Assign it an ID
          below 255
    notes:
      - text: Requires server IDs of 254 or less on all members.
    detours:
      - title: enabling TTL nodes during an upgrade from a version before 3.5.4
        from: "false"
        to: "true"
        with: release
        before: { until: 3.5.3 }
        since: 3.5.4
        rounds:
          - settings: { extendedTypesEnabled: "false" }
            result: all servers can read TTL nodes
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/util/SerializeUtils.java (an
            older server stops at an unknown type of transaction)
      - title: disabling TTL nodes
        from: "true"
        to: "false"
        problem: without `extendedTypesEnabled`, the next leader deletes all TTL nodes
        first: keep the option enabled as long as applications need their TTL nodes
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/EphemeralType.java (get),
            ZooKeeperServer.java (loadData ends sessions that it doesn't know, and TTL nodes look like theirs)
  - name: fastleader.maxNotificationInterval
    summary: Maximum time between leader election notifications
    type: duration
    unit: ms
    maximum: 2147483647
    since: 3.6.0
    default:
      - { value: 60000 }

  - name: fastleader.minNotificationInterval
    summary: Minimum time between leader election notifications
    type: duration
    unit: ms
    maximum: 2147483647
    since: 3.6.0
    default:
      - { value: 200 }

  - name: follower.skipLearnerRequestToNextProcessor
    summary: Save memory on followers that serve observers by not queueing the observers' requests locally
    type: boolean
    since: 3.7.0
    default:
      - { value: false }
    ineffective:
      - <<: *needs-observer-master-port
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/FollowerRequestProcessor.java
            (maybeSendRequestToNextProcessor)
  - name: forward_learner_requests_to_commit_processor_disabled
    summary: Do not queue requests from followers and observers in the leader's commit processor
    type: boolean
    since: 3.7.0
    default:
      - { value: false }

  - name: group.N
    summary: Servers in group N of a hierarchical quorum, such as 1:2:3
    type: string
    notes:
      - text: >-
          Every voter must be in exactly one group. A quorum requires a majority of the weight in a majority of the
          groups.
    ineffective: [*ignored-with-oracle]

  - name: initLimit
    summary: Time followers have to connect to the leader and sync with it
    type: duration
    unit: ticks
    period: tickTime
    overflow: fatal
    above: 0
    requiredIf: &in-quorum-mode
      - when: { members: 2 }
      - when: { option: standaloneEnabled, is: "false" }
    notes:
      - text: Must be long enough to transfer a full snapshot.

  - name: leader.ackLoggingFrequency
    summary: Number of transactions between log entries about acknowledgment latency
    type: integer
    zero: disables these log entries
    since: 3.6.0
    default:
      - { value: 1000 }

  - name: leader.maxTimeToWaitForEpoch
    summary: Maximum time a new leader waits for voters to agree on its epoch
    type: duration
    typical: 2000
    unit: ms
    zero: does not wait
    minusOne: means no limit
    maximum: 2147483647
    since: 3.6.0
    default:
      - { value: -1 }
    documentedAs: maxTimeToWaitForEpoch

  - name: leaderConnectDelayDuringRetryMs
    summary: Delay between a follower's attempts to connect to the leader
    type: duration
    unit: ms
    zero: means no delay
    maximum: 2147483647
    since: 3.6.0
    default:
      - { value: 100 }

  - name: leaderServes
    summary: Accept client connections on the leader
    type: string
    values: ["yes", "no"]
    default:
      - { value: "yes" }
    outside:
      - when: { is: "no" }
        text: >-
          update monitoring to accept a leader that responds to `srvr` and `mntr` with "This ZooKeeper instance is not
          currently serving requests"
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java (lead)"
  - name: localSessionsEnabled
    summary: Enable local sessions, which exist only on the server that the client is connected to
    type: boolean
    since: 3.5.0
    default:
      - { value: false }
    risky:
      - when: { is: ["true"] }
        unless: { option: localSessionsUpgradingEnabled, is: "true" }
        why: >-
          prevents clients from creating ephemeral nodes, which Mesos, Marathon and Kafka use for leader election: add
          `localSessionsUpgradingEnabled = true`
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumZooKeeperServer.java
            (checkUpgradeSession)
    notes:
      - text: A local session ends when its client connects to another server.

  - name: localSessionsUpgradingEnabled
    summary: Upgrade local sessions to global ones when needed, such as to create ephemeral nodes
    type: boolean
    since: 3.5.0
    default:
      - { value: false }
    ineffective:
      - unless: { option: localSessionsEnabled, is: "true" }
        why: local sessions are disabled unless `localSessionsEnabled = true`
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumZooKeeperServer.java
            (checkUpgradeSession)
  - name: maxSessionTimeout
    summary: Maximum session timeout a client can negotiate
    type: duration
    typical: 40000
    unit: ms
    overflow: fatal
    maximum: 2147483647
    period: tickTime
    default:
      - { value: null, words: 20 ticks, periods: 20 }
    notes:
      - text: >-
          Longer timeouts are reduced to this value without an error. Clients log the result as `negotiated timeout`.
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZooKeeperServer.java
            (setSessionTimeout)
  - name: minSessionTimeout
    summary: Minimum session timeout a client can negotiate
    type: duration
    typical: 4000
    unit: ms
    overflow: fatal
    maximum: 2147483647
    period: tickTime
    default:
      - { value: null, words: 2 ticks, periods: 2 }
    notes:
      - until: 3.4.14
        text: The server does not start if this is set without `maxSessionTimeout`.

  - name: multiAddress.enabled
    summary: Allow multiple addresses per server
    type: boolean
    since: 3.6.0
    default:
      - { value: false }
    notes:
      - text: >-
          Setting this in zoo.cfg does not allow multiple addresses in a `server.N` line; only the Java system property
          does.
    detours:
      - title: enabling multiple addresses per server during an upgrade from a version before 3.6
        from: "false"
        to: "true"
        with: release
        before: { until: 3.5.10 }
        since: 3.6.0
        rounds:
          - settings: { multiAddress.enabled: "false" }
            result: all servers accept the new protocol
        sources:
          - https://zookeeper.apache.org/doc/r3.8.4/zookeeperAdmin.html#id_multi_address
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumCnxManager.java
            (PROTOCOL_VERSION_V2)
      - title: downgrade to a version before 3.6 with multiple addresses per server
        from: "true"
        to: "false"
        with: release
        before: { since: 3.6.0 }
        until: 3.5.10
        problem: "{after} servers reject the protocol that {before} uses with `multiAddress.enabled = true`"
        first: roll out {before} without `multiAddress.enabled` first
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumCnxManager.java
            (PROTOCOL_VERSION_V2)
    outside:
      - when: { is: "true" }
        unless: { option: multiAddress.reachabilityCheckEnabled, is: "false" }
        text: >-
          configure firewalls between the servers to allow pings, or to reject connections to TCP port 7 instead of
          dropping them: a server closes its connection to a peer that responds to neither
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumCnxManager.java
            (asyncValidateIfSocketIsStillReachable)
  - name: multiAddress.reachabilityCheckEnabled
    summary: Check which addresses of a server are reachable
    type: boolean
    since: 3.6.0
    default:
      - { value: true }
    ineffective:
      - <<: *needs-multi-address
        since: 3.6.1
    detours:
      - title: upgrade to 3.6.0 with servers that can't ping their leader
        changes: release
        unless: multiAddress.reachabilityCheckEnabled
        before: { until: 3.5.10 }
        since: 3.6.0
        until: 3.6.0
        problem: "{after} servers follow a leader only if it responds to pings or on TCP port 7 (ZOOKEEPER-3758)"
        first: choose 3.6.1 or newer, or set `multiAddress.reachabilityCheckEnabled = false`
        sources:
          - >-
            apache/zookeeper@release-3.6.0:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Learner.java (connectToLeader)
  - name: multiAddress.reachabilityCheckTimeoutMs
    summary: Timeout for checking whether an address is reachable
    type: duration
    unit: ms
    maximum: 2147483647
    since: 3.6.0
    default:
      - { value: 1000 }
    ineffective: [*needs-multi-address]

  - name: observer.election.DelayMs
    summary: Delay before an observer that lost its leader joins leader election
    type: duration
    unit: ms
    storedAs: int64
    zero: means no delay
    since: 3.6.0
    default:
      - { value: 200 }
    ineffective:
      - *needs-observers

  - name: observer.reconnectDelayMs
    summary: Delay before an observer that lost its leader tries to reconnect
    type: duration
    unit: ms
    storedAs: int64
    zero: means no delay
    since: 3.6.0
    default:
      - { value: 0 }
    ineffective:
      - *needs-observers

  - name: observerMaster.sizeLimit
    summary: Memory limit for the committed requests that a follower keeps for its observers
    type: size
    unit: B
    since: 3.6.0
    default:
      - { value: 33554432 }
    ineffective:
      - <<: *needs-observer-master-port
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Follower.java
            (followLeader)
  - name: observerMasterPort
    summary: Port on which followers accept observers
    type: port
    since: 3.6.0
    default:
      - { value: 0 }
    notes:
      - text: An observer uses its own value to connect to every server, so the value must be the same on all servers.
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeer.java
            (updateObserverMasterList)
  - name: oraclePath
    summary: File that determines whether one server of a two-server ensemble can continue without the other
    type: path
    input: true
    since: 3.8.0
    notes:
      - text: With more than two voters, the file is never read.
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/flexible/QuorumOracleMaj.java
            (containsQuorum)
  - name: peerType
    summary: Whether the server votes (participant) or not (observer)
    type: string
    values: [participant, observer]
    valueSummaries:
      participant: Votes in elections and on writes
      observer: Serves clients, but doesn't vote
    default:
      - { value: participant }
    managed:
      why: mesosc derives it from `observers`
      follows: voting

  - name: quorumCnxnTimeoutMs
    summary: Read timeout for leader election connections
    type: duration
    typical: 10000
    unit: ms
    zero: uses syncLimit
    minusOne: uses syncLimit
    maximum: 2147483647
    since: 3.6.0
    default:
      - { value: -1 }

  - name: quorumListenOnAllIPs
    summary: Listen for other servers on all addresses
    type: boolean
    since: 3.4.6
    default:
      - { value: false }
    notes:
      - text: Useful if the server's own hostname resolves to a loopback address.

  - name: readonlymode.enabled
    summary: Serve clients that accept read-only sessions while there is no quorum
    type: boolean
    default:
      - { value: false }
    systemProperty: readonlymode.enabled
    outside:
      - when: { is: "true" }
        text: >-
          update monitoring to check the mode that `srvr` reports: a server without a quorum responds with
          `Mode: read-only`
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/ReadOnlyZooKeeperServer.java (getState)
    risky:
      - since: 3.7.0
        when: [{ is: "true" }, { members: 2 }]
        unless: { option: localSessionsEnabled, is: "true" }
        why: >-
          serves no clients without a quorum, because a read-only server accepts only local sessions: set
          `localSessionsEnabled = true` and `localSessionsUpgradingEnabled = true`
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/ReadOnlyRequestProcessor.java
  - name: reconfigEnabled
    summary: Allow clients to reconfigure the ensemble at runtime
    type: boolean
    since: 3.5.3
    default:
      - { value: false }
    notes:
      - text: If enabled, the server rewrites zoo.cfg after its first election.
    detours:
      - title: disabling dynamic reconfiguration
        from: "true"
        apart: true
        sources:
          - https://zookeeper.apache.org/doc/r3.8.4/zookeeperReconfig.html
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/FastLeaderElection.java
            (a server that can't store a newer list starts its election again)
  - name: server.N
    summary: Address and ports of ensemble member N
    type: string
    managed:
      why: mesosc generates the server lines from the nodes
      help: "to add a server, declare a `node` and list it after `on`; to choose its ID, set `ids = { NODE: ID }`"
    notes:
      - text: The value is `HOST:QUORUM_PORT:ELECTION_PORT`, such as `zk1:2888:3888`. N is the number in that server's `myid`.
    detours:
      - title: membership change with dynamic reconfiguration enabled
        if: reconfigEnabled
        apart: true
        rounds:
          - settings: { reconfigEnabled: "false" }
            result: servers read the server list from their configuration files
        sources:
          - https://zookeeper.apache.org/doc/r3.8.4/zookeeperReconfig.html
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/FastLeaderElection.java
            (a server that can't store a newer list starts its election again)
      - title: adding servers with a version before 3.5.9 or 3.6.2
        from: ""
        before: { since: 3.5.0, until: 3.5.8 }
        problem: >-
          with a version before 3.5.9, the ensemble stops responding to clients after servers are added (ZOOKEEPER-3829)
        first: upgrade to 3.5.9 or newer first, and add the servers in the next rollout
        sources:
          - https://issues.apache.org/jira/browse/ZOOKEEPER-3829
      - title: adding servers with a version before 3.5.9 or 3.6.2
        from: ""
        before: { since: 3.6.0, until: 3.6.1 }
        problem: with 3.6.0 or 3.6.1, the ensemble stops responding to clients after servers are added (ZOOKEEPER-3829)
        first: upgrade to 3.6.2 or newer first, and add the servers in the next rollout
        sources:
          - https://issues.apache.org/jira/browse/ZOOKEEPER-3829
      - title: upgrade from 3.4.5 to 3.5 or newer
        changes: release
        before: { until: 3.4.5 }
        since: 3.5.0
        apart: true
        sources:
          - https://zookeeper.apache.org/doc/r3.8.4/zookeeperReconfig.html
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumCnxManager.java
            (PROTOCOL_VERSION, which 3.4.5 takes for the ID of a server)
  - name: serverCnxnFactory
    summary: Java class that handles client connections
    type: string
    classes:
      package: org.apache.zookeeper
      builtIn:
        - { name: server.NIOServerCnxnFactory }
        - { name: server.NettyServerCnxnFactory }
      otherwise: the server doesn't start
      isFatal: true
    default:
      - { value: org.apache.zookeeper.server.NIOServerCnxnFactory }
      # The source is `ServerCnxnFactory.createFactory(boolean)` in zookeeper-3.10.0.jar.
      - { since: 3.10.0, value: null, words: "Netty for `secureClientPort`, and NIO for `clientPort`" }
    risky:
      - since: 3.4.12
        until: 3.4.13
        when: { is: [org.apache.zookeeper.server.NettyServerCnxnFactory], packaging: [debian] }
        why: >-
          prevents the server from starting, because Debian's package lacks this class. Use the tarball:
          `packaging = tarball`
        whyInExistingFiles: >-
          prevents the server from starting, because Debian's package lacks this class. Use Apache's tarball
        sources:
          - "https://packages.debian.org/bullseye/libzookeeper-java: changelog.Debian (3.4.12-1)"

  - name: standaloneEnabled
    summary: Run in standalone mode if only one server is configured
    type: boolean
    since: 3.5.0
    default:
      - { value: true }
    notes:
      - text: If false, a single server runs as a one-member ensemble.

  - name: syncEnabled
    summary: Write transaction logs and snapshots on observers too, so that they restart faster
    type: boolean
    since: 3.4.6
    default:
      - { value: true }
    ineffective:
      - when: { is: "false" }
        unless: { observers: true }
        severity: information
        why: it applies only to observers, and voters always write their transaction log
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/ObserverZooKeeperServer.java

  - name: syncLimit
    summary: Time followers may lag behind the leader before they are disconnected
    type: duration
    unit: ticks
    period: tickTime
    requiredIf: *in-quorum-mode
    overflow: fatal
    above: 0

  - name: tickTime
    summary: Length of a tick, the basic unit for heartbeats and timeouts
    type: duration
    unit: ms
    overflow: fatal
    maximum: 2147483647
    above: 0
    default:
      - { value: 3000 }
    notes:
      - text: Must be the same on all members. The sample file shipped with ZooKeeper uses 2000.
    outside:
      - unless: { option: maxSessionTimeout }
        text: "check the session timeouts that clients request: servers limit them to between 2 and 20 ticks"
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeerConfig.java
            (minSessionTimeout, maxSessionTimeout)
  - name: weight.N
    summary: Voting weight of server N in its group
    type: integer
    minimum: 0
    storedAs: int64
    zero: gives the server no weight in votes
    default:
      - { value: 1 }
    ineffective:
      - until: 3.4.14
        unless: { option: group.N }
        why: weights apply only within groups
        sources:
          - >-
            apache/zookeeper@release-3.4.14:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeerConfig.java (parseProperties)
      - *ignored-with-oracle
    requires:
      - { since: 3.5.0, option: group.N }

  - name: znode.container.checkIntervalMs
    summary: Time between checks for empty container nodes
    type: duration
    exitsIf: below-minimum # ContainerManager.java
    unit: ms
    maximum: 2147483647
    since: 3.5.1
    default:
      - { value: 60000 }
    systemProperty: znode.container.checkIntervalMs
    above: 0

  - name: znode.container.maxNeverUsedIntervalMs
    summary: Time after which container nodes that never had a child are deleted; 0 keeps them
    type: duration
    typical: 300000
    unit: ms
    zero: keeps unused containers
    maximum: 2147483647
    since: 3.6.0
    default:
      - { value: 0 }
    systemProperty: znode.container.maxNeverUsedIntervalMs

  - name: znode.container.maxPerMinute
    summary: Maximum number of container nodes deleted per minute
    type: integer
    since: 3.5.1
    default:
      - { value: 10000 }
    systemProperty: znode.container.maxPerMinute
