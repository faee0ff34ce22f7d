# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &replaced-by-event-stream
    since: 1.4.0
    note: clients can subscribe to events at /v2/events
  - &http-disabled
    since: 0.8.2
    when: { option: disable_http, is: "true" }
    why: Marathon serves only HTTPS, because `disable_http` or `tls` is set
    whyInExistingFiles: >-
      Marathon serves only HTTPS, because `disable_http` is set
  - &needs-http-callback
    unless: { option: event_subscriber, is: http_callback }
    why: Marathon only sends events with `event_subscriber = http_callback`
    sources:
      - >-
        mesosphere/marathon@v1.4.13: src/main/scala/mesosphere/marathon/core/event/EventConf.scala
        (httpCallbacksEnabled)
  - &needs-keystore
    unless: { option: ssl_keystore_path }
    why: Marathon only serves HTTPS with `ssl_keystore_path`
  - &not-power-of-two
    unless: { powerOfTwo: true }
    why: can make Marathon exit at startup unless the value is a power of two
    sources:
      - >-
        mesosphere/marathon@v1.10.26:
        src/main/scala/mesosphere/marathon/api/forwarder/AsyncUrlConnectionRequestForwarder.scala
  - &startup-bug
    when: { is: "true" }
    why: can make Marathon exit at startup, because of a bug in Marathon
    sources:
      - >-
        mesosphere/marathon@v1.10.26:
        src/main/scala/mesosphere/marathon/api/forwarder/AsyncUrlConnectionRequestForwarder.scala
options:
  - name: access_control_allow_origin
    summary: Origins allowed to call the API from browsers (CORS)
    type: list
    since: 0.8.2
    risky:
      - when: { like: ",", means: contains a comma }
        why: "allows only the last origin in the list: use a single origin, or `*`"
        sources:
          - "mesosphere/marathon: src/main/scala/mesosphere/marathon/api/CORSFilter.scala (doFilter)"

  - name: assets_path
    summary: Directory of the web interface's files
    type: path
    input: true
    deprecated:
      since: 1.3.0
      note: has no effect

  - name: disable_http
    summary: Disable plain HTTP and serve only HTTPS
    type: boolean
    since: 0.8.2
    default:
      - { value: false }
    form:
      - form: flag
    requires:
      - option: ssl_keystore_path
        when: { is: ["true"] }
      - option: ssl_keystore_password
        when: { is: ["true"] }
    risky:
      - until: 0.8.2
        when: { is: ["true"], members: 2 }
        why: "prevents standbys from forwarding requests: they connect to the leader over plain HTTP"
        sources:
          - "mesosphere/marathon@v0.8.2: src/main/scala/mesosphere/marathon/api/LeaderProxyFilter.scala (buildUrl)"
    outside:
      - text: update load balancers and API clients with the new URL
      - since: 0.9.0
        when: { members: 2 }
        text: >-
          send requests directly to the leader until all instances have restarted: the other instances can't forward
          them
        sources:
          - "mesosphere/marathon: src/main/scala/mesosphere/marathon/api/LeaderProxyFilter.scala (buildUrl)"
  - name: event_stream_max_outstanding_messages
    summary: Number of events to buffer for a slow subscriber before disconnecting it
    type: integer
    since: 0.9.0
    default:
      - { value: 50 }
      - { since: 1.5.0, value: 1024 }
    notes:
      - until: 1.7.236
        text: Marathon drops events for a slow subscriber, and keeps the connection open.
        sources:
          - "mesosphere/marathon: changelog.md"

  - name: event_subscriber
    summary: Module that delivers events
    type: string
    until: 1.4.13
    deprecated: *replaced-by-event-stream

  - name: hostname
    summary: Hostname to advertise
    type: host
    default:
      - { value: null, words: the system hostname }
    notes:
      - text: The other instances, the Mesos masters and users must be able to resolve this name.
    outside:
      - since: 1.7.37
        when: { members: 2 }
        text: "make sure that clients of `/v2/events` can reach the new name: standbys redirect them to it"
        sources:
          - >-
            mesosphere/marathon: src/main/scala/mesosphere/marathon/api/LeaderProxyFilter.scala
            (shouldBeRedirectedToLeader)
  - name: http_address
    summary: Address to listen on for HTTP
    type: host
    since: 0.8.2
    ineffective: [*http-disabled]

  - name: http_compression
    summary: Compress HTTP responses
    type: boolean
    since: 1.3.0
    default:
      - { value: true }
    form:
      - form: toggle
        "off": disable_http_compression

  - name: http_credentials
    summary: Credentials for HTTP basic authentication, as user:password
    type: string
    pattern: ":"
    expects: user:password
    insecure:
      - since: 0.8.2
        when: { unlike: "^[^:]+:[^]+$", stated: true }
        why: http_credentials of {role} is not in the form user:password, so anyone can use the API
        label: expected user:password
        help: neither part can be empty
    sensitive: true
    default:
      - { value: null }
      - { since: 0.8.2, value: null, variable: MESOSPHERE_HTTP_CREDENTIALS }
    notes:
      - since: 0.8.2
        text: If the value has no colon, Marathon logs an error and leaves the API open to everyone.
    types:
      - { since: 0.8.2, pattern: ^ }
    risky:
      - since: 0.8.2
        when: { like: "^[^:]+:[^]*:[^]", stated: true }
        why: rejects all clients if the password contains a colon
        sources:
          - >-
            mesosphere/chaos: src/main/scala/mesosphere/chaos/http/HttpModule.scala (createSecurityHandler), since 1.6
            in Marathon's own HttpModule.scala
    outside:
      - text: update API clients with the new credentials

  - name: http_endpoints
    summary: URLs to send events to
    type: list
    pattern: ^[A-Za-z][A-Za-z0-9+.-]*://\S+$
    expects: URLs such as http://example.com/events
    until: 1.4.13
    deprecated: *replaced-by-event-stream
    ineffective: [*needs-http-callback]
    risky:
      - until: 0.8.2
        when: { like: ",", means: contains a comma }
        why: "is treated as a single URL: Marathon splits the value at commas only since 0.9.0"
        sources:
          - "mesosphere/marathon@v0.9.0: changelog.md (0.9.0)"

  - name: http_event_callback_slow_consumer_timeout
    summary: Response time above which an event callback URL counts as slow and is skipped for a while
    type: duration
    unit: ms
    storedAs: int64
    since: 0.13.1
    until: 1.4.13
    absentIn: [0.14.0]
    default:
      - { value: 10000 }
    deprecated: *replaced-by-event-stream
    ineffective: [*needs-http-callback]

  - name: http_event_request_timeout
    summary: Timeout for requests that deliver events
    type: duration
    unit: ms
    storedAs: int64
    since: 1.3.0
    until: 1.4.13
    default:
      - { value: 10000 }
    deprecated: *replaced-by-event-stream
    ineffective: [*needs-http-callback]

  - name: http_max_concurrent_requests
    summary: Maximum number of concurrent HTTP requests
    type: integer
    since: 0.10.0

  - name: http_port
    summary: Port of the API and web interface
    type: port
    default:
      - { value: 8080 }
    ineffective: [*http-disabled]

  - name: http_realm
    summary: Realm for HTTP basic authentication
    type: string
    since: 0.8.2
    default:
      - { value: Mesosphere }
    ineffective:
      - unless: { option: http_credentials }
        why: Marathon doesn't require authentication without `http_credentials`

  - name: https_address
    summary: Address to listen on for HTTPS
    type: host
    since: 0.8.2
    ineffective: [*needs-keystore]

  - name: https_port
    summary: Port of the API and web interface over HTTPS
    type: port
    default:
      - { value: 8443 }
    ineffective: [*needs-keystore]

  - name: leader_proxy_connection_timeout
    summary: Timeout for a standby's connections to the leader
    type: duration
    unit: ms
    maximum: 2147483647
    since: 0.9.0
    default:
      - { value: 5000 }

  - name: leader_proxy_max_open_connections
    summary: Maximum number of open connections from a standby to the leader
    type: integer
    since: 1.6.564
    absentIn: [1.7.37, 1.7.50]
    default:
      - { value: 64 }
    ineffective:
      - when: { option: deprecated_features, is: sync_proxy }
        why: "`sync_proxy` has no limit"
        sources:
          - "mesosphere/marathon: src/main/scala/mesosphere/marathon/LeaderProxyConf.scala"
    fatal:
      - since: 1.8.180
        until: 1.9.109
        unless: { powerOfTwo: true }
        why: makes Marathon exit at startup unless the value is a power of two
        help: use a power of two, such as 32, 64 or 128
        sources:
          - >-
            mesosphere/marathon:
            src/main/scala/mesosphere/marathon/api/forwarder/AsyncUrlConnectionRequestForwarder.scala
    risky:
      - <<: *not-power-of-two
        until: 1.7.236
      - <<: *not-power-of-two
        since: 1.9.136

  - name: leader_proxy_read_timeout
    summary: Time a standby waits for a response from the leader
    type: duration
    unit: ms
    maximum: 2147483647
    since: 0.9.0
    default:
      - { value: 10000 }

  - name: leader_proxy_ssl_ignore_hostname
    summary: Don't verify that the leader's hostname matches its certificate
    type: boolean
    since: 1.3.0
    default:
      - { value: false }
    form:
      - form: flag
    ineffective:
      - unless: { option: disable_http, is: "true" }
        why: standbys only use HTTPS with `disable_http`
        sources:
          - "mesosphere/marathon: src/main/scala/mesosphere/marathon/api/LeaderProxyFilter.scala (scheme)"
    fatal:
      - since: 1.8.180
        until: 1.9.109
        when: { is: "true" }
        why: makes Marathon exit at startup, because of a bug in Marathon
        help: remove the setting, and issue each instance a certificate for its `hostname`
        sources:
          - >-
            mesosphere/marathon:
            src/main/scala/mesosphere/marathon/api/forwarder/AsyncUrlConnectionRequestForwarder.scala
    risky:
      - <<: *startup-bug
        since: 1.6.549
        until: 1.7.236
      - <<: *startup-bug
        since: 1.9.136

  - name: ssl_keystore_password
    summary: Password of the keystore
    type: string
    sensitive: true
    default:
      - { value: null }
      - { since: 0.8.2, value: null, variable: MESOSPHERE_KEYSTORE_PASS }
    ineffective: [*needs-keystore]
    fatal:
      - when:
          - { unlike: "^.{6}", means: has fewer than six characters }
          - { option: ssl_keystore_path, like: '^/etc/mesosc/marathon[^/]*\.jks$', means: is built by mesosc }
        why: is too short for `keytool`, which builds the keystore
        help: use at least six characters, or remove the option
    notes:
      - text: The key in the keystore must have the same password.
        sources:
          - "mesosphere/chaos: src/main/scala/mesosphere/chaos/http/HttpModule.scala"

  - name: ssl_keystore_path
    summary: Java keystore with the HTTPS certificate; enables HTTPS
    type: path
    insecure:
      - since: 0.8.2
        unless: { option: ssl_keystore_password }
        why: ssl_keystore_path of {role} has no password, so HTTPS is disabled
        label: requires ssl_keystore_password
        help: add `ssl_keystore_password = secret("env:SSL_KEYSTORE_PASSWORD")`
    file: true
    certificates: { format: JKS, passwords: [ssl_keystore_password] }
    requires:
      - { option: ssl_keystore_password, until: 0.8.1.1 }
    risky:
      - since: 0.8.2
        when: { option: http_credentials }
        unless: { option: disable_http }
        why: >-
          leaves plain HTTP enabled, which exposes `http_credentials` to anyone on the network: add `disable_http =
          true`
    default:
      - { value: null }
      - { since: 0.8.2, value: null, variable: MESOSPHERE_KEYSTORE_PATH }
    notes:
      - since: 0.8.2
        text: Without `ssl_keystore_password`, HTTPS is silently disabled.
      - since: 0.9.0
        text: >-
          With `disable_http`, standbys connect to the leader over HTTPS. They verify the leader's `hostname` against
          its certificate, and trust Java's default CAs and the CAs in their own keystore.
        sources:
          - "mesosphere/marathon: src/main/scala/mesosphere/marathon/io/SSLContextUtil.scala (createSSLContext)"
  - name: webui_url
    summary: URL of the web interface, shown in Mesos
    type: url
    since: 0.8.1
