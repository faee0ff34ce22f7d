# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &needs-optimized-watch-manager
    unless: { option: watchManagerName }
    why: >-
      only `WatchManagerOptimized` uses it. Set
      `watchManagerName = org.apache.zookeeper.server.watch.WatchManagerOptimized`
    sources:
      - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/watch/WatchManagerOptimized.java"
  - &ignored-by-netty
    when: { option: serverCnxnFactory, is: org.apache.zookeeper.server.NettyServerCnxnFactory }
    why: "`NettyServerCnxnFactory` ignores it"

options:
  - name: bitHashCacheSize
    summary: Cache size of the bit sets in the optimized watch manager
    type: integer
    zero: disables the cache
    since: 3.6.0
    default:
      - { value: 10 }
    ineffective: [*needs-optimized-watch-manager]

  - name: clientTcpKeepAlive
    summary: Enable TCP keepalive on client connections
    type: boolean
    since: 3.7.0
    default:
      - { value: false }
    ineffective:
      - <<: *ignored-by-netty
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NIOServerCnxn.java"
  - name: commitProcessor.maxCommitBatchSize
    summary: Maximum number of commits processed before reads
    type: integer
    since: 3.6.0
    default:
      - { value: 1 }
    fatal:
      - when:
          - { like: ^(?:-|0+$), stated: true }
          - { members: 2 }
        why: prevents the ensemble from serving clients unless the value is positive
        help: use a value between 1 and 2147483647
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum (CommitProcessor,
            LearnerSyncThrottler)
  - name: commitProcessor.maxReadBatchSize
    summary: Maximum number of reads processed before commits
    type: integer
    zero: processes commits first
    minusOne: means no limit
    since: 3.6.0
    default:
      - { value: -1 }

  - name: commitProcessor.numWorkerThreads
    summary: Number of threads that process reads and commits
    type: integer
    zero: does the work in the calling thread
    since: 3.5.0
    default:
      - { value: null, words: the number of processors }

  - name: commitProcessor.shutdownTimeout
    summary: Time the commit processor's threads have to stop on shutdown
    type: duration
    unit: ms
    storedAs: int64
    zero: does not wait
    since: 3.5.0
    default:
      - { value: 5000 }

  - name: flushDelay
    summary: Maximum time to delay syncing the transaction log, to sync several transactions at once
    type: duration
    unit: ms
    storedAs: int64
    zero: means no delay
    since: 3.6.0
    default:
      - { value: 0 }

  - name: follower.nodelay
    summary: Set TCP_NODELAY on connections to the leader
    type: boolean
    default:
      - { value: true }
    systemProperty: follower.nodelay

  - name: ipReachableTimeout
    summary: Timeout for checking whether an address is reachable, if a hostname has several
    type: duration
    typical: 1000
    unit: ms
    zero: disables the check
    maximum: 2147483647
    since: 3.4.11
    until: 3.4.14

  - name: leader.closeSocketAsync
    summary: Close connections to followers asynchronously
    type: boolean
    since: 3.7.1
    default:
      - { value: false }

  - name: leader.nodelay
    summary: Set TCP_NODELAY on connections to followers
    type: boolean
    default:
      - { value: true }
    systemProperty: leader.nodelay

  - name: learner.asyncSending
    summary: Send packets to the leader asynchronously
    type: boolean
    since: 3.6.3
    absentIn: [3.7.0]
    default:
      - { value: false }

  - name: learner.closeSocketAsync
    summary: Close the connection to the leader asynchronously
    type: boolean
    since: 3.7.1
    default:
      - { value: false }

  - name: maxBatchSize
    summary: Number of transactions after which the log is synced regardless of flushDelay
    type: integer
    zero: means no limit
    since: 3.6.0
    default:
      - { value: 1000 }

  - name: maxInProcessingDeadWatchers
    summary: Number of dead watchers awaiting cleanup above which adding more is throttled
    type: integer
    zero: means no limit
    minusOne: means no limit
    since: 3.6.0
    default:
      - { value: -1 }
    ineffective: [*needs-optimized-watch-manager]

  - name: maxWriteQueuePollTime
    summary: Time to wait for further transactions before syncing the log, if flushDelay is set
    type: duration
    unit: ms
    storedAs: int64
    zero: does not wait
    since: 3.6.0
    default:
      - { value: null, words: a third of flushDelay }
    ineffective:
      - unless: { option: flushDelay }
        why: writes are delayed only if `flushDelay` is set
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/SyncRequestProcessor.java (run)
  - name: nio.directBufferBytes
    summary: Size of the direct buffers for writing to clients
    type: size
    unit: B
    zero: disables direct buffers
    since: 3.5.0
    default:
      - { value: 65536 }
    ineffective:
      - <<: *ignored-by-netty
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NIOServerCnxn.java"
  - name: nio.numSelectorThreads
    summary: Number of threads that poll client connections
    type: integer
    exitsIf: below-minimum # NIOServerCnxnFactory.java
    since: 3.5.0
    default:
      - { value: null, words: the square root of half the number of processors }
    ineffective:
      - <<: *ignored-by-netty
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NIOServerCnxnFactory.java"
    minimum: 1

  - name: nio.numWorkerThreads
    summary: Number of threads that read from and write to client connections
    type: integer
    zero: does the work in the calling thread
    since: 3.5.0
    default:
      - { value: null, words: twice the number of processors }
    ineffective:
      - <<: *ignored-by-netty
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NIOServerCnxnFactory.java"
  - name: nio.sessionlessCnxnTimeout
    summary: Time after which connections without a session are closed
    type: duration
    unit: ms
    maximum: 2147483647
    since: 3.5.0
    default:
      - { value: 10000 }
    ineffective:
      - <<: *ignored-by-netty
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NIOServerCnxnFactory.java"
  - name: nio.shutdownTimeout
    summary: Time the connection threads have to stop on shutdown
    type: duration
    unit: ms
    storedAs: int64
    zero: does not wait
    since: 3.5.0
    default:
      - { value: 5000 }
    ineffective:
      - <<: *ignored-by-netty
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NIOServerCnxnFactory.java"
  - name: tcpKeepAlive
    summary: Enable TCP keepalive on leader election connections
    type: boolean
    since: 3.4.11
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    default:
      - { value: false }

  - name: watchManagerName
    summary: Java class that manages watches
    type: string
    classes:
      package: org.apache.zookeeper
      builtIn:
        - { name: server.watch.WatchManager }
        - { name: server.watch.WatchManagerOptimized }
      otherwise: the server doesn't start
      isFatal: true
    since: 3.6.0
    default:
      - { value: org.apache.zookeeper.server.watch.WatchManager }

  - name: watcherCleanIntervalInSeconds
    summary: Time between cleanups of dead watchers
    type: duration
    unit: s
    maximum: 2147483647
    since: 3.6.0
    default:
      - { value: 600 }
    ineffective: [*needs-optimized-watch-manager]

  - name: watcherCleanThreadsNum
    summary: Number of threads that clean up dead watchers
    type: integer
    since: 3.6.0
    default:
      - { value: 2 }
    ineffective: [*needs-optimized-watch-manager]

  - name: watcherCleanThreshold
    summary: Number of dead watchers that triggers a cleanup
    type: integer
    since: 3.6.0
    default:
      - { value: 1000 }
    ineffective: [*needs-optimized-watch-manager]
