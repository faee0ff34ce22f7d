# yaml-language-server: $schema=../schemas/yaml/client.json
name: kafka
title: Kafka
sources:
  - https://kafka.apache.org/39/documentation.html#brokerconfigs_zookeeper.connect
  - https://kafka.apache.org/39/documentation.html#zk_authz_ssl
path: /kafka
znodes: [/admin, /brokers, /cluster, /config, /consumers, /controller, /controller_epoch, /delegation_token, /feature, /isr_change_notification, /latest_producer_id_block, /log_dir_event_notification]
setsAclsWith: [password, kerberos, certificate]
versions:
  - { schemes: [sasl], tlsVersions: [], sessionTimeout: 6000 }
  - since: 2.5.0
    tlsVersions: [TLSv1.2, TLSv1.3]
    sessionTimeout: 18000
    sources: ["apache/kafka: docs/upgrade.html (notable changes in 2.5.0)"]
  - since: 4.0.0
    usesZooKeeper: false
    sources: ["apache/kafka: docs/upgrade.html (notable changes in 4.0.0)"]
multipleFiles: true
reader: properties
connection:
  variables: ["*ZOOKEEPER_CONNECT", "*KAFKASTORE_CONNECTION_URL"]
  flags: [--zookeeper]
# With an empty ZooKeeper, a broker exits with InconsistentClusterIdException.
dataDirectories: [/var/lib/kafka/data, /bitnami/kafka, /bitnami/kafka/data, /bitnami]
imagesWithoutZooKeeper:
  - names: [confluentinc/cp-kafka, confluentinc/cp-server]
    since: 8.0.0
    last: "7.9"
    requires: KAFKA_PROCESS_ROLES
    sources: ["confluentinc/kafka-images@v7.9.0, v8.0.0: kafka and server, include/etc/confluent/docker/configure"]
  - names: [apache/kafka, apache/kafka-native]
    since: 4.0.0
    last: "3.9"
    requires: KAFKA_PROCESS_ROLES
    sources: ["apache/kafka: docker/resources/common-scripts/configure, docs/upgrade.html (4.0.0)"]
  - names: [bitnami/kafka, bitnamilegacy/kafka]
    since: 4.0.0
    last: "3.9"
    requires: KAFKA_CFG_PROCESS_ROLES
    sources: ["newrelic/newrelic-ruby-agent, issue 3092 (the message of libkafka.sh)"]
messages:
  - text: Error while creating ephemeral at /brokers/ids/…, node already exists and owner
    cause: the session of this broker's previous process hasn't expired yet, or another broker has the same `broker.id`
    help: >-
      Start the broker again after `zookeeper.session.timeout.ms`. If the error persists, give each broker its own ID,
      and each Kafka cluster its own path
template:
  - "# server.properties on every broker (Kafka 3.9 and older)"
  - zookeeper.connect={{connectString}}
  - "{{#if tls}}"
  - zookeeper.ssl.client.enable=true
  - zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
  - zookeeper.ssl.protocol=TLSv1.3
  - zookeeper.ssl.enabled.protocols=TLSv1.2,TLSv1.3
  - zookeeper.ssl.truststore.location={{trustStore}}
  - "{{/if}}"
  - "{{#if certificate}}"
  - zookeeper.ssl.keystore.location={{keyStore}}
  - "{{/if}}"
  - "{{#if sessionTimeout}}"
  - zookeeper.session.timeout.ms={{sessionTimeout}}
  - "{{/if}}"
  - "{{#if acl}}"
  - "# In a running cluster, set this in a second rolling restart, then run zookeeper-security-migration.sh."
  - "{{#unless login}}"
  - "# The certificates of all brokers must have the same subject."
  - "{{/unless}}"
  - zookeeper.set.acl=true
  - "{{/if}}"
  - "{{#if javaOptionsWithoutTls}}"
  - ""
  - "# environment on every broker"
  - "{{#each javaOptionsWithoutTls}}"
  - export KAFKA_OPTS="$KAFKA_OPTS {{this}}"
  - "{{/each}}"
  - "{{/if}}"
  - "{{#if login}}"
  - ""
  - // {{jaasFile}} on every broker, readable only by the service's user
  - "{{jaas}}"
  - "{{/if}}"
