# yaml-language-server: $schema=../schemas/yaml/program.json
definitions:
  - &rsa-ciphers [AES128-GCM-SHA256, AES256-GCM-SHA384, AES128-SHA, AES256-SHA]

name: mesos-compose
title: mesos-compose
role: framework
releases: [1.0.0, 1.0.1, 1.0.2, 1.0.3, 1.0.4, 1.1.0, 1.1.1, 1.1.2, 1.1.3, 1.2.0]
assumedRelease: 1.2.0
numbers: { storedAs: int64 }
defaultPackaging: { "*": binary }
derived:
  FRAMEWORK_HOSTNAME: node-address
  FRAMEWORK_NAME: { value: "mc{instance}", for: further-instances }
ports:
  - { setting: FRAMEWORK_PORT, purpose: API, fallback: 10000 }
status:
  asks: []
  registersAs: FRAMEWORK_NAME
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
    - { until: 1.1.2, names: *rsa-ciphers }
    - variable: { name: GODEBUG, has: tlsrsakex=1 }
      names: *rsa-ciphers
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
    GPUs:
      - {}
  releases:
    - since: 1.0.0
      of: masters
      accepts: { since: 1.6.0 }
      otherwise: mesos-compose does not support the masters' version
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
        - "AVENTER-UG/mesos-compose: init.go, README.md"
      files:
        - path: /etc/{service}/mesos-compose.env
          template: environment.hbs
          view: { settings: settings, environment: environment }
          reader: envfile
          readBy: "{user}"
      service:
        name: mesos-compose
        description: mesos-compose
        command: [/usr/bin/mesos-compose]
        environmentFile: /etc/{service}/mesos-compose.env
      transport:
        - { by: environment }
