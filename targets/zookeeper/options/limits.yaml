# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &needs-connection-throttling
    unless: { option: connection_throttle_tokens }
    why: connections are throttled only if `connection_throttle_tokens` is set
    sources:
      - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/BlueThrottle.java (checkLimit)"
  - &needs-throttle-weights
    unless: { option: connection_throttle_weight_enabled, is: "true" }
    why: it requires `connection_throttle_weight_enabled = true`
    sources:
      - >-
        apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZooKeeperServer.java
        (processConnectRequest)
  - &stale-requests-only-counted
    text: Stale requests are dropped only if `request_throttle_max_requests` is set. Otherwise they are only counted.
    sources:
      - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/RequestThrottler.java (run)"
  - &needs-request-throttling
    unless: { option: request_throttle_max_requests }
    why: requests are throttled only if `request_throttle_max_requests` is set
    sources:
      - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/RequestThrottler.java (run)"
options:
  - name: clientPortListenBacklog
    summary: Maximum length of the queue of pending client connections
    type: integer
    overflow: fatal
    zero: uses the system default
    minusOne: uses the system default
    since: 3.6.0
    default:
      - { value: -1 }

  - name: connection_throttle_decrease_ratio
    summary: Share of free connection tokens above which the drop probability decreases
    type: number
    exitsIf: malformed # BlueThrottle.java
    softMaximum: 1
    zero: is the lowest threshold
    since: 3.6.0
    default:
      - { value: 0 }
    documentedAs: connectionDecreaseRatio
    ineffective: [*needs-connection-throttling]

  - name: connection_throttle_drop_decrease
    summary: Step by which the probability of dropping a connection decreases
    type: number
    exitsIf: malformed # BlueThrottle.java
    softMaximum: 1
    since: 3.6.0
    default:
      - { value: 0.002 }
    documentedAs: connectionDropDecrease
    ineffective: [*needs-connection-throttling]

  - name: connection_throttle_drop_increase
    summary: Step by which the probability of dropping a connection increases
    type: number
    exitsIf: malformed # BlueThrottle.java
    softMaximum: 1
    since: 3.6.0
    default:
      - { value: 0.02 }
    documentedAs: connectionDropIncrease
    ineffective: [*needs-connection-throttling]

  - name: connection_throttle_fill_count
    summary: Number of connection tokens added at each refill
    type: integer
    since: 3.6.0
    default:
      - { value: 1 }
    documentedAs: connectionTokenFillCount
    ineffective: [*needs-connection-throttling]

  - name: connection_throttle_fill_time
    summary: Time between refills of connection tokens, in ms
    type: integer
    since: 3.6.0
    default:
      - { value: 1 }
    documentedAs: connectionTokenFillTime
    ineffective: [*needs-connection-throttling]
    minimum: 1

  - name: connection_throttle_freeze_time
    summary: Time between adjustments of the drop probability, in ms; -1 disables dropping
    type: integer
    zero: adjusts the probability continuously
    minusOne: disables dropping
    since: 3.6.0
    default:
      - { value: -1 }
    documentedAs: connectionFreezeTime
    ineffective: [*needs-connection-throttling]

  - name: connection_throttle_global_session_weight
    summary: Connection tokens used by a new global session
    type: integer
    since: 3.6.0
    default:
      - { value: 3 }
    ineffective: [*needs-throttle-weights]

  - name: connection_throttle_local_session_weight
    summary: Connection tokens used by a new local session
    type: integer
    since: 3.6.0
    default:
      - { value: 1 }
    ineffective: [*needs-throttle-weights]

  - name: connection_throttle_renew_session_weight
    summary: Connection tokens used by renewing a session
    type: integer
    since: 3.6.0
    default:
      - { value: 2 }
    ineffective: [*needs-throttle-weights]

  - name: connection_throttle_tokens
    summary: Maximum number of connection tokens; 0 disables throttling
    type: integer
    zero: means no limit
    since: 3.6.0
    default:
      - { value: 0 }
    documentedAs: connectionMaxTokens
    notes:
      - until: 3.9.3
        absentIn: [3.8.5, 3.8.6, 3.8.7, 3.8.8]
        text: >-
          After a period without new connections, the server rejects all connections. This takes 25 days at a refill
          rate of one token per millisecond, and 36 minutes at 1000 (ZOOKEEPER-4933).
        sources:
          - https://issues.apache.org/jira/browse/ZOOKEEPER-4933
    fatal:
      - when: { like: "^-[1-9]", stated: true }
        why: makes the server reject every connection if the value is negative
        help: use 0 for no limit
        sources: ["apache/zookeeper: BlueThrottle.java"]

  - name: connection_throttle_weight_enabled
    summary: Throttle connections by the weight of their session type
    type: boolean
    since: 3.6.0
    default:
      - { value: false }
    ineffective: [*needs-connection-throttling]

  - name: enforceQuota
    summary: Reject writes that exceed a quota instead of only logging a warning
    type: boolean
    since: 3.7.0
    default:
      - { value: false }
    outside:
      - when: { is: "true" }
        text: >-
          update applications that have a quota to handle write errors: clients before 3.7 don't recognize
          `QuotaExceededException`
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZooKeeperServer.java
            (checkQuota)
          - https://issues.apache.org/jira/browse/ZOOKEEPER-4377

  - name: globalOutstandingLimit
    summary: Maximum number of queued client requests
    type: integer
    default:
      - { value: 1000 }
    notes:
      - text: With three or more voters, each server's limit is this value divided by the number of other voters.
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/LeaderZooKeeperServer.java,
            FollowerZooKeeperServer.java (getGlobalOutstandingLimit)
  - name: intBufferStartingSizeBytes
    summary: Initial size of request buffers
    type: size
    exitsIf: below-minimum # ZooKeeperServer.java
    unit: B
    since: 3.6.0
    default:
      - { value: 1024 }
    minimum: 32

  - name: jute.maxbuffer
    summary: Maximum size of a znode's data or of a message
    type: size
    unit: B
    default:
      - { value: 1048575 }
    systemProperty: jute.maxbuffer
    notes:
      - text: Use the same value on all servers and clients.
    outside:
      - text: >-
          set `-Djute.maxbuffer` to the same value on all clients: a client loses its connection if a response exceeds
          its limit
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/ClientCnxnSocket.java (readLength)"
    types:
      - { since: 3.5.7, maximum: 1073741823 }
      - { since: 3.8.5, maximum: 2147483647 }
      - { since: 3.9.0, maximum: 1073741823 }
      - { since: 3.9.3, maximum: 2147483647 }

  - name: jute.maxbuffer.extrasize
    summary: Extra size allowed for messages between servers, on top of jute.maxbuffer
    type: size
    typical: 1024
    unit: B
    zero: allows no extra size
    since: 3.5.7
    default:
      - { value: null, words: jute.maxbuffer }

  - name: largeRequestMaxBytes
    summary: Maximum total size of large requests in progress
    type: size
    unit: B
    since: 3.6.0
    default:
      - { value: 104857600 }
    ineffective:
      - unless: { option: largeRequestThreshold }
        why: no request is treated as large without `largeRequestThreshold`
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZooKeeperServer.java
            (isLargeRequest)
  - name: largeRequestThreshold
    summary: Size above which a request is treated as large
    type: size
    typical: 1048576
    unit: B
    minusOne: disables the check
    since: 3.6.0
    default:
      - { value: -1 }

  - name: maxClientCnxns
    summary: Maximum number of connections from one client address
    type: integer
    overflow: fatal
    zero: means no limit
    default:
      - { value: 60 }
    notes:
      - text: 0 means no limit.
    ineffective:
      - until: 3.5.10
        when: { option: serverCnxnFactory, is: org.apache.zookeeper.server.NettyServerCnxnFactory }
        why: "`NettyServerCnxnFactory` ignores it before 3.6.0"
        sources:
          - >-
            apache/zookeeper@release-3.5.10:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java
  - name: maxCnxns
    summary: Maximum number of client connections
    type: integer
    zero: means no limit
    since: 3.6.0
    default:
      - { value: 0 }
    notes:
      - text: 0 means no limit. Each client port is counted separately.

  - name: maxGetChildrenResponseCacheSize
    summary: Maximum number of cached responses that list children
    type: integer
    zero: disables the cache
    minusOne: disables the cache
    since: 3.6.0
    default:
      - { value: 400 }
    fatal:
      - when: { like: '^-(?:[4-9]|[1-9]\d)', stated: true }
        why: prevents the server from serving clients if the value is below -3
        help: use 0 to disable the cache
        sources: ["apache/zookeeper: ResponseCache.java"]

  - name: maxResponseCacheSize
    summary: Maximum number of cached responses with znode data
    type: integer
    zero: disables the cache
    minusOne: disables the cache
    since: 3.6.0
    default:
      - { value: 400 }
    fatal:
      - when: { like: '^-(?:[4-9]|[1-9]\d)', stated: true }
        why: prevents the server from serving clients if the value is below -3
        help: use 0 to disable the cache
        sources: ["apache/zookeeper: ResponseCache.java"]

  - name: multiRead.maxOps
    summary: Maximum number of operations in a multi-read request
    type: integer
    zero: means no limit
    minusOne: means no limit
    since: 3.8.8
    absentIn: [3.9.0, 3.9.1, 3.9.2, 3.9.3, 3.9.4, 3.9.5, 3.9.6]
    default:
      - { value: 1000 }

  - name: multiRead.maxResponseBytes
    summary: Maximum size of the response to a multi-read request
    type: size
    unit: B
    storedAs: int64
    zero: means no limit
    minusOne: means no limit
    since: 3.8.8
    absentIn: [3.9.0, 3.9.1, 3.9.2, 3.9.3, 3.9.4, 3.9.5, 3.9.6]
    default:
      - { value: 67108864 }

  - name: request_stale_connection_check
    summary: Treat requests as stale if their connection is closed
    type: boolean
    since: 3.6.0
    default:
      - { value: true }
    documentedAs: requestStaleConnectionCheck
    notes: [*stale-requests-only-counted]

  - name: request_stale_latency_check
    summary: Treat requests as stale if they have waited longer than the session timeout
    type: boolean
    since: 3.6.0
    default:
      - { value: false }
    documentedAs: requestStaleLatencyCheck
    notes: [*stale-requests-only-counted]

  - name: request_throttle_drop_stale
    summary: Drop stale requests instead of processing them
    type: boolean
    since: 3.6.0
    default:
      - { value: true }
    documentedAs: requestThrottleDropStale
    ineffective: [*needs-request-throttling]

  - name: request_throttle_max_requests
    summary: Maximum number of requests in progress; 0 disables throttling
    type: integer
    zero: means no limit
    since: 3.6.0
    default:
      - { value: 0 }
    documentedAs: requestThrottleLimit

  - name: request_throttle_stall_time
    summary: Maximum time a request waits when request_throttle_max_requests is reached
    type: duration
    unit: ms
    maximum: 2147483647
    since: 3.6.0
    default:
      - { value: 100 }
    documentedAs: requestThrottleStallTime
    ineffective: [*needs-request-throttling]

  - name: request_throttler.shutdownTimeout
    summary: Time to process queued requests on shutdown
    type: duration
    unit: ms
    zero: does not wait
    maximum: 2147483647
    since: 3.6.0
    default:
      - { value: 10000 }

  - name: throttled_op_wait_time
    summary: Time in the queue after which a request is marked as throttled; 0 disables this
    type: duration
    unit: ms
    zero: disables throttling
    maximum: 2147483647
    since: 3.7.0
    default:
      - { value: 0 }
    documentedAs: throttledOpWaitTime
    outside:
      - text: >-
          update applications to handle errors for requests that wait longer than this: clients before 3.7 don't
          recognize `ThrottledOpException`
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/RequestThrottler.java
            (shouldThrottleOp)
          - https://issues.apache.org/jira/browse/ZOOKEEPER-4377
