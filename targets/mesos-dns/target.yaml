# yaml-language-server: $schema=../schemas/yaml/program.json
definitions:
  - &rsa-ciphers [AES128-GCM-SHA256, AES256-GCM-SHA384, AES128-SHA, AES256-SHA]

name: mesos-dns
title: Mesos-DNS
role: framework

releases:
  - 0.1.0
  - 0.1.1
  - 0.1.2
  - 0.2.0
  - 0.3.0
  - 0.4.0
  - 0.5.0
  - 0.5.1
  - 0.5.2
  - 0.6.0
  - 0.8.0
  - 0.8.1
  - 0.8.2
  - 0.8.3
  - 0.9.0
  - 0.9.1
  - 0.9.2
  - 0.9.3
  - 0.9.4
  - 0.10.0
  - 0.10.1

assumedRelease: 0.10.1
numbers: { storedAs: int64 }
defaultPackaging: { "*": aventer }
traits:
  validates-dns-lists:
    - { since: 0.2.0 }
  validates-dns-zones:
    - { since: 0.8.0 }
# It never authenticates to ZooKeeper, so it gets no credentials. mesos/mesos-go: api/v0/detector/zoo/detect.go (parseZk)
derived: { zk: masters-zk }

leaks:
  - since: 0.1.2
    unless: { option: httpOn, is: "false" }
    exposes: [options]
    how: serves {secret} at /v1/config without authentication
    label: visible at /v1/config
    help: set `httpOn = false`, or restrict access to `httpPort`, for example with `httpListener`
    sources:
      - "AVENTER-UG/mesos-dns: resolver/resolver.go (v0.10.1, RestConfig)"

ports:
  - setting: port
    address: listener
    purpose: DNS
    serves: nodes
    udp: true
    fallback: 53
    unless: { option: dnsOn, is: "false" }
  - setting: httpPort
    address: httpListener
    purpose: HTTP
    serves: nodes
    fallback: 8123
    unless: { option: httpOn, is: "false" }

contracts:
  tls: mesosHTTPSOn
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
    - { until: 0.9.2, names: *rsa-ciphers }
    - variable: { name: GODEBUG, has: tlsrsakex=1 }
      names: *rsa-ciphers
  abilities:
    authentication:
      - {}
    authentication for reading:
      - needs:
          - { option: mesosAuthentication }
        example: 'mesosAuthentication = basic  mesosCredentials = { principal: …, secret: secret("env:MESOS_SECRET") }'
    authentication to ZooKeeper: []
    client certificates:
      - needs:
          - { option: certFile }
          - { option: keyFile }
    GPUs:
      - {}
    other regions:
      - {}
    user other than root:
      - {}
  releases:
    - since: 0.1.1
      until: 0.1.2
      when: { option: zk }
      unless: { option: masters }
      of: masters
      accepts: { until: 0.23.1 }
      otherwise: Mesos-DNS finds no master and exits, because it can't read the JSON that masters write to ZooKeeper
      sources: &json-info
        - "mesosphere/mesos-dns@v0.1.2: main.go; v0.2.0 is the first version that reads json.info_"
        - "apache/mesos@0.24.0: src/master/contender.cpp"
    - since: 0.1.1
      until: 0.1.2
      when: { option: zk }
      of: masters
      accepts: { until: 0.23.1 }
      severity: warning
      otherwise: Mesos-DNS exits a few minutes after each start, unless you set `zk = unset` to use only `masters`
      sources: *json-info
    - until: 0.6.0
      of: masters
      accepts: { until: 1.7.3 }
      otherwise: Mesos-DNS finds no tasks, because masters no longer have `/master/state.json`
      sources:
        - "mesosphere/mesos-dns@v0.6.0: records/generator.go"
        - "apache/mesos@1.8.0: CHANGELOG (1.8.0, MESOS-4509)"
    - since: 0.8.0
      of: masters
      accepts: { since: 0.25.0 }
      otherwise: Mesos-DNS finds no tasks, because the masters don't have `/master/state`
      sources:
        - "m3scluster/mesos-dns@v0.8.0: records/generator.go"
        - "apache/mesos@0.25.0: src/master/master.cpp (initialize)"
  registration:
    credential: mesosCredentials
    checkedIf:
      - { option: authenticate_http_readonly, is: "true" }

rollout: { restart: leader-last, until: it serves again, added: last, removed: last, restartDelay: 5 }

packagings:
  aventer:
    - sources:
        - "AVENTER-UG/mesos-dns: records/config.go, build/mesos-dns.spec"
        - "AVENTER-UG/ansible-mesos-stack: plays/roles/mesos-dns"
      files:
        - path: /etc/{service}/config.json
          template: config.json.hbs
          view: { settings: settings, zk: setting:zk }
          except: [zk]
          reader: json
          readBy: "{user}"
      service:
        name: mesos-dns
        description: Mesos-DNS
        command: [/usr/bin/mesos-dns, "-config=/etc/{service}/config.json"]
