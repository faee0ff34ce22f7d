# yaml-language-server: $schema=../schemas/yaml/client.json
name: solr
title: Solr
sources:
  - "apache/solr: solr/solr-ref-guide/modules/deployment-guide/pages/zookeeper-ensemble.adoc"
  - "apache/solr: solr/core/src/java/org/apache/solr/core/ZkContainer.java (refuses to start without the path)"
  - https://cwiki.apache.org/confluence/display/ZOOKEEPER/ZooKeeper+SSL+User+Guide
path: /solr
settings:
  - option: 4lw.commands.whitelist
    value: conf,isro,mntr,ruok,srvr,stat
    items: [conf, mntr, ruok]
    why: Solr's admin UI sends conf, mntr and ruok to every server.
znodes: [/aliases.json, /collections, /configs, /live_nodes, /node_roles, /overseer, /overseer_elect, /security.json]
setsAclsWith: [password, kerberos, digest]
versions:
  - { schemes: [sasl, digest], tlsVersions: [] }
  - since: 8.3.0
    tlsVersions: [TLSv1.2, TLSv1.3]
    sources: ["apache/solr: CHANGELOG.md (SOLR-8346 and SOLR-13665 add ZooKeeper 3.5.5 and Netty)"]
  - since: 9.0.0
    sessionTimeout: 30000
    sources: ["apache/solr: solr/bin/solr (ZK_CLIENT_TIMEOUT)"]
multipleFiles: true
reader: envfile
template:
  - "# solr.in.sh on every host"
  - ZK_HOST={{connectString}}
  - "{{#if path}}"
  - "# Before 8.11, Solr needs this command instead: bin/solr zk mkroot {{path}} -z {{addresses}}"
  - ZK_CREATE_CHROOT=true
  - "{{/if}}"
  - "{{#if sessionTimeout}}"
  - ZK_CLIENT_TIMEOUT={{sessionTimeout}}
  - "{{/if}}"
  - "{{#if javaOptions}}"
  - ZK_OPTS=
  - "{{#each javaOptions}}"
  - ZK_OPTS="$ZK_OPTS {{this}}"
  - "{{/each}}"
  - "{{#if tls}}"
  - ZK_OPTS="$ZK_OPTS -Dio.netty.jfr.enabled=false"
  - "{{/if}}"
  - "{{#if login}}"
  - ZK_OPTS="$ZK_OPTS -DzkACLProvider=org.apache.solr.common.cloud.SaslZkACLProvider -Dsolr.authorization.superuser={{user}}"
  - "{{/if}}"
  - SOLR_OPTS="$SOLR_OPTS $ZK_OPTS"
  - "# The tools of bin/solr read this variable since 9.4."
  - SOLR_TOOL_OPTS="$SOLR_TOOL_OPTS $ZK_OPTS"
  - "{{/if}}"
  - "{{#if digest}}"
  - "# Requires Solr 9.1 or newer."
  - SOLR_ZK_CREDS_AND_ACLS="-DzkDigestUsername={{user}} -DzkDigestPassword=PASSWORD \
  - '  -DzkACLProvider=org.apache.solr.common.cloud.DigestZkACLProvider \'
  - '  -DzkCredentialsProvider=org.apache.solr.common.cloud.DigestZkCredentialsProvider \'
  - '  -DzkCredentialsInjector=org.apache.solr.common.cloud.VMParamsZkCredentialsInjector"'
  - SOLR_OPTS="$SOLR_OPTS $SOLR_ZK_CREDS_AND_ACLS"
  - "{{/if}}"
  - "{{#if tls}}"
  - ""
  - "// server/etc/security.policy on every host: append this for TLS"
  - grant {
  - '  permission java.io.FilePermission "{{trustStore}}", "read";'
  - "{{#if certificate}}"
  - '  permission java.io.FilePermission "{{keyStore}}", "read";'
  - "{{/if}}"
  - "};"
  - "{{/if}}"
  - "{{#if login}}"
  - ""
  - "// server/etc/security.policy on every host: append this for authentication"
  - grant {
  - '  permission java.io.FilePermission "{{jaasFile}}", "read";'
  - "{{#if kerberos}}"
  - '  permission java.io.FilePermission "{{keytab}}", "read";'
  - "{{/if}}"
  - '  permission java.lang.RuntimePermission "accessClassInPackage.sun.security.provider";'
  - '  permission javax.security.auth.AuthPermission "createLoginContext.Client";'
  - '  permission javax.security.auth.PrivateCredentialPermission "java.lang.String * \"*\"", "read";'
  - "};"
  - "{{/if}}"
  - "{{#if login}}"
  - ""
  - // {{jaasFile}} on every host, readable only by the service's user
  - "{{jaas}}"
  - "{{/if}}"
