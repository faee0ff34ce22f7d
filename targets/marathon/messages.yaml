# yaml-language-server: $schema=../schemas/yaml/messages.json
definitions:
  - &versions-without-message
    - 1.6.322
    - 1.6.352
    - 1.6.392
    - 1.6.486
    - 1.6.488
    - 1.6.490
    - 1.6.493
    - 1.6.496
    - 1.6.535
    - 1.6.544
    - 1.6.549
    - 1.7.37
    - 1.7.50
    - 1.7.149

messages:
  - text: "[scallop] Error: Unknown option '…'"
    cause: this version does not support the option, or an environment variable was mistaken for an option
    codes: [option-unknown, option-too-new, option-removed, environment-reserved]
    help: Remove or correct the option, or set the role's `version` to the installed one

  - text: "Bad arguments for option '…': …"
    cause: >-
      the option's value is missing or has the wrong type, the option is set twice, or a flag such as `checkpoint` has a
      value
    codes: [wrong-type, empty-value, duplicate-setting, environment-reserved]
    prevented: mesosc writes each option only once, and flags without a value

  - text: "Failed to parse the trailing argument list: '…'"
    until: 1.1.7
    cause: >-
      a command-line argument belongs to no option: a flag such as `checkpoint` has a value, or a value with spaces
      isn't quoted
    prevented: mesosc quotes values, and writes flags without one

  - text: "Excess arguments provided: '…'"
    since: 1.3.0
    cause: >-
      a command-line argument belongs to no option: a flag such as `checkpoint` has a value, or a value with spaces
      isn't quoted
    prevented: mesosc quotes values, and writes flags without one

  - text: Required option 'master' not found
    cause: "`master` is not set"
    codes: [masters-missing]
    prevented: mesosc sets `master` to the masters' ZooKeeper URL

  - text: "Validation failure for '…' option parameters: …"
    cause: a value is out of range or not one of the allowed values
    codes: [out-of-range, not-in-enum, options-disagree]

  - text: "There should be only one or zero of the following options: …"
    cause: two mutually exclusive options are set, such as a secret and a secret file
    codes: [option-conflict]
    since: 0.13.0

  - text: Option '…' conflicts with option '…'
    until: 0.8.2
    cause: "`zk` is set together with `zk_hosts` or `zk_state`"
    codes: [option-managed]
    prevented: mesosc sets only `zk`

  - text: "When specifying '…', … options must be … provided: …"
    cause: an option is set without another one that it requires, such as `mesos_authentication` without a principal
    codes: [option-required, framework-insecure]
    since: 1.3.0

  - text: "Either all or none of the following options should be supplied, because they are co-dependent: …"
    cause: only one of `plugin_dir` and `plugin_conf` is set
    codes: [option-required]
    since: 0.13.0

  - text: "--default_accepted_resource_roles contains roles for which we will not receive offers: …"
    since: 0.9.0
    until: 1.9.136
    cause: "`default_accepted_resource_roles` contains a role other than `mesos_role`"
    codes: [options-disagree]

  - text: This flag has been removed in Marathon 1.10.0; use --accepted_resource_roles_default_behavior, instead.
    since: 1.10.5
    cause: "`default_accepted_resource_roles` is set, which is no longer supported"
    codes: [option-removed]
    until: 1.10.5

  - text: >-
      The flag '--default_accepted_resource_roles' has been removed in Marathon 1.10.0; use
      --accepted_resource_roles_default_behavior, instead.
    since: 1.10.17
    cause: "`default_accepted_resource_roles` is set, which is no longer supported"
    codes: [option-removed]

  - text: … must be more than 2 times higher than …
    since: 1.7.37
    cause: "`group_versions_cache_size` is not more than twice `max_running_deployments`"
    codes: [options-disagree]

  - text: "'--gpu_scheduling_behavior undefined' has been removed. Please set either restricted or unrestricted."
    since: 1.9.32
    cause: "`gpu_scheduling_behavior` is `undefined`, which is no longer supported"
    codes: [not-in-enum]

  - text: Refusing to create a new Framework ID while there are existing instances.
    since: 1.5.12
    cause: the state in ZooKeeper has instances but no framework ID, because only the ID was deleted
    absentIn: *versions-without-message
    help: >-
      If the masters still list the framework, its tasks are running: restore its ID with Marathon's storage tool
    recovery: >-
      If the masters have removed the framework, its tasks are lost. Stop all Marathon instances, back up ZooKeeper (see
      `mesosc explain backup`), delete `state/instance` and `state/framework-id` under Marathon's path in ZooKeeper, and
      start the instances. Marathon relaunches its apps

  - text: Refusing to allow creation of a new Framework ID
    since: 1.5.12
    absentIn: *versions-without-message
    cause: the state in ZooKeeper has instances but no framework ID, because only the ID was deleted
    help: >-
      If the masters still list the framework, its tasks are running: restore its ID with Marathon's storage tool
    recovery: >-
      If the masters have removed the framework, its tasks are lost. Stop all Marathon instances, back up ZooKeeper (see
      `mesosc explain backup`), delete `state/instance` and `state/framework-id` under Marathon's path in ZooKeeper, and
      start the instances. Marathon relaunches its apps

  - text: The HTTP credentials must be specified in the form of 'user:password'.
    since: 0.8.2
    cause: "`http_credentials` has no colon, or an empty user or password, so Marathon leaves its API open to everyone"
    codes: [framework-insecure]

  - text: http_credentials '…' must contain a ':' to separate user and password.
    until: 0.8.1.1
    cause: "`http_credentials` has no colon"
    codes: [wrong-type]

  - text: … is not supported. Use tcp, udp or ssl
    since: 1.3.0
    cause: the URL in `logstash` has an unsupported scheme
    codes: [wrong-type]

  - text: "… is incompatible with minimum required version: …"
    since: 1.8.180
    cause: the installed libmesos is too old for this version of Marathon
    codes: [framework-incompatible]

  - text: "Failed to load libmesos: …"
    since: 1.4.0
    cause: the installed libmesos is older than 1.1.0, or older than 1.5.0 for Marathon 1.7.37 and newer
    codes: [framework-incompatible, package-conflict]
    help: Install a newer `mesos` package on this host

  - text: Failed to load native Mesos library from …
    cause: Java can't find or load libmesos
    help: >-
      Install the `mesos` package on this host. If libmesos is elsewhere, set `MESOS_NATIVE_JAVA_LIBRARY` to its path

  - text: libmesos version returned …; this is likely due to an ABI mismatch in libmesos.
    since: 1.5.0
    cause: libmesos reports an invalid version, so Marathon doesn't use it
    codes: [framework-incompatible]
    help: Install a different version of the `mesos` package on this host

  - text: mesos_bridge_name must match pattern …
    since: 1.5.0
    cause: "`mesos_bridge_name` contains characters other than letters, digits and hyphens"
    codes: [wrong-type]

  - text: Mesos JAR version … is not backwards compatible with Mesos native library version …
    cause: libmesos up to 0.28.2 is incompatible with the Java library of Mesos 1.0
    codes: [framework-incompatible]
    since: 1.3.0

  - text: Master refused authentication
    cause: the principal or the secret is not in the masters' credentials
    codes: [credentials-mismatch]

  - text: App is locked by one or more deployments. Override with the option '?force=true'
    cause: an earlier deployment of the app hasn't finished
    help: >-
      Check Marathon's deployments for the reason: usually, no agent has the resources that the app requests.
      `?force=true` cancels the deployment

  - text: Could not determine the current leader
    since: 0.9.0
    cause: Marathon currently has no leader
    help: Wait for the election. If this persists, ZooKeeper is unavailable

  - text: Could not determine the current leader
    since: 0.9.0
    clues: ["leader: Some("]
    cause: >-
      ZooKeeper lists this instance's address as the leader, but the instance doesn't lead. The entry is stale, from an
      earlier process or session, or two instances have the same `hostname` and port
    codes: [hostname-duplicate]
    help: >-
      A stale entry expires with its ZooKeeper session. If it persists, restart the instance that it names, or delete
      its znode below `leader` or `leader-curator` in Marathon's ZooKeeper path

  - text: Failed to successfully establish a connection to the leader
    since: 1.4.0
    cause: this instance forwards requests to the leader, but can't reach it
    codes: [address-loopback]
    help: Marathon's `hostname` and its HTTP port must be reachable from the other nodes

  - text: "Waiting for consistent leadership state. Are we leader?: …, leader: …"
    since: 0.9.0
    cause: there is currently no leader, or this instance was elected but isn't ready yet
    codes: [hostname-duplicate]
    help: >-
      This normally resolves within seconds. If it persists with `leader: None`, ZooKeeper is unavailable. If the
      message names this instance, two instances have the same `hostname` and port, or the preceding lines show why it
      can't become the leader

  - text: "Waiting for consistent leadership state. Are we leader?: …, leader: …"
    since: 0.9.0
    clues: ["leader: Some("]
    cause: >-
      ZooKeeper lists this instance's address as the leader, but the instance doesn't lead. The entry is stale, from an
      earlier process or session, or two instances have the same `hostname` and port
    codes: [hostname-duplicate]
    help: >-
      A stale entry expires with its ZooKeeper session. If it persists, restart the instance that it names, or delete
      its znode below `leader` or `leader-curator` in Marathon's ZooKeeper path

  - text: Migration is already in progress
    since: 1.4.9
    absentIn: [1.5.0, 1.5.1, 1.5.1.1, 1.5.1.2]
    cause: a migration of Marathon's state was interrupted, or another instance is running one
    codes: [upgrade-unsafe]
    help: Check whether another instance is running, and wait until it has finished the migration
    recovery: >-
      If no other instance is running, back up ZooKeeper (see `mesosc explain backup`), delete
      `state/migration-in-progress` under Marathon's path in ZooKeeper, and start Marathon
    until: 1.10.26

  - text: "Warning: Migration is already in progress"
    since: 1.11.24
    inconclusive: true
    cause: a migration of Marathon's state was interrupted, and is being repeated
    help: Harmless, unless another instance is migrating the state at the same time

  - text: Lost leadership; crashing
    since: 1.6.322
    clues: &zookeeper-clues [exit code 101, Connection SUSPENDED, Connection LOST, "State change: SUSPENDED"]
    cause: &zookeeper-cause Marathon lost its connection to ZooKeeper, and exits by design
    help: &zookeeper-help >-
      The init system restarts Marathon. This is normal when its ZooKeeper server restarts. If it recurs at other
      times, check the ensemble, the network, and Marathon for long pauses
    codes: [zk-timing]
    general: true
    exitsAfter: election

  - text: Lost leadership; crashing
    since: 1.6.322
    clues: &silence-clues [inferring disconnected from mesos master]
    cause: &silence-cause no Mesos master has responded to Marathon, which then exits by design
    help: &silence-help >-
      Make sure that a master leads, and that the masters and this host can reach each other
    general: true
    exitsAfter: election

  - text: Lost leadership; crashing
    since: 1.6.322
    clues: &election-clues [WARN  Disconnected, WARN Disconnected]
    cause: &election-cause the leading Mesos master has changed or stopped, so Marathon exits by design
    help: &election-help >-
      The init system restarts Marathon. This is normal after each election of a master. If it recurs at other
      times, find out why the masters change their leader
    general: true
    exitsAfter: election

  - text: Lost leadership; crashing
    since: 1.6.322
    clues: &request-clues [DELETE /v2/leader, DELETE //…/v2/leader]
    cause: &request-cause a client has sent `DELETE /v2/leader`, so Marathon exits by design
    help: &request-help >-
      The init system restarts Marathon
    general: true
    exitsAfter: election

  - text: Lost leadership; crashing
    since: 1.6.322
    cause: &abdication-cause >-
      Marathon has given up its leadership, because the leading Mesos master changed or didn't respond, its connection
      to ZooKeeper dropped, a client sent `DELETE /v2/leader`, or it was stopped
    help: &abdication-help The init system restarts Marathon. If this recurs, the preceding lines give the reason
    general: true
    exitsAfter: election

  - text: Framework has been removed
    until: 0.15.3
    absentIn: [0.10.0, 0.10.1, 0.11.0, 0.11.1, 0.13.0, 0.13.1, 0.14.3]
    cause: >-
      Marathon was disconnected for longer than its failover timeout, or was torn down, so the masters reject its ID,
      which this version keeps
    help: >-
      Its tasks are lost. Back up ZooKeeper (see `mesosc explain backup`). In 0.14.0 to 0.14.2 and 0.15.0 to 0.15.3,
      delete `state/framework:id` under Marathon's path in ZooKeeper, and start Marathon. Up to 0.9.2, delete
      `state/frameworkId`

  - text: Framework has been removed
    since: 0.10.0
    until: 1.7.149
    absentIn:
      - 0.14.0
      - 0.14.1
      - 0.14.2
      - 0.15.0
      - 0.15.1
      - 0.15.2
      - 0.15.3
      - 1.5.12
      - 1.5.13
      - 1.5.14
      - 1.5.15
      - 1.6.564
      - 1.6.567
      - 1.6.590
    cause: >-
      Marathon was disconnected for longer than its failover timeout, or was torn down, so the masters reject its ID,
      which this version deletes
    help: >-
      Its tasks are lost. Up to 1.5.11, 1.6.549 and 1.7.149, Marathon deletes its ID and exits. When the init system
      restarts it, it gets a new ID and relaunches its apps

  - text: Framework has been removed
    since: 1.5.12
    absentIn: *versions-without-message
    cause: >-
      Marathon was disconnected for longer than its failover timeout, or was torn down, so the masters reject its ID,
      which this version keeps and requires as long as it has instances
    help: >-
      Its tasks are lost. Since 1.5.12, 1.6.564 and 1.7.174, Marathon refuses to start if you delete only the ID. Stop
      all Marathon instances, back up ZooKeeper (see `mesosc explain backup`), delete `state/instance` and
      `state/framework-id` under Marathon's path in ZooKeeper, and start the instances. Marathon relaunches its apps.
      Reservations for persistent volumes remain: remove them through the masters' API

  - text: Mesos Master version … does not meet minimum required version …
    since: 1.4.0
    cause: the masters are too old for this Marathon
    codes: [framework-incompatible]

  - text: "Failed to start all services. Services by state: …"
    since: 0.11.0
    cause: Marathon couldn't start, usually because its HTTP port is already in use
    codes: [port-clash]
    general: true
    help: The exception below gives the reason

  - text: In case Mesos does not allow registration with the current frameworkId, follow the instructions for recovery
    since: 1.5.12
    cause: the masters rejected Marathon, or libmesos reported another error
    codes: [requirement-unmet, credentials-mismatch]
    general: true
    help: The preceding line gives the reason
    absentIn: *versions-without-message

  - text: "In case Mesos does not allow registration with the current frameworkId, delete the ZooKeeper Node: …"
    since: 0.14.0
    until: 1.7.149
    absentIn: [1.5.12, 1.5.13, 1.5.14, 1.5.15, 1.6.564, 1.6.567, 1.6.590]
    cause: the masters rejected Marathon, or libmesos reported another error
    codes: [requirement-unmet, credentials-mismatch]
    general: true
    help: The preceding line gives the reason
    recovery: >-
      Without its ID, Marathon loses track of all its tasks. Only if the masters reject the ID, back up ZooKeeper (see
      `mesosc explain backup`), and delete the ID. Since 1.4.0, the ID is in `state/framework-id`

  - text: … is not a valid metric name
    since: 1.7.50
    cause: "`metrics_name_prefix` has characters other than letters, digits, hyphens and dots"
    help: Use only these characters

  - text: "Only one plugin expected for …, but found: …"
    since: 0.13.0
    cause: "`plugin_conf` has more than one authenticator, or more than one authorizer"
    help: Keep one of each

  - text: No principal set. Set --mesos_authentication_principal to enable using local volumes in Marathon.
    since: 1.3.0
    cause: an app has a persistent volume, but `mesos_authentication_principal` isn't set
    help: Set it to the principal that Marathon uses with the masters

  - text: No role set. Set --mesos_role to enable using local volumes in Marathon.
    since: 1.1.0
    until: 1.8.244
    cause: an app has a persistent volume, but `mesos_role` isn't set
    help: Set it to a role that may reserve resources

  - text: Feature … is not enabled. Enable with --enable_features …
    since: 1.1.0
    cause: an app requires a feature that is disabled by default
    help: Add its name to `enable_features`, and restart all Marathon instances
    codes: [state-invalidated]

  - text: All ports in the range … are already in use
    cause: Marathon has no service port left for a new app
    help: Increase `local_port_max`, or remove apps that you don't need

  - text: http event callback system is not running on this Marathon instance.
    until: 1.4.13
    cause: a client subscribed to events, but `event_subscriber` isn't `http_callback`
    help: Set it, and restart all Marathon instances. Since 0.9.0, clients can read `/v2/events` instead

  - text: No storage provider available to load/persist artifacts.
    until: 1.4.13
    cause: a client sent an artifact, but `artifact_store` isn't set
    help: Set it, or store the file elsewhere and give apps its URL

  - text: Invalid command line flag
    since: 1.10.17
    cause: Marathon doesn't accept the value of an option
    codes: [not-in-enum, option-removed]
    general: true
    help: The exception below names the option or the value

  - text: "Unknown features specified: …"
    since: 1.1.0
    cause: "`enable_features` contains a feature that this version doesn't support"
    codes: [not-in-enum]
    help: The message lists the supported features

  - text: "Unknown deprecated features specified: …"
    since: 1.6.490
    cause: >-
      `deprecated_features` contains a feature that this version doesn't support, possibly because it has been removed
    codes: [not-in-enum]
    help: >-
      Remove it. After an upgrade, first make sure that nothing depends on the feature, by starting the previous version
      without it

  - text: "… has been removed as of …. It has the following description:"
    since: 1.6.496
    cause: "`deprecated_features` contains a feature that has been removed from this version"
    codes: [not-in-enum]
    help: >-
      If nothing depends on the feature, remove it from `deprecated_features`. To find out, start the previous version
      without it

  - text: --default_accepted_resource_roles must not be empty
    since: 0.9.0
    until: 1.9.136
    cause: "`default_accepted_resource_roles` is empty"
    codes: [empty-value]

  - text: You may not specify both --default_accepted_resource_roles and --accepted_resource_roles_default_behavior
    since: 1.9.71
    until: 1.9.136
    cause: both options are set, but the second replaces the first
    codes: [option-conflict]

  - text: gpu_resources must be set in order to use gpu_scheduling_behavior
    since: 1.5.7
    until: 1.7.236
    absentIn: [1.6.322]
    cause: "`gpu_scheduling_behavior` is set, but `enable_features` doesn't contain `gpu_resources`"
    codes: [option-required]

  - text: Setting … is invalid. Valid settings are …
    since: 1.5.7
    absentIn: [1.6.322]
    cause: >-
      `gpu_scheduling_behavior`, or another option with a fixed list of values, has a value that isn't in the list
    codes: [not-in-enum]

  - text: … is not a valid zk url; it should formatted like …
    since: 1.5.12
    absentIn: [1.6.322, 1.6.352, 1.6.392, 1.6.486, 1.6.488, 1.6.490, 1.6.493, 1.6.496, 1.6.535, 1.7.37]
    cause: "`zk` has no path, or isn't a ZooKeeper URL"
    codes: [zk-path-missing, zk-malformed]

  - text: expected host:port for zk servers
    until: 1.4.13
    cause: a server in `zk` has no port
    codes: [zk-malformed]

  - text: ZooKeeper timeout too large!
    until: 1.4.8
    cause: "`zk_session_timeout`, or up to 0.11.1 `zk_timeout`, is longer than 24 days"
    codes: [out-of-range]

  - text: ZooKeeper timeout is too large
    since: 1.4.9
    until: 1.4.13
    cause: "`zk_session_timeout` is longer than 24 days"
    codes: [out-of-range]

  - text: "Datadog: Unknown protocol …"
    since: 0.13.0
    until: 1.4.13
    cause: the scheme of the URL in `reporter_datadog` is not `http`, `https` or `udp`
    codes: [wrong-type]

  - text: "Base path does not exist: …. Configuration error?"
    until: 1.4.13
    cause: the directory in `artifact_store` doesn't exist
    help: Create the directory, and make Marathon's user its owner

  - text: Error reading authentication secret from file […]
    until: 0.15.7
    cause: the file in `mesos_authentication_secret_file` doesn't exist, or Marathon's user can't read it
    general: true
    help: The exception below gives the reason

  - text: --backup_location needs to be defined!
    since: 1.5.0
    cause: the backup tool was started without `--backup_location`
    help: Specify the location, such as `file:///path/to/file`

  - text: … is invalid or not readable!
    cause: the keystore in `ssl_keystore_path` doesn't exist, or Marathon's user can't read it
    help: Copy the file to the host, and make that user its owner

  - text: "Invalid configuration: Neither HTTP nor HTTPS support has been configured."
    since: 0.8.2
    cause: "`disable_http` is set, but `ssl_keystore_path` or `ssl_keystore_password` is missing"
    codes: [option-required]

  - text: Failed to start HTTP service
    cause: the web interface can't start, because its port is already in use or its keystore can't be opened
    codes: [port-clash]
    general: true
    help: The exception below gives the reason

  - text: "Plugin not found: PluginDefinition(…)"
    since: 0.13.0
    cause: "`plugin_conf` specifies a class that is not in any file in `plugin_dir`"
    help: Copy the plugin's jar to `plugin_dir`, or correct `plugin` and `implementation` in `plugin_conf`

  - text: "Plugin Initialization Failure: …"
    since: 1.5.1
    cause: a plugin rejects its `configuration` in `plugin_conf`
    general: true
    help: The exception below gives the reason

  - text: Terminating … due to uncaught exception in thread …
    since: 1.3.1
    cause: Marathon encountered an unrecoverable error, and exits
    general: true
    help: The exception below gives the reason

  - text: Terminating … due to uncaught exception in thread …
    since: 1.3.1
    clues: [in thread shutdownHook]
    inconclusive: true
    cause: Marathon was already exiting for another reason, and its cleanup failed
    help: The preceding lines and the exit status give the reason

  - text: Unable to connect to ZooKeeper, retrying...
    until: 1.4.13
    cause: no server in `zk` responds
    help: Make sure that the ensemble is running, and that this host can reach its client ports

  - text: Failed to connect to ZK. Marathon will exit now.
    exitsAfter: outage
    since: 1.5.12
    absentIn: [1.6.322, 1.6.352, 1.6.392, 1.6.486, 1.6.488, 1.6.490, 1.6.493, 1.6.496, 1.6.535, 1.7.37, 1.7.50]
    cause: no server in `zk` responded within `zk_connection_timeout`
    help: Make sure that the ensemble is running, and that this host can reach its client ports

  - text: timed out while waiting for zookeeper connection
    exitsAfter: outage
    since: 1.5.0
    until: 1.6.392
    absentIn: [1.5.12, 1.5.13, 1.5.14, 1.5.15]
    cause: no server in `zk` responded within `zk_connection_timeout`
    help: Make sure that the ensemble is running, and that this host can reach its client ports

  - text: Committing suicide to avoid invalidating ZooKeeper state
    exitsAfter: election
    since: 1.1.0
    until: 1.4.8
    cause: Marathon lost its connection to ZooKeeper, and exits so that another instance can become the leader
    codes: [zk-timing]
    help: The init system restarts Marathon. If this recurs, check the ensemble and the network

  - text: "ZooKeeper initialization failed - Committing suicide: …"
    since: 1.3.7
    until: 1.4.8
    cause: Marathon can't participate in the leader election
    help: The end of the message gives the reason. Make sure that the ensemble is running

  - text: "Multiple election participants have the same id: …. This is not allowed."
    since: 1.6.322
    cause: the session of the previous process is still open, or two instances have the same `hostname` and port
    codes: [hostname-duplicate]
    help: >-
      Set a unique `hostname` for each instance. After a crash, the error resolves when ZooKeeper expires the previous
      session

  - text: Leadership ended with failure; exiting
    since: 1.6.322
    cause: Marathon was elected but couldn't assume leadership, or the election itself failed
    help: The exception below gives the reason. After an upgrade, it is often a failed state migration

  - text: Leadership ended gracefully; exiting
    since: 1.6.322
    clues: *zookeeper-clues
    cause: *zookeeper-cause
    help: *zookeeper-help
    codes: [zk-timing]
    general: true
    exitsAfter: election

  - text: Leadership ended gracefully; exiting
    since: 1.6.322
    clues: *silence-clues
    cause: *silence-cause
    help: *silence-help
    general: true
    exitsAfter: election

  - text: Leadership ended gracefully; exiting
    since: 1.6.322
    clues: *election-clues
    cause: *election-cause
    help: *election-help
    general: true
    exitsAfter: election

  - text: Leadership ended gracefully; exiting
    since: 1.6.322
    clues: *request-clues
    cause: *request-cause
    help: *request-help
    general: true
    exitsAfter: election

  - text: Leadership ended gracefully; exiting
    since: 1.6.322
    cause: *abdication-cause
    help: *abdication-help
    general: true
    exitsAfter: election

  - text: Terminating due to leadership abdication or failure
    since: 1.4.9
    until: 1.5.15
    clues: *zookeeper-clues
    cause: *zookeeper-cause
    help: *zookeeper-help
    codes: [zk-timing]
    general: true
    exitsAfter: election

  - text: Terminating due to leadership abdication or failure
    since: 1.4.9
    until: 1.5.15
    clues: *silence-clues
    cause: *silence-cause
    help: *silence-help
    general: true
    exitsAfter: election

  - text: Terminating due to leadership abdication or failure
    since: 1.4.9
    until: 1.5.15
    clues: *election-clues
    cause: *election-cause
    help: *election-help
    general: true
    exitsAfter: election

  - text: Terminating due to leadership abdication or failure
    since: 1.4.9
    until: 1.5.15
    clues: *request-clues
    cause: *request-cause
    help: *request-help
    general: true
    exitsAfter: election

  - text: Terminating due to leadership abdication or failure
    since: 1.4.9
    until: 1.5.15
    cause: >-
      Marathon abdicated leadership, because it was stopped, received `DELETE /v2/leader`, lost its connection to the
      masters or to ZooKeeper, or couldn't assume leadership
    help: *abdication-help
    general: true
    exitsAfter: election

  # CrashStrategy.scala
  - text: shutting down with exit code 100
    since: 1.6.549
    status: 100
    cause: no server in `zk` responded within `zk_connection_timeout`
    help: Make sure that the ensemble is running, and that this host can reach its client ports
    general: true
    exitsAfter: outage

  - text: shutting down with exit code 101
    since: 1.6.549
    status: 101
    cause: *zookeeper-cause
    help: *zookeeper-help
    general: true
    exitsAfter: election

  - text: shutting down with exit code 102
    since: 1.6.549
    status: 102
    cause: a plugin in `plugin_conf` failed to initialize
    help: The preceding error names the reason
    general: true

  - text: shutting down with exit code 103
    since: 1.6.549
    status: 103
    cause: *abdication-cause
    help: *abdication-help
    general: true
    exitsAfter: election

  - text: shutting down with exit code 104
    since: 1.6.549
    status: 104
    cause: Marathon was elected but couldn't assume leadership, or the election failed, for example without ZooKeeper
    help: The preceding exception gives the reason
    general: true
    exitsAfter: outage

  - text: shutting down with exit code 105
    since: 1.6.549
    status: 105
    cause: *abdication-cause
    help: *abdication-help
    general: true
    exitsAfter: election

  - text: shutting down with exit code 106
    since: 1.6.549
    status: 106
    cause: the masters rejected Marathon or are too old for it, or libmesos reported another error
    help: The preceding lines give the reason
    general: true

  - text: shutting down with exit code 107
    since: 1.6.549
    status: 107
    cause: Marathon encountered an unrecoverable error
    help: The preceding exception gives the reason
    general: true

  - text: shutting down with exit code 108
    since: 1.6.549
    status: 108
    cause: Marathon's state has instances, but no framework ID
    help: See `mesosc explain "Refusing to create a new Framework ID"`
    general: true

  - text: shutting down with exit code 109
    since: 1.6.549
    status: 109
    cause: libmesos on this host is too old for this Marathon
    help: Upgrade Mesos on this host
    general: true

  - text: shutting down with exit code 110
    since: 1.6.549
    status: 110
    cause: the masters have removed Marathon's framework, and reject its ID
    help: See `mesosc explain "Framework has been removed"`
    general: true

  - text: shutting down with exit code 111
    since: 1.6.549
    status: 111
    cause: Marathon can't listen on its address and port
    help: Check whether the port is in use, and whether this host has that address
    general: true

  - text: Fatal error while starting leadership of …. Exiting now
    since: 1.4.9
    until: 1.5.15
    cause: Marathon was elected but couldn't assume leadership
    general: true
    help: The exception below gives the reason

  - text: Fatal error while acquiring leadership for …. Exiting now
    since: 1.4.9
    until: 1.5.15
    cause: Marathon can't participate in the leader election
    general: true
    help: The exception below gives the reason

  - text: Failed to take over leadership
    until: 1.4.8
    cause: Marathon was elected but couldn't assume leadership
    general: true
    help: The exception below gives the reason

  - text: Too many subsequent heartbeats missed; inferring disconnected from mesos master
    since: 1.1.4
    cause: the leading master doesn't respond, so Marathon abdicates leadership
    help: Make sure that the masters are running, and that they and this host can reach each other

  - text: "Failed to create a master detector for '…': …"
    cause: "`master` is malformed"
    codes: [zk-malformed]
    prevented: mesosc sets `master` to the masters' ZooKeeper URL
    help: Correct the value. A ZooKeeper URL has the form `zk://m1:2181,m2:2181/mesos`

  - text: Framework failed over
    inconclusive: true
    cause: another instance of Marathon has registered with the same framework ID
    codes: [upgrade-unsafe]
    help: >-
      Harmless after a leader change. If this recurs, there are two leaders: one instance uses a copy of the state, or
      versions before and since 1.3.0 are running side by side

  - text: Completed framework attempted to re-register
    until: 1.1.7
    cause: >-
      Marathon was disconnected for longer than its failover timeout, or was torn down, so the masters reject its ID
    help: >-
      Its tasks are lost. Marathon 0.10.0 to 0.13.1 deletes its ID automatically. In other versions, back up ZooKeeper
      (see `mesosc explain backup`), delete the ID under Marathon's path in ZooKeeper, and start Marathon. The ID is in
      `state/framework:id`, or in `state/frameworkId` up to 0.9.2

  - text: "Migration from versions < … not supported. Your version: …"
    since: 0.13.0
    cause: the state in ZooKeeper is from a version that is too old for a direct upgrade
    codes: [upgrade-unsafe]
    help: >-
      Start the previous version again, then upgrade in steps, waiting each time until the new version is the leader.
      Marathon 1.5 to 1.7 require state from 1.4 or newer, and versions since 1.8.180 require state from 1.6 or newer

  - text: Migration from … is not supported as it is newer than …
    since: 1.4.0
    cause: a newer version has migrated the state in ZooKeeper, and this version can't read it
    codes: [upgrade-unsafe]
    help: Start the newer version again. To downgrade, restore the state that you backed up before the upgrade

  - text: The existing storage version … is too new. Current storage version is …
    since: 1.3.8
    until: 1.3.14
    cause: a newer version has migrated the state in ZooKeeper, and this version can't read it
    codes: [upgrade-unsafe]
    help: Start the newer version again. To downgrade, restore the state that you backed up before the upgrade

  - text: while migrating storage to …
    since: 0.11.0
    cause: Marathon couldn't migrate its state in ZooKeeper to the new version
    general: true
    help: The exception below gives the reason

  - text: Connection to leader refused.
    since: 0.9.0
    cause: this instance forwards requests to the leader, whose HTTP port is closed
    codes: [address-loopback]
    help: >-
      Make sure that the leader is running, and that its `hostname` and port are correct and reachable from this host

  - text: Connection to leader timed out.
    since: 1.3.13
    until: 1.7.236
    absentIn: [1.4.0, 1.4.1, 1.4.2, 1.4.3, 1.4.4, 1.4.5, 1.4.6, 1.4.7, 1.5.0]
    cause: this instance forwards requests to the leader, which doesn't respond in time
    help: >-
      Check the leader's log. If the leader is healthy, a firewall may be dropping the connection, or
      `leader_proxy_connection_timeout` is too short

  - text: Detected proxying loop.
    since: 0.9.0
    cause: a request returned to the instance that had forwarded it to the leader
    codes: [hostname-duplicate]
    help: Make sure that the leader's `hostname` resolves to the leader itself, and not to a load balancer

  - text: "BindException: Address already in use"
    cause: the HTTP or HTTPS port is already in use on this host
    codes: [port-clash]
    help: Find the process that uses the port with `ss -ltnp`, and stop it, or change the port in the cluster file

  - text: Keystore was tampered with, or password was incorrect
    cause: "`ssl_keystore_password` isn't the password of the keystore in `ssl_keystore_path`"
    help: To test the password, run `keytool -list -keystore FILE`

  - text: "UnsatisfiedLinkError: no mesos in java.library.path"
    cause: Java can't find libmesos on this host
    help: Install the `mesos` package. If libmesos is elsewhere, set `MESOS_NATIVE_JAVA_LIBRARY` to its path

  - text: "Error: Could not create the Java Virtual Machine."
    cause: Java rejects an option in `JAVA_OPTS`
    general: true
    help: The preceding line names the option

  - text: Unrecognized VM option '…'
    cause: this version of Java doesn't recognize an option in `JAVA_OPTS`
    help: >-
      Remove the option from `JAVA_OPTS`, or from `options` in mesosc's `jvm`. Java 17 no longer supports
      `UseConcMarkSweepGC`, `PrintGCDateStamps` or `MaxPermSize`

  - text: "Unrecognized option: …"
    cause: "`JAVA_OPTS` has an option that Java doesn't recognize"
    help: Remove the option. Marathon's own options don't belong in `JAVA_OPTS`

  - text: "Invalid maximum heap size: …"
    cause: the heap size of the JVM isn't a number with a unit such as `m`
    help: Use a value such as `-Xmx512m`

  - text: "Invalid initial heap size: …"
    cause: the initial heap size of the JVM isn't a number with a unit such as `m`
    help: Use a value such as `-Xms512m`

  - text: Initial heap size set to a larger value than the maximum heap size
    cause: "`-Xms` in `JAVA_OPTS` is larger than `-Xmx`"
    help: Lower `-Xms`, or remove it

  - text: Could not reserve enough space for … object heap
    cause: the JVM's heap is larger than the memory available on the host or in the container
    help: Lower `heap` in mesosc's `jvm`, or `-Xmx`

  - text: Multiple garbage collectors selected
    cause: the JVM options select more than one garbage collector
    help: Keep one of the options that end in `GC`

  - text: Conflicting collector combinations in option list
    cause: the JVM options select more than one garbage collector
    help: Keep one of the options that end in `GC`

  - text: "Error: Could not find or load main class …"
    cause: >-
      Java treats an argument without a leading hyphen in `JAVA_OPTS` as the main class, or Marathon's jar is missing
    help: If the message names an argument from `JAVA_OPTS`, correct that argument. Otherwise, reinstall Marathon

  - text: "Error: Exception thrown by the agent : java.rmi.server.ExportException: Port already in use: …"
    cause: the JMX port is already in use on this host
    codes: [port-clash]
    help: Set a unique `com.sun.management.jmxremote.port` for each service

  - text: "UnsupportedClassVersionError: mesosphere/marathon/… : Unsupported major.minor version …"
    since: 0.11.0
    cause: Java is too old for this version of Marathon
    codes: [java-unsupported]
    help: Install Java 8, and set `jvm { home = … }` to its directory

  - text: >-
      InaccessibleObjectException: Unable to make protected final java.lang.Class java.lang.ClassLoader.defineClass…
    cause: Java 16 and newer deny the reflective access that Marathon's library Guice requires
    codes: [java-unsupported]
    help: >-
      From Marathon 1.6.590 and 1.7.188, mesosc adds the required `--add-opens` option if the node's Java is 16 or
      newer. If the host has a newer Java than its operating system's default, declare it: `jvm { version = 17 }`. For
      older Marathon versions, install Java 8, and set `jvm { home = … }` to its directory

  - text: "ClassNotFoundException: javax.xml.bind.…"
    cause: Marathon before 1.6.590 and 1.7.188 requires JAXB, which Java 9 and newer don't provide
    codes: [java-unsupported]
    help: Install Java 8, and set `jvm { home = … }` to its directory

  - text: "NoClassDefFoundError: javax/xml/bind/…"
    cause: Marathon before 1.6.590 and 1.7.188 requires JAXB, which Java 9 and newer don't provide
    codes: [java-unsupported]
    help: Install Java 8, and set `jvm { home = … }` to its directory

  - text: "UnknownHostException: …: Name or service not known"
    cause: >-
      the name in the message can't be resolved: it's a server in `zk`, or the node itself, whose name Marathon looks up
      if `hostname` isn't set
    help: Correct the name, or add it to DNS or `/etc/hosts`

  - text: "FileNotFoundException: … (No such file or directory)"
    since: 1.1.0
    cause: the file in `mesos_authentication_secret_file` doesn't exist
    help: Copy the file to the host, and make Marathon's user its owner

  - text: Migration from this storage format back to the legacy storage format is not supported.
    since: 1.4.0
    until: 1.4.13
    cause: >-
      the state in ZooKeeper is in the format of `internal_store_backend = zk`, but the option is now `legacy_zk` or
      `mesos_zk`
    help: Remove `internal_store_backend`, or set it to `zk`

  - text: Terminating after loss of leadership
    exitsAfter: election
    since: 1.3.6
    until: 1.4.8
    cause: Marathon is no longer the leader, and exits by design
    help: The init system restarts Marathon. If this recurs, the preceding lines give the reason

  - text: Fatal error while trying to take over leadership. Exit now.
    since: 1.3.0
    until: 1.4.8
    cause: Marathon was elected but couldn't assume leadership
    general: true
    help: The exception below gives the reason

  - text: Cannot recover key
    cause: the key in the keystore has a different password from the keystore
    help: "Use the same password for both: `keytool -keypasswd -keystore FILE -alias NAME`"

  - text: "UnsatisfiedLinkError: org.apache.mesos.…"
    cause: >-
      libmesos on this host lacks a function that Marathon calls: it is a different version from the one that Marathon
      requires, or was built without Java support
    help: >-
      Install the same version of the `mesos` package as on the masters, and check that `MESOS_NATIVE_JAVA_LIBRARY`
      doesn't point to an older library

  - text: "OutOfMemoryError: Java heap space"
    cause: the service needs more memory than the maximum heap size of its JVM
    help: Increase the heap with `jvm { heap = … }`, but keep it below the host's memory

  - text: "SocketException: Permission denied"
    cause: a port is below 1024, and the service doesn't run as root
    codes: [port-privileged]

  - text: "BindException: Permission denied"
    cause: a port is below 1024, and the service doesn't run as root
    codes: [port-privileged]

  - text: "got …, expected one of: […]"
    since: 1.9.32
    cause: an app has a role that is not valid in its group, usually because `mesos_role` has changed
    codes: [state-invalidated]
    help: Set the new `role` on all apps in a single `PUT /v2/apps?force=true`, or restore `mesos_role`

  - text: Updating 'FrameworkInfo.user' is unsupported
    since: 1.9.32
    cause: "`mesos_user` differs from the value at Marathon's first registration"
    codes: [state-invalidated]
    help: Restore the previous value, which the rest of the message shows

  - text: Updating 'FrameworkInfo.checkpoint' is unsupported
    since: 1.9.32
    cause: "`checkpoint` differs from the value at Marathon's first registration"
    codes: [state-invalidated]
    help: Restore the previous value, which the rest of the message shows

  - text: "UnsatisfiedLinkError: …: cannot open shared object file"
    cause: a library that libmesos needs isn't installed, or `MESOS_NATIVE_JAVA_LIBRARY` names a missing file
    help: List the missing libraries with `ldd` on libmesos.so, and install their packages

  - text: No java installations was detected
    cause: Java isn't installed, or isn't at the path that the service uses
    help: Install Java, or set `jvm { home = … }` to its directory. `mesosc preflight` shows the required version

  - text: java.lang.OutOfMemoryError
    cause: the JVM has run out of memory
    help: Raise the heap size with `jvm { heap = … }`, but keep it below the host's memory

  - text: java.lang.OutOfMemoryError thrown from the UncaughtExceptionHandler
    cause: the JVM has run out of memory
    help: Raise the heap size with `jvm { heap = … }`, but keep it below the host's memory

  - text: "java.lang.OutOfMemoryError: GC overhead limit exceeded"
    cause: the heap is so full that the JVM does little but collect garbage
    help: Raise the heap size with `jvm { heap = … }`, but keep it below the host's memory

  - text: "java.lang.OutOfMemoryError: Requested array size exceeds VM limit"
    cause: the process tried to allocate an array of about 2 GB, which a larger `jvm { heap }` doesn't allow either
    help: Find the oversized request or response in the stack trace, and make it smaller

  - text: "java.lang.OutOfMemoryError: Direct buffer memory"
    cause: network buffers have reached their limit, which by default equals the heap size
    help: >-
      Raise the heap size with `jvm { heap = … }`, but keep it below the host's memory, or raise
      `-XX:MaxDirectMemorySize` if `jvm { options }` sets it

  - text: "java.lang.OutOfMemoryError: Cannot reserve … bytes of direct buffer memory"
    cause: network buffers have reached their limit, which by default equals the heap size
    help: >-
      Raise the heap size with `jvm { heap = … }`, but keep it below the host's memory, or raise
      `-XX:MaxDirectMemorySize` if `jvm { options }` sets it

  - text: "java.lang.OutOfMemoryError: Metaspace"
    cause: the memory for classes, which is separate from `jvm { heap }`, is full
    help: Raise or remove `-XX:MaxMetaspaceSize` in `jvm { options }`

  - text: "java.lang.OutOfMemoryError: Compressed class space"
    cause: the memory for classes, which is separate from `jvm { heap }`, is full
    help: Raise or remove `-XX:CompressedClassSpaceSize` in `jvm { options }`

  - text: "java.lang.OutOfMemoryError: PermGen space"
    cause: the memory for classes, which is separate from `jvm { heap }`, is full
    help: Raise or remove `-XX:MaxPermSize` in `jvm { options }`

  - text: "java.lang.OutOfMemoryError: unable to create … native thread"
    cause: the service has reached its limit of threads, or the host has no memory left outside the heap
    help: Raise `TasksMax` and `LimitNPROC` in `service`. If the host is short of memory, lower `jvm { heap }`

  - text: os::commit_memory(…) failed; error=…
    cause: the host or container has no memory left for the JVM
    help: Lower `jvm { heap }`, or give the host more memory

  - text: "java.lang.UnsupportedClassVersionError: mesosphere/marathon/…"
    cause: the installed Java is older than this version of the service requires
    help: Install a newer Java, or set `jvm { home = … }` to one. `mesosc preflight` shows the required version

  - text: No space left on device
    cause: a disk that the service writes to is full
    help: Free some space, or inodes (`df -h`, `df -i`), and start the service if it is down. Don't delete its data

  - text: "java.io.IOException: No space left on device"
    cause: a disk that the service writes to is full
    help: Free some space, or inodes (`df -h`, `df -i`), and start the service if it is down. Don't delete its data

  - text: "java.io.FileNotFoundException: … (No space left on device)"
    cause: a disk that the service writes to is full
    help: Free some space, or inodes (`df -h`, `df -i`), and start the service if it is down. Don't delete its data

  - text: "java.nio.file.FileSystemException: …: No space left on device"
    cause: a disk that the service writes to is full
    help: Free some space, or inodes (`df -h`, `df -i`), and start the service if it is down. Don't delete its data

  - text: Read-only file system
    cause: a file system that the service writes to is read-only, usually because the kernel has found disk errors
    help: >-
      Check `dmesg` and `findmnt`, repair and remount the file system, and start the service. If it is writable, add the
      path to `ReadWritePaths` in `service`

  - text: "java.io.IOException: Read-only file system"
    cause: a file system that the service writes to is read-only, usually because the kernel has found disk errors
    help: >-
      Check `dmesg` and `findmnt`, repair and remount the file system, and start the service. If it is writable, add the
      path to `ReadWritePaths` in `service`

  - text: "java.io.FileNotFoundException: … (Read-only file system)"
    cause: a file system that the service writes to is read-only, usually because the kernel has found disk errors
    help: >-
      Check `dmesg` and `findmnt`, repair and remount the file system, and start the service. If it is writable, add the
      path to `ReadWritePaths` in `service`

  - text: "java.nio.file.FileSystemException: …: Read-only file system"
    cause: a file system that the service writes to is read-only, usually because the kernel has found disk errors
    help: >-
      Check `dmesg` and `findmnt`, repair and remount the file system, and start the service. If it is writable, add the
      path to `ReadWritePaths` in `service`

  - text: Too many open files
    cause: the service has reached its limit of open files, which includes its connections
    help: >-
      Raise `service { open_files = … }`. If the number keeps growing, find the client that leaks connections with `ss
      -tnp`

  - text: "java.io.IOException: Too many open files"
    cause: the service has reached its limit of open files, which includes its connections
    help: >-
      Raise `service { open_files = … }`. If the number keeps growing, find the client that leaks connections with `ss
      -tnp`

  - text: "java.io.FileNotFoundException: … (Too many open files)"
    cause: the service has reached its limit of open files, which includes its connections
    help: >-
      Raise `service { open_files = … }`. If the number keeps growing, find the client that leaks connections with `ss
      -tnp`

  - text: "java.nio.file.FileSystemException: …: Too many open files"
    cause: the service has reached its limit of open files, which includes its connections
    help: >-
      Raise `service { open_files = … }`. If the number keeps growing, find the client that leaks connections with `ss
      -tnp`

  - text: "java.net.SocketException: Too many open files"
    cause: the service has reached its limit of open files, which includes its connections
    help: >-
      Raise `service { open_files = … }`. If the number keeps growing, find the client that leaks connections with `ss
      -tnp`

  - text: "java.io.IOException: Input/output error"
    cause: a disk has failed a read or a write
    help: Check `dmesg` for the device, and repair or replace the disk

  - text: "java.io.IOException: Disk quota exceeded"
    cause: the service's user has reached its quota on a file system
    help: Free some space or raise the quota, and start the service if it is down

  - text: "java.security.cert.CertificateExpiredException: NotAfter: …"
    cause: a certificate has expired, according to this host's clock
    help: >-
      Run `mesosc certs`, or renew your own certificate, and run `mesosc apply`. If it shouldn't have expired, correct
      the host's clock

  - text: "java.security.cert.CertificateNotYetValidException: NotBefore: …"
    cause: a certificate isn't valid yet, because this host's clock is behind, or the issuer's was ahead
    help: >-
      Compare `date -u` on the hosts and on the controller, and correct the wrong clock. If it was the controller's, run
      `mesosc certs --renew` and `mesosc apply`

  - text: "CertPathValidatorException: validity check failed"
    cause: a certificate has expired or isn't valid yet, according to this host's clock
    help: >-
      Check the clock with `date -u`, and the certificates with `mesosc certs --check`. If one has expired, run `mesosc
      certs`, or renew your own certificate, and run `mesosc apply`

  - text: "Received fatal alert: certificate_expired"
    cause: the peer considers this side's certificate expired
    help: >-
      Run `mesosc certs`, or renew your own certificate, and run `mesosc apply`. If it shouldn't have expired, correct
      the host's clock

  - text: "java: command not found"
    cause: Java isn't installed, or isn't at the path that the service uses
    help: Install Java, or set `jvm { home = … }` to its directory. `mesosc preflight` shows the required version

  - text: "java: not found"
    cause: Java isn't installed, or isn't at the path that the service uses
    help: Install Java, or set `jvm { home = … }` to its directory. `mesosc preflight` shows the required version

  - text: "/bin/java: No such file or directory"
    cause: Java isn't installed, or isn't at the path that the service uses
    help: Install Java, or set `jvm { home = … }` to its directory. `mesosc preflight` shows the required version

  - text: "exec: java: not found"
    cause: Java isn't installed, or isn't at the path that the service uses
    help: Install Java, or set `jvm { home = … }` to its directory. `mesosc preflight` shows the required version

  - text: "env: 'java': No such file or directory"
    cause: Java isn't installed, or isn't at the path that the service uses
    help: Install Java, or set `jvm { home = … }` to its directory. `mesosc preflight` shows the required version

  - text: "Failed at step EXEC spawning …java: No such file or directory"
    cause: Java isn't installed, or isn't at the path that the service uses
    help: Install Java, or set `jvm { home = … }` to its directory. `mesosc preflight` shows the required version

  - text: "Failed to locate executable …java: No such file or directory"
    cause: Java isn't installed, or isn't at the path that the service uses
    help: Install Java, or set `jvm { home = … }` to its directory. `mesosc preflight` shows the required version

  - text: "Unable to locate executable '…java': No such file or directory"
    cause: Java isn't installed, or isn't at the path that the service uses
    help: Install Java, or set `jvm { home = … }` to its directory. `mesosc preflight` shows the required version

  - text: "NoRouteToHostException: No route to host"
    cause: the other host is down, or a firewall rejects the connection
    help: Check that the host is up. `mesosc ports` lists the connections that firewalls must allow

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

  - text: "ZOO_WARN@zookeeper_interest@…: Exceeded deadline by …ms"
    inconclusive: true
    cause: the framework serviced its ZooKeeper connection late, because the host was busy
    help: Harmless, unless the delay approaches the session timeout

  - text: Scheduler driver bound to loopback interface! Cannot communicate with remote master(s).
    inconclusive: true
    cause: the framework listens on a loopback address, so masters on other hosts can't answer its registration
    codes: [ip-missing, address-loopback]
    help: >-
      Set `LIBPROCESS_IP` in the framework's environment to an address that the masters can reach. Debian and Ubuntu map
      the host's own name to 127.0.1.1 in /etc/hosts
