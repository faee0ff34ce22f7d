# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &hidden-by-log-level
    when:
      - { is: ["true"] }
      - { option: logging_level, is: [WARN, ERROR] }
    unless: { option: audit.impl.class }
    why: logs only failed operations, because the other entries have level INFO
  - &needs-pause-monitor
    unless: { option: jvm.pause.monitor, is: "true" }
    why: pauses are detected only with `jvm.pause.monitor = true`
    sources:
      - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeerConfig.java"
  - &needs-prometheus-provider
    when: { option: metricsProvider.className, is: org.apache.zookeeper.metrics.impl.DefaultMetricsProvider }
    why: metrics are exported only with `metrics = true`
    whyInExistingFiles: >-
      metrics are exported only with `metricsProvider.className =
      org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider`
    sources:
      - >-
        apache/zookeeper:
        zookeeper-metrics-providers/zookeeper-prometheus-metrics/src/main/java/org/apache/zookeeper/metrics/prometheus/PrometheusMetricsProvider.java
  - &needs-https-port
    unless: { option: metricsProvider.httpsPort }
    why: metrics are exported over TLS only with `metricsProvider.httpsPort`
    sources: &prometheus-provider-3-10 ["apache/zookeeper@53a78e36f996: PrometheusMetricsProvider.java"]
  - &store-types [{ name: JKS }, { name: PEM }, { name: PKCS12 }, { name: BCFKS }]
  - &needs-path-stats
    unless: { option: pathStats.enabled, is: "true" }
    why: path statistics are collected only with `pathStats.enabled = true`
    sources:
      - >-
        apache/zookeeper:
        zookeeper-server/src/main/java/org/apache/zookeeper/server/util/RequestPathMetricsCollector.java
options:
  - name: audit.enable
    summary: Write an audit log
    type: boolean
    since: 3.6.0
    default:
      - { value: false }
    risky:
      - <<: *hidden-by-log-level
        until: 3.7.2
        sources:
          - >-
            apache/zookeeper@release-3.7.2:
            zookeeper-server/src/main/java/org/apache/zookeeper/audit/Log4jAuditLogger.java
      - <<: *hidden-by-log-level
        since: 3.8.0
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/audit/Slf4jAuditLogger.java"
  - name: audit.impl.class
    summary: Java class that writes the audit log
    type: string
    classes:
      package: org.apache.zookeeper
      builtIn:
        - { name: audit.Log4jAuditLogger, until: 3.7.2 }
        - { name: audit.Slf4jAuditLogger, since: 3.8.0 }
      otherwise: the server doesn't start
      isFatal: true
    since: 3.6.0
    default:
      - { value: org.apache.zookeeper.audit.Log4jAuditLogger }
      - { since: 3.8.0, value: org.apache.zookeeper.audit.Slf4jAuditLogger }
    ineffective:
      - unless: { option: audit.enable, is: "true" }
        why: the audit log is disabled unless `audit.enable = true`
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/audit/ZKAuditProvider.java"
  - name: jmx.log4j.disable
    summary: Disable log management through JMX
    type: boolean
    default:
      - { value: false }
    systemProperty: zookeeper.jmx.log4j.disable
    ineffective:
      - since: 3.8.0
        when:
          - { is: ["true"] }
          - { packaging: [tarball, container] }
        why: the server logs with logback, which JMX doesn't control
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/jmx/ManagedUtil.java"
  - name: jvm.pause.info-threshold.ms
    summary: Length of a JVM pause above which it is logged
    type: duration
    unit: ms
    storedAs: int64
    since: 3.5.10
    default:
      - { value: 1000 }
    ineffective: [*needs-pause-monitor]

  - name: jvm.pause.monitor
    summary: Monitor the JVM for pauses
    type: boolean
    since: 3.5.10
    default:
      - { value: false }

  - name: jvm.pause.sleep.time.ms
    summary: Time between checks for JVM pauses
    type: duration
    unit: ms
    storedAs: int64
    since: 3.5.10
    default:
      - { value: 500 }
    ineffective: [*needs-pause-monitor]

  - name: jvm.pause.warn-threshold.ms
    summary: Length of a JVM pause above which a warning is logged
    type: duration
    unit: ms
    storedAs: int64
    since: 3.5.10
    default:
      - { value: 10000 }
    ineffective: [*needs-pause-monitor]

  - name: messageTracker.BufferSize
    summary: Number of messages kept per connection
    type: integer
    since: 3.6.0
    default:
      - { value: 10 }
    ineffective:
      - unless: { option: messageTracker.Enabled, is: "true" }
        why: no messages are kept without `messageTracker.Enabled = true`
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/util/MessageTracker.java"
    fatal:
      - when:
          - { like: "^(?:-|0+$)", stated: true }
          - { members: 2 }
        why: prevents the ensemble from serving clients unless the value is positive
        help: use a positive value
        sources: ["apache/zookeeper: MessageTracker.java, CircularBuffer.java"]
  - name: messageTracker.Enabled
    summary: Keep the last messages between leader and followers, for debugging
    type: boolean
    since: 3.6.0
    default:
      - { value: false }

  - name: metricsProvider.className
    summary: Java class that exports metrics
    type: string
    classes:
      package: org.apache.zookeeper
      builtIn:
        - { name: metrics.impl.DefaultMetricsProvider }
        - { name: metrics.impl.NullMetricsProvider }
        - { name: metrics.prometheus.PrometheusMetricsProvider }
      otherwise: the server doesn't start
      isFatal: true
    since: 3.6.0
    default:
      - { value: org.apache.zookeeper.metrics.impl.DefaultMetricsProvider }
    risky:
      - when: { is: [org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider], packaging: [debian] }
        why: >-
          prevents the server from starting: Debian's package lacks this class. Use `packaging = tarball`, or
          `mesosc status --format prometheus`
        whyInExistingFiles: >-
          prevents the server from starting, because Debian's package lacks this class. Use Apache's tarball
      - when:
          is: [org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider]
          packaging: [kafka, confluent]
        unless: { option: CLASSPATH }
        why: >-
          prevents the server from starting: Kafka's libraries lack this class. Use `packaging = tarball`, or
          `mesosc status --format prometheus`
        whyInExistingFiles: >-
          prevents the server from starting, because Kafka's libraries lack this class. Use Apache's tarball
      - since: 3.10.0
        when: { is: [org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider] }
        unless: [{ option: metricsProvider.httpPort }, { option: metricsProvider.httpsPort }]
        why: prevents the server from starting, because this version has no default port. Set `metricsProvider.httpPort`
        sources: *prometheus-provider-3-10
    outside:
      - text: "check the metrics that your monitoring reads from `mntr`: the names of averages and percentiles change"
        sources:
          - >-
            apache/zookeeper:
            zookeeper-metrics-providers/zookeeper-prometheus-metrics/src/main/java/org/apache/zookeeper/metrics/prometheus/PrometheusMetricsProvider.java
            (dump)
  - name: metricsProvider.exportJvmInfo
    summary: Export JVM metrics too
    type: boolean
    since: 3.6.0
    default:
      - { value: true }
    ineffective: [*needs-prometheus-provider]

  - name: metricsProvider.httpHost
    summary: Address to export metrics on
    type: host
    since: 3.8.0
    default:
      - { value: 0.0.0.0 }
    ineffective: [*needs-prometheus-provider]

  - name: metricsProvider.httpPort
    summary: Port to export metrics on
    type: port
    since: 3.6.0
    default:
      - { value: 7000 }
      - { since: 3.10.0, value: null }
    ineffective: [*needs-prometheus-provider]
    outside:
      - when:
          option: metricsProvider.className
          is: org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
        text: update the port in your Prometheus configuration
        sources:
          - >-
            apache/zookeeper:
            zookeeper-metrics-providers/zookeeper-prometheus-metrics/src/main/java/org/apache/zookeeper/metrics/prometheus/PrometheusMetricsProvider.java
  - name: metricsProvider.httpsPort
    summary: Port to export metrics on over TLS
    type: port
    since: 3.10.0
    ineffective: [*needs-prometheus-provider]
    # These aren't in `requires`, because their source precedes the release, and no released provider has confirmed them.
    risky:
      - when: &uses-prometheus
          option: metricsProvider.className
          is: org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider
        unless: { option: metricsProvider.ssl.keyStore.location }
        why: "can prevent the server from starting without a keystore: set `metricsProvider.ssl.keyStore.location`"
        sources: *prometheus-provider-3-10
      - when: [*uses-prometheus, { option: metricsProvider.ssl.keyStore.location }]
        unless:
          - { option: metricsProvider.ssl.trustStore.location }
          - { option: metricsProvider.ssl.need.client.auth, is: "false" }
        why: >-
          can prevent the server from starting without a truststore: set `metricsProvider.ssl.trustStore.location` or
          `metricsProvider.ssl.need.client.auth = false`
        sources: *prometheus-provider-3-10

  - name: metricsProvider.maxQueueSize
    summary: Maximum number of queued metric updates
    type: integer
    since: 3.8.0
    default:
      - { value: 1000000 }
    ineffective:
      - *needs-prometheus-provider
      - since: 3.10.0
        why: this version doesn't queue metric updates
        sources: *prometheus-provider-3-10

  - name: metricsProvider.numWorkerThreads
    summary: Number of threads that process metric updates
    type: integer
    zero: does the work in the calling thread
    since: 3.8.0
    default:
      - { value: 1 }
      - { since: 3.10.0, value: 10 }
    notes:
      - since: 3.10.0
        text: The option only sizes the thread pool of the HTTP server, and the server logs that it is deprecated.
        sources: *prometheus-provider-3-10
    ineffective: [*needs-prometheus-provider]

  - name: metricsProvider.prometheusMetricsSummaryRotateIntervalSeconds
    summary: Time between updates of the exported quantiles
    type: duration
    unit: s
    since: 3.10.0
    default:
      - { value: 60 }
    ineffective: [*needs-prometheus-provider]

  - name: metricsProvider.ssl.ciphersuites
    summary: Cipher suites for exporting metrics
    type: list
    since: 3.10.0
    ineffective: [*needs-https-port]

  - name: metricsProvider.ssl.enabledProtocols
    summary: TLS versions for exporting metrics
    type: list
    since: 3.10.0
    ineffective: [*needs-https-port]

  - name: metricsProvider.ssl.keyStore.location
    summary: Keystore for exporting metrics over TLS
    type: path
    file: true
    certificates:
      type: metricsProvider.ssl.keyStore.type
      keys: [rsa, ec, dsa]
      passwords: [metricsProvider.ssl.keyStore.password]
      verified: []
    extension: .pem
    since: 3.10.0
    ineffective: [*needs-https-port]

  - name: metricsProvider.ssl.keyStore.password
    summary: Password of the keystore in `metricsProvider.ssl.keyStore.location`
    type: string
    since: 3.10.0
    sensitive: true

  - name: metricsProvider.ssl.keyStore.type
    summary: Format of the keystore in `metricsProvider.ssl.keyStore.location`
    type: string
    words: *store-types
    since: 3.10.0
    default:
      - { value: null, words: detected from the file extension }

  - name: metricsProvider.ssl.need.client.auth
    summary: Require a certificate from clients that read metrics over TLS
    type: boolean
    since: 3.10.0
    default:
      - { value: true }
    ineffective: [*needs-https-port]

  - name: metricsProvider.ssl.trustStore.location
    summary: Truststore for the certificates of clients that read metrics
    type: path
    file: true
    certificates:
      type: metricsProvider.ssl.trustStore.type
      trusted: true
      passwords: [metricsProvider.ssl.trustStore.password]
    extension: .pem
    since: 3.10.0
    ineffective: [*needs-https-port]

  - name: metricsProvider.ssl.trustStore.password
    summary: Password of the truststore in `metricsProvider.ssl.trustStore.location`
    type: string
    since: 3.10.0
    sensitive: true

  - name: metricsProvider.ssl.trustStore.type
    summary: Format of the truststore in `metricsProvider.ssl.trustStore.location`
    type: string
    words: *store-types
    since: 3.10.0
    default:
      - { value: null, words: detected from the file extension }

  - name: metricsProvider.ssl.want.client.auth
    summary: Request a certificate from clients that read metrics over TLS
    type: boolean
    since: 3.10.0
    default:
      - { value: true }
    ineffective: [*needs-https-port]

  - name: metricsProvider.workerShutdownTimeoutMs
    summary: Time the metrics worker threads have to stop on shutdown
    type: duration
    unit: ms
    zero: does not wait
    maximum: 2147483647
    since: 3.8.0
    default:
      - { value: 1000 }
    ineffective: [*needs-prometheus-provider]

  - name: pathStats.delay
    summary: Time between reports of requests by path
    type: duration
    unit: min
    storedAs: int64
    since: 3.6.0
    default:
      - { value: 5 }
    ineffective: [*needs-path-stats]

  - name: pathStats.enabled
    summary: Collect statistics of requests by path
    type: boolean
    since: 3.6.0
    default:
      - { value: false }

  - name: pathStats.initialDelay
    summary: Time before the first report of requests by path
    type: duration
    unit: min
    storedAs: int64
    zero: means no delay
    since: 3.6.0
    default:
      - { value: 5 }
    ineffective: [*needs-path-stats]

  - name: pathStats.maxDepth
    summary: Maximum depth of the paths in the statistics
    type: integer
    since: 3.6.0
    default:
      - { value: 6 }
    ineffective: [*needs-path-stats]

  - name: pathStats.sampleRate
    summary: Share of requests to sample
    type: number
    exitsIf: malformed # RequestPathMetricsCollector.java
    softMaximum: 1
    zero: samples no requests
    since: 3.6.0
    default:
      - { value: 0.1 }
    ineffective: [*needs-path-stats]

  - name: pathStats.slotCapacity
    summary: Number of time slots to keep statistics for
    type: integer
    since: 3.6.0
    default:
      - { value: 60 }
    ineffective: [*needs-path-stats]
    fatal:
      - when: { like: "^(?:-|0+$)", stated: true }
        why: prevents the server from serving clients unless the value is positive
        help: use a positive value
        sources: ["apache/zookeeper: RequestPathMetricsCollector.java"]

  - name: pathStats.slotDuration
    summary: Length of a time slot
    type: duration
    unit: s
    maximum: 2147483647
    since: 3.6.0
    default:
      - { value: 15 }
    ineffective: [*needs-path-stats]

  - name: pathStats.topPathMax
    summary: Maximum number of paths in a report
    type: integer
    since: 3.6.0
    default:
      - { value: 20 }
    ineffective: [*needs-path-stats]
