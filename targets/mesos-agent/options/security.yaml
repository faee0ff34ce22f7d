# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &basic-authenticator-credentials
    option: http_credentials
    when:
      - { is: ["true"] }
      - { option: http_authenticators, is: basic }
  - &enable-executor-authentication
    title: requiring executor authentication
    from: "false"
    to: "true"
    problem: agents kill running tasks whose executors have no token, such as tasks in Marathon pods
    sources:
      - https://mesos.apache.org/documentation/latest/authentication/
  - &requires-http-credentials
    - *basic-authenticator-credentials
    - option: http_credentials
      since: 1.3.0
      when: { is: ["true"] }
      unless: { option: http_authenticators }
  - &needs-credential
    unless: { option: credential }
    why: agents without a `credential` don't authenticate
  - &needs-docker-provider
    unless:
      - { option: image_providers, is: [docker, DOCKER] }
    why: it requires `docker` in `image_providers`
    sources:
      - "apache/mesos@0.27.3: src/slave/containerizer/mesos/provisioner/store.cpp (create)"
  - &executor-key-change
    title: changing the signing key for executor tokens
    replaces: true
    if: authenticate_http_executors
    problem: >-
      agents kill running tasks whose executors have a token signed with the old key, such as tasks in Marathon pods
    first: keep the old value, or allow the change so that the rollout drains and replaces the agents
    drains: true
    sources:
      - https://mesos.apache.org/documentation/latest/authentication/
      - "apache/mesos: src/slave/slave.cpp (initialize)"
  - &needs-http-authentication
    unless:
      - { option: authenticate_http_readonly, is: "true" }
      - { option: authenticate_http_readwrite, is: "true" }
      - { option: authenticate_http_executors, is: "true" }
    why: it requires `authenticate_http_readonly` or `authenticate_http_readwrite`

options:
  - name: acls
    summary: Access control rules, as JSON
    type: json
    namesRoles: true
    shape: acls
    since: 1.0.0
    notes:
      - text: Actions that match no rule are allowed unless `permissive` is false.
    ineffective:
      - unless: { option: authorizer, is: local }
        why: ACLs only work with the `local` authorizer
    outside:
      - text: check that monitoring tools and users who browse sandboxes still have access
        sources:
          - https://mesos.apache.org/documentation/latest/authorization/

  - name: authenticate_http_executors
    summary: Require executors to authenticate on the HTTP API
    type: boolean
    since: 1.3.0
    default:
      - { value: false }
    requires:
      - option: executor_secret_key
        until: 1.4.3
        when: { is: ["true"] }
      - option: jwt_secret_key
        since: 1.5.0
        when: { is: ["true"] }
      - option: http_credentials
        when: { is: ["true"] }
        unless: { option: http_authenticators }
      - *basic-authenticator-credentials
    detours:
      - <<: *enable-executor-authentication
        until: 1.4.3
        with: executor_secret_key
        first: first roll out only `executor_secret_key`, and restart tasks whose executors have no token
      - <<: *enable-executor-authentication
        since: 1.5.0
        with: jwt_secret_key
        first: first roll out only `jwt_secret_key`, and restart tasks whose executors have no token

  - name: authenticate_http_readonly
    summary: Require authentication for read-only HTTP endpoints
    type: boolean
    since: 1.0.0
    default:
      - { value: false }
    requires: *requires-http-credentials
    outside:
      - when: { is: "true" }
        text: provide credentials to monitoring tools and to users who browse sandboxes in the web interface
        sources:
          - https://mesos.apache.org/documentation/latest/authentication/

  - name: authenticate_http_readwrite
    summary: Require authentication for HTTP endpoints that change state
    type: boolean
    since: 1.0.0
    default:
      - { value: false }
    requires: *requires-http-credentials
    outside:
      - when: { is: "true" }
        text: configure credentials in tools that make changes on agents
        sources:
          - https://mesos.apache.org/documentation/latest/authentication/
      - since: 1.3.0
        when: { is: "true" }
        unless: { option: authenticate_http_executors, is: "true" }
        text: >-
          expect task groups, such as Marathon pods, to fail to start: they also require `authenticate_http_executors`
        sources:
          - https://mesos.apache.org/documentation/latest/authentication/
    risky:
      - since: 1.5.0
        when: [{ is: "true" }, { option: containerizers, is: mesos }]
        unless: [{ option: authenticate_http_executors, is: "true" }, { option: http_authenticators }]
        severity: information
        why: >-
          prevents pods (task groups) from starting, because their executor uses the same API: to run pods, set
          `authenticate_http_executors = true` and `jwt_secret_key`, which require a build with SSL support
        sources:
          - "apache/mesos: src/slave/slave.cpp (initialize)"

  - name: authenticatee
    summary: Mechanism for authenticating with the master
    type: string
    values: [crammd5]
    modules: true
    since: 0.22.0
    default:
      - { value: crammd5 }
    ineffective: [*needs-credential]

  - name: authentication_backoff_factor
    summary: Initial delay between authentication attempts
    type: duration
    unit: mesos
    zero: disables the backoff
    since: 0.28.3
    default:
      - { value: 1secs }
    ineffective: [*needs-credential]

  - name: authentication_timeout_max
    summary: Maximum timeout for a single authentication attempt
    type: duration
    unit: mesos
    since: 1.4.3
    absentIn: [1.5.0, 1.5.1, 1.6.0, 1.6.1]
    default:
      - { value: 1mins }
    ineffective: [*needs-credential]
    above: 0secs

  - name: authentication_timeout_min
    summary: Minimum timeout for a single authentication attempt
    type: duration
    unit: mesos
    since: 1.4.3
    absentIn: [1.5.0, 1.5.1, 1.6.0, 1.6.1]
    default:
      - { value: 5secs }
    ineffective: [*needs-credential]

  - name: authorizer
    summary: Authorizer that decides which requests to allow
    type: string
    values: [local]
    modules: true
    since: 1.0.0
    default:
      - { value: local }
    notes:
      - text: "`local` without `acls` allows everything."
        sources:
          - "apache/mesos: src/slave/main.cpp"

  - name: credential
    summary: Principal and secret for authenticating with the master
    type: credentials
    formats:
      - { format: text }
      - { since: 0.20.0, format: json }
      - { since: 0.24.0, format: text }
      - { since: 0.24.2, format: json }
      - { since: 0.25.0, format: text }
      - { since: 0.25.1, format: json }
    detours:
      - title: changing the agents' password
        replaces: true
        with: mesos-master.credentials
        formerCredential: true
        problem: masters reject agents that have the old password until the agents restart
        first: >-
          first add a second principal with the new password to the masters' `credentials`, then switch the agents to
          that principal, and finally remove the old one
        sources:
          - https://mesos.apache.org/documentation/latest/authentication/

  - name: docker_auth_server
    summary: Server that issues Docker registry tokens
    type: string
    since: 0.26.0
    until: 0.27.3
    default:
      - { value: auth.docker.io }
      - { since: 0.27.0, value: https://auth.docker.io }
    ineffective: [*needs-docker-provider]

  - name: docker_auth_server_port
    summary: Port of the server that issues Docker registry tokens
    type: string
    since: 0.26.0
    until: 0.26.2
    default:
      - { value: "443" }
    ineffective: [*needs-docker-provider]

  - name: executor_secret_key
    summary: File with the key for signing executors' authentication tokens
    type: path
    file: true
    since: 1.3.0
    until: 1.4.3
    renamedTo: jwt_secret_key
    detours: [*executor-key-change]

  - name: firewall_rules
    summary: HTTP endpoints to disable, as JSON
    type: json
    shape: firewall-rules
    since: 0.23.0
    outside:
      - text: check that monitoring and the web interface don't need the disabled endpoints
        sources:
          - https://mesos.apache.org/documentation/latest/configuration/agent/

  - name: http_authenticators
    summary: Mechanism for authenticating users of the HTTP endpoints
    type: string
    modules: true
    since: 1.0.0
    default:
      - { value: basic }
      - { since: 1.3.0, value: null }
    ineffective: [*needs-http-authentication]
    words:
      - { name: basic }
      - { name: jwt, since: 1.3.0 }
    valueSummaries:
      basic: Checks a user name and password
      jwt: Checks the JSON Web Tokens of executors

  - name: http_credentials
    summary: Principals and secrets that users of the HTTP endpoints authenticate with
    type: credentials
    since: 1.0.0
    formats:
      - { format: json }
    ineffective: [*needs-http-authentication]
    outside:
      - text: provide the new credentials to monitoring tools and to users who browse sandboxes in the web interface
        sources:
          - https://mesos.apache.org/documentation/latest/authentication/

  - name: jwt_secret_key
    summary: File with the key for signing executors' authentication tokens
    type: path
    file: true
    since: 1.5.0
    aliases:
      - { name: executor_secret_key, deprecated: true }
    renamedFrom: executor_secret_key
    detours: [*executor-key-change]

  - name: secret_resolver
    summary: Module that resolves secrets
    type: string
    values: []
    modules: true
    since: 1.4.0
