# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &below-tmp
    when: { below: /tmp }
    why: "can be deleted along with the ensemble's data: the operating system cleans `/tmp` at boot or after a few days"
  - &not-positive
    when:
      - { like: ^(?:-|0+$), stated: true }
      - { members: 2 }
    why: prevents the ensemble from serving clients unless the value is positive
    help: use a value between 1 and 2147483647
    sources:
      - >-
        apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum (CommitProcessor,
        LearnerSyncThrottler)
options:
  - name: autopurge.purgeInterval
    summary: Time between purges of old snapshots and transaction logs; 0 disables purging
    type: duration
    typical: 1
    unit: h
    overflow: fatal
    zero: disables purging
    types:
      - { since: 3.10.0, softMaximum: 596 }
    default:
      - { value: 0 }
    notes:
      - since: 3.10.0
        text: >-
          The server converts the interval to milliseconds in 32 bits, so more than 596 hours disable purging or shorten the
          interval. In zoo.cfg, the number can have the suffix `ms`, `s`, `m`, `h` or `d`.
        sources: ["apache/zookeeper@53a78e36f996: QuorumPeerConfig.java, Time.java"]
      - text: Without purging, the disk eventually fills up.

  - name: autopurge.snapRetainCount
    summary: Number of snapshots to keep when purging
    type: integer
    minimum: 3
    overflow: fatal
    default:
      - { value: 3 }
    notes:
      - text: Values below 3 are raised to 3.
    ineffective:
      - when: { option: autopurge.purgeInterval, is: "0" }
        why: nothing is purged with `autopurge.purgeInterval = 0`
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/DatadirCleanupManager.java
            (start)
  - name: commitLogCount
    summary: Number of committed requests kept in memory to sync followers
    type: integer
    since: 3.6.0
    default:
      - { value: 500 }
    ineffective:
      - when: { like: '^(?:\d{1,2}|[1-4]\d\d)$', means: is below 500 }
        why: the server keeps at least 500 requests
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZKDatabase.java
            (commitLogCount)
  - name: dataDir
    summary: Directory for snapshots and the `myid` file
    type: path
    risky: [*below-tmp]
    pattern: ^[^=]*$
    expects: an absolute path without `=`
    required: true
    notes:
      - text: In an ensemble, `myid` must exist before the server starts.
      - text: zkServer.sh reads only the part of the path after the last `=`, and creates that directory.
    detours:
      - title: downgrade to a version before 3.5
        changes: release
        below: [3.5.0]
        problem: >-
          {after} deletes the container and TTL nodes created by {before}, and fails to start if its log contains newer
          transaction types
        first: stay on 3.5 or newer, or copy the znodes to a new ensemble that runs {after}
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/util/SerializeUtils.java,
            ZooKeeperServer.java (loadData ends sessions that it doesn't know, and containers look like theirs)
  - name: dataLogDir
    summary: Directory for transaction logs
    type: path
    risky:
      - *below-tmp
      - since: 3.4.11
        until: 3.4.11
        why: >-
          is swapped with `dataDir` in this version, so a server can't find data written by other versions
          (ZOOKEEPER-2960). Choose 3.4.12 or newer
        sources:
          - >-
            apache/zookeeper@release-3.4.11: src/java/main/org/apache/zookeeper/server/quorum/QuorumPeerMain.java
            (runFromConfig)
    pattern: ^[^=]*$
    expects: an absolute path without `=`
    default:
      - { value: null, words: dataDir }

  - name: datadir.autocreate
    summary: Create missing data directories on startup
    type: boolean
    since: 3.5.0
    default:
      - { value: true }
    outside:
      - when: { is: "false" }
        text: before a new server starts, create `version-2` in its `dataDir` and `dataLogDir`
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileTxnSnapLog.java
  - name: db.autocreate
    summary: Allow a server with an empty data directory to vote
    type: boolean
    since: 3.6.0
    default:
      - { value: true }
    outside:
      - when: { is: "false" }
        text: >-
          before the first start of a new ensemble, create an empty file named `initialize` in each server's
          `dataLogDir`, or in `dataDir` if `dataLogDir` isn't set: otherwise no leader is elected
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileTxnSnapLog.java
            (restore)
  - name: digest.enabled
    summary: Compute a digest of the data to detect servers that have diverged
    type: boolean
    since: 3.6.0
    default:
      - { value: true }
    risky:
      - since: 3.9.0
        when: { is: ["false"] }
        unless: { option: serializeLastProcessedZxid.enabled, is: "false" }
        why: >-
          prevents a server from starting if its snapshots contain digests: add
          `serializeLastProcessedZxid.enabled = false`, and keep that setting
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileSnap.java,
            DataTree.java (deserializeLastProcessedZxid)
    detours:
      - title: re-enabling digests in snapshots
        from: "false"
        to: "true"
        since: 3.9.0
        problem: a server fails to start from snapshots that it wrote without digests
        first: >-
          roll out `serializeLastProcessedZxid.enabled = false` first, and wait until each server has written a new
          snapshot
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileSnap.java,
            DataTree.java (deserializeZxidDigest)
  - name: forceSnapshotSync
    summary: Always sync followers by snapshot
    type: boolean
    since: 3.5.5
    default:
      - { value: false }
    notes:
      - text: >-
          Only the leader's value counts. After an election, every follower receives all the data, which must take less
          than `initLimit`.
      - text: >-
          Before 3.8.5, and in 3.9.0 to 3.9.3, a znode that gets a new ACL during such a sync can become unreadable
          (ZOOKEEPER-4846). Upgrade instead of enabling this option.

  - name: forceSync
    summary: Sync the transaction log to disk before acknowledging a write
    type: string
    values: ["yes", "no"]
    default:
      - { value: "yes" }
    notes:
      - text: If disabled, a host crash can lose acknowledged writes.
    risky:
      - when: { is: ["no"] }
        why: can lose acknowledged writes when a host loses power
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileTxnLog.java
            (commit)
  - name: fsync.warningthresholdms
    summary: Duration of a transaction log sync above which a warning is logged
    type: duration
    unit: ms
    storedAs: int64
    zero: logs every measurable sync
    typical: 100
    since: 3.4.9
    absentIn: [3.5.0, 3.5.1]
    default:
      - { value: 1000 }
    ineffective:
      - when: { option: forceSync, is: "no" }
        severity: information
        why: with `forceSync = no`, the server never syncs its transaction log
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileTxnLog.java (commit)

  - name: leader.maxConcurrentDiffSyncs
    summary: Maximum number of followers that sync from the transaction log at the same time
    type: integer
    since: 3.6.0
    default:
      - { value: 100 }
    documentedAs: maxConcurrentDiffSyncs
    fatal: [*not-positive]

  - name: leader.maxConcurrentSnapSyncs
    summary: Maximum number of followers that sync by snapshot at the same time
    type: integer
    since: 3.6.0
    default:
      - { value: 10 }
    documentedAs: maxConcurrentSnapSyncs
    fatal: [*not-positive]

  - name: leader.maxConcurrentSnapshotTimeout
    summary: Time a follower waits for its turn to sync by snapshot
    type: duration
    unit: s
    storedAs: int64
    zero: does not wait
    since: 3.5.0
    until: 3.5.10
    default:
      - { value: 5 }

  - name: leader.maxConcurrentSnapshots
    summary: Maximum number of followers that sync by snapshot at the same time
    type: integer
    since: 3.5.0
    until: 3.5.10
    default:
      - { value: 10 }

  - name: preAllocSize
    summary: Size of the blocks in which disk space for transaction logs is allocated
    type: size
    unit: KB
    storedAs: int64
    default:
      - { value: 65536 }

  - name: serializeLastProcessedZxid.enabled
    summary: Store the ID of the last processed transaction in snapshots
    type: boolean
    since: 3.9.0
    default:
      - { value: true }
    outside:
      - when: { is: "false" }
        text: "switch to a different backup method: the admin server's `snapshot` and `restore` commands stop working"
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/admin/Commands.java
            (SnapshotCommand, RestoreCommand)
  - name: snapCount
    summary: Number of transactions between snapshots
    type: integer
    default:
      - { value: 100000 }

  - name: snapSizeLimitInKb
    summary: Total size of the transactions logged between snapshots
    type: size
    unit: KB
    storedAs: int64
    zero: means no limit
    minusOne: means no limit
    since: 3.6.0
    default:
      - { value: 4194304 }

  - name: snapshot.compression.method
    summary: Compression of snapshots; empty disables it
    type: string
    values: ["", gz, snappy]
    since: 3.6.0
    default:
      - { value: "" }
    detours:
      - title: downgrade to a version before 3.6 with compressed snapshots
        to: ""
        with: release
        before: { since: 3.6.0 }
        until: 3.5.10
        problem: "{after} ignores compressed snapshots, so it starts with stale data or fails to start"
        first: >-
          roll out {before} without `snapshot.compression.method` first, and wait until each server has written a
          snapshot without `.gz` or `.snappy` in its name
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/SnapStream.java,
            Util.java (getZxidFromName)
  - name: snapshot.trust.empty
    summary: Start even if there are transaction logs but no snapshot
    type: boolean
    since: 3.5.6
    default:
      - { value: false }
    notes:
      - text: Only needed for the first start after an upgrade from before 3.5.3.
    detours:
      - title: upgrade from a version before 3.5 without a snapshot
        changes: release
        before: { until: 3.4.14 }
        since: 3.5.7
        absentIn: [3.5.7, 3.5.8, 3.5.9, 3.6.0, 3.6.1, 3.6.2, 3.6.3]
        rounds:
          - settings: { snapshot.trust.empty: "true" }
            result: every server has a snapshot
        sources:
          - https://issues.apache.org/jira/browse/ZOOKEEPER-3056
      - title: upgrade from 3.4 without a snapshot to a version from 3.5.7 to 3.6.3
        changes: release
        unless: snapshot.trust.empty
        before: { until: 3.4.14 }
        since: 3.5.7
        until: 3.6.3
        absentIn: [3.5.10]
        problem: >-
          {before} servers may have no snapshot, in which case {after} starts only with `snapshot.trust.empty = true`
        first: >-
          choose 3.5.10, or 3.6.4 or newer, or set `snapshot.trust.empty = true` until each server has a `snapshot.*`
          file
        sources:
          - >-
            apache/zookeeper@release-3.6.3:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileTxnSnapLog.java (restore)
          - https://issues.apache.org/jira/browse/ZOOKEEPER-3781
      - title: upgrade from 3.4 without a snapshot to a version from 3.5.3 to 3.5.6
        changes: release
        before: { until: 3.4.14 }
        since: 3.5.3
        until: 3.5.6
        problem: "{before} servers may have no snapshot, in which case {after} can't start with their data"
        first: choose 3.5.10 or newer
        sources:
          - >-
            apache/zookeeper@release-3.5.6:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileTxnSnapLog.java (restore)
          - https://issues.apache.org/jira/browse/ZOOKEEPER-3644
    risky:
      - until: 3.5.6
        when: { is: ["true"] }
        why: deletes the data of a server without a snapshot (ZOOKEEPER-3644). Choose 3.5.7 or newer
        sources:
          - https://issues.apache.org/jira/browse/ZOOKEEPER-3644
      - since: 3.5.7
        when: { is: ["true"] }
        why: allows a server that lost its snapshots to start with incomplete data. Remove it after the upgrade from 3.4
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence/FileTxnSnapLog.java
            (restore)
  - name: snapshotSizeFactor
    summary: Maximum size of the logs sent to a lagging follower, relative to the size of a snapshot
    type: number
    zero: means no limit
    minusOne: never syncs a follower from the log files
    since: 3.5.4
    default:
      - { value: 0.33 }
    notes:
      - text: >-
          Only the leader's value counts. With -1, a follower that is more than 500 transactions behind receives all the
          data, which must take less than `initLimit`. Before 3.8.5, and in 3.9.0 to 3.9.3, that can make a znode with a
          new ACL unreadable (ZOOKEEPER-4846).
    ineffective:
      - when: { like: '^(?:1\.\d*[1-9]|[2-9]|[1-9]\d)', means: is above 1 }
        why: the server uses 0.33 for values above 1
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZKDatabase.java
            (snapshotSizeFactor)
  - name: txnLogSizeLimitInKb
    summary: Maximum size of a transaction log file
    type: size
    typical: 1048576
    unit: KB
    storedAs: int64
    zero: means no limit
    minusOne: means no limit
    since: 3.6.0
    default:
      - { value: -1 }
    compared:
      - option: preAllocSize
        must: exceed
        severity: information
        otherwise: >-
          the preallocated space alone exceeds the limit, and the server starts a new log file after each write; use
          at least twice `preAllocSize`
    notes:
      - text: Use at least twice `preAllocSize`, because preallocated space counts toward the limit.
