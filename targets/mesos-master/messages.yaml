# yaml-language-server: $schema=../schemas/yaml/messages.json
definitions:
  - &versions-without-message [1.4.3, 1.5.0, 1.5.1, 1.5.2, 1.5.3, 1.6.0, 1.6.2]

messages:
  - text: Duplicate flag '…' on command line
    until: 0.28.3
    cause: >-
      the option is set twice: in two of the files that the packages' wrapper reads, or also as an environment variable
    codes: [duplicate-setting, environment-reserved]
    prevented: mesosc writes each option only once and rejects environment variables that set options

  - text: … is not a valid port
    cause: the port is invalid
    codes: [out-of-range, wrong-type]

  - text: "Failed to load flag '…': Failed to load value '…': Fractional bytes '…'"
    cause: a size has a fractional part
    codes: [wrong-type]
    prevented: mesosc writes sizes as whole numbers in units that Mesos supports

  - text: Fractional bytes '…'
    cause: a size has a fractional part
    codes: [wrong-type]
    prevented: mesosc writes sizes as whole numbers in units that Mesos supports

  - text: "Failed to load flag '…': Failed to load value '…': Unknown bytes unit '…'"
    cause: a size has a unit that Mesos does not support
    codes: [wrong-type]
    prevented: mesosc writes sizes as whole numbers in units that Mesos supports

  - text: Unknown bytes unit '…'
    cause: a size has a unit that Mesos does not support
    codes: [wrong-type]
    prevented: mesosc writes sizes as whole numbers in units that Mesos supports

  - text: "Failed to load flag '…': Failed to load value '…': Invalid bytes '…'"
    cause: a size has no unit
    codes: [wrong-type]
    prevented: mesosc writes sizes as whole numbers in units that Mesos supports

  - text: "Failed to load flag '…': Failed to load value '…': Invalid duration '…'"
    cause: a duration has no unit
    codes: [wrong-type]
    prevented: mesosc converts durations to units that Mesos supports

  - text: "Failed to load flag '…': Failed to load value '…': Unknown duration unit '…'"
    cause: a duration has a unit that Mesos does not support, such as s, sec, m or h
    codes: [wrong-type]
    prevented: mesosc converts durations to units that Mesos supports
    help: Mesos supports `ms`, `secs`, `mins`, `hrs`, `days` and `weeks`

  - text: Unknown duration unit '…'
    cause: a duration has a unit that Mesos does not support, such as s, sec, m or h
    codes: [wrong-type]
    prevented: mesosc converts durations to units that Mesos supports
    help: Mesos supports `ms`, `secs`, `mins`, `hrs`, `days` and `weeks`

  - text: "Failed to load non-boolean flag '…': Missing value"
    cause: the option has no value
    codes: [empty-value]

  - text: Failed to load unknown flag '…'
    cause: >-
      this version does not support the option, its name is misspelled, or there is a stray file in the configuration
      directory
    codes: [option-unknown, option-too-new, option-removed]
    help: >-
      Remove or correct the option, or set `version` to the installed one, and run `mesosc apply`. If the cluster file
      doesn't set it, delete the file of that name from the configuration directory, or the `MESOS_` variable

  - text: Failed to load non-boolean flag '…' via '…'
    cause: an option that is not a boolean has the prefix `no-`
    codes: [option-unknown]
    prevented: mesosc writes booleans as true or false

  - text: Failed to load boolean flag '…' via '…' with value '…'
    cause: an option with the prefix `no-` has a value
    codes: [option-unknown]
    prevented: mesosc writes booleans as true or false

  - text: Expecting a boolean (e.g., true or false)
    cause: a boolean is written as yes, no, on, off or TRUE instead of `true` or `false`
    codes: [wrong-type]

  - text: "Failed to load flag '…': Failed to load value '…': Failed to convert into required type"
    cause: the value is not a number
    codes: [wrong-type]

  - text: "'…' is not a valid logging level."
    cause: "`logging_level` is not INFO, WARNING or ERROR"
    codes: [not-in-enum]

  - text: "SSL requires certificate! NOTE: Set path with SSL_CERT_FILE"
    since: 0.23.0
    until: 0.28.3
    cause: TLS is enabled without a certificate
    codes: [tls-incomplete]

  - text: "SSL requires certificate! NOTE: Set path with LIBPROCESS_SSL_CERT_FILE"
    since: 1.0.0
    cause: TLS is enabled without a certificate
    codes: [tls-incomplete]

  - text: "SSL requires key! NOTE: Set path with SSL_KEY_FILE"
    since: 0.23.0
    until: 0.28.3
    cause: TLS is enabled without a private key
    codes: [tls-incomplete]

  - text: "SSL requires key! NOTE: Set path with LIBPROCESS_SSL_KEY_FILE"
    since: 1.0.0
    cause: TLS is enabled without a private key
    codes: [tls-incomplete]

  - text: Flag '…' is already loaded via name '…'
    since: 1.0.0
    cause: the option is set twice, or under both its old and its new name
    codes: [duplicate-setting, environment-reserved]
    prevented: mesosc writes each option only once and rejects environment variables that set options

  - text: Flag '…' is required, but it was not provided
    since: 1.0.0
    cause: the agent has no `work_dir`, which is required since 1.0
    codes: [option-required]
    prevented: mesosc sets `work_dir = "/var/lib/mesos"` by default, as the packages do

  - text: No credentials provided for the default '…'
    since: 0.27.0
    cause: authentication is enabled for HTTP endpoints, but no credentials are configured
    codes: [option-required]

  - text: Currently we allow only IPv4 address to be specified with the `--ip` flag
    since: 1.4.0
    cause: "`ip` is not an IPv4 address"
    codes: [wrong-type]

  - text: "Unknown value for hostname_validation_scheme: …"
    since: 1.9.0
    cause: "`LIBPROCESS_SSL_HOSTNAME_VALIDATION_SCHEME` is neither `legacy` nor `openssl`"
    codes: [tls-incomplete]

  - text: Expecting 'zk://' at the beginning of the URL
    cause: the ZooKeeper URL does not start with zk://
    codes: [zk-malformed]

  - text: "Failed to create a master contender: Expecting a (chroot) path for ZooKeeper ('/' is not supported)"
    cause: the ZooKeeper URL has no path, or its path is /
    codes: [zk-path-missing]

  - text: Cannot use '--registry_strict' when using in-memory storage based registry
    until: 0.28.3
    cause: "`registry_strict` is set, but the registry is kept in memory"
    codes: [option-conflict]

  - text: "'…' is not a supported option for registry persistence"
    cause: "`registry` is neither `replicated_log` nor `in_memory`"
    codes: [not-in-enum]

  - text: --work_dir needed for replicated log based registry
    cause: the master has no `work_dir` for its registry
    prevented: mesosc sets `work_dir = "/var/lib/mesos"` by default, as the packages do

  - text: "Error parsing ZooKeeper URL: …"
    cause: the ZooKeeper URL is invalid
    codes: [zk-malformed]

  - text: Need to specify --quorum for replicated log based registry when using ZooKeeper
    cause: the masters elect a leader, but `quorum` is not set
    codes: [quorum-wrong]
    prevented: mesosc sets `quorum` to a majority of the masters

  - text: Authentication requires a credentials file (see --credentials flag)
    until: 0.20.1
    cause: authentication is enabled, but no credentials are configured
    codes: [credentials-missing]

  - text: "Invalid value '…' for --recovery_slave_removal_percent_limit: Must be within [0%-100%]"
    until: 0.28.3
    cause: the agent removal limit is not between 0% and 100%
    codes: [out-of-range]

  - text: "Invalid value '…' for --recovery_agent_removal_percent_limit: Must be within [0%-100%]"
    since: 1.0.0
    cause: the agent removal limit is not between 0% and 100%
    codes: [out-of-range]

  - text: "Invalid value '…' for --recovery_slave_removal_percent_limit: missing '%'"
    until: 0.28.3
    cause: the agent removal limit has no percent sign
    prevented: mesosc adds the percent sign

  - text: "Invalid value '…' for --recovery_slave_removal_percent_limit: Failed to convert '…' to number"
    until: 0.28.3
    cause: the agent removal limit is not a percentage
    codes: [wrong-type]

  - text: "Invalid value '…' for --recovery_agent_removal_percent_limit: missing '%'"
    since: 1.0.0
    cause: the agent removal limit has no percent sign
    prevented: mesosc adds the percent sign

  - text: "Invalid value '…' for --recovery_agent_removal_percent_limit: Failed to convert '…' to number"
    since: 1.0.0
    cause: the agent removal limit is not a percentage
    codes: [wrong-type]

  - text: "Invalid value '…' for --slave_reregister_timeout: Must be at least …"
    until: 0.28.3
    cause: the reregistration timeout for agents is shorter than ten minutes
    codes: [out-of-range]

  - text: "Invalid value '…' for --agent_reregister_timeout: Must be at least …"
    since: 1.0.0
    cause: the reregistration timeout for agents is shorter than ten minutes
    codes: [out-of-range]

  - text: Weights must be positive
    cause: a weight is 0 or negative
    codes: [out-of-range]

  - text: "Invalid weight: '…'. … is not a valid role"
    cause: "`weights` contains a role that is not listed in `roles`"
    codes: [options-disagree]

  - text: "Invalid weight: '…'. --weights should be of the form …"
    cause: a weight is not written as role=weight
    codes: [wrong-type]

  - text: "Invalid weight: '…'. --weights shouldbe of the form 'role=weight,role=weight'"
    until: 0.28.3
    cause: a weight is not written as role=weight
    codes: [wrong-type]

  - text: Credentials file must contain at least one credential (see --credentials flag)
    cause: the credentials file is empty
    codes: [empty-value]

  - text: "Failed to parse credentials: … (see --credentials flag)"
    since: 1.11.0
    cause: the JSON in `credentials` has a missing or invalid field
    help: 'Write `{"credentials": [{"principal": "NAME", "secret": "SECRET"}]}`'

  - text: "Invalid json format: syntax error at line … near: … (see --credentials flag)"
    since: 1.11.0
    cause: the file in `credentials` is not valid JSON, the only format since 1.11
    help: 'Write `{"credentials": [{"principal": "NAME", "secret": "SECRET"}]}`'

  - text: Invalid credential format at line … (see --credentials flag)
    until: 1.10.0
    cause: the `credentials` file is neither valid JSON nor a list with one principal and secret per line
    help: Correct the file. Principals and secrets in the list format can't contain spaces

  - text: "Failed to read credentials file '…': … (see --credentials flag)"
    cause: the master can't read the file in `credentials`
    help: Correct the path, or grant the service user read access to the file

  - text: "Failed to get hostname: …"
    cause: the master has no `hostname`, and its IP address does not resolve to one
    prevented: mesosc sets `hostname` to the node's address

  - text: Failed to create work directory '…'
    since: 0.19.1
    cause: "`work_dir` cannot be created"
    codes: [path-clash, path-system]
    prevented: services generated by mesosc create the directory before they start

  - text: Failed to read from file at '…'
    since: 0.20.0
    until: 0.21.2
    cause: the file with the ZooKeeper URL cannot be read
    prevented: mesosc writes the URL itself. To keep it out of the cluster file, set `zk = secret(…)`

  - text: "Invalid qps: …"
    since: 0.20.0
    cause: a rate limit is 0 or negative
    codes: [out-of-range]

  - text: "Invalid aggregate_default_qps: …"
    since: 0.20.0
    cause: a rate limit is 0 or negative
    codes: [out-of-range]

  - text: … found in RateLimits configuration
    since: 0.20.0
    cause: a principal has two rate limits
    codes: [duplicate-value]

  - text: "Error loading modules: …"
    since: 0.21.0
    cause: >-
      a module can't be loaded, usually because its library is missing or was built for a different version of Mesos
    general: true
    help: The rest of the line gives the reason

  - text: Multiple authenticators not supported
    since: 0.21.0
    cause: "`authenticators` lists more than one authenticator"
    codes: [module-missing]

  - text: No authenticator specified
    since: 0.21.0
    cause: "`authenticators` is empty"
    codes: [empty-value]

  - text: "Invalid value '…' for --offer_timeout: Must be greater than zero"
    since: 0.21.0
    cause: "`offer_timeout` is 0"
    codes: [out-of-range]

  - text: Authenticator '…' not found. Check the spelling (compare to '…')
    since: 0.21.0
    cause: the authenticator is neither built into this version nor provided by a module
    codes: [module-missing]

  - text: No secret key provided for the default '…' HTTP authenticator for realm '…'
    since: 1.3.0
    cause: "`http_authenticators` specifies `jwt`, which masters don't support"
    help: Use `basic`, or a module

  - text: Multiple HTTP authenticators not supported
    since: 0.27.0
    until: 1.2.3
    cause: "`http_authenticators` lists more than one authenticator, which is supported only since 1.3"
    help: Keep one of them

  - text: HTTP authenticator '…' not found. Check the spelling (compare to '…')
    since: 0.27.0
    cause: >-
      `http_authenticators` or `http_framework_authenticators` specifies an authenticator that is neither built into
      this version nor provided by a module
    codes: [module-missing]

  - text: "Error installing hooks: …"
    since: 0.22.0
    cause: no module provides the hook
    codes: [module-missing]

  - text: Expected --max_slave_ping_timeouts to be at least 1
    since: 0.23.0
    until: 0.27.3
    cause: the number of pings an agent may miss is 0
    codes: [out-of-range]

  - text: Expected `--max_slave_ping_timeouts` to be at least 1
    since: 0.28.0
    until: 0.28.3
    cause: the number of pings an agent may miss is 0
    codes: [out-of-range]

  - text: Expected `--max_agent_ping_timeouts` to be at least 1
    since: 1.0.0
    cause: the number of pings an agent may miss is 0
    codes: [out-of-range]

  - text: Expected --slave_ping_timeout to be between …
    since: 0.23.0
    until: 0.27.3
    cause: the ping timeout is not between 1 second and 15 minutes
    codes: [out-of-range]

  - text: Expected `--slave_ping_timeout` to be between …
    since: 0.28.0
    until: 0.28.3
    cause: the ping timeout is not between 1 second and 15 minutes
    codes: [out-of-range]

  - text: Expected `--agent_ping_timeout` to be between …
    since: 1.0.0
    cause: the ping timeout is not between 1 second and 15 minutes
    codes: [out-of-range]

  - text: "Invalid slave_removal_rate_limit: …. Format is <Number of slaves>/<Duration>"
    since: 0.22.0
    until: 0.28.3
    cause: the removal rate is not written as a number per duration, such as 1/10mins
    codes: [wrong-type]

  - text: "Invalid agent_removal_rate_limit: …. Format is <Number of agents>/<Duration>"
    since: 1.0.0
    cause: the removal rate is not written as a number per duration, such as 1/10mins
    codes: [wrong-type]

  - text: "Failed to create '…' allocator: …"
    since: 0.23.0
    until: 1.6.0
    absentIn: [1.4.2, 1.4.3, 1.5.2, 1.5.3]
    cause: the allocator is neither built into this version nor provided by a module
    codes: [module-missing]

  - text: "Failed to start master with authentication enabled: …"
    since: 0.23.0
    cause: the master can't verify credentials, because the host's SASL library or the module in `authenticators` failed
    general: true
    help: The rest of the line gives the reason

  - text: Only one of --ip or --ip_discovery_command should be specified
    since: 0.24.0
    until: 0.27.3
    cause: "`ip` and `ip_discovery_command` are both set"
    codes: [option-conflict]

  - text: Only one of `--ip` or `--ip_discovery_command` should be specified
    since: 0.28.0
    cause: "`ip` and `ip_discovery_command` are both set"
    codes: [option-conflict]

  - text: Multiple authorizers not supported
    since: 0.24.0
    cause: "`authorizers` lists more than one authorizer"
    codes: [module-missing]

  - text: No authorizer specified
    since: 0.24.0
    cause: "`authorizers` is empty"
    codes: [empty-value]

  - text: "Failed to parse roles: …"
    since: 0.27.0
    cause: the name of a role is invalid
    codes: [wrong-type]

  - text: Support for '--registry_strict' has been disabled and will be removed in a future version of Mesos
    since: 1.0.0
    cause: "`registry_strict` is true, which is not supported since 1.0"
    codes: [wrong-type]

  - text: Only one of --modules or --modules_dir should be specified
    since: 1.0.0
    cause: "`modules` and `modules_dir` are both set"
    codes: [option-conflict]

  - text: Both --master_contender and --master_detector should be specified or omitted.
    since: 1.0.0
    cause: only one of `master_contender` and `master_detector` is set
    codes: [option-required]

  - text: Only one of --zk or the --master_contender/--master_detector pair should be specified.
    since: 1.0.0
    cause: "`zk` is set together with `master_contender` and `master_detector`, which replace it"
    codes: [option-conflict]

  - text: >-
      Missing `--http_framework_authenticators` flag. This must be used in conjunction with
      `--authenticate_http_frameworks`
    since: 1.0.0
    cause: "`authenticate_http_frameworks` is set without `http_framework_authenticators`"
    codes: [option-required]

  - text: "`domain` must define `fault_domain`"
    since: 1.4.0
    cause: "`domain` has no `fault_domain`"
    codes: [field-missing]

  - text: "Unsupported combination of 'role_sorter' and 'framework_sorter': must be equal (for now)"
    since: 1.4.2
    absentIn: [1.5.0, 1.5.1, 1.6.0]
    cause: "`role_sorter` and `framework_sorter` are different"
    codes: [options-disagree]

  - text: Failed to create allocator '…'
    since: 1.4.2
    absentIn: [1.5.0, 1.5.1, 1.6.0]
    cause: the allocator is neither built into this version nor provided by a module
    codes: [module-missing]

  - text: "Invalid min_allocatable_resources: '…'"
    since: 1.4.2
    until: 1.7.0
    absentIn: *versions-without-message
    cause: "`min_allocatable_resources` contains ranges or sets"
    codes: [wrong-type]

  - text: "Error parsing min_allocatable_resources: '…'"
    since: 1.4.2
    until: 1.7.0
    absentIn: *versions-without-message
    cause: "`min_allocatable_resources` is not a list of quantities such as cpus:0.01|mem:32"
    codes: [wrong-type]

  - text: Error parsing min_allocatable_resources '…'
    since: 1.4.3
    absentIn: [1.5.0, 1.5.1, 1.6.0, 1.6.1, 1.7.0]
    cause: "`min_allocatable_resources` is not a list of quantities such as cpus:0.01|mem:32"
    codes: [wrong-type]

  - text: Failed to perform fetch within …
    exitsAfter: outage
    cause: >-
      the leading master could not reach a quorum of masters within a minute, because `quorum` is too large, too few
      masters are running or have the registry, or they cannot reach each other
    codes: [quorum-wrong, quorum-new, quorum-unreachable, masters-even, address-loopback, zk-mismatch]
    help: If a majority of the masters has lost its log, see `mesosc explain restore-masters`

  - text: Failed to perform store within …
    exitsAfter: outage
    cause: the leading master could not write to a quorum of masters in time, so it exits
    codes: [quorum-wrong, masters-even, masters-single]
    help: Start the other masters. If they are running, check for slow disks, or increase `registry_store_timeout`

  - text: Replica in EMPTY status
    cause: >-
      the masters are waiting for more masters to start: initializing the registry requires 2 × `quorum` − 1 of them
    requires:
      that: no-leader
      otherwise: this master hasn't received the registry from the other masters
      help: Check that it can reach the other masters, and that it has the same `quorum` and `zk`
    codes: [quorum-wrong]
    help: If a majority of the masters has lost its log, see `mesosc explain restore-masters`

  - text: "CHECK_SOME(lowestBeginPosition): is NONE"
    cause: "`quorum` is 0 or, up to 0.28.0, its file is empty"
    codes: [out-of-range, empty-value, quorum-wrong]

  - text: Lost leadership... committing suicide!
    exitsAfter: election
    until: 1.5.0
    absentIn: [1.4.2, 1.4.3]
    cause: the leading master lost its ZooKeeper session, so it exits by design
    codes: [zk-timing]
    help: >-
      The init system restarts the master, and another master becomes the leader. If this recurs, check the master and
      ZooKeeper for long pauses, or increase `zk_session_timeout`

  - text: Lost candidacy as a leader... committing suicide!
    exitsAfter: election
    since: 1.4.2
    absentIn: [1.5.0]
    cause: the leading master lost its ZooKeeper session, so it exits by design
    codes: [zk-timing]
    help: >-
      The init system restarts the master. If this recurs, check the master and ZooKeeper for long pauses, or increase
      `zk_session_timeout`

  - text: Conceded leadership to another master... committing suicide!
    exitsAfter: election
    since: 1.4.2
    absentIn: [1.5.0]
    cause: ZooKeeper reports another master as the leader, so the previous leader exits by design
    codes: [zk-timing]
    help: >-
      The init system restarts the master. If this recurs, check the master and ZooKeeper for long pauses, or increase
      `zk_session_timeout`

  - text: Lost leadership after indecisive election... committing suicide!
    exitsAfter: election
    since: 1.4.2
    absentIn: [1.5.0]
    cause: ZooKeeper no longer reports a leading master, so the previous leader exits by design
    codes: [zk-timing]
    help: >-
      The init system restarts the master. If this recurs, check the master and ZooKeeper for long pauses, or increase
      `zk_session_timeout`

  - text: "IO error: lock …/replicated_log/LOCK: Resource temporarily unavailable"
    cause: two masters use the same `work_dir`
    codes: [path-clash, role-conflict]
    help: Check whether an earlier `mesos-master` process is still running on the host, and stop it

  - text: Master bound to loopback interface! Cannot communicate with remote schedulers or slaves.
    since: 0.21.0
    until: 0.28.3
    cause: the master listens on a loopback address
    codes: [address-loopback]

  - text: Master bound to loopback interface! Cannot communicate with remote schedulers or agents.
    since: 1.0.0
    cause: the master listens on a loopback address
    codes: [address-loopback]

  - text: "Failed to create ephemeral node at '…' in ZooKeeper: not authenticated"
    cause: some masters use ZooKeeper credentials and others don't
    codes: [zk-mismatch]

  - text: "Group aborting: Failed to create '…' in ZooKeeper: bad arguments"
    cause: the path in the ZooKeeper URL contains //
    codes: [zk-malformed]

  - text: "zookeeper_init failed: Invalid argument ; retrying in 1 second"
    cause: a server in the ZooKeeper URL has no port or an invalid one, or the DNS server doesn't respond
    codes: [zk-malformed]
    help: >-
      Correct the URL. If it is correct, check that the host can resolve the names in it. The master retries for a
      while, and then exits

  - text: "zookeeper_init failed: No such file or directory ; retrying in 1 second"
    since: 1.5.2
    absentIn: [1.6.0]
    cause: the host can't resolve a hostname in the ZooKeeper URL
    codes: [zk-malformed, zk-ipv6]
    help: Correct the name, or the host's name resolution. The master retries for a while, and then exits

  - text: "ZOO_ERROR@…: no port in …"
    cause: a server in the ZooKeeper URL has no port
    codes: [zk-malformed]

  - text: "ZOO_ERROR@…: getaddrinfo: …"
    cause: the host can't resolve a hostname in the ZooKeeper URL
    codes: [zk-malformed]
    help: Correct the name, or the host's name resolution

  - text: Authentication scheme … failed. Connection closed.
    cause: ZooKeeper rejects the credentials in the masters' ZooKeeper URL
    help: Correct `USER:PASSWORD@` in `zk`

  - text: "ZOO_WARN@zookeeper_interest@…: Exceeded deadline by …ms"
    inconclusive: true
    cause: the master serviced its ZooKeeper connection late, because the host was busy
    help: Harmless, unless the delay approaches the session timeout (`zk_session_timeout`, 10 seconds by default)

  - text: "Socket … zk retcode=…, errno=…: sessionId=… has expired."
    cause: ZooKeeper expired the master's session, because it received no heartbeat in time
    codes: [zk-timing]
    help: >-
      The master starts a new session, but a leading master exits. If this recurs, check the master and ZooKeeper for
      long pauses

  - text: "Socket … zk retcode=…, errno=…: failed while receiving a server response"
    cause: this ZooKeeper server closed the connection
    help: >-
      This is normal while the server restarts. Otherwise, the server's log gives the reason. Meanwhile, the master
      tries the other servers in its ZooKeeper URL

  - text: "Socket … zk retcode=…, errno=…: connection to … timed out (exceeded timeout by …ms)"
    cause: this ZooKeeper server doesn't respond in time
    codes: [zk-timing]
    help: >-
      Check whether the server is overloaded, or a firewall is dropping its packets. Meanwhile, the master tries the
      other servers in its ZooKeeper URL

  - text: "Socket … zk retcode=…, errno=…: server refused to accept the client"
    cause: the master can't connect to this ZooKeeper server, usually because the server isn't running
    requires:
      that: zookeeper-down
      otherwise: this ZooKeeper server is running, but was still starting, or a firewall rejects the master
      help: This is normal after a reboot. If the error continues, check that the master can reach the server's client port
    help: >-
      Start the ZooKeeper servers that are down, and open their client port to the masters. Meanwhile, the master tries
      the other servers in its ZooKeeper URL

  - text: "Failed to create ZooKeeper, zookeeper_init: No such file or directory [2]"
    cause: >-
      the hostname of at least one server in the ZooKeeper URL cannot be resolved (an IPv6 address in brackets or a
      semicolon between servers has the same effect)
    codes: [zk-malformed, zk-ipv6]

  - text: "Failed to create ZooKeeper, zookeeper_init: Invalid argument [22]"
    cause: >-
      a server in the ZooKeeper URL has no port or an invalid one, or the DNS server doesn't respond, so the master gave
      up
    codes: [zk-malformed]
    help: Correct the URL. If it is correct, check that the host can resolve the names in it

  - text: "Parsing LIBPROCESS_IP=… failed: Failed to parse the IP"
    since: 0.23.0
    until: 1.1.3
    cause: "`ip` is not an IPv4 address, but a name such as localhost or eth0"
    codes: [wrong-type]

  - text: "Failed to load flag '…': Failed to load value '…': Failed to parse IP as either IPv4 or IPv6: …"
    since: 1.4.0
    cause: "`ip` or `advertise_ip` is not an IP address, but a name such as localhost or eth0"
    codes: [wrong-type]

  - text: "Parsing LIBPROCESS_ADVERTISE_IP=… failed: …"
    since: 0.24.0
    until: 1.1.3
    cause: "`advertise_ip` is not an IPv4 address"
    codes: [wrong-type]

  - text: LIBPROCESS_IP=… was unparseable
    until: 0.22.2
    cause: "`ip` is not an IPv4 address, but a name such as localhost or eth0"
    codes: [wrong-type]

  - text: "Failed to initialize: Failed to bind on …: Address already in use"
    since: 0.22.0
    cause: the port is already in use on this host
    codes: [port-clash]
    help: Find the process that uses the port with `ss -ltnp`, and stop it, or change the port in the cluster file

  - text: "Failed to initialize, bind …: Address already in use"
    until: 0.21.2
    cause: the port is already in use on this host
    codes: [port-clash]
    help: Find the process that uses the port with `ss -ltnp`, and stop it, or change the port in the cluster file

  - text: "Failed to initialize: Failed to bind on …: Cannot assign requested address"
    since: 0.22.0
    cause: "`ip` is not an address of this host"
    codes: [address-duplicate]
    prevented: mesosc sets `ip` to the node's address

  - text: Refusing registration of … at … because it is not authenticated
    cause: masters require authentication, but the agent or framework has no credentials
    codes: [requirement-unmet]

  - text: Framework at … is not authenticated
    cause: masters require authentication, but the framework has no credentials
    codes: [requirement-unmet]

  - text: "Failed to authenticate …: Refused authentication"
    until: 1.6.0
    absentIn: [1.4.2, 1.4.3, 1.5.2, 1.5.3]
    cause: the principal or the secret of the agent or framework is not in the masters' credentials
    codes: [credentials-mismatch]

  - text: "Authentication of … was unsuccessful: Invalid credentials"
    since: 1.4.2
    absentIn: [1.5.0, 1.5.1, 1.6.0]
    cause: the principal or the secret of the agent or framework is not in the masters' credentials
    codes: [credentials-mismatch]

  - text: Received authentication request from … but authenticator is not loaded
    since: 0.23.0
    cause: an agent or a framework tries to authenticate, but the master can't verify credentials
    general: true
    help: The line with `Authentication is disabled` at the start of the master's log gives the reason

  - text: Role '…' is invalid
    since: 0.20.0
    until: 0.23.1
    cause: the role of the framework is not in the masters' `roles`
    codes: [value-refused]

  - text: Role '…' is not present in the master's --roles
    since: 0.24.0
    until: 1.1.3
    cause: the role of the framework is not in the masters' `roles`
    codes: [value-refused]

  - text: Roles … are not present in the master's --roles
    since: 1.2.0
    cause: a role of the framework is not in the masters' `roles`
    codes: [value-refused]

  - text: User 'root' is not allowed to run frameworks
    cause: masters have `root_submissions = false`, and the framework runs tasks as root
    codes: [requirement-unmet]

  - text: Agent at … is configured with domain … but the master has no configured domain
    since: 1.4.0
    cause: agents have a `domain`, but masters do not
    codes: [requirement-unmet]

  - text: Agent at … attempted to register without a domain, but this master is configured to require agent domains
    since: 1.5.0
    cause: masters have `require_agent_domain`, but the agent has no `domain`
    codes: [requirement-unmet]

  - text: >-
      Leading master uses domain …; this master is configured to use domain …; all masters in the same cluster must use
      the same region
    since: 1.4.0
    cause: the masters are in different regions
    codes: [masters-regions]

  - text: "Ignoring registration attempt from old agent at …: agent version is …, minimum supported agent version is …"
    since: 1.2.1
    cause: the agent is too old for the master
    codes: [agents-outdated]

  - text: "Failed accept: connection error: …"
    since: 1.3.0
    until: 1.9.0
    cause: the master uses TLS, but the connecting agent or framework does not
    codes: [tls-mismatch]

  - text: Framework has been removed
    since: 0.24.0
    cause: >-
      the framework was disconnected for longer than its failover timeout, unregistered itself, or was torn down, so its
      ID can't be reused
    help: >-
      It must register as a new framework, and its tasks are lost. Marathon 1.0 to 1.5.11 does so when the init system
      restarts it. For newer versions, stop all Marathon instances, back up ZooKeeper (see `mesosc explain backup`),
      delete `state/instance` and `state/framework-id` under Marathon's path in ZooKeeper, and start the instances. If
      you delete only the ID, they refuse to start

  - text: Agent attempted to reregister with different IP / hostname
    since: 0.25.0
    cause: an agent reregistered with a different address or hostname, and the master shut it down
    codes: [identity-changed]
    help: >-
      Set the agent's `hostname` and `ip`. With a new address, it must start as a new agent: since 1.5.0, move the link
      `meta/slaves/latest` out of its `work_dir`. Earlier versions do this automatically

  - text: health check timed out
    cause: the agent didn't respond to the master's pings, so its tasks are considered lost
    help: Check whether the agent is running. If it is, increase `max_agent_ping_timeouts`

  - text: "Failed to recover registrar: …"
    cause: the leading master can't read its registry
    codes: [quorum-wrong, quorum-new]
    help: The rest of the line gives the reason. See `mesosc explain "Failed to perform fetch"`

  - text: Authentication timed out
    cause: an agent or a framework started to authenticate, but didn't finish
    codes: [address-loopback]
    help: The agent or framework retries. If this recurs, the masters are overloaded, or can't reach it at its address

  - text: Refusing re-registration of agent at … because it is not authenticated
    since: 1.0.0
    cause: masters require authentication, but the agent has no credentials
    codes: [requirement-unmet]

  - text: "Failed to contend: …"
    cause: ZooKeeper refuses to register the master as a candidate in the leader election
    codes: [zk-mismatch]
    help: >-
      The rest of the line gives the reason. With `not authenticated`, the path was created with different credentials:
      use the same ZooKeeper URL on all masters

  - text: "Failed to watch for candidacy: …"
    cause: the master can't determine from ZooKeeper whether it is still a candidate in the leader election
    help: The rest of the line gives the reason. The init system restarts the master

  - text: "Failed to detect the leading master: …; committing suicide!"
    cause: the master can't read the current leader from ZooKeeper
    codes: [zk-mismatch]
    help: >-
      The rest of the line gives the reason. With `not authenticated`, the path was created with different credentials:
      use the same ZooKeeper URL on all masters

  - text: "Failed to participate in ZooKeeper group: …"
    cause: ZooKeeper refuses to register the master's replica of the registry (`log_replicas`)
    codes: [zk-mismatch]
    help: >-
      The rest of the line gives the reason. With `not authenticated`, the path was created with different credentials:
      use the same ZooKeeper URL on all masters

  - text: "Failed to watch ZooKeeper group: …"
    cause: the master can't read the list of registry replicas from ZooKeeper (`log_replicas`)
    codes: [zk-mismatch]
    help: >-
      The rest of the line gives the reason. With `not authenticated`, the path was created with different credentials:
      use the same ZooKeeper URL on all masters

  - text: "Failed to authenticate with ZooKeeper: …"
    cause: ZooKeeper rejects the credentials in the masters' ZooKeeper URL
    help: Correct `USER:PASSWORD@` in `zk`. The rest of the line has details

  - text: "Non-retryable error attempting to get children of '…' in ZooKeeper: …"
    cause: the masters' path in ZooKeeper was deleted, or was created with different credentials
    codes: [zk-mismatch]
    help: >-
      If the line ends in `no node`, restart the master, which creates the path. With `not authenticated`, use the same
      ZooKeeper URL on all masters

  - text: Timed out waiting to reconnect to ZooKeeper. Forcing ZooKeeper session (sessionId=…) expiration
    until: 0.27.0
    cause: no ZooKeeper server responded to the master within its session timeout
    codes: [zk-timing]
    help: >-
      Check that the ensemble has a leader, and that the master can reach its client port. The master retries
      automatically, but a leading master exits

  - text: Timed out waiting to connect to ZooKeeper. Forcing ZooKeeper session (sessionId=…) expiration
    since: 0.27.1
    cause: no ZooKeeper server responded to the master within its session timeout
    codes: [zk-timing]
    help: >-
      Check that the ensemble has a leader, and that the master can reach its client port. The master retries
      automatically, but a leading master exits

  - text: "Failed to recover the log: …"
    since: 0.27.0
    cause: the master can't read its replica of the registry, `replicated_log` in `work_dir`
    help: >-
      The rest of the line gives the reason. With `Permission denied`, make the service user the owner of the files.
      With `Corruption`, make sure that at least `quorum` other masters are running, stop this master, move its
      `replicated_log` elsewhere, and start it: it copies the registry from the others

  - text: "CHECK_SOME(state): … Failed to recover the log"
    until: 0.26.2
    cause: the master can't read its replica of the registry, `replicated_log` in `work_dir`
    help: >-
      The middle of the line gives the reason. With `Permission denied`, make the service user the owner of the files.
      With `Corruption`, make sure that at least `quorum` other masters are running, stop this master, move its
      `replicated_log` elsewhere, and start it: it copies the registry from the others

  - text: >-
      Replicated log has not been initialized. Did you forget to manually initialize the log (i.e., mesos-log initialize
      --path=<PATH>)?
    since: 0.21.0
    cause: "`log_auto_initialize` is false, and no master has a registry yet"
    requires:
      that: no-leader
      otherwise: this master hasn't received the registry from the other masters
      help: Check that it can reach the other masters, and that it has the same `quorum` and `zk`
    help: >-
      If the masters have run before, see `mesosc explain restore-masters`, because empty logs can outvote a surviving
      one. In a new cluster, remove the option. Alternatively, stop the new masters, run `mesos-log initialize
      --path=WORK_DIR/replicated_log` on each as the service user, and start them

  - text: "Registrar aborting: …"
    cause: the leading master could not write to its registry, so it exits at the next change
    help: >-
      The rest of the line gives the reason. The init system restarts the master, and another master becomes the leader

  - text: "Failed to update 'registry': version mismatch"
    exitsAfter: election
    until: 1.0.4
    cause: another master has taken over the registry, so this master is no longer the leader and exits
    help: This is normal after a leader change. The init system restarts the master

  - text: "Failed to update registry: version mismatch"
    exitsAfter: election
    since: 1.1.0
    cause: another master has taken over the registry, so this master is no longer the leader and exits
    help: This is normal after a leader change. The init system restarts the master

  - text: "Master is missing the following minimum capabilities: …"
    since: 1.7.3
    cause: a newer version has written data to the registry that this version can't read
    help: Reinstall the newer version. The page linked in the message describes what to undo before a downgrade

  - text: Post-recovery slave removal limit exceeded! After … there were …
    until: 0.28.3
    cause: >-
      after a leader change, more agents failed to reregister than `recovery_slave_removal_limit` allows, so the master
      exits instead of marking their tasks as lost
    help: >-
      Start the agents, or find out why they can't reach the masters. Increase the limit only if they are permanently
      gone

  - text: Post-recovery agent removal limit exceeded! After … there were …
    since: 1.0.0
    cause: >-
      after a leader change, more agents failed to reregister than `recovery_agent_removal_limit` allows, so the master
      exits instead of marking their tasks as lost
    help: >-
      Start the agents, or find out why they can't reach the masters. Increase the limit only if they are permanently
      gone

  - text: "Failed to load flag '…': Failed to load value '…': Error reading file '…': …"
    cause: the master can't read the file in the option's `file://` URL
    help: Correct the path, or grant the service user read access to the file

  - text: "Failed to load flag '…': Failed to load value '…': syntax error at line … near: …"
    cause: the value is not valid JSON
    codes: [wrong-type]
    prevented: mesosc writes the JSON itself

  - text: "Failed to load flag '…': Failed to load value '…': Missing required fields: …"
    cause: the JSON of an option lacks a field
    codes: [field-missing]
    help: The end of the line names the field

  - text: Not expecting a JSON … for field '…'
    cause: a field in the JSON of an option has a value of the wrong type, such as a number in quotes
    codes: [wrong-type]
    help: The line names the field

  - text: Failed to find enum for '…'
    cause: a field in the JSON of an option has an enum value that this version of Mesos doesn't support
    codes: [not-in-enum]
    help: Correct the value. Enum values are uppercase, such as `ANY` and `NONE`

  - text: "Failed to execute '…'; the command was either not found or exited with a non-zero exit status: …"
    since: 0.24.0
    cause: the command in `ip_discovery_command` failed
    help: Run the command manually as the service user. It must print only an IP address

  - text: "Could not initialize logging: Failed to create directory …: …"
    cause: the master can't create the directory in `log_dir`
    help: Create the directory, and make the service user its owner

  - text: "Could not create logging file: …"
    cause: the master can't write to the directory in `log_dir`, and runs without log files
    help: Make the service user the owner of the directory and its files

  - text: COULD NOT CREATE A LOGGINGFILE …!
    cause: the master can't write to the directory in `log_dir`, and runs without log files
    help: Make the service user the owner of the directory and its files. The preceding line gives the reason

  - text: "Failed to obtain the IP address for '…'; the DNS service may not be able to resolve it: …"
    since: 0.23.0
    cause: "`ip` is not set, and the host can't resolve its own hostname"
    prevented: mesosc sets `ip` to the node's address
    help: Add the name to `/etc/hosts`, or set `ip`

  - text: >-
      Failed to parse LIBPROCESS_METRICS_SNAPSHOT_ENDPOINT_RATE_LIMIT '…' (format is <number of requests>/<interval
      duration>)
    since: 0.28.0
    cause: the variable is not written as a number per duration
    help: Use a value such as `10/1secs`

  - text: "Error opening library: '…'"
    since: 0.21.0
    cause: >-
      a module's library can't be loaded: the file or one of its dependencies is missing, or it was built for a
      different version of Mesos
    help: Copy the library to all masters. If it is already there, the end of the line shows what is missing

  - text: Error looking up symbol '…' in '…'
    since: 0.21.0
    cause: the library has no module with this name
    help: Correct the `name` of the module in `modules`

  - text: "Module API version mismatch. Mesos has: …, library requires: …"
    since: 0.21.0
    cause: the module was built for a different version of Mesos
    help: Install a build of the module for this version of Mesos

  - text: Mesos has version …, but module is compiled with version …
    since: 0.21.0
    cause: the module was built for a different version of Mesos
    help: Install a build of the module for this version of Mesos

  - text: Minimum supported mesos version for '…' is …, but module is compiled with version …
    since: 0.21.0
    cause: the module was built for a version of Mesos that is too old
    help: Install a build of the module for this version of Mesos

  - text: Module … determined to be incompatible
    since: 0.21.0
    cause: the module reports that it is incompatible with this version of Mesos
    help: Install a build of the module for this version of Mesos

  - text: Library name or path not provided
    since: 0.21.0
    cause: a library in `modules` has neither `file` nor `name`
    help: Add `file` with the path of the library

  - text: module name not provided with library '…'
    since: 0.21.0
    cause: a module in `modules` has no `name`
    help: Add its `name`

  - text: Error loading duplicate module '…'
    since: 0.21.0
    until: 0.27.3
    cause: a module is listed twice in `modules`
    help: Remove one of them

  - text: The same module appears in two different module libraries - '…' and '…'
    since: 0.28.0
    cause: two libraries in `modules` list a module with the same name
    help: Remove one of them

  - text: A module with same name but different parameters already exists
    since: 0.28.0
    cause: a module is listed twice in `modules`, with different `parameters`
    help: Remove one of them

  - text: "Error loading module manifests from '…' directory: …"
    since: 1.0.0
    cause: the master can't read the directory in `modules_dir`
    help: Create the directory, or grant the service user read access to it

  - text: "Error reading module manifest file '…': …"
    since: 1.0.0
    cause: the master can't read a file in `modules_dir`
    help: Grant the service user read access to the file. The directory must contain only module manifests

  - text: "Error parsing module manifest file '…': …"
    since: 1.0.0
    cause: a file in `modules_dir` is not valid JSON, or doesn't list modules
    help: >-
      Correct the file, or move it elsewhere: the master reads every file in the directory, including editor backups

  - text: "Error creating module instance for '…': module is of kind '…', but the requested kind is '…'"
    since: 0.21.0
    cause: an option specifies a module of the wrong kind
    help: The line shows the module's kind

  - text: Error creating Module instance for '…'
    since: 0.21.0
    cause: the module failed to initialize
    help: Check the module's own messages earlier in the log, and compare its `parameters` with its documentation

  - text: Failed to create anonymous module named '…'
    since: 0.22.0
    cause: a module in `modules` failed to initialize
    help: Check the module's own messages earlier in the log, and compare its `parameters` with its documentation

  - text: No hook module named '…' available
    since: 0.22.0
    cause: "`hooks` specifies a module that is not in `modules`"
    codes: [module-missing]

  - text: Hook module '…' already loaded
    since: 0.22.0
    cause: "`hooks` lists a module twice"
    codes: [duplicate-value]

  - text: "Failed to create a master contender: Module '…' unknown"
    since: 1.0.0
    cause: "`master_contender` specifies a module that is not in `modules`"
    codes: [module-missing]

  - text: "Failed to create a master detector: Module '…' unknown"
    since: 1.0.0
    cause: "`master_detector` specifies a module that is not in `modules`"
    codes: [module-missing]

  - text: Could not load cert file …
    since: 0.23.0
    cause: >-
      the file in `LIBPROCESS_SSL_CERT_FILE` is missing, isn't readable by the service, or contains no PEM certificate
    help: Test the file with `openssl x509 -noout -subject -in FILE`

  - text: Could not load key file …
    since: 0.23.0
    cause: >-
      the file in `LIBPROCESS_SSL_KEY_FILE` is missing, isn't readable by the service, or contains no PEM private key
    help: Test the file with `openssl pkey -noout -in FILE`

  - text: Private key does not match the certificate public key …
    since: 0.23.0
    cause: the key in `LIBPROCESS_SSL_KEY_FILE` doesn't match the certificate in `LIBPROCESS_SSL_CERT_FILE`
    help: >-
      Use the key that the certificate was issued for. In a file with several certificates, the service's own
      certificate must come first

  - text: Could not set ciphers …
    since: 0.23.0
    cause: OpenSSL supports none of the ciphers in `LIBPROCESS_SSL_CIPHERS`
    help: "`openssl ciphers` lists the ciphers available on the host. Separate them with colons"

  - text: Could not load CA file and/or directory …
    since: 0.23.0
    cause: "`LIBPROCESS_SSL_CA_FILE` or `LIBPROCESS_SSL_CA_DIR` is missing, or isn't readable by the service"
    help: The end of the line names both

  - text: Could not load ECDH curves '…' …
    since: 1.4.0
    cause: OpenSSL doesn't support a curve in `LIBPROCESS_SSL_ECDH_CURVES`
    help: >-
      `openssl ecparam -list_curves` lists the curves available on the host. With `auto`, OpenSSL selects the curve

  - text: "Unknown curve '…' (OpenSSL error #…): …"
    since: 1.4.0
    cause: OpenSSL doesn't support the curve in `LIBPROCESS_SSL_ECDH_CURVES`
    help: >-
      `openssl ecparam -list_curves` lists the curves available on the host. With `auto`, OpenSSL selects the curve

  - text: Failed to load flags from environment variables (prefixed by SSL_):…
    since: 0.23.0
    until: 0.28.3
    cause: a variable that starts with `SSL_` has an invalid value
    help: The end of the line names the variable

  - text: "Failed to load flags from environment variables prefixed by LIBPROCESS_SSL_ or SSL_ (deprecated): …"
    since: 1.0.0
    cause: a variable that starts with `LIBPROCESS_SSL_` or `SSL_` has an invalid value
    help: The end of the line names the variable

  - text: The 'openssl' hostname validation scheme requires OpenSSL version 1.0.2 or higher
    since: 1.9.0
    cause: Mesos was built with an OpenSSL version that can't validate hostnames
    help: Set `LIBPROCESS_SSL_HOSTNAME_VALIDATION_SCHEME=legacy`

  - text: >-
      Enabling client certificate validation with the 'legacy' hostname validation scheme is known to cause sporadic
      hangs with older versions of libevent.
    since: 1.9.0
    cause: this master can hang while it verifies a certificate, because of a bug in its libevent
    help: Set `LIBPROCESS_SSL_HOSTNAME_VALIDATION_SCHEME=openssl`

  - text: Mismatched values for SSL environment variables …
    since: 1.0.2
    cause: a variable is set under its old and its new name, with different values
    help: The variable with the `LIBPROCESS_` prefix takes precedence. Remove the other one

  - text: >-
      TLS certificate verification was enabled by setting one of LIBPROCESS_SSL_VERIFY_CERT or
      LIBPROCESS_SSL_REQUIRE_CERT, but can be bypassed because TLS downgrades are enabled.
    since: 1.9.0
    cause: "`LIBPROCESS_SSL_SUPPORT_DOWNGRADE` is set, so any client can connect without a certificate"
    help: Remove the variable once all agents and frameworks use TLS

  - text: Failed SSL connections will be downgraded to a non-SSL socket
    since: 0.23.0
    cause: "`LIBPROCESS_SSL_SUPPORT_DOWNGRADE` is set, so the master also accepts connections without TLS"
    help: Remove the variable once all agents and frameworks use TLS

  - text: "Presented Certificate Name: … does not match peer hostname name: …"
    since: 1.3.0
    cause: the peer's certificate contains neither its hostname nor its address
    help: >-
      Issue certificates that contain the node's hostname. With `LIBPROCESS_SSL_VERIFY_IPADD=true`, its address is
      sufficient

  - text: Could not verify presented certificate with …
    since: 1.3.0
    cause: the peer's certificate contains neither its hostname nor its address
    help: >-
      Issue certificates that contain the node's hostname. With `LIBPROCESS_SSL_VERIFY_IPADD=true`, its address is
      sufficient

  - text: "Cannot verify peer certificate: peer hostname unknown"
    since: 1.3.0
    cause: the peer's address has no reverse DNS entry
    help: >-
      Add the address to DNS or to `/etc/hosts`. With `LIBPROCESS_SSL_VERIFY_IPADD=true`, an address in the certificate
      is sufficient

  - text: >-
      Permissions on credentials file '…' are too open… it is recommended that your credentials file is NOT accessible
      by others
    cause: every user on the host can read the credentials
    help: The master runs normally. To deny access to other users, run `chmod o= FILE`

  - text: No credentials provided, authentication requests will be refused
    since: 0.23.0
    inconclusive: true
    cause: the masters have no `credentials`
    codes: [credentials-missing]
    help: Harmless, unless agents or frameworks authenticate

  - text: "Could not create '…' authorizer: …"
    since: 0.24.0
    cause: the master can't use its `acls`, or the module in `authorizers`
    general: true
    help: The end of the line gives the reason

  - text: … type must be either NONE or ANY
    since: 1.0.0
    cause: an entry of `acls` lists values, but Mesos supports only `ANY` or `NONE` there
    help: 'Replace `values` with `"type": "ANY"` or `"type": "NONE"`'

  - text: "Path: '…' is not an authorizable path"
    since: 1.0.0
    cause: "`get_endpoints` in `acls` lists an endpoint that doesn't support authorization"
    help: Remove it. Supported endpoints include `/metrics/snapshot`, `/logging/toggle` and `/files/debug`

  - text: acls.update_quotas cannot be used together with deprecated set_quotas/remove_quotas!
    since: 1.0.0
    until: 1.2.3
    cause: "`acls` has both the old and the new quota rules"
    help: Keep `update_quotas`

  - text: attempted to re-register after removal
    since: 0.20.0
    until: 1.0.4
    cause: the agent was disconnected for so long that the master removed it
    help: "Its tasks are lost. Restart the agent if the init system doesn't: it registers as a new agent"

  - text: Refusing re-registration of agent at … because it is already marked gone
    since: 1.5.0
    cause: the agent was marked as gone, so the masters refuse to reregister it
    help: To start it as a new agent, move the link `meta/slaves/latest` out of its `work_dir`. Its tasks are lost

  - text: Agent has been marked gone
    since: 1.5.0
    cause: the agent was marked as gone, so the masters refuse to reregister it
    help: To start it as a new agent, move the link `meta/slaves/latest` out of its `work_dir`. Its tasks are lost

  - text: because the machine '…' that it is running on is `DOWN`
    since: 0.25.0
    cause: the host was marked as down for maintenance, so the master rejects its agent
    help: "End the maintenance: post the host to the leading master's `/machine/up` endpoint"

  - text: "Refusing registration of agent at …: Not authorized to register as agent …"
    since: 1.3.0
    until: 1.5.3
    cause: "`acls` or another authorizer doesn't allow the agent to register"
    help: Add its principal to `register_agents` in `acls`

  - text: "Refusing registration of agent at … (…): Not authorized to register agent providing resources '…' …"
    since: 1.6.0
    cause: "`acls` or another authorizer doesn't allow the agent to register"
    help: >-
      Add its principal to `register_agents` in `acls`. If its resources are reserved for a role, also add it to
      `reserve_resources`

  - text: did not re-register within … after master failover
    since: 0.23.0
    until: 1.5.3
    cause: after a leader change, the agent didn't reregister in time, so its tasks are considered lost
    help: >-
      Check that the agent is running and can reach the masters. To allow more time, increase `agent_reregister_timeout`
      (`slave_reregister_timeout` before 1.0)

  - text: did not reregister within … after master failover
    since: 1.6.0
    cause: after a leader change, the agent didn't reregister in time, so its tasks are considered lost
    help: >-
      Check that the agent is running and can reach the masters. To allow more time, increase `agent_reregister_timeout`

  - text: Implicitly filtering agent … from framework … because the framework is MULTI_ROLE capable but the agent is not
    since: 1.3.0
    cause: the agent is too old for this framework, which receives no offers from it
    help: Upgrade the agent to 1.3 or newer

  - text: >-
      Implicitly filtering agent … from role … because the role is hierarchical but the agent is not HIERARCHICAL_ROLE
      capable
    since: 1.4.0
    cause: the agent is too old for hierarchical roles, which receive no offers from it
    help: Upgrade the agent to 1.4 or newer

  - text: Framework principal '…' does not match authenticated principal '…'
    since: 0.20.0
    cause: the framework registers with a different principal from the one that it authenticates with
    help: Configure the same principal for both

  - text: Not authorized to use role '…'
    since: 0.20.0
    until: 1.2.3
    cause: "`acls` or another authorizer doesn't allow the framework to use the role"
    help: Add its principal and the role to `register_frameworks` in `acls`

  - text: Not authorized to use roles '…'
    since: 1.3.0
    until: 1.9.0
    cause: "`acls` or another authorizer doesn't allow the framework to use the role"
    help: Add its principal and the role to `register_frameworks` in `acls`

  - text: Not authorized to register framework … with roles …
    since: 1.10.0
    cause: "`acls` or another authorizer doesn't allow the framework to use the role"
    help: Add its principal and the role to `register_frameworks` in `acls`

  - text: Task '…' is not authorized to launch as user '…'
    since: 1.1.0
    until: 1.9.0
    cause: "`acls` or another authorizer doesn't allow the framework to run tasks as this user"
    help: Add its principal and the user to `run_tasks` in `acls`, or run the task as a different user

  - text: Task '…' is not authorized tolaunch task … of framework … under user '…'
    since: 1.10.0
    cause: "`acls` or another authorizer doesn't allow the framework to run tasks as this user"
    help: Add its principal and the user to `run_tasks` in `acls`, or run the task as a different user

  - text: The framework failover_timeout (…) is invalid
    since: 1.0.0
    cause: the framework's failover timeout is longer than 292 years
    help: The value is in seconds. Use 604800 for a week

  - text: Changing framework's principal is not allowed.
    since: 1.9.0
    cause: the framework reregisters with a different principal
    help: Restore the previous principal, or register it as a new framework

  - text: Framework failed over
    cause: another instance of the framework has registered with its ID
    help: >-
      This is normal after the framework's leader changes. If this recurs, two instances are active at the same time:
      stop one

  - text: Disallowing subscription attempt of framework … because it is not expected from …
    since: 0.24.0
    cause: another instance of the framework has registered with its ID
    help: >-
      This is normal after the framework's leader changes. If this recurs, two instances are active at the same time:
      stop one

  - text: "Message … dropped: capacity(…) exceeded"
    since: 0.20.0
    cause: the framework sends more messages than `rate_limits` allows, so the master sends it an error
    help: Increase `qps` and `capacity` of its principal in `rate_limits`

  - text: Ignoring the --weights flag '…', and recovering the weights from registry
    since: 1.0.0
    until: 1.2.3
    cause: the masters' registry already contains weights, so `weights` has no effect
    help: Change the weights through the leading master's `/weights` endpoint, and remove the option

  - text: Ignoring --weights flag '…' and recovering the weights from registry
    since: 1.3.0
    cause: the masters' registry already contains weights, so `weights` has no effect
    help: Change the weights through the leading master's `/weights` endpoint, and remove the option

  - text: Empty whitelist file …. No offers will be made!
    until: 0.21.2
    cause: the file in `whitelist` is empty, so no framework receives offers
    help: Add the agents' hostnames to the file, one per line, or remove the option

  - text: Whitelist is empty, no offers will be made!
    since: 0.22.0
    cause: the file in `whitelist` is empty, so no framework receives offers
    help: Add the agents' hostnames to the file, one per line, or remove the option

  - text: "Error reading whitelist file: …. Retrying"
    cause: the master can't read the file in `whitelist`
    help: Correct the path, or grant the service user read access to the file

  - text: Current master is not elected as leader, and leader information is unavailable
    since: 1.0.0
    cause: there is currently no leader, so this master can't redirect the request
    help: Wait for the election. If this persists, the masters can't reach ZooKeeper

  - text: "Failed to link to '…', connect: …"
    since: 1.6.0
    inconclusive: true
    cause: the master can't reach an agent, a framework or another master at its address
    codes: [address-loopback]
    help: >-
      Harmless if the peer has stopped. Otherwise, open its port to the masters, and make sure that its address isn't a
      loopback address or reachable only from its own host

  - text: scheduler…@…
    clues: ["@127."]
    needsClue: true
    inconclusive: true
    cause: the framework advertises a loopback address, so masters on other hosts can't answer its registration
    codes: [ip-missing, address-loopback]
    help: >-
      Set `LIBPROCESS_IP` in the framework's environment to an address that the masters can reach. Debian and Ubuntu map
      the host's own name to 127.0.1.1 in /etc/hosts

  - text: Reverse DNS lookup for '…' took …ms, slowness is problematic
    since: 1.7.3
    absentIn: [1.8.0]
    cause: with TLS, the master does a reverse DNS lookup for every connection, and blocks until the DNS server responds
    help: >-
      Add the nodes to `/etc/hosts`. Since 1.9.0, `LIBPROCESS_SSL_HOSTNAME_VALIDATION_SCHEME=openssl` avoids the lookup

  - text: Lost candidacy as a follower... Contend again
    inconclusive: true
    cause: a non-leading master lost its ZooKeeper session, and rejoins the election
    help: Harmless. If this recurs, check the master and ZooKeeper for long pauses

  - text: Master has not finished recovery
    since: 0.24.0
    cause: the leading master is still recovering its registry, and serves no requests until it has finished
    codes: [quorum-wrong, quorum-unreachable]
    help: "Wait a minute. If this persists, too few masters are running: start the others"

  - text: "Error writing to log: IO error: …"
    cause: the master can't write to its replica of the registry, `replicated_log` in `work_dir`
    help: >-
      The rest of the line gives the reason. With `No space left on device`, free up disk space. With `Permission
      denied`, make the service user the owner of the files

  - text: Failed to communicate with authenticatee
    cause: an agent or a framework disconnected during authentication
    codes: [address-loopback]
    help: The agent or framework retries. If this recurs, check that the masters can reach it at its address

  - text: "*** Check failure stack trace: ***"
    cause: the master aborted after an error
    general: true
    help: The preceding line gives the reason. Look up that message

  - text: Received signal SIGTERM from process … of user …; exiting
    since: 0.21.0
    cause: a user or the init system stopped the master
    help: Harmless. The line names the process that sent the signal

  - text: See `mesos-master --help` for a list of supported flags.
    since: 1.6.0
    cause: an option is invalid, so the master didn't start
    general: true
    help: The preceding line names the option. Look up that message

  - text: "Failed to load flag '…': Failed to load value '…': Duplicate token '…'"
    since: 1.0.0
    cause: a list contains the same item twice
    codes: [duplicate-value]

  - text: Cannot kill task … because it cannot be found; cannot send TASK_LOST since a non-strict registry is in use
    until: 0.21.2
    cause: >-
      the task's agent was lost during a master failover, and the leader can't determine whether the task is still
      running
    help: Upgrade to Mesos 0.22 or newer, which queries the agents

  - text: "Failed to initialize: Failed to bind on …: Permission denied"
    since: 0.22.0
    cause: the port is below 1024, and the service doesn't run as root
    codes: [port-privileged]

  - text: no shared cipher
    since: 0.23.0
    cause: a client supports none of the ciphers in `LIBPROCESS_SSL_CIPHERS`
    codes: [ciphers-mismatch]

  - text: Cannot update FrameworkInfo.role to '…' for framework …
    until: 1.2.3
    cause: a framework re-registered with a different role, and the master keeps the previous one
    codes: [role-changed]
    help: Restart the masters, so that the framework registers with a new leader

  - text: No space left on device
    cause: a disk that the service writes to is full
    help: Free some space, or inodes (`df -h`, `df -i`), and start the service if it is down. Don't delete its data

  - text: Read-only file system
    cause: a file system that the service writes to is read-only, usually because the kernel has found disk errors
    help: >-
      Check `dmesg` and `findmnt`, repair and remount the file system, and start the service. If it is writable, add the
      path to `ReadWritePaths` in `service`

  - text: Too many open files
    cause: the service has reached its limit of open files, which includes its connections
    help: >-
      Raise `service { open_files = … }`. If the number keeps growing, find the client that leaks connections with `ss
      -tnp`

  - text: "Error with certificate at depth: … certificate has expired"
    since: 0.23.0
    cause: a certificate has expired, according to the clock of the host that checks it
    help: >-
      Renew it with `mesosc certs`, or with your own CA, and run `mesosc apply`. If it shouldn't have expired, correct
      the host's clock

  # Depending on its version, OpenSSL prints "sslv3 alert" or "ssl/tls alert".
  - text: "SSL routines:… alert certificate expired"
    since: 0.23.0
    cause: the peer considers this side's certificate expired
    help: >-
      Renew it with `mesosc certs`, or with your own CA, and run `mesosc apply`. If it shouldn't have expired, correct
      the peer's clock

  - text: "Error with certificate at depth: … certificate is not yet valid"
    since: 0.23.0
    cause: a certificate isn't valid yet, because this host's clock is behind, or the issuer's was ahead
    help: >-
      Compare `date -u` on the hosts and on the controller, and correct the wrong clock. If it was the controller's, run
      `mesosc certs --renew` and `mesosc apply`

  - text: "error while loading shared libraries: …: cannot open shared object file"
    cause: >-
      a library that the daemon needs isn't installed, often because the package was built for a different version of
      the operating system
    help: >-
      List the missing libraries with `ldd EXECUTABLE`, and install their packages. For a library outside the standard
      directories, run `ldconfig`, or set `LD_LIBRARY_PATH` in `environment`

  - text: Failed at step EXEC spawning …
    cause: systemd can't run the service's command, because it or its interpreter is missing or isn't executable
    help: Install the executable that the line names. `mesosc preflight` lists everything that the host lacks

  - text: Main process exited, code=exited, status=203/EXEC
    cause: systemd can't run the service's command, such as `java`, because it is missing or isn't executable
    help: >-
      Install the executable in `ExecStart` of `systemctl cat SERVICE`. `mesosc preflight` lists everything that the host
      lacks

  - text: "Failed to determine user credentials: …"
    cause: the service's user doesn't exist on this host
    help: Create the user, or set `user` to an existing one

  - text: Failed to determine credentials for user …
    cause: the service's user doesn't exist on this host
    help: Create the user, or set `user` to an existing one

  - text: Failed at step USER spawning …
    cause: the service's user doesn't exist on this host
    help: Create the user, or set `user` to an existing one

  - text: Failed at step GROUP spawning …
    cause: the service's group doesn't exist on this host
    help: Create the group that `systemctl cat SERVICE` shows, or correct its name in the cluster file

  - text: "mesosc: not starting …: its firewall rules can't be loaded"
    cause: the firewall's rules can't be loaded, so the service's ports would be open to every host
    help: >-
      Correct the error at the end of that line: install the package `nftables` if `nft` is missing, or run `mesosc apply`
      if the firewall's files have drifted. Then run `mesosc start`. The next lines of the log show how to start without
      the firewall in an emergency

  - text: Start request repeated too quickly
    cause: the service has failed several times in a row, so systemd has stopped restarting it
    help: Correct the first error in its log, which `mesosc status --ssh` shows, and run `mesosc start`

  - text: "mesosc: not starting …"
    cause: a guard has refused the start, to protect the data or the ports
    help: The following lines of the log have the remedy

  - text: Failed to shutdown socket with fd …
    inconclusive: true
    cause: the other side had already closed the connection
    help: This is harmless
