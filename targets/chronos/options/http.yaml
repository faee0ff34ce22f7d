# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &needs-keystore
    unless: { option: ssl_keystore_path }
    why: Chronos only serves HTTPS with `ssl_keystore_path`

options:
  - name: assets_path
    summary: Directory of the web interface's files
    type: path
    input: true
    since: 2.1.0
    deprecated:
      since: 3.0.0
      note: has no effect

  - name: disable_http
    summary: Disable plain HTTP and serve only HTTPS
    type: boolean
    since: 2.5.0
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
      - when: { is: ["true"], members: 2 }
        why: "prevents standbys from forwarding requests: they always connect to the leader over plain HTTP"
        sources:
          - "mesos/chronos: src/main/scala/org/apache/mesos/chronos/scheduler/api/RedirectFilter.scala (buildUrl)"
    outside:
      - text: update load balancers and API clients with the new URL

  - name: hostname
    summary: Hostname to advertise
    type: host
    default:
      - { value: localhost }
      - { since: 2.1.0, value: null, words: the system hostname }
    notes:
      - text: The other instances forward requests to this name, always over plain HTTP.

  - name: http_address
    summary: Address to listen on for HTTP
    type: host
    since: 2.3.2
    ineffective:
      - when: { option: disable_http, is: "true" }
        why: "`disable_http` is set"

  - name: http_compression
    summary: Compress HTTP responses
    type: boolean
    since: 3.0.0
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
      - since: 2.3.2
        when: { unlike: "^[^:]+:[^]+$", stated: true }
        why: http_credentials of {role} is not in the form user:password, so anyone can use the API
        label: expected user:password
        help: neither part can be empty
    sensitive: true
    default:
      - { value: null }
      - { since: 2.3.2, value: null, variable: MESOSPHERE_HTTP_CREDENTIALS }
    notes:
      - since: 2.3.2
        text: If the value has no colon, Chronos logs an error and leaves the API open to everyone.
    types:
      - { since: 2.3.2, pattern: ^ }
    risky:
      - since: 2.3.2
        when: { like: "^[^:]+:[^]*:[^]", stated: true }
        why: rejects all clients if the password contains a colon
        sources:
          - "mesosphere/chaos: src/main/scala/mesosphere/chaos/http/HttpModule.scala (createSecurityHandler)"
    outside:
      - text: update API clients with the new credentials

  - name: http_notification_credentials
    summary: Credentials for http_notification_url, as user:password
    type: string
    since: 2.4.0
    sensitive: true
    ineffective:
      - unless: { option: http_notification_url }
        why: Chronos only sends them to `http_notification_url`

  - name: http_notification_url
    summary: URL to notify of failed jobs
    type: url
    since: 2.4.0

  - name: http_port
    summary: Port of the API and web interface
    type: port
    default:
      - { value: 8080 }
    notes:
      - text: The packages use 4400.

  - name: http_realm
    summary: Realm for HTTP basic authentication
    type: string
    since: 2.3.2
    default:
      - { value: Mesosphere }
    ineffective:
      - unless: { option: http_credentials }
        why: Chronos doesn't require authentication without `http_credentials`

  - name: https_address
    summary: Address to listen on for HTTPS
    type: host
    since: 2.5.0
    ineffective: [*needs-keystore]

  - name: https_port
    summary: Port of the API and web interface over HTTPS
    type: port
    default:
      - { value: 8443 }
    ineffective: [*needs-keystore]

  - name: ssl_keystore_password
    summary: Password of the keystore
    type: string
    sensitive: true
    default:
      - { value: null }
      - { since: 2.3.2, value: null, variable: MESOSPHERE_KEYSTORE_PASS }
    ineffective: [*needs-keystore]
    notes:
      - text: The key in the keystore must have the same password.
        sources:
          - "mesosphere/chaos: src/main/scala/mesosphere/chaos/http/HttpModule.scala"

  - name: ssl_keystore_path
    summary: Java keystore with the HTTPS certificate; enables HTTPS
    type: path
    insecure:
      - since: 2.3.2
        unless: { option: ssl_keystore_password }
        why: ssl_keystore_path of {role} has no password, so HTTPS is disabled
        label: requires ssl_keystore_password
        help: add `ssl_keystore_password = secret("env:SSL_KEYSTORE_PASSWORD")`
    file: true
    certificates: { format: JKS, passwords: [ssl_keystore_password] }
    requires:
      - { option: ssl_keystore_password, until: 2.1.0 }
    risky:
      - since: 2.3.2
        when: { option: http_credentials }
        unless: { option: disable_http }
        why: >-
          leaves plain HTTP enabled, which exposes `http_credentials` to anyone on the network: restrict access to
          `http_port` to the other instances
    default:
      - { value: null }
      - { since: 2.3.2, value: null, variable: MESOSPHERE_KEYSTORE_PATH }
    notes:
      - since: 2.3.2
        text: Without `ssl_keystore_password`, HTTPS is silently disabled.

  - name: webui_url
    summary: URL of the web interface, shown in Mesos
    type: url
    since: 2.3.2
