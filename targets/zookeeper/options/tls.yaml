# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &client-tls-enabled
    - { option: secureClientPort }
    - { option: client.portUnification, is: "true" }
  - &needs-client-tls
    unless: *client-tls-enabled
    why: clients don't use TLS without `secureClientPort`
  - &needs-netty
    when:
      - { is: ["true"] }
      - { option: serverCnxnFactory, is: org.apache.zookeeper.server.NIOServerCnxnFactory }
    why: it requires `serverCnxnFactory = org.apache.zookeeper.server.NettyServerCnxnFactory`
    sources:
      - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java"
  - &needs-netty-on-client-port
    <<: *needs-netty
    since: 3.10.0
    when: { is: ["true"] }
    unless: { option: serverCnxnFactory }
  - &client-hostnames-verified { option: ssl.clientHostnameVerification, is: "true" }
  - &ocsp-needs-responder
    text: >-
      Java queries the revocation URL in each certificate, and rejects the certificate if the URL is missing or doesn't
      respond.
    sources:
      - >-
        apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java (createTrustManager)
  - &revocation-needs-truststore
    when: { is: ["true"] }
    unless: { option: ssl.trustStore.location }
    why: revocation is checked only if `ssl.trustStore.location` is set
    sources:
      - >-
        apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java (createTrustManager)
  - &client-or-admin-tls-enabled
    - { option: secureClientPort }
    - { option: client.portUnification, is: "true" }
    - { option: admin.needClientAuth, is: "true" }
  - &no-tls-1-3-ciphers
    until: 3.9.1
    when: { like: ^TLSv1\.3$, means: "is only `TLSv1.3`" }
    why: >-
      prevents clients from connecting, because the default cipher suites are for TLS 1.2: add
      `ssl.ciphersuites = [TLS_AES_256_GCM_SHA384, TLS_AES_128_GCM_SHA256]`
    sources:
      - >-
        apache/zookeeper@release-3.9.1: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
        (getDefaultCipherSuites)
  - &client-hostnames-not-verified
    why: the server doesn't verify client hostnames. The client option of the same name verifies server hostnames
    sources:
      - >-
        apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
        (isClientHostnameVerificationEnabled)
  - &needs-keystore
    unless: { option: ssl.keyStore.location }
    why: there is no file to read without `ssl.keyStore.location`
    sources:
      - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java"
  - &store-types
    - { name: JKS }
    - { name: PEM }
    - { name: PKCS12, since: 3.5.7 }
    - { name: BCFKS, since: 3.5.10, absentIn: [3.6.0, 3.6.1, 3.6.2] }
  - &needs-truststore
    unless: { option: ssl.trustStore.location }
    why: there is no file to read without `ssl.trustStore.location`
    sources:
      - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java"

options:
  - name: client.certReload
    summary: Reload the keystore and truststore for client connections when they change
    type: boolean
    since: 3.7.2
    absentIn: [3.8.0, 3.8.1, 3.8.2, 3.8.3, 3.8.4]
    default:
      - { value: false }
    ineffective:
      - <<: *needs-client-tls
        when: { is: ["true"] }
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java"
    notes:
      - since: 3.9.0
        text: >-
          The server always reloads its keystore for each connection. Only new CAs in the truststore require this option
          or a restart.
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java
            (initSSL)
  - name: client.portUnification
    summary: Accept both plain and TLS connections on the client port
    type: boolean
    since: 3.5.7
    default:
      - { value: false }
    ineffective: [*needs-netty, *needs-netty-on-client-port]
    requires:
      - since: 3.9.0
        option: ssl.keyStore.location
        when: { is: ["true"] }
        unless: { option: ssl.authProvider }
    risky:
      - since: 3.7.0
        when: { is: ["true"] }
        unless:
          - { option: secureClientPort }
          - { option: ssl.clientAuth, is: none }
          - { option: authProvider.N }
        why: >-
          rejects TLS clients: add `authProvider.x509 = org.apache.zookeeper.server.auth.X509AuthenticationProvider`
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/QuorumPeerMain.java
            (ProviderRegistry.initialize)
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java"
  - name: fips-mode
    summary: Use only algorithms and checks that FIPS allows
    type: boolean
    since: 3.8.2
    default:
      - { value: false }
      - { since: 3.9.0, value: true, with: [secureClientPort, sslQuorum, java.security.auth.login.config] }
    notes:
      - until: 3.9.5
        absentIn: [3.8.7, 3.8.8]
        text: If true, servers don't verify each other's hostnames.
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
            (createTrustManager)
      - since: 3.9.6
        text: If true, clients can authenticate with Kerberos, but not with passwords.
        sources:
          - >-
            apache/zookeeper@53a78e36f996: zookeeper-server/src/main/java/org/apache/zookeeper/util/SecurityUtils.java
            (createSaslServer)
  - name: netty.advancedFlowControl.enabled
    summary: Read from client connections only as fast as requests can be processed
    type: boolean
    since: 3.6.0
    default:
      - { value: false }
    documentedAs: advancedFlowControlEnabled
    ineffective:
      - *needs-netty
      - { <<: *needs-netty-on-client-port, unless: [{ option: serverCnxnFactory }, { option: secureClientPort }] }

  - name: netty.server.earlyDropSecureConnectionHandshakes
    summary: Drop new TLS connections early if the server has too many
    type: boolean
    since: 3.7.1
    default:
      - { value: false }
    ineffective:
      - <<: *needs-client-tls
        when: { is: ["true"] }
        unless: { option: secureClientPort }
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java
            (channelActive)
  - name: netty.server.outstandingHandshake.limit
    summary: Maximum number of TLS handshakes in progress
    type: integer
    zero: means no limit
    minusOne: means no limit
    since: 3.6.0
    default:
      - { value: -1 }
    documentedAs: outstandingHandshake.limit
    ineffective:
      - <<: *needs-client-tls
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java
            (setOutstandingHandshakeLimit)
  - name: secureClientPort
    summary: Port for client connections over TLS
    type: port
    suggestions: [{ name: "2281", summary: the usual port for TLS }]
    since: 3.5.1
    detours:
      - title: switching clients from `tls = true` to plaintext
        to: ""
        certificates: issued
        rounds:
          - settings: {}
            keeps: [secureClientPort*, serverCnxnFactory, ssl.*]
            result: clients can use both ports
            until: clients
        sources:
          - https://zookeeper.apache.org/doc/r3.8.4/zookeeperAdmin.html#Client-Server+TLS
    requires:
      - { option: serverCnxnFactory, has: org.apache.zookeeper.server.NettyServerCnxnFactory }
      - until: 3.8.8
        option: ssl.keyStore.location
        unless: { option: ssl.context.supplier.class }
      - since: 3.9.0
        option: ssl.keyStore.location
        unless: { option: ssl.authProvider }
    risky:
      - unless:
          - { option: ssl.trustStore.location }
          - { option: ssl.clientAuth, is: none }
          - { option: ssl.clientAuth, is: want }
          - { option: ssl.authProvider }
        why: >-
          rejects all clients, because the server can't verify their certificates: set `ssl.trustStore.location` or
          `ssl.clientAuth = none`
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/X509AuthenticationProvider.java
            (handleAuthentication)
      - when: { option: ssl.clientAuth, is: want }
        unless:
          - { option: ssl.trustStore.location }
          - { option: ssl.authProvider }
        why: >-
          rejects all clients that present a certificate, because the server can't verify it: set
          `ssl.trustStore.location`
        sources:
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/X509AuthenticationProvider.java
            (handleAuthentication)
      - since: 3.9.2
        until: 3.9.5
        unless: { option: ssl.enabledProtocols }
        why: >-
          accepts only TLS 1.3, but ZooKeeper clients before 3.9.2 use TLS 1.2: add
          `ssl.enabledProtocols = [TLSv1.2, TLSv1.3]`

  - name: secureClientPortAddress
    summary: Address to accept client connections over TLS on
    type: host
    since: 3.5.1
    requires:
      - { option: secureClientPort, since: 3.5.2 }
    default:
      - { value: null, words: all addresses }

  - name: ssl.allowReverseDnsLookup
    summary: Allow reverse DNS lookups when verifying clients' hostnames
    type: boolean
    since: 3.8.6
    absentIn: [3.9.0, 3.9.1, 3.9.2, 3.9.3, 3.9.4]
    default:
      - { value: false }
    ineffective:
      - until: 3.8.8
        why: the server doesn't verify client hostnames
        sources:
          - >-
            apache/zookeeper@release-3.8.6: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
            (isClientHostnameVerificationEnabled)
      - since: 3.9.5
        unless: *client-hostnames-verified
        why: the server doesn't verify client hostnames without `ssl.clientHostnameVerification = true`
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
            (isClientHostnameVerificationEnabled)
  - name: ssl.authProvider
    summary: Authentication provider that verifies client certificates
    type: string
    since: 3.5.1
    default:
      - { value: x509 }
    ineffective:
      - <<: *needs-client-tls
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java
            (initSSL)
    requires:
      - option: authProvider.N
        when: { not: x509 }
    risky:
      - when: { is: [x509] }
        unless: { option: ssl.trustStore.location }
        why: rejects all TLS clients unless `ssl.trustStore.location` is set, regardless of `ssl.clientAuth`
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java
            (initSSL)
  - name: ssl.ciphersuites
    summary: Cipher suites for client connections
    type: list
    since: 3.5.5
    defaultTlsVersions:
      - { until: 3.9.1, allows: [TLSv1, TLSv1.1, TLSv1.2] }
    notes:
      - until: 3.9.1
        text: Defaults to the TLS 1.2 suites with ECDHE and AES.
        sources:
          - >-
            apache/zookeeper@release-3.9.1: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
            (getDefaultCipherSuites)
      - since: 3.9.2
        until: 3.9.5
        text: Defaults to all TLS 1.3 suites, and the TLS 1.2 suites with ECDHE and AES.
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
            (getDefaultCipherSuites)
      - since: 3.9.6
        text: Defaults to the suites that Java allows.
        sources:
          - >-
            apache/zookeeper@53a78e36f996:
            zookeeper-server/src/main/java/org/apache/zookeeper/common/SSLContextAndOptions.java (getCipherSuites)
    risky:
      - until: 3.9.1
        when: { unlike: _WITH_, stated: true }
        unless:
          - { option: ssl.enabledProtocols }
          - { option: ssl.protocol }
        why: >-
          prevents clients from connecting unless it includes a TLS 1.2 suite. For TLS 1.3, add
          `ssl.enabledProtocols = [TLSv1.3]`
        sources:
          - >-
            apache/zookeeper@release-3.9.1:
            zookeeper-server/src/main/java/org/apache/zookeeper/common/SSLContextAndOptions.java (getEnabledProtocols)
      - since: 3.9.2
        until: 3.9.5
        when: { unlike: TLS_(AES|CHACHA20)_, stated: true }
        unless:
          - { option: ssl.enabledProtocols }
          - { option: ssl.protocol }
          - { option: ssl.sslProvider, is: [OPENSSL, OPENSSL_REFCNT] }
        why: >-
          prevents clients from connecting unless it includes a TLS 1.3 suite. For TLS 1.2, add
          `ssl.enabledProtocols = [TLSv1.2]`
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/ClientX509Util.java
            (getEnabledProtocols)
    ineffective:
      - <<: *needs-client-tls
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java
            (initSSL)
    outside:
      - when: { option: ssl.ciphersuites }
        text: check that every client supports at least one of the cipher suites
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/ClientX509Util.java"
  - name: ssl.client.keyStore.location
    summary: Keystore that the client library presents to servers
    type: path
    file: true
    certificates:
      type: ssl.client.keyStore.type
      keys: [rsa, ec, dsa]
      passwords: [ssl.client.keyStore.password, ssl.client.keyStore.passwordPath]
      verified: []
    extension: .pem
    since: 3.10.0
    default:
      - { value: null, words: "the value of `ssl.keyStore.location`" }

  - name: ssl.client.keyStore.password
    summary: Password of the keystore in `ssl.client.keyStore.location`
    type: string
    since: 3.10.0
    sensitive: true

  - name: ssl.client.keyStore.passwordPath
    summary: File with the password of the keystore in `ssl.client.keyStore.location`
    type: path
    file: true
    since: 3.10.0

  - name: ssl.client.keyStore.type
    summary: Format of the keystore in `ssl.client.keyStore.location`
    type: string
    words: *store-types
    since: 3.10.0
    default:
      - { value: null, words: detected from the file extension }

  - name: ssl.clientAuth
    summary: Whether clients must present a certificate
    type: string
    values: [none, want, need]
    valueSummaries:
      none: Doesn't request a certificate
      want: Requests a certificate, but accepts a connection without one
      need: Requires a certificate
    since: 3.5.5
    default:
      - { value: need }
    ineffective:
      - <<: *needs-client-tls
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java
            (initSSL)
    detours:
      - title: requiring client certificates
        from: none
        to: need
        rounds:
          - settings: { ssl.clientAuth: want }
            result: servers accept clients with and without a certificate
            until: clients
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java (ClientAuth)"
  - name: ssl.clientHostnameVerification
    summary: Verify that clients' hostnames match their certificates
    type: boolean
    since: 3.9.4
    default:
      - { value: false }
    risky:
      - when:
          - { is: ["true"] }
          - { option: fips-mode, is: "true" }
        why: >-
          rejects all clients in FIPS mode, because Java can't verify client hostnames. Remove it, or add
          `fips-mode = false`
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/ClientX509Util.java
            (createNettySslContextForServer)
      - when:
          - { is: ["true"] }
          - { option: fips-mode, is: "false" }
          - { option: ssl.trustStore.location }
        why: >-
          accepts only clients with a certificate for `localhost`, because the server treats that as every client's
          address
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/ZKTrustManager.java
            (checkClientTrusted)
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java
            (initSSL)
    ineffective:
      - when:
          - { is: ["true"] }
          - { option: ssl.hostnameVerification, is: "false" }
        why: it requires `ssl.hostnameVerification = true`
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
            (isClientHostnameVerificationEnabled)
  - name: ssl.context.supplier.class
    summary: Java class that creates the TLS context for client connections
    type: string
    classes:
      package: org.apache.zookeeper
      otherwise: TLS connections fail
    since: 3.6.0
    ineffective:
      - <<: *needs-client-tls
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java
            (initSSL)
      - since: 3.9.0
        why: this version doesn't use the class for client connections
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java
            (initSSL)
  - name: ssl.crl
    summary: Check client certificates against revocation lists
    type: boolean
    since: 3.5.5
    default:
      - { value: false }
    notes: [*ocsp-needs-responder]
    ineffective:
      - *revocation-needs-truststore
      - <<: *needs-client-tls
        when: { is: ["true"] }
        unless: *client-or-admin-tls-enabled
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java
            (initSSL)
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/X509AuthenticationProvider.java
    outside:
      - when: { is: ["true"] }
        text: check that client certificates specify a revocation list that the servers can reach
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
            (createTrustManager)
  - name: ssl.enabledProtocols
    summary: TLS versions allowed for client connections
    type: list
    since: 3.5.5
    defaultTlsVersions:
      - { since: 3.9.6, allows: [TLSv1.2, TLSv1.3] }
    notes:
      - until: 3.9.1
        text: Defaults to the version in `ssl.protocol`, which is TLS 1.2 unless you set it.
        sources:
          - >-
            apache/zookeeper@release-3.9.1:
            zookeeper-server/src/main/java/org/apache/zookeeper/common/SSLContextAndOptions.java
      - since: 3.9.2
        until: 3.9.5
        text: Defaults to TLS 1.3 only, unless the Java version doesn't support it.
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/ClientX509Util.java
            (getEnabledProtocols)
      - since: 3.9.6
        text: "Defaults to the versions that Java allows: TLS 1.2 and 1.3."
        sources:
          - >-
            apache/zookeeper@53a78e36f996:
            zookeeper-server/src/main/java/org/apache/zookeeper/common/ClientX509Util.java (getEnabledProtocols)
    ineffective:
      - <<: *needs-client-tls
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java
            (initSSL)
    outside:
      - when: { option: ssl.enabledProtocols }
        text: check that every client supports at least one of the TLS versions
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/ClientX509Util.java"
    risky:
      - <<: *no-tls-1-3-ciphers
        unless: { option: ssl.ciphersuites }

  - name: ssl.handshakeDetectionTimeoutMillis
    summary: Time to detect whether a client uses TLS
    type: duration
    unit: ms
    zero: means no limit
    maximum: 2147483647
    since: 3.5.5
    default:
      - { value: 5000 }
    ineffective:
      - why: >-
          this timeout applies only to connections between servers: use `ssl.quorum.handshakeDetectionTimeoutMillis`
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/UnifiedServerSocket.java
  - name: ssl.hostnameVerification
    summary: Verify that hostnames match certificates
    type: boolean
    since: 3.5.5
    default:
      - { value: true }
    ineffective:
      - <<: *client-hostnames-not-verified
        until: 3.9.3
      - <<: *client-hostnames-not-verified
        since: 3.9.4
        unless: *client-hostnames-verified

  - name: ssl.keyStore.location
    summary: Keystore for client connections
    type: path
    file: true
    certificates:
      type: ssl.keyStore.type
      keys: [rsa, ec, dsa]
      passwords: [ssl.keyStore.password, ssl.keyStore.passwordPath]
      verified: []
    extension: .pem
    since: 3.5.1
    ineffective:
      - <<: *needs-client-tls
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java
            (initSSL)
    outside:
      - when: { option: ssl.keyStore.location }
        text: check that clients trust the new server certificates
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/ClientX509Util.java"
  - name: ssl.keyStore.password
    summary: Password of the keystore for client connections
    type: string
    since: 3.5.1
    sensitive: true
    default:
      - { value: "" }
    ineffective:
      - *needs-keystore
      - since: 3.8.0
        when: { option: ssl.keyStore.passwordPath }
        why: the password in `ssl.keyStore.passwordPath` takes precedence
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
            (getPasswordFromConfigPropertyOrFile)
  - name: ssl.keyStore.passwordPath
    summary: File with the password of the keystore for client connections
    type: path
    file: true
    since: 3.8.0
    ineffective: [*needs-keystore]

  - name: ssl.keyStore.type
    summary: Format of the keystore for client connections
    type: string
    words: *store-types
    since: 3.5.5
    default:
      - { value: null, words: detected from the file extension }

  - name: ssl.ocsp
    summary: Check client certificates with OCSP
    type: boolean
    since: 3.5.5
    default:
      - { value: false }
    notes: [*ocsp-needs-responder]
    ineffective:
      - since: 3.10.0
        when: { is: ["true"] }
        unless: { option: ssl.crl, is: "true" }
        why: this version checks revocation only with `ssl.crl = true`
        sources: ["apache/zookeeper@53a78e36f996: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java (createTrustManager)"]
      - <<: *revocation-needs-truststore
        absentIn: [3.9.0, 3.9.1, 3.9.2, 3.9.3]
      - <<: *needs-client-tls
        when: { is: ["true"] }
        unless: *client-or-admin-tls-enabled
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java
            (initSSL)
          - >-
            apache/zookeeper:
            zookeeper-server/src/main/java/org/apache/zookeeper/server/auth/X509AuthenticationProvider.java
    risky:
      - since: 3.9.0
        until: 3.9.3
        when:
          - { is: ["true"] }
          - { option: ssl.sslProvider, is: JDK }
        why: >-
          rejects all TLS clients, because of a bug that is fixed in ZooKeeper 3.9.4. Upgrade, or use `ssl.crl = true`
        sources:
          - >-
            apache/zookeeper@release-3.9.3:
            zookeeper-server/src/main/java/org/apache/zookeeper/common/ClientX509Util.java
            (createNettySslContextForServer)
    outside:
      - when: { is: ["true"] }
        text: check that client certificates specify an OCSP responder or a revocation list that the servers can reach
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
            (createTrustManager)
  - name: ssl.protocol
    summary: TLS version for client connections
    type: string
    since: 3.5.5
    default:
      - { value: TLSv1.2 }
      - since: 3.9.2
        value: TLSv1.3
        words: TLSv1.3 if the JVM supports it, otherwise TLSv1.2
        with: [secureClientPort]
    risky:
      - until: 3.9.5
        when: { is: [TLS] }
        unless: { option: ssl.enabledProtocols }
        why: "prevents clients from connecting: specify a version, such as `TLSv1.2`"
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/ClientX509Util.java
            (getEnabledProtocols)
      - <<: *no-tls-1-3-ciphers
        unless:
          - { option: ssl.ciphersuites }
          - { option: ssl.enabledProtocols }
    ineffective:
      - <<: *needs-client-tls
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java
            (initSSL)
      - when: { option: ssl.enabledProtocols }
        why: "`ssl.enabledProtocols` takes precedence"
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/SSLContextAndOptions.java
            (getEnabledProtocols)
      - since: 3.9.6
        unless: { option: ssl.enabledProtocols }
        why: the server accepts all versions that Java allows, unless `ssl.enabledProtocols` restricts them
        sources:
          - >-
            apache/zookeeper@53a78e36f996:
            zookeeper-server/src/main/java/org/apache/zookeeper/common/ClientX509Util.java (getEnabledProtocols)
  - name: ssl.server.trustStore.location
    summary: Truststore for the certificates of clients
    type: path
    file: true
    certificates:
      type: ssl.server.trustStore.type
      trusted: true
      passwords: [ssl.server.trustStore.password, ssl.server.trustStore.passwordPath]
    extension: .pem
    since: 3.10.0
    default:
      - { value: null, words: "the value of `ssl.trustStore.location`" }

  - name: ssl.server.trustStore.password
    summary: Password of the truststore in `ssl.server.trustStore.location`
    type: string
    since: 3.10.0
    sensitive: true

  - name: ssl.server.trustStore.passwordPath
    summary: File with the password of the truststore in `ssl.server.trustStore.location`
    type: path
    file: true
    since: 3.10.0

  - name: ssl.server.trustStore.type
    summary: Format of the truststore in `ssl.server.trustStore.location`
    type: string
    words: *store-types
    since: 3.10.0
    default:
      - { value: null, words: detected from the file extension }

  - name: ssl.sslProvider
    summary: TLS implementation
    type: string
    values: [JDK, OPENSSL, OPENSSL_REFCNT]
    since: 3.9.0
    default:
      - { value: JDK }
    ineffective:
      - <<: *needs-client-tls
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/NettyServerCnxnFactory.java
            (initSSL)
    risky:
      - when: { is: [OPENSSL, OPENSSL_REFCNT], packaging: [debian] }
        why: >-
          rejects all TLS clients, because Debian's package doesn't load Netty's OpenSSL library. Remove it, or use the
          tarball: `packaging = tarball`
        whyInExistingFiles: >-
          rejects all TLS clients, because Debian's package doesn't load Netty's OpenSSL library. Remove it, or use
          Apache's tarball
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/ClientX509Util.java
            (createNettySslContextForServer)
          - "Debian 13, libzookeeper-java 3.9.3-1+deb13u1: Class-Path in the manifest of zookeeper.jar"

  - name: ssl.trustStore.location
    summary: Truststore for client connections
    type: path
    file: true
    certificates:
      type: ssl.trustStore.type
      trusted: true
      passwords: [ssl.trustStore.password, ssl.trustStore.passwordPath]
    extension: .pem
    since: 3.5.1
    outside:
      - when: { option: ssl.trustStore.location }
        unless: { option: ssl.clientAuth, is: none }
        text: check that the new truststore contains the CAs of all client certificates
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/ClientX509Util.java"
  - name: ssl.trustStore.password
    summary: Password of the truststore for client connections
    type: string
    since: 3.5.1
    sensitive: true
    default:
      - { value: "" }
    ineffective:
      - *needs-truststore
      - since: 3.8.0
        when: { option: ssl.trustStore.passwordPath }
        why: the password in `ssl.trustStore.passwordPath` takes precedence
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
            (getPasswordFromConfigPropertyOrFile)
  - name: ssl.trustStore.passwordPath
    summary: File with the password of the truststore for client connections
    type: path
    file: true
    since: 3.8.0
    ineffective: [*needs-truststore]

  - name: ssl.trustStore.type
    summary: Format of the truststore for client connections
    type: string
    words: *store-types
    since: 3.5.5
    default:
      - { value: null, words: detected from the file extension }
