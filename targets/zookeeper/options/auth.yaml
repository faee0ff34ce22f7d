# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  # A standalone server doesn't log in to other servers.
  - &peer-sasl-with-several
    when: [{ option: quorum.auth.enableSasl, is: "true" }, { members: 2 }]
  - &peer-sasl-with-one
    when: [{ option: quorum.auth.enableSasl, is: "true" }, { option: standaloneEnabled, is: "false" }]
    unless: { members: 2 }
  - &needs-client-tls
    unless:
      - { option: secureClientPort }
      - { option: client.portUnification, is: "true" }
      - { option: admin.needClientAuth, is: "true" }
    why: "clients present certificates only over TLS: set `secureClientPort`"
    sources:
      - >-
        apache/zookeeper:
        zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/X509AuthenticationProvider.java
  - &digest-provider-disabled { option: DigestAuthenticationProvider.enabled, is: "false" }
  - &needs-digest-provider
    when: *digest-provider-disabled
    why: digest authentication is disabled by `DigestAuthenticationProvider.enabled = false`
    sources:
      - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/ProviderRegistry.java"
  - &needs-sasl
    unless:
      - { option: java.security.auth.login.config }
      - { option: users }
    why: SASL authentication requires `users` or `java.security.auth.login.config`
    whyInExistingFiles: >-
      SASL authentication requires a JAAS file in `java.security.auth.login.config`
  - &sasl-required { option: sessionRequireClientSASLAuth, is: "true" }
  - &quorum-credentials-change
    title: change of credentials between servers, unless old and new servers accept each other's credentials
    peerCredentials: true
    if: quorum.auth.enableSasl
    unless: quorum.auth.enableSasl
    apart: true
    sources:
      - https://cwiki.apache.org/confluence/display/ZOOKEEPER/Server-Server+mutual+authentication
  - &needs-quorum-sasl
    unless: { option: quorum.auth.enableSasl, is: "true" }
    why: servers don't authenticate to each other without `quorum.auth.enableSasl = true`
  - &update-kerberos-acls
    text: >-
      add the new names of Kerberos clients to the ACLs of their znodes before the first server restarts: restarted
      servers identify clients only by the new names
    sources:
      - >-
        apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/SaslServerCallbackHandler.java
      - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/KerberosName.java"
  - &optional-sasl-phase
    settings: { quorum.auth.serverRequireSasl: "false" }
    result: servers send credentials to each other
  - &requires-quorum-sasl
    option: quorum.auth.enableSasl
    has: "true"
    when: { is: ["true"] }

options:
  - name: authProvider.N
    summary: Java class of an additional authentication provider
    type: string
    classes:
      package: org.apache.zookeeper
      builtIn:
        - { name: server.auth.DigestAuthenticationProvider }
        - { name: server.auth.EnsembleAuthenticationProvider, since: 3.6.0 }
        - { name: server.auth.IPAuthenticationProvider }
        - { name: server.auth.KeyAuthenticationProvider, since: 3.6.0 }
        - { name: server.auth.SASLAuthenticationProvider }
        - { name: server.auth.X509AuthenticationProvider, since: 3.5.1 }
      otherwise: the server only logs a warning, and runs without this provider
    requires:
      - option: java.security.auth.login.config
        when: { is: [org.apache.zookeeper.server.auth.SASLAuthenticationProvider] }
        unless: { option: users }
    notes:
      - text: >-
          With SASL, unauthenticated clients still have access, unless sessionRequireClientSASLAuth is true or ACLs deny
          it.
    ineffective:
      - <<: *needs-client-tls
        when: { is: [org.apache.zookeeper.server.auth.X509AuthenticationProvider] }

  - name: DigestAuthenticationProvider.digestAlg
    summary: Hash algorithm for digest passwords
    type: string
    since: 3.7.0
    default:
      - { value: SHA1 }
    detours:
      - title: change of the password digest algorithm
        problem: passwords stop granting access to znodes whose ACLs contain digests from the previous algorithm
        first: switch these znodes to a different ACL first, such as a SASL ACL, and set new digests after this change
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/DigestAuthenticationProvider.java
    ineffective: [*needs-digest-provider]
    notes:
      - text: "`DigestAuthenticationProvider.superDigest` must also use this algorithm."
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/DigestAuthenticationProvider.java
    outside:
      - text: update clients that write digests to ACLs to use the new algorithm
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/DigestAuthenticationProvider.java
  - name: DigestAuthenticationProvider.enabled
    summary: Enable digest authentication with a username and password
    type: boolean
    since: 3.7.0
    default:
      - { value: true }
    outside:
      - when: *digest-provider-disabled
        text: >-
          switch clients that use `digest` authentication to a different scheme: otherwise ZooKeeper closes their
          connections
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZooKeeperServer.java
            (processPacket)
  - name: DigestAuthenticationProvider.superDigest
    summary: Credentials of the superuser, as user:hash
    type: string
    sensitive: true
    ineffective:
      - <<: *needs-digest-provider
        since: 3.7.0
      - when: { unlike: "^[^:]*:(?=.{24})([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$", means: isn't a digest }
        why: the value must be a username and the digest of `user:password`, not the password itself
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/DigestAuthenticationProvider.java
      - when: { like: ":[A-Za-z0-9+/]{38,}=*$", means: is longer than a SHA-1 digest }
        unless: { option: DigestAuthenticationProvider.digestAlg }
        severity: information
        why: >-
          the server hashes passwords with SHA-1, so this longer digest never matches; generate the digest with SHA-1
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/DigestAuthenticationProvider.java
      - since: 3.7.0
        when:
          - { like: ":[A-Za-z0-9+/]{27}=$", means: is a SHA-1 digest }
          - { option: DigestAuthenticationProvider.digestAlg, like: "224|256|384|512", means: is a SHA-2 or SHA-3 algorithm }
        severity: information
        why: >-
          a SHA-1 digest never matches; generate the digest with the algorithm in `DigestAuthenticationProvider.digestAlg`
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/DigestAuthenticationProvider.java
    notes:
      - since: 3.5.5
        text: >-
          To generate the value, run
          `java -cp 'lib/*' org.apache.zookeeper.server.auth.DigestAuthenticationProvider super:PASSWORD`.
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/DigestAuthenticationProvider.java (main)
  - name: IPAuthenticationProvider.usexforwardedfor
    summary: Take the client's address from the X-Forwarded-For header
    type: boolean
    since: 3.9.3
    default:
      - { value: false }
    ineffective:
      - when:
          - { is: ["true"] }
          - { option: admin.enableServer, is: "false" }
        why: only the admin server reads this header, and it is disabled unless `admin.enableServer = true`
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/IPAuthenticationProvider.java
            (getClientIPAddress)
    notes:
      - until: 3.9.5
        text: ZooKeeper trusts the first address in the header, which a client can forge.
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/IPAuthenticationProvider.java
            (getClientIPAddress)
      - since: 3.9.6
        text: ZooKeeper uses the last address in the header, which is added by the proxy in front of the server.
        sources:
          - >-
            apache/zookeeper@53a78e36f996:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/IPAuthenticationProvider.java
            (getClientIPAddress)
  - name: SASLAuthenticationProvider.superPassword
    summary: Password of the SASL superuser
    type: string
    sensitive: true
    ineffective:
      - <<: *needs-sasl
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/SaslServerCallbackHandler.java
    notes:
      - text: The JAAS file must also define a user named `super`. The password in that file is ignored.
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/SaslServerCallbackHandler.java
  - name: X509AuthenticationProvider.superUser
    summary: Certificate subject that has superuser access
    type: string
    since: 3.5.1
    ineffective:
      - *needs-client-tls
      - when: { like: '[^\\], |^[A-Za-z0-9.]+ =', means: has spaces between its components }
        why: "ZooKeeper formats subjects without spaces between their components: `CN=admin,O=Example`"
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/X509AuthenticationProvider.java
            (getClientId)
  - name: allowSaslFailedClients
    summary: Keep clients connected if their SASL authentication fails
    type: boolean
    default:
      - { value: false }
    ineffective:
      - <<: *needs-sasl
        when: { is: ["true"] }
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZooKeeperServer.java
            (processSasl)
      - since: 3.5.9
        when:
          - { is: ["true"] }
          - *sasl-required
        why: with `sessionRequireClientSASLAuth = true`, all clients must authenticate
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZooKeeperServer.java
            (processSasl)
    notes:
      - text: These clients can access only znodes that are open to everyone.
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZooKeeperServer.java (checkACL)
  - name: enableEagerACLCheck
    summary: Check permissions for writes before forwarding them to the leader
    type: boolean
    since: 3.6.0
    default:
      - { value: false }
    ineffective:
      - when:
          - { is: ["true"] }
          - { option: skipACL, is: "yes" }
        why: ACL checks are disabled by `skipACL = yes`
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZooKeeperServer.java (checkACL)
  - name: enforce.auth.enabled
    summary: Require clients to authenticate with one of the schemes in enforce.auth.schemes
    type: boolean
    since: 3.7.0
    default:
      - { value: false }
    requires:
      - option: enforce.auth.schemes
        when: { is: ["true"] }
    ineffective:
      - when:
          - { is: ["true"] }
          - *sasl-required
        why: "`sessionRequireClientSASLAuth = true` already requires clients to authenticate with SASL"
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/AuthenticationHelper.java"
    detours:
      - title: requiring client authentication
        from: "false"
        to: "true"
        rounds:
          - settings: { enforce.auth.enabled: "false" }
            result: servers accept clients with and without credentials
            until: clients
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/AuthenticationHelper.java"
  - name: enforce.auth.schemes
    summary: Authentication schemes accepted if enforce.auth.enabled is set
    type: list
    since: 3.7.0
    requires:
      - option: authProvider.N
        when: { is: [sasl, x509] }
    ineffective:
      - when: *sasl-required
        why: "`sessionRequireClientSASLAuth = true` only accepts `sasl`"
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/AuthenticationHelper.java"
      - unless:
          - { option: enforce.auth.enabled, is: "true" }
          - *sasl-required
        why: clients don't have to authenticate without `enforce.auth.enabled = true`
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/AuthenticationHelper.java"
    risky:
      - when: { is: [ip] }
        why: >-
          admits every client, because every client has an IP address. List only schemes that require credentials, such
          as `sasl` or `x509`
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/AuthenticationHelper.java"
    notes:
      - text: "`digest` admits clients with any username and password. Only znode ACLs restrict their access."
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/DigestAuthenticationProvider.java
            (handleAuthentication)
    conflicts:
      - option: DigestAuthenticationProvider.enabled
        has: "false"
        when: { is: [digest] }

  - name: ensembleAuthName
    summary: Names of this ensemble, which let clients verify that they connected to the intended ensemble
    type: list
    since: 3.6.0
    ineffective:
      - unless: { option: authProvider.N }
        why: it requires `authProvider.ensemble = org.apache.zookeeper.server.auth.EnsembleAuthenticationProvider`
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/EnsembleAuthenticationProvider.java
    outside:
      - when: { option: ensembleAuthName }
        text: "update the ensemble name in clients that send it: otherwise ZooKeeper closes their connections"
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/EnsembleAuthenticationProvider.java
  - name: java.security.auth.login.config
    summary: JAAS configuration file with the SASL login contexts
    type: path
    file: true
    logins:
      sections:
        - option: sasl.serverconfig
          when: { option: quorum.auth.enableSasl, is: "false" }
        - { option: sasl.serverconfig, when: *sasl-required }
        - { <<: *peer-sasl-with-several, option: quorum.auth.server.saslLoginContext }
        - { <<: *peer-sasl-with-one, option: quorum.auth.server.saslLoginContext }
        - { <<: *peer-sasl-with-several, option: quorum.auth.learner.saslLoginContext }
        - { <<: *peer-sasl-with-one, option: quorum.auth.learner.saslLoginContext }
      modules:
        - { name: org.apache.zookeeper.server.auth.DigestLoginModule, until: 3.9.5 }
        - name: org.apache.zookeeper.server.auth.DigestLoginModule
          since: 3.9.6
          when: { option: fips-mode, is: "false" }
        - { name: com.sun.security.auth.module.Krb5LoginModule }
        - { name: com.ibm.security.auth.module.Krb5LoginModule }
        # The server takes the `user_` options of any module (SaslServerCallbackHandler.java). Since the fix of
        # CVE-2023-44981, SaslQuorumServerCallbackHandler.java takes only those of DigestLoginModule.
        - name: &kafka-module org.apache.kafka.common.security.plain.PlainLoginModule
          bundledWith: &kafka-packagings [kafka, confluent]
          until: 3.7.1
        - { name: *kafka-module, bundledWith: *kafka-packagings, since: 3.8.0, until: 3.8.2 }
        - { name: *kafka-module, bundledWith: *kafka-packagings, since: 3.9.0, until: 3.9.0 }
        - name: *kafka-module
          bundledWith: *kafka-packagings
          sections: &other-sections [sasl.serverconfig, quorum.auth.learner.saslLoginContext]
          until: 3.9.5
        - name: *kafka-module
          bundledWith: *kafka-packagings
          sections: *other-sections
          when: { option: fips-mode, is: "false" }
        - name: org.apache.kafka.common.security.scram.ScramLoginModule
          bundledWith: *kafka-packagings
          sections: [sasl.serverconfig]
          until: 3.9.5
      peers:
        if: quorum.auth.enableSasl
        learner: quorum.auth.learner.saslLoginContext
        server: quorum.auth.server.saslLoginContext
    systemProperty: java.security.auth.login.config
    ineffective:
      - unless:
          - { option: authProvider.N }
          - { option: quorum.auth.enableSasl, is: "true" }
        why: >-
          clients can authenticate, but ACLs can't refer to them. Add
          `authProvider.sasl = org.apache.zookeeper.server.auth.SASLAuthenticationProvider`
    detours: [*quorum-credentials-change]

  - name: kerberos.canonicalizeHostNames
    summary: Use canonical hostnames in Kerberos principals
    type: boolean
    since: 3.7.0
    default:
      - { value: false }
    ineffective:
      - <<: *needs-quorum-sasl
        when: { is: ["true"] }
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeer.java
            (QuorumServer)
  - name: kerberos.minReLoginTimeMs
    summary: Minimum time between Kerberos logins
    type: duration
    unit: ms
    storedAs: int64
    zero: means no minimum
    since: 3.5.10
    absentIn: [3.6.0, 3.6.1, 3.6.2, 3.6.3, 3.7.0, 3.8.0]
    default:
      - { value: 60000 }

  - name: kerberos.removeHostFromPrincipal
    summary: Remove the host from client principals
    type: boolean
    default:
      - { value: false }
    ineffective:
      - <<: *needs-sasl
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/SaslServerCallbackHandler.java
    outside: [*update-kerberos-acls]

  - name: kerberos.removeRealmFromPrincipal
    summary: Remove the realm from client principals
    type: boolean
    default:
      - { value: false }
    ineffective:
      - <<: *needs-sasl
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/SaslServerCallbackHandler.java
    outside: [*update-kerberos-acls]

  - name: kerberos.shutdownTimeoutMs
    summary: Maximum time to wait for the Kerberos login thread at shutdown
    type: duration
    unit: ms
    storedAs: int64
    zero: means no limit
    since: 3.9.7
    default:
      - { value: 5000 }

  - name: kinit
    summary: Path of the kinit command
    type: path
    input: true
    default:
      - { value: /usr/bin/kinit }
    notes:
      - text: Used only if the JAAS file sets `useTicketCache=true`.
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/Login.java"

  - name: letAnySaslUserDoX
    summary: Grant all SASL users the permissions of the ACL user X
    type: string
    since: 3.5.0
    notes:
      - text: The value is the username in those ACLs. Even `true` and `false` are treated as usernames.
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/SASLAuthenticationProvider.java (matches)
    ineffective:
      - <<: *needs-sasl
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/SaslServerCallbackHandler.java
  - name: quorum.auth.enableSasl
    summary: Enable SASL authentication between servers
    type: boolean
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    default:
      - { value: false }
    requires:
      - option: java.security.auth.login.config
        when: [{ is: ["true"] }, { members: 2 }]
      - option: java.security.auth.login.config
        when: [{ is: ["true"] }, { option: standaloneEnabled, is: "false" }]
        unless: { members: 2 }
    risky:
      - since: 3.9.4
        when: { is: ["true"] }
        unless:
          - { option: quorum.auth.kerberos.servicePrincipal }
          - { option: fips-mode, is: "false" }
        why: >-
          supports only Kerberos in FIPS mode, so servers that use passwords can't connect to each other: add
          `fips-mode = false`, or set `quorum.auth.kerberos.servicePrincipal`
    detours:
      - title: enabling authentication between servers
        from: "false"
        to: "true"
        rounds:
          - settings: { quorum.auth.learnerRequireSasl: "false", quorum.auth.serverRequireSasl: "false" }
            result: servers support authentication
          - *optional-sasl-phase
        sources:
          - https://cwiki.apache.org/confluence/display/ZOOKEEPER/Server-Server+mutual+authentication
      - title: disabling authentication between servers
        from: "true"
        to: "false"
        rounds:
          - settings: { quorum.auth.enableSasl: "true", quorum.auth.serverRequireSasl: "false" }
            keeps: [quorum.auth.*, java.security.auth.login.config]
            beforeRemoval: keep the credentials unchanged, and roll out `quorum.auth.enableSasl = false` first
            result: servers accept unauthenticated peers
          - settings:
              quorum.auth.enableSasl: "true"
              quorum.auth.learnerRequireSasl: "false"
              quorum.auth.serverRequireSasl: "false"
            keeps: [quorum.auth.*, java.security.auth.login.config]
            result: no server requires authentication
        sources:
          - https://cwiki.apache.org/confluence/display/ZOOKEEPER/Server-Server+mutual+authentication
    notes:
      - text: Unauthenticated servers can still join, unless quorum.auth.serverRequireSasl is true.
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/auth/SaslQuorumAuthServer.java
      - until: 3.9.3
        absentIn: [3.8.5, 3.8.6, 3.8.7, 3.8.8]
        text: >-
          Assign observers higher IDs than the voters. Before 3.8.5 and 3.9.4, an observer with a lower ID can't join
          (ZOOKEEPER-4886).
        sources:
          - >-
            apache/zookeeper@release-3.9.3:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumCnxManager.java (startConnection)
  - name: quorum.auth.kerberos.servicePrincipal
    summary: Kerberos principal of the servers
    type: string
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    default:
      - { value: zkquorum/localhost }
    ineffective:
      - <<: *needs-quorum-sasl
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeer.java
            (initialize)
    detours:
      - title: change of the Kerberos principal between servers
        if: quorum.auth.enableSasl
        unless: quorum.auth.enableSasl
        apart: true
        sources:
          - https://cwiki.apache.org/confluence/display/ZOOKEEPER/Server-Server+mutual+authentication

  - name: quorum.auth.learner.saslLoginContext
    summary: JAAS login context for connecting to other servers
    type: string
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    default:
      - { value: QuorumLearner }
    ineffective:
      - <<: *needs-quorum-sasl
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeer.java
            (initialize)
    detours: [*quorum-credentials-change]

  - name: quorum.auth.learnerRequireSasl
    summary: Require SASL authentication when connecting to other servers
    type: boolean
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    default:
      - { value: false }
    requires: [*requires-quorum-sasl]

  - name: quorum.auth.server.saslLoginContext
    summary: JAAS login context for accepting connections from other servers
    type: string
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    default:
      - { value: QuorumServer }
    ineffective:
      - <<: *needs-quorum-sasl
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeer.java
            (initialize)
    detours: [*quorum-credentials-change]

  - name: quorum.auth.serverRequireSasl
    summary: Require SASL authentication from connecting servers
    type: boolean
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    default:
      - { value: false }
    requires:
      - *requires-quorum-sasl
      - option: quorum.auth.learnerRequireSasl
        has: "true"
        when: { is: ["true"] }
    detours:
      - title: enabling both sending and requiring credentials between servers
        from: "false"
        to: "true"
        with: quorum.auth.learnerRequireSasl
        if: quorum.auth.enableSasl
        unless: quorum.auth.enableSasl
        rounds: [*optional-sasl-phase]
        sources:
          - https://cwiki.apache.org/confluence/display/ZOOKEEPER/Server-Server+mutual+authentication
      - title: disabling both sending and requiring credentials between servers
        from: "true"
        to: "false"
        with: quorum.auth.learnerRequireSasl
        if: quorum.auth.enableSasl
        unless: quorum.auth.enableSasl
        rounds:
          - settings: { quorum.auth.learnerRequireSasl: "true" }
            result: servers accept unauthenticated peers
        sources:
          - https://cwiki.apache.org/confluence/display/ZOOKEEPER/Server-Server+mutual+authentication

  - name: quorum.cnxn.threads.size
    summary: Number of threads for leader election connections
    type: integer
    overflow: fatal
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    default:
      - { value: 20 }
    ineffective:
      - when: { like: "^1?[0-9]$", means: is below 20 }
        why: ZooKeeper uses only values above 20
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeer.java
            (setQuorumCnxnThreadsSize)
      - <<: *needs-quorum-sasl
        until: 3.6.0
        absentIn: [3.5.8, 3.5.9, 3.5.10]
        sources:
          - >-
            apache/zookeeper@release-3.6.0:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumCnxManager.java
  - name: requireKerberosConfig
    summary: Refuse to start without a Kerberos configuration
    type: boolean
    default:
      - { value: false }

  - name: sasl.serverconfig
    summary: JAAS login context for client connections
    type: string
    default:
      - { value: Server }

  - name: security.auth_to_local
    summary: Rules that map Kerberos principals to usernames
    type: string
    default:
      - { value: DEFAULT }
    ineffective:
      - <<: *needs-sasl
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/SaslServerCallbackHandler.java
    outside: [*update-kerberos-acls]

  - name: server.realm
    summary: Kerberos realm of the server
    type: string
    systemProperty: zookeeper.server.realm
    ineffective:
      - unless: { option: quorum.auth.enableSasl, is: "true" }
        why: only ZooKeeper clients and servers that authenticate to each other read it
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/util/SecurityUtils.java
            (createSaslClient)
  - name: sessionRequireClientSASLAuth
    summary: Require clients to authenticate with SASL
    type: boolean
    since: 3.5.9
    default:
      - { value: false }
    requires:
      - option: java.security.auth.login.config
        when: { is: ["true"] }
        unless: { option: users }
      - option: authProvider.N
        since: 3.7.0
        when: { is: ["true"] }
    detours:
      - title: requiring SASL authentication for clients
        from: "false"
        to: "true"
        rounds:
          - settings: { sessionRequireClientSASLAuth: "false" }
            result: servers accept clients with and without credentials
            until: clients
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/AuthenticationHelper.java"
      - title: making SASL authentication optional for clients
        from: "true"
        to: "false"
        rounds:
          - settings: { sessionRequireClientSASLAuth: "false" }
            keeps: [java.security.auth.login.config, authProvider.*]
            beforeRemoval: keep the credentials unchanged, and roll out `sessionRequireClientSASLAuth = false` first
            result: servers accept clients with and without credentials
            until: clients
        sources:
          - >-
            apache/zookeeper@release-3.6.4:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/ZooKeeperServer.java (processSasl refuses a login
            if the server has no login file)
  - name: skipACL
    summary: Skip all permission checks
    type: string
    values: ["yes", "no"]
    default:
      - { value: "no" }
    risky:
      - since: 3.5.3
        when:
          - { is: ["yes"] }
          - { option: reconfigEnabled, is: "true" }
        why: "allows any client to replace the servers of the ensemble: remove `reconfigEnabled`"
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/PrepRequestProcessor.java
            (reconfig)
    outside:
      - when: { option: skipACL, is: "no" }
        text: check that the znode ACLs grant clients the permissions that they need
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/ZooKeeperServer.java (checkACL)
  - name: superUser
    summary: SASL user that has superuser access
    type: string
    ineffective:
      - <<: *needs-sasl
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/SaslServerCallbackHandler.java
  - name: users
    summary: Users who can authenticate with SASL, and their passwords
    type: users
    since: 3.5.9
    sensitive: true
    systemProperty: java.security.auth.login.config
    conflicts:
      - { option: java.security.auth.login.config }
      - { option: fips-mode, since: 3.9.6, has: "true" }
    notes:
      - text: >-
          `users` authenticates clients but doesn't authorize them: any user can change a znode unless its ACL forbids
          that. `mesosc client-config --acls` prints the commands that confine each declared client to its path.
      - text: For authentication between servers, add `peer_users` or `kerberos`.
