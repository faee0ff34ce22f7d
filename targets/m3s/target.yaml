# yaml-language-server: $schema=../schemas/yaml/program.json
name: m3s
title: M3s
role: framework
releases: [0.5.0, 0.5.1, 0.5.2, 0.5.3, 0.6.0]
assumedRelease: 0.6.0
numbers: { storedAs: int64 }
defaultPackaging: { "*": binary }
derived:
  # AVENTER-UG/mesos-m3s@v0.6.0: scheduler/prepare.go logs each task with its environment at the level `debug`.
  LOGLEVEL:
    value: info
    otherwise: M3s writes each task to its log, including the token of K3s and the passwords
  FRAMEWORK_HOSTNAME: node-address
  FRAMEWORK_NAME: { value: "{instance}", for: further-instances }
ports:
  - { setting: FRAMEWORK_PORT, purpose: API, fallback: 10000 }
status:
  asks: []
  registersAs: FRAMEWORK_NAME
  namePrefix: m3s
  tlsPorts:
    - { port: FRAMEWORK_PORT, certificate: SSL_CRT_BASE64, when: [{ option: SSL_CRT_BASE64 }, { option: SSL_KEY_BASE64 }] }

taskAccess:
  - { through: its API, unless: { option: AUTH_USERNAME }, missing: "`AUTH_USERNAME`" }
  - { through: its API, unless: { option: AUTH_PASSWORD }, missing: "`AUTH_PASSWORD`" }

contracts:
  tls: MESOS_SSL
  ciphers:
    - names:
        - ECDHE-RSA-AES128-GCM-SHA256
        - ECDHE-ECDSA-AES128-GCM-SHA256
        - ECDHE-RSA-AES256-GCM-SHA384
        - ECDHE-ECDSA-AES256-GCM-SHA384
        - ECDHE-RSA-CHACHA20-POLY1305
        - ECDHE-ECDSA-CHACHA20-POLY1305
        - ECDHE-RSA-AES128-SHA
        - ECDHE-ECDSA-AES128-SHA
        - ECDHE-RSA-AES256-SHA
        - ECDHE-ECDSA-AES256-SHA
    - variable: { name: GODEBUG, has: tlsrsakex=1 }
      names: [AES128-GCM-SHA256, AES256-GCM-SHA384, AES128-SHA, AES256-SHA]
  abilities:
    authentication:
      - {}
    HTTP authentication:
      - needs:
          - { option: MESOS_USERNAME }
          - { option: MESOS_PASSWORD }
          - { option: MESOS_PRINCIPAL }
        example: MESOS_USERNAME = …  MESOS_PASSWORD = secret("env:MESOS_SECRET")  MESOS_PRINCIPAL = …
    client certificates: []
    user other than root:
      - needs:
          - { option: FRAMEWORK_USER, not: root }
  releases:
    - of: masters
      accepts: { since: 0.24.0 }
      supports: { since: 1.6.0 }
      otherwise: M3s can't register, because the masters don't have `/api/v1/scheduler`
      sources:
        - "m3scluster/m3s@v0.6.0: README.md (requirements)"
        - "apache/mesos@0.24.2: src/master/master.cpp (initialize)"
  demands:
    - of: agents
      ability: the Docker containerizer
      anyMember: true
      severity: warning
      otherwise: all of its tasks fail, because they are Docker containers
  registration:
    principal: MESOS_USERNAME
    secrets: [MESOS_PASSWORD]
    checkedIf:
      - { option: authenticate_http_frameworks, is: "true" }
    role: { option: FRAMEWORK_ROLE }
    user: FRAMEWORK_USER

rollout: { restart: leader-last, until: it serves again, added: last, removed: last, restartDelay: 5 }

packagings:
  binary:
    - sources:
        - "m3scluster/m3s: init.go, docs/examples/systemd/m3s.service"
      files:
        - path: /etc/{service}/m3s.env
          template: environment.hbs
          view: { settings: settings, environment: environment }
          reader: envfile
          readBy: "{user}"
      service: { name: m3s, description: M3s, command: [/usr/bin/mesos-m3s], environmentFile: "/etc/{service}/m3s.env" }
      transport:
        - { by: environment }
