# yaml-language-server: $schema=../../schemas/yaml/options.json
options:
  - name: zk
    summary: ZooKeeper URL of the masters
    type: zk
    ineffective:
      - until: 0.1.0
        why: this version reads only `masters`
    notes:
      - text: Mesos-DNS ignores credentials in the URL, so the masters' path must be readable without them.
        sources:
          - "mesos/mesos-go: api/v0/detector/zoo/detect.go (parseZk)"

  - name: masters
    summary: Masters as host:port, used when ZooKeeper is unavailable
    type: json
    shape: mesos-dns-names
    required: { until: 0.1.0 }

  - name: zkDetectionTimeout
    summary: Time to wait for a leading master before Mesos-DNS exits; 0 waits indefinitely
    type: duration
    unit: s
    zero: waits indefinitely
    since: 0.2.0
    default:
      - { value: 30 }

  - name: stateTimeoutSeconds
    summary: Timeout for state requests to the master
    type: duration
    unit: s
    types:
      - { since: 0.6.0, minimum: 1 }
    since: 0.5.0
    default:
      - { value: 300 }

  - name: mesosAuthentication
    summary: How to authenticate with the masters
    type: string
    values: [basic, iam]
    requires:
      - option: mesosCredentials
        when: { is: basic }
      - option: iamConfigFile
        when: { is: iam }
    since: 0.6.0

  - name: mesosCredentials
    summary: Principal and secret for mesosAuthentication = basic
    type: json
    shape: mesos-dns-credentials
    sensitive: true
    ineffective:
      - unless: { option: mesosAuthentication }
        why: it requires `mesosAuthentication = basic`
    since: 0.6.0

  - name: iamConfigFile
    summary: Configuration for mesosAuthentication = iam
    type: path
    input: true
    since: 0.6.0
    ineffective:
      - unless: { option: mesosAuthentication, is: iam }
        why: it requires `mesosAuthentication = iam`

  - name: mesosHTTPSOn
    summary: Connect to the masters over TLS
    type: boolean
    form:
      - form: value
    since: 0.6.0
    default:
      - { value: false }

  - name: caCertFile
    summary: CA that signed the masters' certificates
    type: path
    input: true
    since: 0.6.0
    insecure:
      - unless: { option: mesosHTTPSOn, is: "true" }
        why: "{role} has caCertFile, but connects to the masters without TLS"
        label: requires mesosHTTPSOn
        help: add `mesosHTTPSOn = true`

  - name: certFile
    summary: Client certificate
    type: path
    input: true
    requires:
      - { option: keyFile }
    since: 0.8.0
    insecure:
      - unless: { option: mesosHTTPSOn, is: "true" }
        why: "{role} has certFile, but connects to the masters without TLS"
        label: requires mesosHTTPSOn
        help: add `mesosHTTPSOn = true`

  - name: keyFile
    summary: Private key of the client certificate
    type: path
    input: true
    requires:
      - { option: certFile }
    since: 0.8.0

  - name: refreshSeconds
    summary: Time between refreshes of the DNS records
    type: duration
    unit: s
    minimum: 1
    default:
      - { value: 60 }

  - name: ttl
    summary: Time that clients may cache a response
    type: duration
    unit: s
    zero: disables caching
    types:
      - { since: 0.2.0, storedAs: int32 }
    default:
      - { value: 60 }

  - name: domain
    summary: Domain of the cluster; the leading master is leader.DOMAIN
    type: string
    outside:
      - text: update task and master names that end in the previous `domain`
    default:
      - { value: mesos }
    fatal:
      - since: 0.8.0
        when: { unlike: '^[a-zA-Z0-9-]+(?:\.[a-zA-Z0-9-]+)*$', stated: true }
        why: >-
          makes Mesos-DNS exit at startup unless the name has only letters, digits and `-`, with single dots between its
          labels
        help: use a name such as `my-cluster` or `mesos.example.com`
        sources:
          - "mesosphere/mesos-dns: records/validation.go (validateDomainName)"

  - name: dnsOn
    summary: Serve DNS requests
    type: boolean
    form:
      - form: value
    since: 0.1.2
    default:
      - { value: true }

  - name: port
    summary: Port for DNS requests
    type: port
    default:
      - { value: 53 }
    notes:
      - text: Name servers in `/etc/resolv.conf` always use port 53.
    outside:
      - text: switch the DNS servers that forward requests to Mesos-DNS to the new port

  - name: listener
    summary: Address for DNS requests
    type: ip
    default:
      - { value: 0.0.0.0 }

  - name: httpOn
    summary: Serve HTTP requests
    type: boolean
    conflicts:
      - option: dnsOn
        since: 0.2.0
        has: "false"
        when: { is: "false" }
    form:
      - form: value
    since: 0.1.2
    default:
      - { value: true }

  - name: httpPort
    summary: Port for HTTP requests
    type: port
    since: 0.1.2
    default:
      - { value: 8123 }

  - name: httpListener
    summary: Address for HTTP requests
    type: ip
    since: 0.6.0
    default:
      - { value: 0.0.0.0 }

  - name: externalOn
    summary: Forward requests for other domains
    type: boolean
    form:
      - form: value
    since: 0.1.2
    default:
      - { value: true }

  - name: resolvers
    summary: IP addresses of the DNS servers for other domains
    type: json
    shape: mesos-dns-resolvers
    ineffective:
      - when: { option: externalOn, is: "false" }
        why: Mesos-DNS doesn't forward requests with `externalOn = false`
        sources:
          - "mesosphere/mesos-dns: records/config.go (SetConfig)"
    default:
      - { value: '["8.8.8.8"]' }
    unsafeDefault:
      unless: { option: externalOn, is: "false" }
      why: Mesos-DNS would send all lookups outside its own domain, including your internal names, to Google's 8.8.8.8
      help: list the addresses of your own DNS servers in `resolvers`, or set `resolvers = [8.8.8.8]` to use Google's
      keep: "[8.8.8.8]"
      sources:
        - "mesosphere/mesos-dns: records/config.go (readConfig)"

  - name: zoneResolvers
    summary: DNS servers for specific domains
    type: json
    shape: mesos-dns-zones
    since: 0.8.0

  - name: timeout
    summary: Timeout for requests to other DNS servers
    type: duration
    unit: s
    zero: uses the default
    default:
      - { value: 5 }

  - name: IPSources
    summary: Sources of a task's IP address, in order of preference
    type: json
    shape: mesos-dns-sources
    since: 0.2.0
    notes:
      - until: 0.2.0
        text: The default is mesos, host.
      - since: 0.3.0
        text: The default is netinfo, mesos, host.

  - name: resolvSubnetFirst
    summary: List addresses in the client's subnet first
    type: boolean
    form:
      - form: value
    since: 0.10.1
    default:
      - { value: false }

  - name: reverseDnsOn
    summary: Serve reverse lookups of task addresses
    type: boolean
    form:
      - form: value
    since: 0.9.0
    default:
      - { value: false }

  - name: recurseOn
    summary: Set the "recursion available" flag in responses
    type: boolean
    form:
      - form: value
    since: 0.1.2
    default:
      - { value: true }

  - name: enforceRFC952
    summary: Use only hostnames that RFC 952 allows
    type: boolean
    form:
      - form: value
    since: 0.2.0
    default:
      - { value: false }

  - name: setTruncateBit
    summary: Set the truncation bit in truncated responses, so that clients retry over TCP
    type: boolean
    form:
      - form: value
    since: 0.8.0
    default:
      - { value: true }

  - name: enumerationOn
    summary: Serve a list of all records over HTTP
    type: boolean
    form:
      - form: value
    since: 0.5.2
    default:
      - { value: true }

  - name: srvRecordDefaultWeight
    summary: Weight of SRV records
    type: integer
    storedAs: uint16
    zero: disables weighting
    since: 0.8.0
    default:
      - { value: 1 }

  - name: email
    summary: Mailbox in the SOA record
    type: string
    until: 0.1.1
    default:
      - { value: root.mesos-dns.mesos }
    renamedTo: SOARname

  - name: SOAMname
    summary: Name server in the SOA record
    type: string
    since: 0.1.2
    default:
      - { value: ns1.mesos }

  - name: SOARname
    summary: Mailbox in the SOA record, with a dot instead of @
    type: string
    since: 0.1.2
    default:
      - { value: root.ns1.mesos }
    renamedFrom: email

  - name: SOARefresh
    summary: Refresh time in the SOA record
    type: duration
    unit: s
    storedAs: uint32
    since: 0.1.2
    default:
      - { value: 60 }

  - name: SOARetry
    summary: Retry time in the SOA record
    type: duration
    unit: s
    storedAs: uint32
    since: 0.1.2
    default:
      - { value: 600 }

  - name: SOAExpire
    summary: Expiry time in the SOA record
    type: duration
    unit: s
    storedAs: uint32
    since: 0.1.2
    default:
      - { value: 86400 }

  - name: SOAMinttl
    summary: Minimum TTL in the SOA record
    type: duration
    unit: s
    storedAs: uint32
    zero: disables caching
    since: 0.1.2
    default:
      - { value: 60 }
