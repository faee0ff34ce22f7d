# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &quorum-sasl-required { option: quorum.auth.serverRequireSasl, is: "true" }
  - &ignored-in-fips-mode
    until: 3.9.5 # CVE-2026-59969
    absentIn: [3.8.7, 3.8.8]
    when:
      - { is: ["true"] }
      - { option: fips-mode, is: "true" }
    why: with `fips-mode = true`, servers of this version don't verify each other's hostnames
    sources:
      - >-
        apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java (createTrustManager)
  - &quorum-tls-enabled
    - { option: sslQuorum, is: "true" }
    - { option: portUnification, is: "true" }
  - &needs-quorum-tls
    unless: *quorum-tls-enabled
    why: servers don't use TLS without `sslQuorum = true`
  - &revocation-needs-truststore
    when: { is: ["true"] }
    unless: { option: ssl.quorum.trustStore.location }
    why: revocation is checked only if `ssl.quorum.trustStore.location` is set
    sources:
      - >-
        apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java (createTrustManager)
  - &ocsp-needs-responder
    text: >-
      Java queries the revocation URL in each certificate, and rejects the certificate if the URL is missing or doesn't
      respond.
    sources:
      - >-
        apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java (createTrustManager)
  - &tls-version-change
    title: change of the TLS version between servers
    if: sslQuorum
    rounds:
      - settings: { ssl.quorum.enabledProtocols: "TLSv1.2,TLSv1.3" }
        result: servers accept both TLS versions
    sources:
      - >-
        apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/SSLContextAndOptions.java
        (getEnabledProtocols)
  - &no-tls-1-3-ciphers
    until: 3.9.1
    when: { like: ^TLSv1\.3$, means: "is only `TLSv1.3`" }
    why: >-
      prevents servers from connecting to each other, because the default cipher suites are for TLS 1.2: add
      `ssl.quorum.ciphersuites = [TLS_AES_256_GCM_SHA384, TLS_AES_128_GCM_SHA256]`
    sources:
      - >-
        apache/zookeeper@release-3.9.1: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
        (getDefaultCipherSuites)
  - &needs-keystore
    unless: { option: ssl.quorum.keyStore.location }
    why: there is no file to read without `ssl.quorum.keyStore.location`
    sources:
      - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java"
  - &store-types
    - { name: JKS }
    - { name: PEM }
    - { name: PKCS12, since: 3.5.7 }
    - { name: BCFKS, since: 3.5.10, absentIn: [3.6.0, 3.6.1, 3.6.2] }
  - &ca-change
    certificates: manual
    with: ssl.quorum.keyStore.location
    problem: a server with a certificate from a new CA can't join servers that don't trust that CA
    first: roll out a truststore with both CAs first, then the new keys, and finally a truststore with only the new CA
    sources:
      - https://zookeeper.apache.org/doc/r3.8.4/zookeeperAdmin.html#Quorum+TLS
  - &needs-truststore
    unless: { option: ssl.quorum.trustStore.location }
    why: there is no file to read without `ssl.quorum.trustStore.location`
    sources:
      - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java"

options:
  - name: portUnification
    summary: Accept both plain and TLS connections from other servers
    type: boolean
    since: 3.5.5
    default:
      - { value: false }
    risky:
      - when:
          - { is: ["true"] }
          - { option: sslQuorum, is: "true" }
        unless: *quorum-sasl-required
        why: "allows anyone who can reach the ports to join as a server without TLS: remove it once all servers use TLS"
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/UnifiedServerSocket.java
  - name: ssl.quorum.allowReverseDnsLookup
    summary: Allow reverse DNS lookups when verifying servers' hostnames
    type: boolean
    since: 3.8.6
    absentIn: [3.9.0, 3.9.1, 3.9.2, 3.9.3, 3.9.4]
    default:
      - { value: true }
      - { since: 3.10.0, value: false }
    ineffective:
      - when:
          - { is: ["true"] }
          - { option: fips-mode, is: "true" }
        why: with `fips-mode = true`, servers make no reverse DNS lookups
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
            (createTrustManager)

  - name: ssl.quorum.ciphersuites
    summary: Cipher suites for connections between servers
    type: list
    since: 3.5.5
    ineffective:
      - <<: *needs-quorum-tls
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
            (createServerSocket)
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
          - { option: ssl.quorum.enabledProtocols }
          - { option: ssl.quorum.protocol }
        why: >-
          prevents servers from connecting unless it includes a TLS 1.2 suite. For TLS 1.3, add
          `ssl.quorum.enabledProtocols = [TLSv1.3]`
        sources:
          - >-
            apache/zookeeper@release-3.9.1:
            zookeeper-server/src/main/java/org/apache/zookeeper/common/SSLContextAndOptions.java (getEnabledProtocols)
  - name: ssl.quorum.client.keyStore.location
    summary: Keystore for the connections that a server opens to other servers
    type: path
    file: true
    certificates:
      type: ssl.quorum.client.keyStore.type
      keys: [rsa, ec, dsa]
      passwords: [ssl.quorum.client.keyStore.password, ssl.quorum.client.keyStore.passwordPath]
      verified: []
    extension: .pem
    since: 3.10.0
    default:
      - { value: null, words: "the value of `ssl.quorum.keyStore.location`" }

  - name: ssl.quorum.client.keyStore.password
    summary: Password of the keystore in `ssl.quorum.client.keyStore.location`
    type: string
    since: 3.10.0
    sensitive: true

  - name: ssl.quorum.client.keyStore.passwordPath
    summary: File with the password of the keystore in `ssl.quorum.client.keyStore.location`
    type: path
    file: true
    since: 3.10.0

  - name: ssl.quorum.client.keyStore.type
    summary: Format of the keystore in `ssl.quorum.client.keyStore.location`
    type: string
    words: *store-types
    since: 3.10.0
    default:
      - { value: null, words: detected from the file extension }

  - name: ssl.quorum.clientAuth
    summary: Whether connecting servers must present a certificate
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
      - <<: *needs-quorum-tls
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
            (createServerSocket)
    risky:
      - when:
          - { is: [none, want] }
          - { option: sslQuorum, is: "true" }
        unless: *quorum-sasl-required
        why: allows anyone who can reach the ports to join as a server without a certificate
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/SSLContextAndOptions.java
            (configureSslParameters)
  - name: ssl.quorum.clientHostnameVerification
    summary: Verify that connecting servers' hostnames match their certificates
    type: boolean
    since: 3.9.4
    default:
      - { value: true }
    ineffective:
      - *ignored-in-fips-mode
      - when:
          - { is: ["true"] }
          - { option: ssl.quorum.hostnameVerification, is: "false" }
        why: servers don't verify each other's hostnames with `ssl.quorum.hostnameVerification = false`
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
            (isClientHostnameVerificationEnabled)
  - name: ssl.quorum.context.supplier.class
    summary: Java class that creates the TLS context for connections between servers
    type: string
    classes:
      package: org.apache.zookeeper
      otherwise: TLS connections between servers fail
    since: 3.6.0
    ineffective:
      - <<: *needs-quorum-tls
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
            (createServerSocket)
  - name: ssl.quorum.crl
    summary: Check servers' certificates against revocation lists
    type: boolean
    since: 3.5.5
    default:
      - { value: false }
    ineffective:
      - <<: *needs-quorum-tls
        when: { is: ["true"] }
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
            (createServerSocket)
      - *revocation-needs-truststore
    notes: [*ocsp-needs-responder]
    outside:
      - when: { is: ["true"] }
        text: check that the server certificates specify a revocation list that the servers can reach
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
            (createTrustManager)
  - name: ssl.quorum.enabledProtocols
    summary: TLS versions allowed between servers
    type: list
    since: 3.5.5
    ineffective:
      - <<: *needs-quorum-tls
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
            (createServerSocket)
    detours:
      - <<: *tls-version-change
        from: TLSv1.2
        to: TLSv1.3
      - <<: *tls-version-change
        from: TLSv1.3
        to: TLSv1.2
      - <<: *tls-version-change
        from: ""
        to: TLSv1.3
        until: 3.9.1
      - <<: *tls-version-change
        from: TLSv1.3
        to: ""
        until: 3.9.1
    notes:
      - until: 3.9.1
        text: Defaults to the version in `ssl.quorum.protocol`, which is TLS 1.2 unless you set it.
        sources:
          - >-
            apache/zookeeper@release-3.9.1:
            zookeeper-server/src/main/java/org/apache/zookeeper/common/SSLContextAndOptions.java
      - since: 3.9.2
        text: Defaults to TLS 1.2 and 1.3.
        sources:
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/SSLContextAndOptions.java"
    risky:
      - <<: *no-tls-1-3-ciphers
        unless: { option: ssl.quorum.ciphersuites }

  - name: ssl.quorum.handshakeDetectionTimeoutMillis
    summary: Time to detect whether a connecting server uses TLS
    type: duration
    unit: ms
    zero: means no limit
    maximum: 2147483647
    since: 3.5.5
    default:
      - { value: 5000 }
    ineffective:
      - <<: *needs-quorum-tls
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
            (createServerSocket)
  - name: ssl.quorum.hostnameVerification
    summary: Verify that servers' hostnames match their certificates
    type: boolean
    since: 3.5.5
    default:
      - { value: true }
    ineffective:
      - <<: *ignored-in-fips-mode
        since: 3.8.2

  - name: ssl.quorum.keyStore.location
    summary: Keystore for connections between servers
    type: path
    file: true
    certificates:
      type: ssl.quorum.keyStore.type
      keys: [rsa, ec, dsa]
      passwords: [ssl.quorum.keyStore.password, ssl.quorum.keyStore.passwordPath]
      authorities: ssl.quorum.trustStore.location
      verified:
        - { option: ssl.quorum.hostnameVerification, is: "true" }
        - { option: fips-mode, is: "false", until: 3.9.5, absentIn: [3.8.7, 3.8.8] }
      verifiedByIp: # Observed with 3.9.6: certificates with only the servers' DNS names form no quorum.
        since: 3.9.6
        when:
          - { option: fips-mode, is: "true" }
          - { option: ssl.quorum.clientHostnameVerification, is: "true" }
      revocation: { lists: ssl.quorum.crl, responders: ssl.quorum.ocsp }
    extension: .pem
    since: 3.5.5
    ineffective:
      - <<: *needs-quorum-tls
        unless:
          - { option: sslQuorum, is: "true" }
          - { option: portUnification, is: "true" }
          - { option: admin.forceHttps, is: "true" }
          - { option: admin.portUnification, is: "true" }
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
            (createServerSocket)
          - "apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/admin/JettyAdminServer.java"
  - name: ssl.quorum.keyStore.password
    summary: Password of the keystore for connections between servers
    type: string
    since: 3.5.5
    sensitive: true
    default:
      - { value: "" }
    ineffective:
      - *needs-keystore
      - since: 3.8.0
        when: { option: ssl.quorum.keyStore.passwordPath }
        why: the password in `ssl.quorum.keyStore.passwordPath` takes precedence
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
            (getPasswordFromConfigPropertyOrFile)
  - name: ssl.quorum.keyStore.passwordPath
    summary: File with the password of the keystore for connections between servers
    type: path
    file: true
    since: 3.8.0
    ineffective: [*needs-keystore]

  - name: ssl.quorum.keyStore.type
    summary: Format of the keystore for connections between servers
    type: string
    words: *store-types
    since: 3.5.5
    default:
      - { value: null, words: detected from the file extension }

  - name: ssl.quorum.ocsp
    summary: Check servers' certificates with OCSP
    type: boolean
    since: 3.5.5
    default:
      - { value: false }
    ineffective:
      - since: 3.10.0
        when: { is: ["true"] }
        unless: { option: ssl.quorum.crl, is: "true" }
        why: this version checks revocation only with `ssl.quorum.crl = true`
        sources: ["apache/zookeeper@53a78e36f996: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java (createTrustManager)"]
      - <<: *needs-quorum-tls
        when: { is: ["true"] }
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
            (createServerSocket)
      - *revocation-needs-truststore
    notes: [*ocsp-needs-responder]
    outside:
      - when: { is: ["true"] }
        text: >-
          check that the server certificates specify an OCSP responder or a revocation list that the servers can reach
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
            (createTrustManager)
  - name: ssl.quorum.protocol
    summary: TLS version for connections between servers
    type: string
    since: 3.5.5
    default:
      - { value: TLSv1.2 }
      - { since: 3.9.2, value: TLSv1.3, words: "TLSv1.3 if the JVM supports it, otherwise TLSv1.2", with: [sslQuorum] }
    ineffective:
      - <<: *needs-quorum-tls
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
            (createServerSocket)
      - when: { option: ssl.quorum.enabledProtocols }
        why: "`ssl.quorum.enabledProtocols` takes precedence"
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/SSLContextAndOptions.java
            (getEnabledProtocols)
    detours:
      - <<: *tls-version-change
        to: TLSv1.3
        until: 3.9.1
      - <<: *tls-version-change
        from: TLSv1.3
        to: TLSv1.2
        until: 3.9.1
    risky:
      - until: 3.9.1
        when: { is: [TLS] }
        unless: { option: ssl.quorum.enabledProtocols }
        why: "prevents servers from connecting: specify a version, such as `TLSv1.2`"
        sources:
          - >-
            apache/zookeeper@release-3.9.1:
            zookeeper-server/src/main/java/org/apache/zookeeper/common/SSLContextAndOptions.java (getEnabledProtocols)
      - <<: *no-tls-1-3-ciphers
        unless:
          - { option: ssl.quorum.ciphersuites }
          - { option: ssl.quorum.enabledProtocols }

  - name: ssl.quorum.server.trustStore.location
    summary: Truststore for the connections that a server accepts from other servers
    type: path
    file: true
    certificates:
      type: ssl.quorum.server.trustStore.type
      trusted: true
      passwords: [ssl.quorum.server.trustStore.password, ssl.quorum.server.trustStore.passwordPath]
    extension: .pem
    since: 3.10.0
    default:
      - { value: null, words: "the value of `ssl.quorum.trustStore.location`" }

  - name: ssl.quorum.server.trustStore.password
    summary: Password of the truststore in `ssl.quorum.server.trustStore.location`
    type: string
    since: 3.10.0
    sensitive: true

  - name: ssl.quorum.server.trustStore.passwordPath
    summary: File with the password of the truststore in `ssl.quorum.server.trustStore.location`
    type: path
    file: true
    since: 3.10.0

  - name: ssl.quorum.server.trustStore.type
    summary: Format of the truststore in `ssl.quorum.server.trustStore.location`
    type: string
    words: *store-types
    since: 3.10.0
    default:
      - { value: null, words: detected from the file extension }

  - name: ssl.quorum.trustStore.location
    summary: Truststore for connections between servers
    type: path
    file: true
    certificates:
      type: ssl.quorum.trustStore.type
      trusted: true
      passwords: [ssl.quorum.trustStore.password, ssl.quorum.trustStore.passwordPath]
    extension: .pem
    since: 3.5.5
    detours:
      - <<: *ca-change
        title: change of the CA for TLS between servers
        replaces: true
      - <<: *ca-change
        title: switching from Java's default CAs to a truststore, with new keys between servers
        from: ""
        if: sslQuorum
        unless: sslQuorum
      - <<: *ca-change
        title: switching from a truststore to Java's default CAs, with new keys between servers
        to: ""
        if: sslQuorum
        unless: sslQuorum

  - name: ssl.quorum.trustStore.password
    summary: Password of the truststore for connections between servers
    type: string
    since: 3.5.5
    sensitive: true
    default:
      - { value: "" }
    ineffective:
      - *needs-truststore
      - since: 3.8.0
        when: { option: ssl.quorum.trustStore.passwordPath }
        why: the password in `ssl.quorum.trustStore.passwordPath` takes precedence
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
            (getPasswordFromConfigPropertyOrFile)
  - name: ssl.quorum.trustStore.passwordPath
    summary: File with the password of the truststore for connections between servers
    type: path
    file: true
    since: 3.8.0
    ineffective: [*needs-truststore]

  - name: ssl.quorum.trustStore.type
    summary: Format of the truststore for connections between servers
    type: string
    words: *store-types
    since: 3.5.5
    default:
      - { value: null, words: detected from the file extension }

  - name: sslQuorum
    summary: Use TLS between servers
    type: boolean
    since: 3.5.5
    default:
      - { value: false }
    requires:
      - option: ssl.quorum.keyStore.location
        when: [{ is: ["true"] }, { members: 2 }]
        unless: { option: ssl.quorum.context.supplier.class }
      - option: ssl.quorum.keyStore.location
        when: [{ is: ["true"] }, { option: standaloneEnabled, is: "false" }]
        unless: [{ option: ssl.quorum.context.supplier.class }, { members: 2 }]
    risky:
      - when: { is: ["true"] }
        unless: { option: ssl.quorum.trustStore.location }
        why: >-
          makes servers accept only certificates from public CAs: set `ssl.quorum.trustStore.location` to use your own
          CA
    notes:
      - until: 3.8.8
        text: >-
          Servers verify each other's hostnames. If nodes are declared with IP addresses, include these addresses in the
          certificates, or set ssl.quorum.hostnameVerification to false.
      - since: 3.9.6
        text: >-
          Servers verify each other's hostnames. In FIPS mode, each certificate must also contain the server's IP
          address.
        sources:
          - https://lists.apache.org/thread/qf9kwsgtgbgtvwls6f41281846xg0rss (CVE-2026-59969)
      - since: 3.9.0
        until: 3.9.5
        text: Servers verify each other's hostnames only with `fips-mode = false`.
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/common/X509Util.java
            (createTrustManager)
    detours:
      - title: enabling TLS between servers
        from: "false"
        to: "true"
        rounds:
          - settings: { sslQuorum: "false", portUnification: "true" }
            result: servers accept connections with and without TLS
          - settings: { portUnification: "true" }
            result: servers use TLS
        sources:
          - https://zookeeper.apache.org/doc/r3.8.4/zookeeperAdmin.html#Upgrading+existing+nonTLS+cluster
      - title: disabling TLS between servers
        from: "true"
        to: "false"
        rounds:
          - settings: { sslQuorum: "true", portUnification: "true" }
            keeps: [ssl.quorum.*]
            result: servers accept connections with and without TLS
          - settings: { portUnification: "true" }
            keeps: [ssl.quorum.*]
            result: servers don't use TLS
        sources:
          - https://zookeeper.apache.org/doc/r3.8.4/zookeeperAdmin.html#Upgrading+existing+nonTLS+cluster

  - name: sslQuorumReloadCertFiles
    summary: Reload the keystore and truststore for connections between servers when they change
    type: boolean
    since: 3.5.5
    default:
      - { value: false }
    ineffective:
      - <<: *needs-quorum-tls
        when: { is: ["true"] }
        sources:
          - >-
            apache/zookeeper: zookeeper-server/src/main/java/org/apache/zookeeper/server/quorum/Leader.java
            (createServerSocket)
