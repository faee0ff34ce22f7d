# yaml-language-server: $schema=../schemas/yaml/client.json
name: nifi
title: NiFi
sources:
  - https://docs.cloudera.com/cfm/2.1.2/nifi-admin-guide/topics/nifi-zookeeper-properties.html
  - https://docs.cloudera.com/cfm/2.1.3/nifi-admin-guide/topics/nifi-administration-guide-zk_tls_client.html
  - "apache/nifi: NiFiProperties.java, ZooKeeperStateProvider.java and CuratorACLProviderFactory.java of 1.28.1"
path: /nifi
needsPath: true
setsAclsWith: [kerberos]
versions:
  - { schemes: [sasl] }
  - { since: 1.13.0, tlsVersions: [TLSv1.2, TLSv1.3] }
multipleFiles: true
reader: properties
template:
  - "# nifi.properties on every host"
  - nifi.zookeeper.connect.string={{addresses}}
  - nifi.zookeeper.root.node={{path}}
  - "{{#if sessionTimeout}}"
  - nifi.zookeeper.session.timeout={{sessionTimeout}} millis
  - "{{/if}}"
  - "{{#if maxBuffer}}"
  - nifi.zookeeper.jute.maxbuffer={{maxBuffer}}
  - "{{/if}}"
  - "{{#if tls}}"
  - nifi.zookeeper.client.secure=true
  - nifi.zookeeper.security.truststore={{pkcs12TrustStore}}
  - nifi.zookeeper.security.truststoreType=PKCS12
  - nifi.zookeeper.security.truststorePasswd=STORE_PASSWORD
  - nifi.zookeeper.security.keystore={{pkcs12KeyStore}}
  - nifi.zookeeper.security.keystoreType=PKCS12
  - nifi.zookeeper.security.keystorePasswd=STORE_PASSWORD
  - "{{/if}}"
  - "{{#if kerberos}}"
  - "# Restricts the cluster's znodes to nifi.kerberos.service.principal."
  - "# nifi.zookeeper.kerberos.removeHostFromPrincipal and removeRealmFromPrincipal (default: true) must match the servers."
  - nifi.zookeeper.auth.type=sasl
  - "{{/if}}"
  - ""
  - <!-- state-management.xml on every host, in the cluster provider zk-provider -->
  - <property name="Connect String">{{xml.addresses}}</property>
  - <property name="Root Node">{{xml.path}}</property>
  - "{{#if sessionTimeout}}"
  - <property name="Session Timeout">{{sessionTimeout}} millis</property>
  - "{{/if}}"
  - "{{#if acl}}"
  - <property name="Access Control">CreatorOnly</property>
  - "{{/if}}"
  - "{{#if tls}}"
  - ""
  - "# bootstrap.conf on every host, for TLS"
  - java.arg.zkProtocol=-Dzookeeper.ssl.protocol=TLSv1.3
  - java.arg.zkEnabledProtocols=-Dzookeeper.ssl.enabledProtocols=TLSv1.2,TLSv1.3
  - "{{/if}}"
  - "{{#if login}}"
  - ""
  - "# bootstrap.conf on every host, for authentication"
  - java.arg.zkLogin=-Djava.security.auth.login.config={{jaasFile}}
  - "{{#each kerberosOptions}}"
  - java.arg.zkKerberos{{number}}={{option}}
  - "{{/each}}"
  - "{{#unless kerberos}}"
  - java.arg.zkFips=-Dzookeeper.fips-mode=false
  - "{{/unless}}"
  - "{{/if}}"
  - "{{#if login}}"
  - ""
  - // {{jaasFile}} on every host, readable only by the service's user
  - "{{jaas}}"
  - "{{/if}}"
