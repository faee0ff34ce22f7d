# yaml-language-server: $schema=../schemas/yaml/client.json
name: clickhouse
title: ClickHouse
sources:
  - "ClickHouse/ClickHouse: src/Common/ZooKeeper/ZooKeeperArgs.cpp"
  - "ClickHouse/ClickHouse: docs/en/operations/tips.md"
  - https://clickhouse.com/docs/operations/ssl-zookeeper
settings:
  - option: maxClientCnxns
    value: 2000
    why: ClickHouse recommends this limit for connections per host. ZooKeeper's default is 60.
znodes: [/clickhouse]
setsAclsWith: [digest]
versions:
  - schemes: [digest]
    tlsVersions: []
    zookeeper: { since: 3.4.5, before: 3.9.0 }
    sessionTimeout: 30000
    sources:
      - https://github.com/ClickHouse/ClickHouse/issues/1458 (oldest ZooKeeper)
      - https://github.com/ClickHouse/ClickHouse/issues/53749 (the handshake of ZooKeeper 3.9)
  - since: "20.4"
    tlsVersions: [TLSv1.2, TLSv1.3]
    sources: [https://github.com/ClickHouse/ClickHouse/pull/10184]
  - since: "23.12"
    zookeeper: { since: 3.4.5 }
    sources: ["ClickHouse/ClickHouse: the changelog of 23.12 (pull request 57479)"]
ignoresMaxBuffer: true
reader: xml
template:
  - <!-- /etc/clickhouse-server/config.d/zookeeper.xml on every server -->
  - "{{#if path}}"
  - "<!-- ClickHouse doesn't create its root. Before the first start, run in zkCli.sh:"
  - "{{#if digest}}"
  - "  addauth digest {{comment.user}}:PASSWORD"
  - "{{/if}}"
  - "{{#each comment.pathPrefixes}}"
  - "  create {{this}}"
  - "{{/each}}"
  - "{{#if digest}}"
  - "  setAcl {{comment.path}} auth::cdrwa"
  - "{{/if}}"
  - "-->"
  - "{{/if}}"
  - <clickhouse>
  - "  <zookeeper>"
  - "{{#each servers}}"
  - "    <node>"
  - "      <host>{{host}}</host>"
  - "      <port>{{port}}</port>"
  - "{{#if ../tls}}"
  - "      <secure>1</secure>"
  - "{{/if}}"
  - "    </node>"
  - "{{/each}}"
  - "{{#if path}}"
  - "    <root>{{path}}</root>"
  - "{{/if}}"
  - "{{#if sessionTimeout}}"
  - "    <session_timeout_ms>{{sessionTimeout}}</session_timeout_ms>"
  - "{{/if}}"
  - "{{#if digest}}"
  - "    <!-- Protects new znodes. Choose a password, and add it to all servers at the same time. -->"
  - "    <identity>{{user}}:PASSWORD</identity>"
  - "{{/if}}"
  - "  </zookeeper>"
  - "{{#if tls}}"
  - "  <openSSL>"
  - "    <client>"
  - "      <caConfig>{{trustStore}}</caConfig>"
  - "{{#if certificate}}"
  - "      <certificateFile>{{keyStore}}</certificateFile>"
  - "      <privateKeyFile>{{keyStore}}</privateKeyFile>"
  - "{{/if}}"
  - "      <invalidCertificateHandler>"
  - "        <name>RejectCertificateHandler</name>"
  - "      </invalidCertificateHandler>"
  - "    </client>"
  - "  </openSSL>"
  - "{{/if}}"
  - </clickhouse>
  - "{{#if login}}"
  - "<!-- ClickHouse can't authenticate to this ensemble: it doesn't support SASL. -->"
  - "{{/if}}"
