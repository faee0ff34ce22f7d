# yaml-language-server: $schema=../schemas/yaml/messages.json
definitions:
  - &raise-limit >-
    This is a limit, not corruption. Raise `jute.maxbuffer` above the reported length on all servers, and run `mesosc
    apply`, with `--set full_restart=zookeeper` if no server is healthy. That recovers everything. A client that logs
    it needs the same limit
  - &impossible-length ["Unreasonable length = -", "Unreasonable length = #########"]
  - &resync >-
    If the data is damaged or lost, and the other servers have a healthy majority, run
    `mesosc apply --set resync=NODE:SERVICE`. If no healthy majority is left, run `mesosc restore`. For the
    steps, run `mesosc explain resync` or `mesosc explain restore`
  - &check-connection-string >-
    Compare the client's connection string with the one from `mesosc client-config`. With `firewall = nftables`,
    declare the client's addresses in a `client`
  - &unreadable-configuration the user that runs ZooKeeper isn't allowed to read this configuration file
  - &make-readable >-
    Check the owner and mode of the file and its directories with `namei -l FILE`, and give that user read access. In a
    container, the image's user has a different ID from yours. With SELinux, mount the file with `:z`
  - &later-epoch this server has accepted a later epoch than the leader's, so it refuses to follow that leader
  - &compare-data >-
    Either side may have writes that the other lacks, so compare their data first: `mesosc restore --dry-run` lists each
    server's last zxid. If this server's is lower than the leader's, and your clients find their data, follow
    `mesosc explain resync`, which moves this server's data aside. Otherwise, see `mesosc explain majority-new`
  - &if-no-leader
    that: no-leader
    otherwise: the connection between this server and the leader loses or delays packets, or this server is too slow
    help: >-
      Check the network between the two hosts, also with large packets (`ping -M do -s 1472 HOST`). Check this server for
      long pauses and a slow disk. If it needs more time to copy the data, raise `initLimit`
  - &if-no-leader-after-sync
    that: no-leader
    otherwise: the connection between this server and the leader loses or delays packets
    help: >-
      If the other servers log this too, check the leader for long pauses and a slow disk. Otherwise, check the network
      between the two hosts, also with large packets (`ping -M do -s 1472 HOST`)
  - &if-cut-off
    that: cut-off
    otherwise: the leader had failed or was overloaded when this server tried to connect
    help: >-
      Check the server that the message names for a crash, a full heap and long pauses. If it has been healthy, check
      that its peer port (2888) is reachable

messages:
  - text: … file is missing
    cause: the configuration file does not exist
    prevented: mesosc writes zoo.cfg to the path that the service reads

  - text: "FileNotFoundException: ….cfg (Permission denied)"
    cause: *unreadable-configuration
    help: *make-readable

  - text: "FileNotFoundException: …zookeeper.properties (Permission denied)"
    cause: *unreadable-configuration
    help: *make-readable

  - text: "FileNotFoundException: ….cfg.dynamic (Permission denied)"
    since: 3.5.0
    cause: *unreadable-configuration
    help: *make-readable

  - text: "FileNotFoundException: …/myid (Permission denied)"
    cause: *unreadable-configuration
    help: *make-readable

  - text: "grep: …zoo.cfg: Permission denied"
    cause: *unreadable-configuration
    help: *make-readable

  - text: "FileNotFoundException: ….cfg (Is a directory)"
    cause: &mounted-directory the configuration file is a directory, which Docker creates if the source of a mount doesn't exist
    help: &correct-mount Correct the path in the mount, or put the file there after `rmdir` has removed the empty directory

  - text: "grep: …zoo.cfg: Is a directory"
    cause: *mounted-directory
    help: *correct-mount

  - text: dataDir is not set
    cause: zoo.cfg has no `dataDir`
    codes: [option-required]
    prevented: mesosc sets `dataDir = /var/lib/zookeeper` by default

  - text: clientPort is not set
    until: 3.4.14
    cause: zoo.cfg has no `clientPort`, or it is 0
    codes: [option-required, out-of-range]
    prevented: mesosc sets `clientPort = 2181` by default

  - text: clientPortAddress is set but clientPort is not set
    since: 3.5.0
    absentIn: [3.5.1]
    cause: "`clientPortAddress` is set without `clientPort`"
    prevented: mesosc always sets `clientPort`

  - text: secureClientPortAddress is set but secureClientPort is not set
    since: 3.5.2
    cause: "`secureClientPortAddress` is set without `secureClientPort`"
    codes: [option-required]

  - text: tickTime is not set
    cause: "`tickTime` is 0"
    codes: [out-of-range]

  - text: minSessionTimeout must not be larger than maxSessionTimeout
    until: 3.4.14
    cause: "`minSessionTimeout` is longer than `maxSessionTimeout`, or set without it"
    codes: [zk-session-timeouts]

  - text: minSessionTimeout must not be larger than maxSessionTimeout
    since: 3.5.0
    cause: "`minSessionTimeout` is longer than `maxSessionTimeout`, which is 20 times `tickTime` by default"
    codes: [zk-session-timeouts]

  - text: initLimit is not set
    cause: "`initLimit` is missing or 0, but an ensemble requires it"
    codes: [out-of-range]
    prevented: mesosc sets `initLimit` by default

  - text: syncLimit is not set
    cause: "`syncLimit` is missing or 0, but an ensemble requires it"
    codes: [out-of-range]
    prevented: mesosc sets `syncLimit` by default

  - text: "NumberFormatException: For input string: …"
    cause: a number is followed by other text, such as a comment or a unit
    codes: [wrong-type]
    prevented: mesosc writes plain numbers and converts durations to the option's unit

  - text: port out of range:…
    cause: a port is negative or above 65535
    codes: [out-of-range]

  - text: "UnknownHostException: …: Name or service not known"
    cause: a hostname in a `server.N` line, or in a client's connection string, cannot be resolved
    help: Use an IP address, or fix name resolution on the host

  - text: UnknownHostException
    cause: a hostname in a `server.N` line, or in a client's connection string, cannot be resolved
    help: Use an IP address, or fix name resolution on the host

  - text: UnknownHostException
    clues: ["parseProperties"]
    cause: the hostname in `clientPortAddress` cannot be resolved
    help: Use an IP address, or fix name resolution on the host

  - text: …myid file is missing
    until: 3.5.0
    cause: the server has no `myid` file, or the file is in the wrong directory
    codes: [myid-unknown]
    prevented: mesosc writes `myid` and links it into `dataDir`

  - text: myid file is missing
    since: 3.5.1
    cause: the server has no `myid` file, or the file is in the wrong directory
    codes: [myid-unknown]
    prevented: mesosc writes `myid` and links it into `dataDir`

  - text: serverid … is not a number
    cause: the first line of `myid` is not a number
    codes: [myid-range, wrong-type]
    prevented: mesosc writes `myid` and links it into `dataDir`

  - text: My id … not in the peer list
    cause: no `server.N` line matches the ID in this server's `myid`
    codes: [myid-unknown]
    prevented: mesosc writes `myid` and links it into `dataDir`

  - text: "Missing election port for server: …"
    until: 3.4.14
    cause: a server line has no election port
    prevented: mesosc generates the server lines from the nodes

  - text: … does not have the form host:port or host:port:port
    until: 3.4.14
    cause: a server line has too many or too few fields
    prevented: mesosc generates the server lines from the nodes

  - text: … does not have the form server_config or server_config;client_config
    since: 3.5.0
    cause: a server line has too many or too few fields
    prevented: mesosc generates the server lines from the nodes

  - text: "Address unresolved: …"
    since: 3.5.0
    cause: a server line has an invalid port, or a space after the port
    prevented: mesosc generates the server lines from the nodes

  - text: Client and election port must be different!
    since: 3.5.5
    cause: the peer port and the election port of a server are the same
    codes: [port-clash]

  - text: "Unrecognised peertype: …"
    cause: "`peerType`, or the role at the end of a `server.N` line, is neither `participant` nor `observer`"
    codes: [not-in-enum]

  - text: "NumberFormatException: For input string: …"
    cause: an option starts with `server.` but is not a server line
    prevented: mesosc sets `server.realm` as a system property and rejects unknown options

  - text: "NumberFormatException: For input string: …"
    cause: the N in a `server.N` line is not a number
    codes: [myid-range]
    prevented: mesosc generates the server lines from the nodes

  - text: … starts with '[' but has no matching ']:'
    since: 3.4.9
    absentIn: [3.5.0, 3.5.1]
    cause: an IPv6 address in a server line has no closing bracket
    codes: [wrong-type]
    prevented: mesosc generates the server lines from the nodes

  - text: … doesn't have a port after colon
    since: 3.6.0
    cause: a server line ends after a colon, without a port
    prevented: mesosc generates the server lines from the nodes

  - text: Multiple address feature is disabled, but multiple addresses were specified for sid …
    since: 3.6.0
    cause: a server line has multiple addresses, but `multiAddress.enabled` isn't set as a system property
    prevented: mesosc writes one address per server
    help: Set `-Dzookeeper.multiAddress.enabled=true` in `SERVER_JVMFLAGS`. Setting it in zoo.cfg is not sufficient

  - text: "Multiple addresses should have similar roles: …"
    since: 3.6.0
    cause: the addresses of a server have different roles
    prevented: mesosc writes one address per server

  - text: "… is different from client address found in dynamic file: …"
    since: 3.5.0
    cause: the client address or port in the server line differs from `clientPortAddress` and `clientPort`
    prevented: mesosc writes the client port in only one place

  - text: Every server must be in exactly one group
    until: 3.4.14
    cause: a voter is in no group, or a group contains a server that doesn't exist
    codes: [group-wrong]

  - text: Server …is not in a group
    since: 3.5.0
    cause: a voter is in no group
    codes: [group-wrong]

  - text: Server …is in multiple groups
    cause: a voter is in more than one group
    codes: [group-wrong]

  - text: NullPointerException
    since: 3.5.0
    clues: ["QuorumHierarchical"]
    cause: a group contains a server that doesn't exist
    codes: [group-wrong]
    help: Remove the server from its `group.N`

  - text: >-
      NullPointerException: Cannot invoke "java.lang.Long.longValue()" because the return value of
      "java.util.HashMap.get(Object)" is null
    since: 3.5.0
    cause: a group contains a server that does not exist
    codes: [group-wrong]
    help: Remove the server from its `group.N`

  - text: Observers w/o participants is an invalid configuration
    cause: the ensemble has observers but no voters
    codes: [ensemble-observers]

  - text: Observers w/o quorum is an invalid configuration
    cause: the ensemble has observers but only one voter
    codes: [ensemble-observers]

  - text: … standaloneEnabled = false then number of participants should be >0
    since: 3.5.1
    cause: there are no voters, and `standaloneEnabled` is false
    codes: [ensemble-observers]

  - text: Invalid configuration, only one server specified (ignoring)
    cause: the ensemble has only one server, so it runs in standalone mode
    codes: [ensemble-single]

  - text: … running in standalone mode
    cause: zoo.cfg has at most one server line, so the server runs in standalone mode
    codes: [ensemble-single]

  - text: No server failure will be tolerated. You need at least 3 servers.
    cause: the ensemble has two voters, and loses its quorum if either one fails
    codes: [ensemble-even]

  - text: Non-optimial configuration, consider an odd number of servers.
    until: 3.7.2
    cause: the ensemble has an even number of voters
    codes: [ensemble-even]

  - text: Non-optimal configuration, consider an odd number of servers.
    since: 3.8.0
    cause: the ensemble has an even number of voters
    codes: [ensemble-even]

  - text: Peer type from servers list (…) doesn't match peerType (…). Defaulting to servers list.
    inconclusive: true
    cause: "`peerType` contradicts the role in this server's `server.N` line, which takes precedence"
    codes: [option-managed]
    help: This is harmless. To silence it, set `peerType = observer` on the observers only

  - text: "Invalid autopurge.snapRetainCount: …"
    cause: "`autopurge.snapRetainCount` is below 3, so three snapshots are kept"
    codes: [out-of-range]

  - text: StringIndexOutOfBoundsException
    since: 3.5.0
    cause: the path of a directory is only one character long
    codes: [wrong-type]
    prevented: mesosc accepts only absolute paths

  - text: … is relative. Prepend ./ to indicate that you're sure!
    since: 3.5.0
    cause: a path is relative
    codes: [wrong-type]
    prevented: mesosc accepts only absolute paths

  - text: Choose 'true' or 'false.'
    since: 3.5.0
    cause: a boolean is neither `true` nor `false`
    codes: [wrong-type]

  - text: Invalid electionAlg value. Only 3 is supported.
    since: 3.6.0
    cause: "`electionAlg` is not 3"
    codes: [not-in-enum]

  - text: "parameter: … must be in a separate dynamic config file"
    since: 3.5.0
    cause: "`dynamicConfigFile` is set, but zoo.cfg also contains `server.`, `group` or `weight` lines"
    codes: [option-managed]
    prevented: mesosc generates the server lines from the nodes
    help: Keep these lines in only one of the two files

  - text: "Unrecognised parameter: …"
    since: 3.5.0
    cause: >-
      the dynamic configuration file (`dynamicConfigFile`) contains a key other than `server.`, `group`, `weight` or
      `version`
    codes: [option-managed]
    prevented: mesosc generates the server lines from the nodes
    help: Move the other options to zoo.cfg

  - text: dynamic file shouldn't have version inside
    since: 3.5.1
    cause: >-
      the dynamic configuration file (`dynamicConfigFile`) contains a `version=` line, but the version belongs in the
      file name
    codes: [option-managed]
    prevented: mesosc generates the server lines from the nodes
    help: Remove the line

  - text: FileNotFoundException
    since: 3.5.0
    cause: >-
      a file specified by an option doesn't exist or can't be read. If the message follows `Error processing`, the
      option is `dynamicConfigFile`
    help: The file's path follows the exception name

  - text: .bak.tmp (Permission denied)
    since: 3.5.1
    cause: >-
      `reconfigEnabled` is set (it is always enabled in 3.5.1 to 3.5.3), but the ZooKeeper user can't write to the
      directory that contains zoo.cfg
    codes: [reconfig-enabled]
    help: Make that user the owner of the directory, or set `reconfigEnabled = false`

  - text: … is disabled, so cannot enable …
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    cause: servers are configured to require authentication from each other, but not to send credentials
    codes: [option-required]
    help: Set `quorum.auth.enableSasl` and `quorum.auth.learnerRequireSasl` before `quorum.auth.serverRequireSasl`

  - text: metrics provider class was not found
    since: 3.6.0
    cause: the jar that contains the class in `metricsProvider.className` is missing
    help: Remove `metricsProvider.className`, or install the jar. Debian's package doesn't include the Prometheus jar

  - text: No auth provider configured for the SSL authentication scheme …
    since: 3.5.2
    cause: "`ssl.authProvider` specifies a scheme that has no `authProvider.SCHEME`"
    help: Set `authProvider.SCHEME` to the provider's class, or remove `ssl.authProvider`

  - text: SSL isn't supported in NIOServerCnxn
    since: 3.5.1
    cause: "`secureClientPort` is set, but the class in `serverCnxnFactory` does not support TLS"
    codes: [option-required]

  - text: dataLogDir … is missing.
    until: 3.4.6
    cause: the directory in `dataLogDir` does not exist
    prevented: services generated by mesosc create the directory before they start

  - text: Unable to create data directory …
    cause: the ZooKeeper user can't write to `dataLogDir`, or to `dataDir` if `dataLogDir` isn't set
    codes: [path-system]
    prevented: services generated by mesosc create `dataDir` with the correct owner before they start
    help: Make that user the owner of the directory

  - text: Cannot write to data directory …
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2]
    cause: the ZooKeeper user can't write to `dataLogDir`, or to `dataDir` if `dataLogDir` isn't set
    codes: [path-system]
    prevented: services generated by mesosc create `dataDir` with the correct owner before they start
    help: Make that user the owner of the directory

  - text: Unable to create snap directory …
    cause: the ZooKeeper user can't write to `dataDir`
    codes: [path-system]
    prevented: services generated by mesosc create `dataDir` with the correct owner before they start
    help: Make that user the owner of the directory

  - text: Cannot write to snap directory …
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2]
    cause: the ZooKeeper user can't write to `dataDir`
    codes: [path-system]
    prevented: services generated by mesosc create `dataDir` with the correct owner before they start
    help: Make that user the owner of the directory

  - text: … automatic data directory creation is disabled …
    since: 3.5.0
    cause: "`version-2` doesn't exist yet in `dataDir` or `dataLogDir`, and `datadir.autocreate` is false"
    help: >-
      If the server is new, create the directory, or remove `datadir.autocreate` for the first start. Otherwise, check
      that the disk is mounted

  - text: Log directory has snapshot files
    since: 3.4.12
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    cause: "`dataLogDir` contains snapshots, usually because `dataDir` and `dataLogDir` have been swapped"
    help: >-
      Swap them back. If both were previously the same directory, move `version-2/snapshot.*` to `version-2` in
      `dataDir`

  - text: Snapshot directory has log files
    since: 3.4.12
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    cause: >-
      `dataLogDir` has changed, but the transaction logs are still in `dataDir`, or both paths lead to the same directory,
      as they do if one volume is mounted twice
    help: >-
      If it is one directory, set `dataLogDir` to the path of `dataDir`. Otherwise, move `version-2/log.*` from `dataDir` to `version-2` in `dataLogDir`, and start the server. `mesosc apply` does this
      automatically

  - text: No snapshot found, but there are log entries …
    since: 3.5.3
    cause: >-
      the server has transaction logs but no snapshot, either because a version before 3.5.3 hadn't written one yet, or
      because the snapshot was lost
    help: >-
      After an upgrade from a version before 3.5.3, set `snapshot.trust.empty = true` for the first start (available
      since 3.5.6). Otherwise, leave that option disabled
    recovery: *resync

  - text: "Client … failed to SASL authenticate: …"
    cause: a client sent an unknown username or an incorrect password
    help: Configure the client with credentials from `users`. After a password change, also restart the client

  - text: "Client … failed to SASL authenticate: …"
    clues: ["Kerberos", "GSS", "krb5", "Krb5"]
    cause: >-
      the server can't verify a client's Kerberos ticket, because the ticket is for a different principal from the one
      in the keytab, the keytab is outdated, or the clocks differ
    help: >-
      Give each server a current keytab for `zookeeper/HOST`, where HOST is its canonical name, and synchronize the
      clocks

  - text: "cnxn.saslServer is null: cnxn object did not initialize its saslServer properly."
    cause: a client tried to authenticate, but the server has no JAAS file with a `Server` section
    codes: [login-unusable]
    help: Add `users`, or remove the credentials from the client

  - text: Exception while listening to address …
    since: 3.8.0
    cause: >-
      the election port is already in use, or `myid` selects a `server.N` line whose address doesn't belong to this host
    codes: [port-clash, address-duplicate]
    help: If the address is correct but belongs to a router or a container's host, set `quorumListenOnAllIPs`

  - text: Exception while listening to address …
    since: 3.8.0
    clues: ["<unresolved>", "Unresolved address", "UnknownHostException"]
    cause: &unresolved-own-name the hostname in this server's own `server.N` line doesn't resolve on its host
    help: &fix-own-name Fix name resolution, or use an IP address, and then restart the server

  - text: "BindException: Address already in use"
    cause: one of ZooKeeper's ports, usually `clientPort`, is already in use on this host
    codes: [port-clash]
    help: >-
      Run `ss -ltnp` to find the process that uses the port. It is often another ZooKeeper server that is still running

  - text: "BindException: Address already in use"
    clues: ["JettyAdminServer", "AdminServer"]
    cause: the admin server's port (8080 by default) is already in use on this host
    codes: [port-clash]
    help: Set `admin.serverPort`, or `admin.enableServer = false`

  - text: "BindException: Cannot assign requested address"
    cause: "`clientPortAddress`, or the address in this server's `server.N` line, doesn't belong to this host"
    codes: [address-duplicate]
    help: If the address belongs to a router or a container's host, set `quorumListenOnAllIPs`

  - text: As I'm leaving the listener thread …
    cause: >-
      the election port is already in use, the server's address doesn't belong to this host, or two servers have the
      same ID
    codes: [port-clash, myid-duplicate, address-duplicate]

  - text: As I'm leaving the listener thread …
    clues: ["<unresolved>", "Unresolved address", "UnknownHostException"]
    cause: *unresolved-own-name
    help: *fix-own-name

  - text: Couldn't bind to …
    cause: the peer port is already in use, or the address in this server's `server.N` line doesn't belong to this host
    codes: [port-clash, address-duplicate]

  - text: Couldn't bind to …
    clues: ["<unresolved>", "Unresolved address", "UnknownHostException"]
    cause: *unresolved-own-name
    help: *fix-own-name

  - text: Problem starting AdminServer …
    since: 3.5.0
    cause: the admin server's port (8080 by default) is already in use on this host
    codes: [port-clash]
    help: A server in an ensemble keeps running without the admin server. A standalone server exits

  - text: Unable to start AdminServer, exiting abnormally
    since: 3.5.0
    clues: [Address already in use]
    cause: >-
      the admin server's port (8080 by default) is already in use on this host, which makes a standalone server exit
    codes: [port-clash]

  - text: Unable to start AdminServer, exiting abnormally
    since: 3.5.0
    cause: >-
      the admin server can't start, because its port (8080 by default) is in use or privileged, its address isn't on
      this host, or its keystore can't be read
    general: true
    help: The exception below gives the reason

  - text: extendedTypesEnabled is true but Server ID is too large. Cannot be larger than 254
    since: 3.5.4
    cause: "`extendedTypesEnabled` is set, but a server's ID is above 254"
    codes: [myid-range, setting-fatal, setting-risky]

  - text: We got a connection request from a server with our own ID.
    since: 3.5.8
    absentIn: [3.6.0]
    cause: two servers have the same ID
    codes: [myid-duplicate]

  - text: Ignoring notification for non-cluster member sid …
    since: 3.4.13
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    cause: the servers have different server lists
    prevented: mesosc generates the server lines from the nodes

  - text: Cannot open channel to … at election address …
    inconclusive: true
    cause: >-
      the server cannot reach another member's election port, because that member is down or its address or port is
      wrong
    codes: [address-duplicate, address-loopback, port-clash]

  - text: Cannot open channel to … at election address …
    clues:
      - election address /0.0.0.0
      - election address 0.0.0.0
      - election address /0:0:0:0:0:0:0:0
      - election address /[0:0:0:0:0:0:0:0]
      - election address /[::]
    needsClue: true
    cause: >-
      this host's `myid` doesn't match its server list. The list has a wildcard address for the other server, which is
      valid only in a host's own entry
    codes: [myid-wrong]
    help: >-
      If this host is that server, correct `myid` in its `dataDir`. Otherwise, its zoo.cfg was copied from that server:
      write the real addresses of all servers

  - text: Cannot open channel to … at election address …
    clues: [election address /127., election address localhost/, "election address … /127.0.1.1:"]
    needsClue: true
    inconclusive: true
    cause: >-
      the other server's address is a loopback address, so this host connects to itself. Unless all servers share this
      host, its `myid`, its server list or its /etc/hosts is wrong
    codes: [address-loopback, myid-wrong]
    help: Write the real addresses of all servers, and compare `myid` with this host's entry in the list

  - text: Cannot open channel to … at election address …
    clues: ["UnknownHostException", "<unresolved>"]
    cause: the other server's hostname doesn't resolve on this host
    help: >-
      Fix name resolution, or use an IP address. Before 3.4.8, also restart this server, because it resolves names only
      once

  - text: Cannot open channel to … at election address …
    clues: ["connect timed out", "Connect timed out", "NoRouteToHostException"]
    general: true
    cause: the other server's host is down, or a firewall blocks its election port
    help: Open the election port (3888) between the servers

  - text: connectToLeader exceeded on retries
    since: 3.6.0
    cause: the server cannot reach the leader's peer port
    requires: *if-cut-off
    codes: [address-loopback, port-clash]

  - text: Leaders epoch, … is less than accepted epoch, …
    cause: *later-epoch
    codes: [majority-new]
    help: *compare-data

  - text: Timeout while waiting for epoch from quorum
    cause: the new leader received no response from a majority of the voters in time
    codes: [ensemble-even, zk-timing]
    help: Start the other servers. If they are running, raise `initLimit` so that they have time to sync

  - text: "Not sufficient followers synced, only synced with sids: …"
    since: 3.4.6
    cause: the leader lost contact with the majority of the voters
    codes: [ensemble-even, zk-timing]

  - text: … is not executed because it is not in the whitelist.
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2]
    cause: the four-letter-word command is not enabled
    help: Add it to `4lw.commands.whitelist`

  - text: This ZooKeeper instance is not currently serving requests
    cause: the server is not connected to a majority of the ensemble
    codes: [ensemble-even, address-loopback]

  - text: >-
      Closing client connection due to server requires client SASL …,but client SASL authentication has failed, or
      client is not configured with SASL authentication.
    since: 3.5.9
    cause: >-
      `sessionRequireClientSASLAuth` is set, but a client didn't authenticate or doesn't support SASL, as is the case
      with Mesos
    codes: [requirement-unmet]

  - text: Len error …
    cause: a client sent a request that is larger than `jute.maxbuffer`, or that doesn't use the ZooKeeper protocol
    codes: [limits-disagree]
    help: >-
      Lengths from 369295616 to 369296130 indicate a TLS client, and 1195725856 indicates a web browser or an HTTP
      health check. Otherwise, set the same `jute.maxbuffer` on servers and clients

  - text: "IOException: Len error …"
    cause: a client sent a request that is larger than `jute.maxbuffer`, or that doesn't use the ZooKeeper protocol
    codes: [limits-disagree]
    help: >-
      Lengths from 369295616 to 369296130 indicate a TLS client, and 1195725856 indicates a web browser or an HTTP
      health check. Otherwise, set the same `jute.maxbuffer` on servers and clients

  - text: >-
      Len error. A message from … with advertised length of … is either a malformed message or too large to process
      (length is greater than jute.maxbuffer=…)
    since: 3.7.0
    cause: a client sent a request that is larger than `jute.maxbuffer`, or that doesn't use the ZooKeeper protocol
    codes: [limits-disagree]
    help: >-
      Lengths from 369295616 to 369296130 indicate a TLS client, and 1195725856 indicates a web browser or an HTTP
      health check. Otherwise, set the same `jute.maxbuffer` on servers and clients

  - text: Too many connections from … - max is …
    cause: a host has more connections to this server than `maxClientCnxns` allows
    help: >-
      List the connections with `ss -tnp` on the client's host. Close any that an application leaks, or raise
      `maxClientCnxns`. All applications on a host share the limit

  - text: Packet len … is out of range!
    cause: >-
      the client received a response that is larger than its own `jute.maxbuffer`, or that didn't come from ZooKeeper
    codes: [limits-disagree]
    help: >-
      Lengths 352518400 and 352518912 indicate a TLS port, and 1213486160 indicates a web server. Otherwise, set the
      same `jute.maxbuffer` on servers and clients, or reduce the number of children per znode

  - text: Packet … is out of range!
    until: 3.5.10
    cause: >-
      the client received a response that is larger than its own `jute.maxbuffer`, or that didn't come from ZooKeeper
    codes: [limits-disagree]
    help: >-
      Lengths 352518400 and 352518912 indicate a TLS port, and 1213486160 indicates a web server. Otherwise, set the
      same `jute.maxbuffer` on servers and clients, or reduce the number of children per znode

  - text: Unreasonable length = …
    clues: *impossible-length
    cause: the length is impossible, so a data file is corrupt, or the bytes on a connection are in a different protocol
    recovery: *resync

  - text: Unreasonable length = …
    clues: ["Unreasonable length"]
    cause: >-
      a transaction, a znode or a request is larger than the limit `jute.maxbuffer`, as when a session with many
      ephemeral znodes closes
    codes: [limits-disagree]
    help: *raise-limit

  - text: Failed to verify both host address and host name
    since: 3.5.5
    cause: the peer's certificate contains neither its address nor its hostname
    codes: [certificate-rejected]
    help: >-
      Issue certificates whose `subjectAltName` contains the node's address, or its reverse DNS name. For an incoming
      connection, a server has only the address

  - text: Unsuccessful handshake with session …
    alsoAfter: probe
    since: 3.5.1
    cause: a client connected to the TLS port without TLS, or with a certificate that this server doesn't trust
    codes: [tls-mismatch]
    help: Configure TLS on the client, with the settings from `mesosc client-config`, or use `clientPort` if it is open

  - text: Failed to create KeyManager
    since: 3.5.1
    cause: the keystore or its password is incorrect
    codes: [certificate-unusable]
    help: The `Caused by` line shows the reason. To test the file and its password, run `keytool -list -keystore FILE`

  - text: Failed to create key manager
    since: 3.5.1
    cause: the keystore or its password is incorrect
    codes: [certificate-unusable]
    help: The `Caused by` line shows the reason. To test the file and its password, run `keytool -list -keystore FILE`

  - text: Failed to create TrustManager
    since: 3.5.4
    cause: the truststore or its password is incorrect
    help: The `Caused by` line shows the reason. To test the file and its password, run `keytool -list -keystore FILE`

  - text: Failed to create trust manager
    since: 3.5.1
    cause: the truststore or its password is incorrect
    help: The `Caused by` line shows the reason. To test the file and its password, run `keytool -list -keystore FILE`

  - text: did not find a private key
    since: 3.5.5
    cause: the keystore's PEM file contains no private key
    codes: [certificate-unusable]
    help: The file must contain both the private key and its certificate

  - text: unable to find valid certification path to requested target
    cause: the peer's certificate isn't signed by any CA in the truststore
    codes: [certificate-rejected]
    help: Add the certificate of the signing CA to the truststore

  - text: No subject alternative names matching IP address … found
    cause: the server's certificate doesn't contain the address that the client connects to
    codes: [certificate-rejected]
    help: Issue certificates whose `subjectAltName` contains the node's address

  - text: Could not determine revocation status
    since: 3.5.5
    cause: the peer's certificate specifies no revocation list, but `ssl.crl` or `ssl.quorum.crl` is enabled
    codes: [certificate-rejected]
    help: Issue certificates with `crlDistributionPoints`, or disable the option

  - text: Certificate does not specify OCSP responder
    since: 3.5.5
    cause: the peer's certificate specifies no OCSP responder, but `ssl.ocsp` or `ssl.quorum.ocsp` is enabled
    codes: [certificate-rejected]
    help: Issue certificates with `authorityInfoAccess = OCSP;URI:…`, or disable the option

  - text: "OCSP is not supported with this SslProvider: JDK"
    since: 3.9.0
    until: 3.9.3
    cause: with `ssl.ocsp`, a bug prevents the server from accepting any TLS client
    codes: [setting-risky]
    help: Upgrade to ZooKeeper 3.9.4, or use `ssl.crl = true` instead

  - text: "NoClassDefFoundError: io/netty/internal/tcnative/…"
    since: 3.9.0
    cause: "`ssl.sslProvider` selects OpenSSL, but Netty's OpenSSL library is not on the class path"
    codes: [setting-risky]
    help: "Remove `ssl.sslProvider`, or use the tarball: `packaging = tarball`"

  - text: "Unsupported CipherSuite: …"
    cause: a list of cipher suites has a name that this Java version doesn't support
    codes: [ciphers-unusable]
    help: Use Java's names, such as TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256

  - text: "Received fatal alert: protocol_version"
    cause: the client and the server have no TLS version in common
    help: Set `ssl.enabledProtocols = [TLSv1.2, TLSv1.3]` on the side that allows only one version

  - text: … will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled
    since: 3.8.5
    absentIn: [3.9.0, 3.9.1, 3.9.2, 3.9.3]
    cause: ZooKeeper rejects password authentication in FIPS mode, which is the default since 3.9
    codes: [login-unusable]
    help: Set `-Dzookeeper.fips-mode=false` on clients, and `fips-mode = false` on servers

  - text: SASL-authentication failed because the specified JAAS configuration section '…' could not be found
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    cause: the JAAS file lacks this section, which is required for authentication between servers
    codes: [login-unusable]
    help: Add the `QuorumServer` and `QuorumLearner` sections

  - text: algid parse error, not a sequence
    cause: the private key is in PKCS#1 format (`BEGIN RSA PRIVATE KEY`), which Java can't read
    codes: [certificate-unusable]
    help: "Convert it: `openssl pkcs8 -topk8 -nocrypt -in old.pem -out new.pem`"

  - text: SSL peer shut down incorrectly
    alsoAfter: election
    cause: >-
      the peer closed the connection during the TLS handshake, because it doesn't use TLS or rejected this certificate
    codes: [tls-mismatch]
    help: Check the peer's log for the reason

  - text: KeeperErrorCode = NoAuth for …
    cause: the znode's ACL doesn't permit this operation for the client
    help: >-
      Run `getAcl` in `zkCli.sh` to list the permissions, and authenticate as a user that has the required permission

  - text: KeeperErrorCode = ConnectionLoss
    cause: >-
      the client has no connection to a server. This is normal for a few seconds during a restart or an election, and
      the message doesn't show why it persists
    help: >-
      Run `mesosc status`. If the ensemble is healthy, compare the client's addresses, ports and TLS settings with those
      from `mesosc client-config`, and check that the firewall admits the client

  - text: KeeperErrorCode = ConnectionLoss
    clues: [NotSslRecordException, SSLHandshakeException, "Received fatal alert", "Packet len … 352518", "Len error … 36929"]
    cause: only one side uses TLS on this port, or the TLS handshake fails
    codes: [client-tls]
    help: Use the port and the TLS settings that `mesosc client-config` prints

  - text: KeeperErrorCode = ConnectionLoss
    clues: ["Packet len … is out of range", "Len error"]
    cause: a request or a response is larger than `jute.maxbuffer`, so each attempt closes the connection
    codes: [client-buffer]
    help: Set the same `jute.maxbuffer` on servers and clients, or reduce the size of the znode or its number of children

  - text: KeeperErrorCode = ConnectionLoss
    clues: ["Too many connections from"]
    cause: the client's host has reached `maxClientCnxns`
    help: Close the connections that an application leaks, or raise `maxClientCnxns`

  - text: KeeperErrorCode = ConnectionLoss
    clues: ["ZooKeeperServer not running", "not currently serving requests"]
    cause: the server isn't connected to a leader, usually because the ensemble has no quorum
    help: Run `mesosc status` to see which servers don't respond

  - text: KeeperErrorCode = ConnectionLoss
    clues: ["Connection refused", "Connection timed out", NoRouteToHostException, UnknownHostException]
    cause: the client can't reach the server, because the server is down, its address is wrong, or a firewall blocks it
    help: *check-connection-string

  - text: "Socket error occurred: …: Connection refused"
    inconclusive: true
    cause: >-
      a client, such as Kafka, found nothing listening at this address, because ZooKeeper is down or still starting, or
      the address is wrong
    help: >-
      The client keeps trying, so this is harmless while ZooKeeper starts. Otherwise, check that ZooKeeper is running,
      and that the client uses its `clientPort`. In a container, `localhost` is that container, so use the name of
      ZooKeeper's service

  - text: "Socket error occurred: …: Connection reset"
    inconclusive: true
    cause: the server, or a proxy such as a container's published port, closed the connection
    help: Check the server's log for the reason. The client tries the next server

  - text: "Socket error occurred: …"
    inconclusive: true
    clues: [timed out, No route to host, unreachable]
    needsClue: true
    cause: the client can't reach the server, because the host is down, its address is wrong, or a firewall blocks it
    help: *check-connection-string

  - text: Protocol family unavailable
    cause: >-
      an address is an IPv6 address, but `-Djava.net.preferIPv4Stack=true` is set, or IPv6 is disabled on the host
    codes: [jvm-mismatch]
    help: Remove that JVM option from the server or client that logs the message, enable IPv6, or use IPv4 addresses

  - text: KeeperErrorCode = Session expired for …
    cause: the servers received no heartbeat from the client within its session timeout
    codes: [zk-session-timeouts]
    help: Check the client for long pauses (garbage collection, an overloaded host), or raise its session timeout

  - text: KeeperErrorCode = AuthFailed for …
    cause: the server rejected the client's credentials
    codes: [zk-credentials]
    help: Compare the client's username and password with `users`

  - text: KeeperErrorCode = AuthFailed for …
    clues: ["Kerberos", "GSS", "krb5", "Krb5"]
    cause: >-
      the server rejected the client's Kerberos ticket, because the ticket is for a different principal from the one in
      the server's keytab, or the keytab is outdated
    help: >-
      Clients request a ticket for `zookeeper/HOST`, where HOST is the server's canonical name. Give each server its own
      principal and a current keytab, and check `zookeeper.sasl.client.username` on the client. The server's log shows
      the reason

  - text: KeeperErrorCode = NoNode for …
    cause: the path doesn't exist
    help: >-
      If it is the chroot path at the end of the client's connection string (`zk1:2181,zk2:2181/kafka`), create it
      first: `zkCli.sh create /kafka`. Specify the path only once, after the last server

  - text: KeeperErrorCode = InvalidACL for …
    cause: >-
      the client set an ACL for the authenticated user without authenticating first, or an ACL that the server can't
      parse
    help: Configure the client with credentials

  - text: KeeperErrorCode = Unimplemented for …
    cause: the client sent a request that the server's version doesn't support
    help: >-
      Upgrade the servers, or use a ZooKeeper client library that matches their version. Curator 4 supports 3.4 servers
      only with the matching library, and Curator 5 doesn't support them at all

  - text: fsync-ing the write ahead log in … took … which will adversely effect operation latency
    cause: writing a transaction to disk took more than a second, which delays all clients
    help: >-
      Check for other processes that write to this disk, or move the transaction log to a dedicated disk: set
      `dataLogDir`, and run `mesosc apply`. If you deploy manually, stop the server, and move
      `version-2/log.*` from `dataDir` to `version-2` in the new directory before you restart it

  - text: Unable to read additional data from client sessionid …, likely client has closed socket
    until: 3.5.10
    inconclusive: true
    cause: a client closed its connection without ending the session
    help: This is harmless. Monitoring that only connects to the port causes it on every check

  - text: "Unable to read additional data from client, it probably closed the socket: address = …, session = …"
    since: 3.6.0
    inconclusive: true
    cause: a client closed its connection without ending the session
    help: This is harmless. Monitoring that only connects to the port causes it on every check

  - text: ZooKeeperServer not running
    inconclusive: true
    cause: the server isn't connected to a leader, so it rejects clients
    help: >-
      Start a majority of the servers. If they are running, check their logs for the reason that no leader is elected

  - text: Connection request from old client …; will be dropped if server is in r-o mode
    inconclusive: true
    cause: the client uses the ZooKeeper 3.3 client library, or an equivalent one
    help: This is harmless

  - text: Refusing session request for client … as it has seen zxid … our last zxid is … client must try another server
    until: 3.9.1
    cause: the client has seen newer data than this server has
    codes: [zk-mismatch]
    help: >-
      The error stops once the server has caught up. If it persists, the server has lost data or has an old
      copy of it, or isn't in the same ensemble as the client's other servers. Compare the servers' last
      transactions with `mesosc status --node NODE`. If they agree, restart the client

  - text: >-
      Refusing session(…) request for client … as it has seen zxid … our last zxid is … client must try another server
    since: 3.9.2
    cause: the client has seen newer data than this server has
    codes: [zk-mismatch]
    help: >-
      The error stops once the server has caught up. If it persists, the server has lost data or has an old
      copy of it, or isn't in the same ensemble as the client's other servers. Compare the servers' last
      transactions with `mesosc status --node NODE`. If they agree, restart the client

  - text: Exception when following the leader
    inconclusive: true
    cause: the follower lost its connection to the leader, because the leader has stopped or lost its quorum
    help: >-
      The servers elect a new leader. If the error recurs without a restart, check the leader's log at the same time

  - text: Exception when following the leader
    clues: ["Read timed out … registerWithLeader", "Read timed out … syncWithLeader"]
    cause: the follower connected to the leader, but the leader didn't register it or send its data within `initLimit`
    requires: *if-no-leader
    codes: [zk-timing]
    help: >-
      If the trace contains `syncWithLeader`, raise `initLimit` or reduce the size of the data. With
      `registerWithLeader`, the leader is paused or still waiting for a majority: check its log and its peer port (2888)
      before you raise `initLimit`

  - text: Exception when following the leader
    clues: ["Read timed out … followLeader"]
    cause: the follower had synced, but then received nothing from the leader within `syncLimit`
    requires: *if-no-leader-after-sync
    codes: [zk-timing]
    help: Check the leader for long garbage collection pauses and slow disk writes, or raise `syncLimit`

  - text: Exception when following the leader
    clues: ["connectToLeader", "Connection refused"]
    cause: the follower can't connect to the leader's peer port
    requires: *if-cut-off
    codes: [address-loopback]
    help: >-
      Open the peer port (2888) between the servers, and check that the leader's own `server.N` address doesn't resolve
      to a loopback address

  - text: Exception when following the leader
    clues: ["Unreasonable length"]
    cause: the leader sent a transaction or a znode that is larger than the follower's `jute.maxbuffer`
    codes: [limits-disagree]
    help: *raise-limit

  - text: Have smaller server identifier, so dropping the connection
    inconclusive: true
    cause: >-
      the server with the higher ID opens the connection between two servers, so this server closes its own connection
      and waits
    help: This is harmless

  - text: "Notification time out: …"
    cause: the server is trying to elect a leader, but a majority of the servers isn't responding
    codes: [address-loopback, members-differ]
    help: Start the servers that are down, and open the election port (3888) between all servers

  - text: Unable to load database on disk
    inconclusive: true
    cause: a file in the data directory can't be read
    help: >-
      The exception that follows shows the reason. `EOFException` means that a full disk left the newest
      `version-2/log.*` empty (up to 3.9.2): if its size is 0, move the file out of `version-2`. `Permission denied`
      means that another user owns the file: restore its owner
    recovery: *resync

  - text: Unable to load database on disk
    clues: *impossible-length
    cause: a file in the data directory is corrupt, because one of its entries has an impossible length
    recovery: *resync

  - text: Unable to load database on disk
    clues: ["Unreasonable length"]
    cause: the data contains a transaction that is larger than the limit `jute.maxbuffer`
    codes: [limits-disagree]
    help: *raise-limit

  - text: The current epoch, …, is older than the last zxid, …
    cause: the `currentEpoch` file is older than the data, because of a full disk or an incomplete copy
    recovery: *resync

  - text: The accepted epoch, … is less than the current epoch, …
    since: 3.4.7
    absentIn: [3.5.0, 3.5.1]
    cause: the `acceptedEpoch` file is older than `currentEpoch`, because of a full disk or an incomplete copy
    recovery: *resync

  - text: "Committed proposal cached out of order: … is not the next proposal of …"
    since: 3.9.4
    cause: >-
      the server's transaction log, or the history that the leader sent, has a gap. Versions before 3.9.4 ignored gaps,
      and 3.9.3 can cause them, so this can first appear after an upgrade
    help: >-
      If the error returns after a resync, the leader has the gap. A standalone server can instead run the previous
      version until it has written a new snapshot, but loses the transactions in the gap (ZOOKEEPER-4925)
    recovery: *resync

  - text: acceptedEpoch.tmp (Permission denied)
    cause: the data directory contains files owned by another user, often because the server was once started as root
    help: "Restore the owner, for example with `chown -R zookeeper: /var/lib/zookeeper`, and start the service if it is down"

  - text: Invalid config, exiting abnormally
    cause: "`zoo.cfg` is invalid, or the `myid` file in `dataDir` is missing or doesn't contain a number"
    general: true
    help: The adjacent exception in the log shows the reason. You can also pass that line to `mesosc explain`

  - text: Unexpected exception, exiting abnormally
    inconclusive: true
    cause: ZooKeeper failed during startup
    help: >-
      The exception that follows shows the reason, and `mesosc explain` recognizes the common ones. `EOFException` means
      that a full disk left the newest `version-2/log.*` empty (up to 3.9.2): if its size is 0, move the file out of
      `version-2`

  - text: Unable to run quorum server
    inconclusive: true
    cause: a server in an ensemble can't read its data
    help: The exception that follows shows the reason, and `mesosc explain` recognizes the common ones
    recovery: *resync

  - text: Unable to access datadir, exiting abnormally
    since: 3.5.0
    cause: ZooKeeper can't write to its data directories, or one of them contains files that belong in the other
    help: Check that the service's user owns them. In the log, the next exception names the directory

  - text: "mesosc: exiting after a failed write to the transaction log: …No space left on device"
    cause: the disk of the transaction log is full, so the server exits to keep that log intact
    help: >-
      Free some space. The server then recovers by itself, unless it has `restart = no`. Set `autopurge.purgeInterval` to
      delete old snapshots and logs

  - text: "mesosc: exiting after a failed write to the transaction log: …"
    status: 74
    cause: the server can't write to its transaction log, so it exits to keep that log intact
    help: >-
      Check the free space, the quota and the owner of its data directories, and `dmesg` for disk errors. Once it can write,
      the server recovers by itself, unless it has `restart = no`

  - text: Failed to fetch acls for …
    cause: a znode has lost its ACL, because it got a new one while the server was receiving a snapshot (ZOOKEEPER-4846)
    help: >-
      If the other servers are healthy, resync this one while no client changes ACLs: see `mesosc explain resync`. Then follow
      "Repair damaged znodes" in the manual, and upgrade ZooKeeper

  - text: Severe unrecoverable error, …
    inconclusive: true
    cause: the server stopped because one of its components failed, usually while writing to disk
    help: >-
      The exception that follows shows the reason. If the disk is full, free some space. If the server has kept running
      after a failed write, restart one server at a time, as `mesosc explain log-write-failed` describes

  - text: CRC check failed
    cause: a file in the data directory is corrupt
    recovery: *resync

  - text: Client port not found in static config file
    cause: &no-client-port >-
      `zkServer.sh status` found no port in zoo.cfg: `clientPort` is missing or is followed by a blank or a Windows line
      ending, and the entry for this host's `myid` doesn't end with `;PORT`
    help: &add-client-port >-
      This is harmless if the script then reports "Client port found". Otherwise, set `clientPort`, or correct `myid`. `mesosc
      check zoo.cfg` reports a server without a client port

  - text: Client port not found in the server configs
    cause: *no-client-port
    help: *add-client-port

  - text: Client port not found. Terminating.
    cause: *no-client-port
    help: *add-client-port

  - text: Unable to find either secure or unsecure client port in any configs
    cause: *no-client-port
    help: *add-client-port

  - text: Error contacting service. It is probably not running.
    cause: "`zkServer.sh status` received no response"
    help: >-
      The server isn't running, `4lw.commands.whitelist` doesn't include `srvr`, or the server has only a TLS port. The
      command also fails if `SERVER_JVMFLAGS` sets a JMX port: use `JMXPORT` instead

  - text: already running as process …
    cause: >-
      the PID file in `dataDir` refers to a running process, which is either ZooKeeper or, after a reboot, an unrelated
      process
    help: Run `ps -p PID` to identify the process. If it isn't ZooKeeper, delete `zookeeper_server.pid`

  - text: Unable to canonicalize address … because it's not resolvable
    since: 3.4.14
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3, 3.5.4]
    cause: the client can't resolve a hostname in its connection string
    help: >-
      Correct the hostname, or fix name resolution on the client. If the hostname is correct, check whether the client
      runs the ZooKeeper 3.4.14 library on Java 14 or newer. They are incompatible, so upgrade the library

  - text: No JAAS configuration section named '…' was found in '…'
    cause: >-
      the server can't read its JAAS file, because the file is missing, is owned by another user, or has a syntax error
    codes: [login-unusable]
    help: The exception in the log shows the reason. The section for client connections is `Server`

  - text: "No JAAS configuration section named '…' was found in specified JAAS configuration file: '…'"
    cause: the client's JAAS file has no section with this name
    codes: [login-unusable, zk-credentials]
    help: Clients need a `Client` section, or the section specified by `zookeeper.sasl.clientconfig`

  - text: >-
      SASL configuration failed… Will continue connection to Zookeeper server without SASL authentication, if Zookeeper
      server allows it
    inconclusive: true
    cause: the client's JAAS file is unreadable or has no `Client` section, or the client can't obtain a Kerberos ticket
    help: This is harmless if the ensemble has no users. Otherwise, correct the JAAS file

  - text: Will not attempt to authenticate using SASL …
    inconclusive: true
    cause: the client has no credentials
    help: This is harmless, unless the ensemble requires authentication

  - text: Client session timed out, have not heard from server in … for session
    until: 3.9.2
    cause: the server didn't respond to the client in time
    codes: [zk-timing]
    help: >-
      The client tries the next server. If the error recurs, check for a slow disk, long garbage collection pauses or an
      overloaded server

  - text: Client session timed out, have not heard from server in … for session
    since: 3.9.3
    cause: no server responded within the client's session timeout, so the client abandoned the session
    codes: [zk-timing]
    help: >-
      Restart applications whose client library doesn't start a new session automatically. Then check for a slow disk,
      long garbage collection pauses or an overloaded server

  - text: Unable to reconnect to ZooKeeper service, session … has expired
    cause: the client was disconnected for longer than its session timeout
    help: Restart applications whose client library doesn't start a new session automatically

  - text: Expiring session …, timeout of … exceeded
    inconclusive: true
    cause: the server received no heartbeat from a client within its session timeout
    help: This is expected if the client was killed. Otherwise, check the client for long pauses

  - text: User '…' not found in list of DIGEST-MD5 authenticateable users
    cause: a client sent a username that isn't in `users`
    codes: [zk-credentials]
    help: Add the user to `users`, or correct the client's JAAS file

  - text: Connection broken for id …, my id = …
    inconclusive: true
    cause: another server in the ensemble closed its connection, usually because it is restarting
    help: This is harmless if that server reconnects

  - text: Unexpected exception, tries=…, connecting to …
    alsoAfter: election
    cause: the follower can't reach the leader's peer port (2888)
    requires: *if-cut-off
    codes: [address-loopback]
    help: Open the port between the servers. The leader must not listen on a loopback address

  - text: Unexpected exception, tries=…, connecting to …
    clues: ["<unresolved>", "UnknownHostException"]
    cause: the leader's hostname doesn't resolve on this host
    help: Fix name resolution, or use an IP address

  - text: >-
      ZKShutdownHandler is not registered, so ZooKeeper server won't take any action on ERROR or SHUTDOWN server state
      changes
    since: 3.4.9
    until: 3.5.3
    absentIn: [3.4.12, 3.4.13, 3.4.14, 3.5.0, 3.5.1, 3.5.2]
    inconclusive: true
    cause: a server in an ensemble is starting
    help: This is harmless

  - text: Xid out of order. Got Xid …
    cause: >-
      the client received responses out of order, because of a fault in the client library or in a device between the
      client and the server
    help: Connect without a proxy, and upgrade the client library

  - text: "Exception causing close of session …: Connection reset by peer"
    inconclusive: true
    cause: a client or a load balancer closed its connection abruptly
    help: This is harmless for session 0x0, which is usually a health check that only connects to the port

  - text: Forcing snapshot sync - should not see this in production
    since: 3.5.5
    inconclusive: true
    cause: the leader sends a snapshot to a follower, because `forceSnapshotSync` is set
    help: >-
      Before 3.8.5, and in 3.9.0 to 3.9.3, such a snapshot can make znodes unreadable, so upgrade ZooKeeper. Newer
      versions don't need the option; see `mesosc explain sync-unsafe`

  - text: "Unhandled scenario for peer sid: … txnLogSyncEnabled=false"
    since: 3.6.0
    inconclusive: true
    cause: the leader sends a snapshot to a follower that is far behind, because `snapshotSizeFactor` is -1
    help: This is expected. A sync from the leader's log files can lose acknowledged writes

  - text: Too busy to snap, skipping
    cause: the previous snapshot is still being written, because the disk is slow
    help: Move the data to a faster disk, or raise `snapCount`

  - text: "******* GOODBYE … ********"
    inconclusive: true
    cause: a follower disconnected from the leader
    help: This is expected if the follower is restarting. Otherwise, check its log for the reason

  - text: "Waiting for a quorum of followers, only synced with sids: …"
    since: 3.4.6
    cause: the leader has too few followers, so it steps down
    codes: [zk-timing]
    help: Start the other servers. If they are running, raise `initLimit` so that they have time to sync

  - text: Closing socket connection. Attempting reconnect except it is a SessionExpiredException
    since: 3.6.0
    inconclusive: true
    cause: the client lost its connection and is trying the next server
    help: This is expected while a server restarts. Otherwise, check the addresses in the client's connection string

  - text: unexpected error, closing socket connection and attempting reconnect
    until: 3.5.10
    inconclusive: true
    cause: the client can't connect or lost its connection, and is trying the next server
    help: This is expected while a server restarts. Otherwise, check the addresses in the client's connection string

  - text: Client connection timed out, have not heard from server in … for session
    since: 3.9.3
    cause: the server didn't respond to the client in time
    codes: [zk-timing]
    help: >-
      The client tries the next server. If the error recurs, check for a slow disk, long garbage collection pauses or an
      overloaded server

  - text: Unrecognized VM option '…'
    cause: this Java version doesn't support one of ZooKeeper's JVM options
    help: >-
      Remove the option from `jvm { options }`, or from `SERVER_JVMFLAGS` if you don't use mesosc. Java 17 doesn't
      support `UseConcMarkSweepGC`, `UseParNewGC`, `PrintGCDateStamps`, `UseGCLogFileRotation` or `MaxPermSize`

  - text: "Error: Could not create the Java Virtual Machine."
    cause: Java rejected one of ZooKeeper's JVM options
    help: >-
      The first line shows the option. If it is only part of a value, such as `-9` in `kill -9 %p`, quote the value,
      because it contains a space

  - text: "Error: A fatal exception has occurred. Program will exit."
    cause: Java rejected one of ZooKeeper's JVM options
    help: >-
      The first line shows the option. If it is only part of a value, such as `-9` in `kill -9 %p`, quote the value,
      because it contains a space

  - text: Error occurred during initialization of VM
    cause: Java can't start with the given options and the available memory
    general: true
    help: The next line shows the reason

  - text: "Unrecognized option: -Xlog:…"
    cause: Java 8 doesn't support `-Xlog:gc`, which newer versions use for garbage collection logs
    codes: [jvm-refused]
    help: Use `-Xloggc:FILE` instead, or upgrade Java

  - text: "Unrecognized option: --add-opens…"
    cause: Java 8 doesn't support modules or their options
    codes: [jvm-refused]
    help: Remove the option, which Java 8 doesn't need

  - text: Cannot invoke "jdk.internal.platform.CgroupInfo.getMountPoint()" because "anyController" is null
    cause: &unreadable-cgroups this Java build can't read the cgroups (v2) of a newer kernel or Docker version, and fails when JMX starts
    help: &newer-java Use a newer Java build or a newer image, or add `-XX:-UseContainerSupport` to the JVM options

  - text: jdk.internal.platform.cgroupv2.CgroupV2Subsystem.getInstance
    cause: *unreadable-cgroups
    help: *newer-java

  - text: "manifest for bitnami/zookeeper:… not found"
    cause: Docker Hub no longer has the tags of Bitnami's image
    help: >-
      Use the official image `zookeeper`, and run `mesosc check` on your files, because its variables and directories
      differ. `bitnamilegacy/zookeeper` has the old tags, but gets no updates

  - text: "SLF4J: No SLF4J providers were found."
    since: 3.8.5
    absentIn: [3.9.0, 3.9.1, 3.9.2, 3.9.3]
    cause: >-
      ZooKeeper ships with SLF4J 2, but the logback version on the class path supports only SLF4J 1, so nothing is
      logged
    help: Replace `logback-classic` 1.2 on the class path with 1.3.15 or a later 1.3 version

  - text: "Invalid maximum heap size: -Xmx…"
    cause: "`ZK_SERVER_HEAP` or `-Xmx` is not a valid heap size"
    help: >-
      Specify `ZK_SERVER_HEAP` in megabytes without a unit, because `zkEnv.sh` appends `m`. Specify `-Xmx` with a unit,
      as in `-Xmx2g`

  - text: "Invalid initial heap size: -Xms…"
    cause: the JVM's initial heap size is not a number with a unit
    help: Use the form `-Xms1g`

  - text: Initial heap size set to a larger value than the maximum heap size
    cause: "`-Xms` is larger than `-Xmx`, which ZooKeeper's scripts set to 1000 MB since 3.5.0"
    help: "Set the maximum too: use `jvm { heap }` in mesosc, or add `-Xmx` after `-Xms`"

  - text: Multiple garbage collectors selected
    cause: the JVM options select more than one garbage collector
    help: Keep only one of the options that end in `GC`

  - text: Conflicting collector combinations in option list
    cause: the JVM options select more than one garbage collector
    help: Keep only one of the options that end in `GC`

  - text: Could not reserve enough space for … object heap
    cause: the JVM heap is larger than the memory available on the host or in the container
    help: Lower `jvm { heap }` or `-Xmx`

  - text: "NoClassDefFoundError: org/apache/…"
    cause: a JAR file that ZooKeeper requires is missing, unreadable, or from a different version
    help: Reinstall ZooKeeper and its libraries, which are in the package `libzookeeper-java` on Debian and Ubuntu

  - text: "Error: Could not find or load main class …"
    cause: >-
      the ZooKeeper jar isn't at the path that the start script uses, or Java interpreted a JVM option without a leading
      hyphen as the class name
    codes: [jvm-refused]
    help: >-
      If the message shows part of a JVM option, correct that option. Since 3.5.5, the binaries are in the archive whose
      name ends in `-bin.tar.gz`; the other archive contains only source code

  - text: "UnsupportedClassVersionError: org/apache/zookeeper/… : Unsupported major.minor version …"
    since: 3.5.4
    cause: this ZooKeeper version requires Java 8 or newer
    codes: [java-unsupported]
    help: Install Java 8 or newer, and set `jvm { home = … }` to its directory

  - text: "Error: Exception thrown by the agent : java.rmi.server.ExportException: Port already in use: …"
    cause: >-
      the JMX port is already in use on this host, often by the server itself when `zkServer.sh status` or `zkCli.sh`
      runs with the server's JVM options
    codes: [port-clash]
    help: Set `JMXPORT`, which applies only to the server, instead of `com.sun.management.jmxremote.port`

  - text: "Error: Password file read access must be restricted: …"
    cause: the JMX password file is readable by other users
    help: Make the ZooKeeper user the owner of the file, and run `chmod 600` on it

  - text: "Error opening zip file or JAR manifest missing : …"
    cause: the jar specified by `-javaagent` doesn't exist, or the ZooKeeper user can't read it
    help: Install the jar, or remove the option

  - text: "Error: JAVA_HOME is not set and java could not be found in PATH."
    since: 3.5.1
    cause: ZooKeeper's scripts can't find a Java installation
    help: Install Java, or set `jvm { home = … }` to its directory

  - text: ZooKeeper data directory is missing at … fix the path or run initialize
    since: 3.5.0
    cause: "`ZOO_DATADIR_AUTOCREATE_DISABLE` is set, and `dataDir` has no `version-2`"
    help: If the server is new, run `zkServer-initialize.sh`. Otherwise, check that the disk is mounted
    recovery: *resync

  - text: ZooKeeper txnlog directory is missing at … fix the path or run initialize
    since: 3.5.0
    cause: "`ZOO_DATADIR_AUTOCREATE_DISABLE` is set, and `dataLogDir` has no `version-2`"
    help: If the server is new, run `zkServer-initialize.sh`. Otherwise, check that the disk is mounted
    recovery: *resync

  - text: no zookeeper to stop (could not find file …)
    cause: >-
      the PID file doesn't exist, because this server wasn't started by `zkServer.sh`, or was started with a different
      configuration
    help: >-
      Stop the server with the service manager that started it, or run `zkServer.sh` with the configuration that the
      server was started with

  - text: Starting zookeeper ... FAILED TO START
    since: 3.5.1
    cause: ZooKeeper exited within a second of starting
    help: Check its log, or the `.out` file in the same directory, for the reason

  - text: Starting zookeeper ... FAILED TO WRITE PID
    cause: the user that runs `zkServer.sh` can't write the PID file to `dataDir`
    help: Run the script as the ZooKeeper user. The server may already be running

  - text: Unable to find either secure or unsecure client port in any configs. Terminating.
    since: 3.5.9
    absentIn: [3.6.0, 3.6.1]
    cause: "`zkServer.sh status` found no client port in zoo.cfg"
    help: "Pass the server's configuration directory: `zkServer.sh --config DIR status`"

  - text: myid could not be determined, will not able to locate clientPort in the server configs.
    since: 3.5.9
    absentIn: [3.6.0, 3.6.1]
    cause: zoo.cfg has no `clientPort`, and `zkServer.sh status` can't read `myid` in `dataDir`
    help: Run the script as the ZooKeeper user

  - text: "zoo.cfg: No such file or directory"
    cause: "`zkServer.sh` can't find zoo.cfg"
    help: "Copy `conf/zoo_sample.cfg` to `conf/zoo.cfg`, or specify the directory: `zkServer.sh --config DIR start`"

  - text: Invalid arguments, exiting abnormally
    cause: ZooKeeper rejected its command line, or a value that it validates only after reading zoo.cfg
    general: true
    help: The exception that follows shows the reason

  - text: "ConfigException: Error processing …"
    cause: ZooKeeper can't read this file, or the file contains an invalid setting
    general: true
    help: The `Caused by` line shows the reason. You can also pass that line to `mesosc explain`

  - text: Couldn't instantiate …
    cause: ZooKeeper can't load the class specified by `serverCnxnFactory`, `watchManagerName` or `audit.impl.class`
    help: Correct the class name, or install the jar. `NettyServerCnxnFactory` requires the Netty jars

  - text: numSelectorThreads must be at least 1
    since: 3.5.0
    cause: "`nio.numSelectorThreads` is 0 or negative"
    help: Remove the setting. The default depends on the number of processors

  - text: maxCommitBatchSize must be positive, was …
    since: 3.6.0
    cause: "`commitProcessor.maxCommitBatchSize` is 0 or negative"
    help: Remove the setting, or set it to at least 1

  - text: maxConcurrentSyncs must be positive, was …
    since: 3.6.0
    cause: "`leader.maxConcurrentSnapSyncs` or `leader.maxConcurrentDiffSyncs` is 0 or negative"
    help: Remove the setting, or set it to at least 1

  - text: Buffer starting size … must be greater than …
    since: 3.6.0
    cause: "`intBufferStartingSizeBytes` is below 32"
    help: Remove the setting, or set it to at least 32

  - text: zookeeper.enforce.auth.enabled is true zookeeper.enforce.auth.schemes must be  configured.
    since: 3.7.0
    cause: "`enforce.auth.enabled` is set without `enforce.auth.schemes`"
    codes: [option-required]

  - text: Authentication scheme … is not available.
    since: 3.7.0
    cause: "`enforce.auth.schemes` contains a scheme that the server has no provider for"
    codes: [option-required]
    help: Set `authProvider.SCHEME` to the provider's class

  - text: "don't support this ACL digest algorithm: … in the current environment"
    since: 3.7.0
    cause: Java doesn't support the algorithm in `DigestAuthenticationProvider.digestAlg`
    help: Remove the setting, or specify an algorithm that Java supports, such as `SHA-256`

  - text: Cannot start /metrics server
    since: 3.6.0
    cause: the Prometheus port (7000 by default) is already in use on this host
    codes: [port-clash]
    help: Set `metricsProvider.httpPort` to a different port

  - text: Cannot boot MetricsProvider …
    since: 3.6.0
    cause: ZooKeeper can't load or start the class in `metricsProvider.className`, so it exits
    codes: [port-clash]
    help: The exception that follows shows the reason. Often, port 7000 is already in use

  - text: Unable to load jetty, not starting JettyAdminServer
    since: 3.5.0
    inconclusive: true
    cause: the Jetty jars are missing, so the admin server doesn't start
    help: This is harmless. To silence it, set `admin.enableServer = false`

  - text: Unable to start JettyAdminServer
    since: 3.5.0
    cause: the admin server has invalid settings, such as its certificates, so ZooKeeper keeps running without it
    help: >-
      The exception that follows shows the reason. If you don't need the admin server, set `admin.enableServer = false`

  - text: ProviderRegistry… - Problems loading …
    cause: the class in an `authProvider.N` setting can't be loaded, so the server keeps running without that provider
    help: Correct the class name, or install the jar. Until then, clients can't authenticate with that scheme

  - text: Not able to find valid snapshots in …
    cause: all of the server's snapshots are corrupt
    recovery: *resync

  - text: problem reading snap file …
    general: true
    cause: a snapshot is corrupt, incomplete or unreadable, so ZooKeeper tries the previous one
    help: Keep the file unless the exception that follows shows that it is corrupt
    recovery: *resync

  - text: mismatching magic headers … != …
    cause: a snapshot's header is corrupt, so ZooKeeper tries the previous snapshot
    help: If the server starts, move the file shown in the preceding line out of `version-2`
    recovery: *resync

  - text: Incorrent format of InputArchive when deserialize DataTree - missing acls
    cause: a snapshot is corrupt, so the server exits
    recovery: *resync

  - text: Last transaction was partial.
    inconclusive: true
    cause: a transaction log has an incomplete or corrupt record, so ZooKeeper ignores the rest of that file
    help: >-
      This is harmless after a crash or a power failure, which can interrupt the last write. Otherwise, the server may
      have started without some of its transactions
    recovery: *resync

  - text: "Delete empty tail log file to recover from corruption file: …"
    since: 3.9.3
    inconclusive: true
    cause: a full disk or a crash left the newest transaction log empty, so ZooKeeper deletes it
    help: This is harmless, but check that the disk has space

  - text: "Transaction log: … has invalid magic number … != …"
    cause: the file isn't a transaction log, or its header is corrupt
    recovery: *resync

  - text: >-
      No log files found to truncate! This could happen if you still have snapshots from an old setup or log files were
      deleted accidentally or dataLogDir was changed in zoo.cfg.
    since: 3.4.7
    cause: >-
      the server must discard transactions that the leader doesn't have, but they aren't in its transaction log
      directory
    help: >-
      If `dataLogDir` has changed, move `version-2/log.*` there from the previous directory
    recovery: *resync

  - text: Not able to truncate the log …
    cause: the server failed to discard transactions that the leader doesn't have, so it exits
    recovery: *resync

  - text: No space left on device
    cause: a disk that ZooKeeper writes to is full
    help: &free-space >-
      Free some space, and start the server if it is down. If it has kept running, its transaction log may be damaged: restart
      one server at a time, as `mesosc explain log-write-failed` describes. Set `autopurge.purgeInterval` to delete old snapshots

  - text: "FileNotFoundException: …/version-2/… (Permission denied)"
    cause: the data directory contains files owned by another user, often because the server was once started as root
    help: "Restore the owner, for example with `chown -R zookeeper: /var/lib/zookeeper`, and start the service if it is down"

  - text: The current epoch, … is less than the accepted epoch, …
    until: 3.5.1
    absentIn: [3.4.7, 3.4.8, 3.4.9, 3.4.10, 3.4.11, 3.4.12, 3.4.13, 3.4.14]
    cause: >-
      the `acceptedEpoch` file is older than `currentEpoch`, because of a full disk or an incomplete copy. The message
      has the two epochs reversed
    recovery: *resync

  - text: Ignoring notification from non-cluster member …
    until: 3.5.3
    absentIn: [3.4.13, 3.4.14]
    cause: the servers have different server lists
    codes: [members-differ]
    prevented: mesosc generates the server lines from the nodes

  - text: Couldn't find the leader with id = …
    cause: the other servers follow a leader that isn't in this server's list
    codes: [members-differ]
    help: Configure the same `server.N` lines on all servers, and perform a rolling restart

  - text: Exception when observing the leader
    inconclusive: true
    cause: >-
      the observer can't reach the leader or lost its connection, because the leader has stopped, is overloaded, or is
      blocked by a firewall
    help: >-
      The observer reconnects automatically. If the error recurs, check that it can reach the leader's peer port (2888)

  - text: Exception when observing the leader
    clues: ["Read timed out … registerWithLeader", "Read timed out … syncWithLeader"]
    cause: the observer connected to the leader, but the leader didn't register it or send its data within `initLimit`
    requires: *if-no-leader
    codes: [zk-timing]
    help: >-
      If the trace contains `syncWithLeader`, raise `initLimit` or reduce the size of the data. With
      `registerWithLeader`, the leader is paused or still waiting for a majority: check its log and its peer port (2888)
      before you raise `initLimit`

  - text: Exception when observing the leader
    clues: ["Read timed out … observeLeader"]
    cause: the observer had synced, but then received nothing from the leader within `syncLimit`
    requires: *if-no-leader-after-sync
    codes: [zk-timing]
    help: Check the leader for long garbage collection pauses and slow disk writes, or raise `syncLimit`

  - text: Exception when observing the leader
    clues: ["connectToLeader", "Connection refused"]
    cause: the observer can't connect to the leader's peer port
    requires: *if-cut-off
    codes: [address-loopback]
    help: >-
      Open the peer port (2888) between the servers, and check that the leader's own `server.N` address doesn't resolve
      to a loopback address

  - text: Exception when observing the leader
    clues: ["Unreasonable length"]
    cause: the leader sent a transaction or a znode that is larger than the observer's `jute.maxbuffer`
    codes: [limits-disagree]
    help: *raise-limit

  - text: Exception while listening
    until: 3.7.2
    cause: >-
      the election port is already in use, or the address in this server's `server.N` line doesn't belong to this host
    codes: [port-clash, address-duplicate]
    help: If the address is correct but belongs to a router or a container's host, set `quorumListenOnAllIPs`

  - text: Exception while listening
    until: 3.7.2
    clues: ["<unresolved>", "Unresolved address", "UnknownHostException"]
    cause: *unresolved-own-name
    help: *fix-own-name

  - text: Leaving listener thread for address … after … errors. Use … property to increase retry count.
    since: 3.6.0
    cause: the server can't open its election port, so it exits
    codes: [port-clash, address-duplicate]
    help: >-
      The preceding exceptions show the reason. If the address is assigned some time after boot, set
      `electionPortBindRetry = 0` to retry indefinitely

  - text: Leaving listener thread for address … after … errors. Use … property to increase retry count.
    since: 3.6.0
    clues: ["<unresolved>", "Unresolved address", "UnknownHostException"]
    cause: *unresolved-own-name
    help: *fix-own-name

  - text: "Leader failed to initialize any of the following sockets: …"
    since: 3.6.0
    cause: >-
      the server was elected leader but can't open its peer port, because the port is in use or the address in its
      `server.N` line doesn't belong to this host
    codes: [port-clash, address-duplicate]
    help: If the address is correct but belongs to a router or a container's host, set `quorumListenOnAllIPs`

  - text: "Leader failed to initialize any of the following sockets: …"
    since: 3.6.0
    clues: ["<unresolved>", "Unresolved address", "UnknownHostException"]
    cause: *unresolved-own-name
    help: *fix-own-name

  - text: initLimit exceeded on retries
    since: 3.5.1
    until: 3.5.10
    cause: the server cannot reach the leader's peer port
    requires: *if-cut-off
    codes: [address-loopback, port-clash]

  - text: Unexpected exception, retries exceeded. tries=…, remaining init limit=…, connecting to …
    since: 3.5.1
    cause: the follower can't reach the leader's peer port (2888)
    requires: *if-cut-off
    codes: [address-loopback]
    help: Open the port between the servers. The leader must not listen on a loopback address

  - text: Unexpected exception, retries exceeded. tries=…, remaining init limit=…, connecting to …
    since: 3.5.1
    clues: ["<unresolved>", "UnknownHostException"]
    cause: the leader's hostname doesn't resolve on this host
    help: Fix name resolution, or use an IP address

  - text: Timeout while waiting for epoch to be acked by quorum
    cause: the new leader received no response from a majority of the voters in time
    codes: [ensemble-even, zk-timing]
    help: Start the other servers. If they are running, raise `initLimit` so that they have time to sync

  - text: Timeout while waiting for NEWLEADER to be acked by quorum
    since: 3.4.6
    cause: too few followers synced with the new leader in time, so it steps down
    codes: [zk-timing]
    help: Start the other servers. If they are running, raise `initLimit` so that they have time to sync

  - text: Enough followers present. Perhaps the initTicks need to be increased.
    cause: a majority of the servers connected to the new leader, but didn't sync with it in time
    codes: [zk-timing]
    help: Raise `initLimit`

  - text: Closing connection to peer due to transaction timeout.
    since: 3.4.6
    cause: a follower took longer than `syncLimit` to write a transaction, so the leader disconnected it
    codes: [zk-timing]
    help: Check that follower for a slow disk, or raise `syncLimit`

  - text: Proposed leader epoch … is less than our accepted epoch …
    cause: *later-epoch
    codes: [majority-new]
    help: *compare-data

  - text: "Follower is ahead of the leader, leader summary: … (current epoch), … (last zxid)"
    cause: a server connected to a leader whose data is older than its own
    codes: [majority-new]
    help: >-
      The next election usually resolves this. If the error recurs, check whether servers without the ensemble's data
      form a majority

  - text: Committing zxid … but next pending txn …
    cause: the follower missed a transaction, so it exits to avoid diverging from the leader
    help: Restart the follower. It resyncs the missing data

  - text: zxid lower 32 bits have rolled over, forcing re-election, and therefore new epoch start
    inconclusive: true
    cause: the ensemble elects a new leader after four billion transactions under the same leader
    help: This is harmless. Clients reconnect automatically

  - text: too many concurrent sync.
    since: 3.6.0
    cause: more observers are trying to sync with the leader at the same time than it allows
    help: >-
      The observers retry automatically. To allow more, raise `leader.maxConcurrentSnapSyncs` or
      `leader.maxConcurrentDiffSyncs`

  - text: "too many concurrent snapshots: …"
    since: 3.5.0
    until: 3.5.10
    cause: more observers are trying to sync with the leader at the same time than it allows
    help: The observers retry automatically. To allow more, raise `leader.maxConcurrentSnapshots`

  - text: Initial message parsing error!
    since: 3.5.8
    absentIn: [3.6.0]
    inconclusive: true
    cause: >-
      something other than a ZooKeeper server connected to the election port, such as a port scanner or a health check
    help: This is harmless, unless the connection came from one of the servers. In that case, compare their versions

  - text: Got unrecognized protocol version …
    since: 3.5.1
    inconclusive: true
    cause: >-
      something other than a ZooKeeper server, such as a port scanner, connected to the election port, or a newer server
      connected with `multiAddress.enabled` set
    help: >-
      This is harmless, unless the connection came from one of the servers. Upgrade all servers before you set
      `multiAddress.enabled`

  - text: Cannot open secure channel to … at election address …
    since: 3.5.5
    cause: the server can't use its keystore or truststore for TLS between servers
    codes: [certificate-unusable]
    general: true
    help: The exception that follows shows the reason. You can also pass that line to `mesosc explain`

  - text: "Detected pause in JVM or host machine (eg GC): pause of approximately … ms"
    since: 3.5.10
    cause: the server paused, because of garbage collection or because the host is short of CPU or memory
    help: If the message recurs, increase the JVM heap, and check that the host isn't swapping

  - text: "Server failed to authenticate quorum learner, addr: …, closing connection"
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    cause: another server sent an incorrect password, or didn't authenticate at all
    codes: [login-unusable]
    help: Configure `QuorumLearner` on that server with a user from this server's `QuorumServer` section

  - text: "Server failed to authenticate quorum learner, addr: …, closing connection"
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    clues: ["Kerberos", "GSS", "krb5", "Krb5"]
    cause: Kerberos authentication between the servers failed
    help: >-
      Check that `quorum.auth.kerberos.servicePrincipal` matches the principal in each server's keytab, and that the
      clocks agree

  - text: "Server failed to authenticate quorum learner, addr: …, closing connection"
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    clues: ["using SASL: null"]
    needsClue: true
    inconclusive: true
    cause: a connection to the leader's peer port was closed before it sent any credentials
    help: This is harmless. The connection tests of `mesosc preflight`, of a rollout or of a port scanner cause it

  - text: "Authentication failed against server addr: …"
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    cause: another server rejected this server's credentials
    codes: [login-unusable]
    help: >-
      Configure `QuorumLearner` on this server with a user from the other server's `QuorumServer` section. Check the
      other server's log for the reason

  - text: "Authentication failed against server addr: …"
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    clues: ["Kerberos", "GSS", "krb5", "Krb5"]
    cause: Kerberos authentication between the servers failed
    help: >-
      Check that `quorum.auth.kerberos.servicePrincipal` matches the principal in each server's keytab, and that the
      clocks agree

  - text: Learner not trying to authenticate and authentication is required
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    cause: another server didn't authenticate, but `quorum.auth.serverRequireSasl` is set
    help: >-
      Set `quorum.auth.learnerRequireSasl` on all servers, and perform a rolling restart before you set
      `quorum.auth.serverRequireSasl`

  - text: Maintaining learner connection despite SASL authentication failure.
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    cause: another server failed to authenticate, but authentication isn't required yet
    codes: [login-unusable]
    help: Correct that server's credentials before you set `quorum.auth.serverRequireSasl`

  - text: SASL authorization completed, … is not authorized to connect
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    cause: the hostname in another server's Kerberos principal doesn't appear in any `server.N` line
    help: Use the same hostnames in the server lines and the principals

  - text: Failed to create SaslServer (FIPS mode may be blocking DIGEST-MD5)
    since: 3.9.6
    cause: ZooKeeper rejects password authentication in FIPS mode, which is the default since 3.9
    codes: [login-unusable]
    help: Set `fips-mode = false`, or use Kerberos

  - text: SaslServer failed to initialize (FIPS mode may have blocked DIGEST-MD5). Cannot authenticate client.
    since: 3.9.6
    cause: ZooKeeper rejects password authentication in FIPS mode, which is the default since 3.9
    codes: [login-unusable]
    help: Set `fips-mode = false`, or use Kerberos

  - text: "Could not configure server because SASL configuration did not allow the  ZooKeeper server to authenticate itself properly: …"
    cause: >-
      the server can't authenticate with the `Server` section of its JAAS file, usually because Kerberos rejects the
      principal or the keytab
    codes: [login-unusable]
    help: The end of the line shows the reason. To test both, run `kinit -k -t KEYTAB PRINCIPAL` as the ZooKeeper user

  - text: server principal name/hostname determination error
    cause: the server's Kerberos principal isn't of the form `zookeeper/HOST@REALM`
    help: Correct `principal` in the JAAS file

  - text: No rules applied to …
    cause: no rule in `security.auth_to_local` matches a client's Kerberos principal
    help: Add a rule for that principal, or append `DEFAULT`

  - text: Can't get Kerberos configuration
    cause: "`requireKerberosConfig` is set, but Java can't find a usable `krb5.conf`"
    help: Install the file as `/etc/krb5.conf`, or specify its path with `-Djava.security.krb5.conf=FILE`

  - text: "The TGT cannot be renewed beyond the next expiry date: …"
    cause: the Kerberos ticket expires soon and can't be renewed again
    help: Use a keytab, or extend the renewable lifetime with `modprinc -maxrenewlife` in `kadmin`

  - text: "Could not refresh TGT for principal: …."
    cause: Kerberos refused to renew the ticket
    help: >-
      The exception that follows shows the reason. Check that the KDC is reachable, and that the keytab is up to date

  - text: "Could not renew TGT due to problem running shell command: …"
    cause: "`kinit -R` failed, so the Kerberos ticket will expire soon"
    help: >-
      Run `kinit` as the application's user and restart the application, or use a keytab. If `kinit` is installed at a
      different path, set the `kinit` option

  - text: Client cannot SASL-authenticate because the specified JAAS configuration section '…' could not be found.
    cause: the client's JAAS file lacks the section specified by `zookeeper.sasl.clientconfig`
    help: Correct the name, or add the section

  - text: >-
      Zookeeper client cannot authenticate using the … section of the supplied JAAS configuration: '…' because of a
      RuntimeException: …
    cause: >-
      the client can't read its JAAS file, because the file is missing, is owned by another user, or has a syntax error
    general: true
    help: The end of the line shows the reason

  - text: >-
      Client authentication scheme(s) … does not match with any of the expected authentication scheme …, closing
      session.
    since: 3.7.0
    cause: >-
      `enforce.auth.enabled` or `sessionRequireClientSASLAuth` is set, but a client didn't authenticate, or used a
      different scheme
    alsoAfter: probe
    codes: [requirement-unmet]
    help: >-
      Configure the client with credentials for an accepted scheme. Each health check of `mesosc status` or of a rollout
      also causes this message once, which is harmless

  - text: "No authentication provider for scheme: … has …"
    cause: a client tried to authenticate with a scheme that the server has no provider for
    help: Set `authProvider.SCHEME` to the provider's class. The end of the line lists the available schemes

  - text: "Authentication failed for scheme: …"
    cause: a client sent an incorrect username or password
    help: Correct the client's credentials

  - text: "Keystore is required for SSL server: …"
    since: 3.9.0
    cause: "`secureClientPort` is set, but there is no keystore"
    codes: [option-required]
    help: Set `ssl.keyStore.location`

  - text: zookeeper.ssl.….location not specified
    since: 3.5.5
    cause: a server or client uses TLS, but the keystore or truststore option shown in the message isn't set
    help: Set that option. Clients don't need a keystore if the servers set `ssl.clientAuth = none`

  - text: "Unable to auto-detect store file type from file name: …"
    since: 3.5.5
    cause: a keystore or truststore has no configured type, and its name doesn't end in `.jks`, `.pem` or `.p12`
    help: "Rename the file, or set the type: `ssl.keyStore.type` or `ssl.trustStore.type`"

  - text: No enum constant …KeyStoreFileType.…
    since: 3.5.5
    cause: ZooKeeper doesn't support this keystore or truststore type
    help: >-
      Use `JKS`, `PEM` or `PKCS12` (since 3.5.7), or remove the setting if the file name ends in `.jks`, `.pem` or
      `.p12`

  - text: "Certificate file does not contain any certificates: …"
    since: 3.5.5
    cause: a PEM file contains no `BEGIN CERTIFICATE` block
    codes: [certificate-unusable]
    help: Add the certificate to the file. In a keystore, put it after the private key

  - text: Exception occurred when reading secret from file …
    since: 3.8.0
    cause: ZooKeeper can't read a password file, such as the one in `ssl.keyStore.passwordPath`
    help: Correct the path, or make the ZooKeeper user the owner of the file

  - text: keystore password was incorrect
    cause: the keystore or truststore password is incorrect
    codes: [certificate-unusable]
    help: To test the password, run `keytool -list -keystore FILE`

  - text: Invalid keystore format
    cause: the format of a keystore or truststore doesn't match its file extension or configured type
    codes: [certificate-unusable]
    help: >-
      Set `ssl.keyStore.type` and `ssl.trustStore.type` to the actual formats. For a PEM file, `head -1 FILE` shows
      `-----BEGIN`

  - text: the trustAnchors parameter must be non-empty
    cause: a truststore contains no CA certificate
    codes: [certificate-unusable]
    help: >-
      Import the CA certificate: `keytool -importcert -file ca.pem -keystore FILE`. A private key entry is not a
      substitute

  - text: Could not retrieve the SSLContext from supplier source '…' provided in the property '…'
    since: 3.6.0
    cause: the class in `ssl.context.supplier.class` can't be loaded
    help: Correct the class name, install the jar, or remove the option and set `ssl.keyStore.location`

  - text: Failed to load authentication certificates for admin server.
    since: 3.6.0
    cause: >-
      the admin server is configured for HTTPS, but can't read the `ssl.quorum` keystore and truststore that it uses
    codes: [certificate-unusable]
    help: >-
      Set `ssl.quorum.keyStore.location` and `ssl.quorum.trustStore.location`, or disable `admin.forceHttps` and
      `admin.portUnification`

  - text: "Certificate for <…> doesn't match any of the subject alternative names: …"
    since: 3.5.5
    cause: the peer's certificate doesn't contain the hostname or address used to connect to it
    codes: [certificate-rejected]
    help: Issue certificates whose `subjectAltName` contains the node's address or hostname

  - text: "Certificate for <…> doesn't match common name of the certificate subject: …"
    since: 3.5.5
    cause: the peer's certificate doesn't contain the hostname or address used to connect to it
    codes: [certificate-rejected]
    help: Issue certificates whose `subjectAltName` contains the node's address or hostname

  - text: Failed to verify host address, and reverse lookup is disabled
    since: 3.8.6
    absentIn: [3.9.0, 3.9.1, 3.9.2, 3.9.3, 3.9.4]
    cause: the peer's certificate contains its hostname but not its address, and reverse DNS lookups are disabled
    codes: [certificate-rejected]
    help: >-
      Issue certificates that also contain the node's address, or set `ssl.allowReverseDnsLookup`
      (`ssl.quorum.allowReverseDnsLookup` between servers)

  - text: Unsupported or unrecognized SSL message
    cause: a TLS client connected to a port that doesn't use TLS
    codes: [tls-mismatch]
    help: Connect to `secureClientPort`, or connect to `clientPort` without TLS

  - text: "NotSslRecordException: not an SSL/TLS record: …"
    since: 3.5.1
    cause: a client connected to the TLS port without TLS
    codes: [tls-mismatch]
    help: Configure TLS on the client, with the settings from `mesosc client-config`, or use `clientPort` if it is open

  - text: Empty client certificate chain
    alsoAfter: probe
    cause: a client presented no certificate, but the server requires one
    codes: [certificate-rejected]
    help: Configure the client with a keystore, or set `ssl.clientAuth = none`

  - text: "Received fatal alert: certificate_unknown"
    cause: the peer rejected the certificate of this server or client
    codes: [certificate-rejected]
    help: >-
      Check the peer's log for the reason. Usually its truststore lacks the CA, or the certificate lacks the node's
      hostname

  - text: "Received fatal alert: bad_certificate"
    cause: the peer rejected the certificate of this server or client, or requires a certificate and received none
    codes: [certificate-rejected]
    help: Check the peer's log for the reason

  - text: Blocked insecure connection attempt
    alsoAfter: probe
    since: 3.5.5
    cause: another server connected without TLS, but `sslQuorum` is set on this server
    codes: [tls-mismatch]
    help: Set `portUnification` on all servers until every server has `sslQuorum` enabled

  - text: "X509 Auth provider not found: …"
    since: 3.5.7
    cause: >-
      `ssl.authProvider` specifies a scheme that the server has no provider for, so the server rejects all TLS clients
    help: Set `authProvider.SCHEME` to the provider's class, or remove `ssl.authProvider`

  - text: Error getting peer certificates
    since: 3.5.7
    cause: a TLS client presented no certificate, but the server requires one
    help: Configure the client with a keystore, or set `ssl.clientAuth = none`

  - text: unable to set up SslAuthProvider, turning off client port unification
    since: 3.5.7
    cause: >-
      `client.portUnification` is set, but the server can't use its keystore or truststore, so `clientPort` doesn't
      accept TLS
    codes: [certificate-unusable]
    general: true
    help: The exception that follows shows the reason

  - text: Unable to read additional data from server sessionid …, likely server has closed socket
    cause: >-
      the server closed the connection, because it has no leader, rejected the credentials, has too many connections
      from this host, or requires TLS
    help: Check the server's log for the reason. The client tries the next server

  - text: channel for sessionid … is lost
    since: 3.5.1
    cause: >-
      the server closed the connection, because it has no leader, rejected the credentials, has too many connections
      from this host, or requires TLS
    help: Check the server's log for the reason. The client tries the next server

  - text: "Unable to resolve address: …"
    since: 3.5.5
    cause: the client can't resolve a hostname in its connection string
    help: Correct the hostname, or fix name resolution on the client

  - text: A HostProvider may not be empty!
    cause: the client's connection string contains no servers
    help: Use the form `zk1:2181,zk2:2181,zk3:2181`

  - text: Path must not end with / character
    cause: a path ends with `/`, such as the chroot path in the client's connection string (`…:2181/kafka/`)
    help: Remove the trailing `/`

  - text: Invalid path string "…" caused by …
    cause: a path contains an empty segment, `.`, `..`, or a character that ZooKeeper doesn't allow
    help: In a connection string, specify the path only once, at the end, as in `zk1:2181,zk2:2181/kafka`

  - text: Too many connections max allowed is …
    since: 3.6.0
    cause: the server has more connections than `maxCnxns` allows
    help: Close unused connections (`ss -tn` on the server's host lists them), or raise `maxCnxns`

  - text: Refusing session request for not-read-only client …
    cause: the server has no leader, and serves only read-only clients
    help: >-
      Start a majority of the servers. If they are running, check their logs for the reason that no leader is elected

  - text: Rejecting large request
    since: 3.6.0
    cause: the large requests in progress exceed `largeRequestMaxBytes`, so the server closed the connection
    help: Send less data at a time, or raise `largeRequestMaxBytes` if the heap is large enough

  - text: "Quota exceeded: … count=… limit=…"
    until: 3.6.4
    cause: a path exceeds its quota for data size or znode count, which is only a warning up to 3.6
    help: >-
      Run `listquota PATH` in `zkCli.sh` to see the quota and the usage. Delete unused data, or change the quota with
      `setquota`

  - text: "Quota exceeded: … bytes=… limit=…"
    until: 3.6.4
    cause: a path exceeds its quota for data size or znode count, which is only a warning up to 3.6
    help: >-
      Run `listquota PATH` in `zkCli.sh` to see the quota and the usage. Delete unused data, or change the quota with
      `setquota`

  - text: "Quota exceeded: … [current …"
    since: 3.7.0
    cause: a path exceeds its quota for data size or znode count, and `enforceQuota` is set
    help: >-
      Run `listquota PATH` in `zkCli.sh` to see the quota and the usage. The server rejects writes that exceed a hard
      quota, and only logs a warning for a soft quota

  - text: Missing AuthenticationProvider for …
    cause: a client is authenticated with a scheme that the server no longer has a provider for
    help: Set `authProvider.SCHEME` to the provider's class on all servers

  - text: Reconfig operation requested but reconfig feature is disabled.
    since: 3.5.3
    cause: a client requested a membership change, but `reconfigEnabled` isn't set
    help: With mesosc, change the ensemble's nodes in the cluster file and roll out that change instead

  - text: KeeperErrorCode = Reconfig is disabled
    since: 3.5.3
    cause: the client requested a membership change, but `reconfigEnabled` isn't set
    help: With mesosc, change the ensemble's nodes in the cluster file and roll out that change instead

  - text: KeeperErrorCode = NodeExists for …
    cause: the path already exists
    help: >-
      If clients register at this path, as Kafka brokers do at `/brokers/ids/1`, either the previous session hasn't
      expired yet, or two clients have the same ID

  - text: KeeperErrorCode = Directory not empty for …
    cause: the path has children
    help: To delete the path with its children, run `deleteall PATH` in `zkCli.sh` (`rmr` before 3.5)

  - text: KeeperErrorCode = Quota has exceeded for …
    since: 3.7.0
    cause: the path exceeds its quota for data size or znode count, and `enforceQuota` is set
    help: >-
      Run `listquota PATH` in `zkCli.sh` to see the quota and the usage. Delete unused data, or change the quota with
      `setquota`

  - text: KeeperErrorCode = Session closed because client failed to authenticate for …
    since: 3.5.9
    cause: the servers require authentication, but the client's credentials are missing or incorrect
    codes: [requirement-unmet]
    help: >-
      Configure the client with valid credentials. The requirement comes from `sessionRequireClientSASLAuth` or
      `enforce.auth.enabled`

  - text: KeeperErrorCode = Op throttled due to high load for …
    since: 3.7.0
    cause: the server receives more requests than it can process in time
    help: Check for a slow disk or a client that sends too many requests, or raise `throttled_op_wait_time`

  - text: KeeperErrorCode = Not a read-only call for …
    cause: the client is connected to a server that has no leader, and therefore allows only reads
    help: Start a majority of the servers

  - text: "First digest mismatch on txn: …"
    since: 3.6.0
    cause: this server's data differs from the leader's
    help: Check which other servers log it. If most of them do, the leader's data is the one that differs
    recovery: *resync

  - text: Digests are not matching. Value is Zxid.
    since: 3.6.0
    cause: this server's data differs from the leader's
    help: Check which other servers log it. If most of them do, the leader's data is the one that differs
    recovery: *resync

  - text: Unsupported Txn with type=…
    cause: the data was written by a newer version, and contains a transaction type that this version doesn't support
    help: >-
      Return to the newer version. To stay on the old version, resync from servers that still run it, or restore the
      backup from before the upgrade
    recovery: *resync

  - text: SnapCount should be 2 or more. Now, snapCount is reset to 2
    since: 3.4.6
    cause: "`snapCount` is 0 or 1, so ZooKeeper uses 2 and would write a snapshot after every second transaction"
    help: Remove the setting. The default is 100000

  - text: … is not a valid value for preAllocSize
    cause: "`preAllocSize` isn't a number, so ZooKeeper uses 64 MB"
    help: Specify the value in kilobytes, without a unit

  - text: Interrupted while waiting for message on queue
    inconclusive: true
    cause: the connection to another server in the ensemble was replaced or closed
    help: This is harmless if that server reconnects

  - text: Interrupting SendWorker
    inconclusive: true
    cause: the connection to another server in the ensemble was closed, usually because that server is restarting
    help: This is harmless if that server reconnects

  - text: An exception was thrown by org.apache.zookeeper.server.NettyServerCnxnFactory$CertificateVerifier…
    inconclusive: true
    cause: a TLS connection was opened while the server wasn't serving clients
    help: This is harmless. Other messages show why it wasn't serving

  - text: PeerState set to LOOKING
    since: 3.6.0
    inconclusive: true
    cause: the server has lost its leader or its followers, and begins an election
    help: This is expected if a server is restarting. Otherwise, the preceding messages show the reason

  - text: Exception reading or writing challenge
    inconclusive: true
    cause: something connected to the election port, and didn't identify itself as a server
    help: This is harmless if it was a port scanner or a health check. Otherwise, check the other server's log

  - text: "Exception: Connection reset"
    inconclusive: true
    cause: the other side of a connection has ended without closing it
    help: This is expected if a client or a server has exited

  - text: "Exception: Broken pipe"
    inconclusive: true
    cause: the other side closed a connection before it had read the response
    help: This is expected if a client or a server has exited

  - text: java.nio.channels.CancelledKeyException
    inconclusive: true
    cause: a client's connection was closed while the server was preparing a response
    help: This is harmless, unless the clients' sessions expire

  - text: java.nio.channels.ClosedChannelException
    inconclusive: true
    cause: a client's connection was closed while the server was preparing a response
    help: This is harmless, unless the clients' sessions expire

  - text: Unexpected exception causing shutdown while sock still open
    until: 3.6.4
    inconclusive: true
    cause: the leader lost its connection to a follower or an observer
    help: This is expected if that server is restarting. Otherwise, check its log for the reason

  - text: Unexpected exception causing shutdown while sock still open
    until: 3.6.4
    clues: ["Read timed out"]
    cause: >-
      a follower or an observer didn't respond within `initLimit` while it was syncing, or within `syncLimit` afterward
    codes: [zk-timing]
    help: >-
      Check that server for long pauses and a slow disk. If it had just started, raise `initLimit`; otherwise, raise
      `syncLimit`

  - text: "Unexpected exception in LearnerHandler: …"
    since: 3.7.0
    inconclusive: true
    cause: the leader lost its connection to a follower or an observer
    help: This is expected if that server is restarting. Otherwise, check its log for the reason

  - text: "Unexpected exception in LearnerHandler: …"
    since: 3.7.0
    clues: ["Read timed out"]
    cause: >-
      a follower or an observer didn't respond within `initLimit` while it was syncing, or within `syncLimit` afterward
    codes: [zk-timing]
    help: >-
      Check that server for long pauses and a slow disk. If it had just started, raise `initLimit`; otherwise, raise
      `syncLimit`

  - text: First packet … is not FOLLOWERINFO or OBSERVERINFO!
    inconclusive: true
    cause: >-
      something other than a ZooKeeper server connected to the leader's peer port, such as a port scanner or a health
      check
    help: This is harmless

  - text: Error occurred while purging.
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2]
    cause: ZooKeeper can't scan its data directories for old snapshots, so the disk will fill up
    help: The exception that follows shows the reason. Usually, a directory is owned by another user

  - text: count should be greater than or equal to 3
    since: 3.4.8
    absentIn: [3.5.0, 3.5.1]
    cause: "`zkCleanup.sh` was run with a retention count below three"
    help: Run it with `-n 3` or more

  - text: Connected to an old server; r-o mode will be unavailable
    inconclusive: true
    cause: the client connected to a ZooKeeper 3.3 server, or to something that responds like one
    help: This is harmless

  - text: Problems while registering log4j … jmx beans!
    since: 3.5.2
    inconclusive: true
    cause: ZooKeeper can't expose its log levels over JMX, because parts of Log4j are missing
    help: This is harmless. To silence it, set `jmx.log4j.disable = true`

  - text: "Insufficient permission : …"
    since: 3.6.3
    cause: the znode's ACL doesn't permit this operation for the client
    help: >-
      Run `getAcl` in `zkCli.sh` to list the permissions, and authenticate as a user that has the required permission:
      `addauth digest USER:PASSWORD`

  - text: "Authentication is not valid : …"
    until: 3.6.2
    cause: the znode's ACL doesn't permit this operation for the client
    help: >-
      Run `getAcl` in `zkCli.sh` to list the permissions, and authenticate as a user that has the required permission:
      `addauth digest USER:PASSWORD`

  - text: >-
      No quorum of new config is connected and up-to-date with the leader of last commmitted config - try invoking
      reconfiguration after new servers are connected and synced
    since: 3.5.0
    cause: a majority of the servers passed to `reconfig` aren't running yet
    help: Start the new servers with the current members in their server list, and repeat the command

  - text: ZooKeeper data directory already exists at … (or use --force to force re-initialization)
    since: 3.5.0
    cause: "`zkServer-initialize.sh` found existing data, and left it unchanged"
    help: Start the server without running the script. `--force` deletes the data

  - text: 'SLF4J: Failed to load class "org.slf4j.impl.StaticLoggerBinder".'
    cause: the jar with the logging backend is missing, so nothing is logged
    help: For ZooKeeper, add `logback-classic` to the class path, or `slf4j-log4j12` before 3.8.0

  - text: log4j:WARN No appenders could be found for logger (…
    cause: the application can't find `log4j.properties`, so its Log4j output is lost
    help: Put the file in the same directory as zoo.cfg, or specify its path with `-Dlog4j.configuration=file:PATH`

  - text: There is insufficient memory for the Java Runtime Environment to continue.
    cause: the host or container has no memory left for the JVM
    help: Lower `jvm { heap }` or `-Xmx`, or add memory to the host

  - text: keystore not specified for client connection
    since: 3.5.1
    cause: "`secureClientPort` is set, but there is no keystore, so no client can connect to that port"
    codes: [option-required]
    help: Set `ssl.keyStore.location`

  - text: Truststore not specified for client connection
    since: 3.5.4
    cause: >-
      `secureClientPort` is set, but there is no truststore, so the server rejects clients that present a certificate
    codes: [setting-risky]
    help: Set `ssl.trustStore.location` or `ssl.clientAuth = none`

  - text: No trust manager available to authenticate
    since: 3.5.1
    cause: the server rejected a client, because it has no truststore to verify the client's certificate
    codes: [setting-risky]
    help: Set `ssl.trustStore.location` or `ssl.clientAuth = none`

  - text: Exiting JVM with code …
    since: 3.6.0
    inconclusive: true
    cause: the ZooKeeper server or `zkCli.sh` is exiting
    help: >-
      Code 0 means success, even if it is logged as an error. For other codes, the preceding lines show the reason: 1 is
      an exception, 2 the configuration, 3 the data directories, 4 the admin server, 10 a failure to write a snapshot,
      12 and 13 data that diverges from the leader's, and 14 the election port

  - text: maxCnxns is not configured, using default value …
    since: 3.6.0
    inconclusive: true
    cause: the total number of client connections is unlimited
    help: This is harmless

  - text: "Error in authenticating with a Zookeeper Quorum member: the quorum member's saslToken is null."
    cause: the server rejected the client's credentials, because the username or password is incorrect
    codes: [zk-credentials]
    help: >-
      Compare the client's JAAS file with `users`. The server's log shows whether the username or the password is
      incorrect

  - text: "Error in authenticating with a Zookeeper Quorum member: the quorum member's saslToken is null."
    clues: ["Kerberos", "GSS", "krb5", "Krb5"]
    cause: >-
      the server rejected the client's Kerberos ticket, because the ticket is for a different principal from the one in
      the server's keytab, or the keytab is outdated
    help: >-
      Clients request a ticket for `zookeeper/HOST`, where HOST is the server's canonical name. Give each server its own
      principal and a current keytab, and check `zookeeper.sasl.client.username` on the client. The server's log shows
      the reason

  - text: SASL authentication failed using login context '…'
    cause: the server rejected the client's credentials, because the username or password is incorrect
    codes: [zk-credentials]
    help: >-
      Compare the client's JAAS file with `users`. The server's log shows whether the username or the password is
      incorrect

  - text: SASL authentication failed using login context '…'
    clues: ["Kerberos", "GSS", "krb5", "Krb5"]
    cause: >-
      the server rejected the client's Kerberos ticket, because the ticket is for a different principal from the one in
      the server's keytab, or the keytab is outdated
    help: >-
      Clients request a ticket for `zookeeper/HOST`, where HOST is the server's canonical name. Give each server its own
      principal and a current keytab, and check `zookeeper.sasl.client.username` on the client. The server's log shows
      the reason

  - text: "DIGEST-MD5: digest response format violation. Mismatched response."
    cause: a client or another server sent an incorrect password
    codes: [zk-credentials, login-unusable]
    help: >-
      Configure clients with the password from `users`, and servers with the password from the `QuorumServer` section

  - text: Failed to authenticate using SASL
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    cause: another server in the ensemble sent an incorrect username or password
    codes: [login-unusable]
    help: Configure `QuorumLearner` on that server with a user from this server's `QuorumServer` section

  - text: Failed to authenticate using SASL
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    clues: ["Kerberos", "GSS", "krb5", "Krb5"]
    cause: Kerberos authentication between the servers failed
    help: >-
      Check that `quorum.auth.kerberos.servicePrincipal` matches the principal in each server's keytab, and that the
      clocks agree

  - text: Failed to authenticate using SASL
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    clues: ["using SASL: null", "using SASL\njava.io.EOFException"]
    needsClue: true
    inconclusive: true
    cause: a connection to the leader's peer port was closed before it sent any credentials
    help: This is harmless. The connection tests of `mesosc preflight`, of a rollout or of a port scanner cause it

  - text: "Exception handling connection, addr: …, closing server connection"
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    cause: another server in the ensemble sent an incorrect username or password, or didn't authenticate at all
    codes: [login-unusable]
    help: Configure `QuorumLearner` on that server with a user from this server's `QuorumServer` section

  - text: "Exception while connecting, id: …, addr: …, closing learner connection"
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    cause: another server in the ensemble rejected this server's credentials
    codes: [login-unusable]
    help: Configure `QuorumLearner` on this server with a user from the other server's `QuorumServer` section

  - text: Using DIGEST-MD5 for quorum authorization
    since: 3.7.2
    absentIn: [3.8.0, 3.8.1, 3.8.2, 3.9.0]
    inconclusive: true
    cause: servers authenticate to each other with passwords
    help: This is harmless, but Kerberos or TLS (`sslQuorum`) is more secure

  - text: "Node does not exist: …"
    cause: the path doesn't exist or, if it is being created, its parent doesn't exist
    help: >-
      `zkCli.sh` prefixes every path with the chroot path at the end of `-server`, as in `zk1:2181/kafka`. Connect
      without the chroot path, and create it first

  - text: Found … in …/version-2/currentEpoch
    cause: the `currentEpoch` file is empty or corrupt, usually because of a full disk or a power failure
    recovery: *resync

  - text: Found … in …/version-2/acceptedEpoch
    cause: the `acceptedEpoch` file is empty or corrupt, usually because of a full disk or a power failure
    recovery: *resync

  - text: "CRC corruption in snapshot :  …"
    until: 3.5.10
    cause: a snapshot is corrupt or incomplete, so ZooKeeper tries the previous one
    help: If the server starts, move the file shown in the preceding line out of `version-2`
    recovery: *resync

  - text: "IOException: CRC corruption"
    since: 3.6.0
    cause: a snapshot is corrupt or incomplete, so ZooKeeper tries the previous one
    help: If the server starts, move the file shown in the preceding line out of `version-2`
    recovery: *resync

  - text: Invalid Datatree, unable to find parent … of path …
    cause: a snapshot is corrupt or incomplete, so ZooKeeper tries the previous one
    help: If the server starts, move the file shown in the preceding line out of `version-2`
    recovery: *resync

  - text: Could not rename temporary file … to …
    cause: ZooKeeper can't replace one of its files, because of the permissions of the file or its directory
    help: Make the ZooKeeper user the owner of both

  - text: "Failed to delete empty tail log file: …"
    since: 3.9.3
    cause: a full disk left the newest transaction log empty, and ZooKeeper lacks permission to delete it
    help: Move the file out of `version-2`, and make the ZooKeeper user the owner of the data directory

  - text: Setting LearnerType to … but …
    until: 3.4.14
    cause: no `server.N` line matches the ID in this server's `myid`
    codes: [myid-unknown]
    prevented: mesosc writes `myid` and links it into `dataDir`

  - text: Wrong format of server string
    since: 3.5.0
    cause: a server passed to `reconfig` is in the wrong format
    help: Use the form `server.4=zk4:2888:3888;2181`

  - text: Configured value … for property … can not be parsed to …
    since: 3.5.3
    cause: a numeric client setting, such as `jute.maxbuffer`, isn't a valid number
    help: Specify the value without a unit

  - text: Path must start with / character
    cause: a path doesn't begin with `/`
    help: Use an absolute path, such as `/brokers`

  - text: "IOException: ZK down"
    cause: the server isn't connected to a leader, so it rejects clients
    help: >-
      Start a majority of the servers. If they are running, check their logs for the reason that no leader is elected

  - text: Authentication failed for session …
    since: 3.5.1
    cause: the server rejected a client's certificate
    codes: [certificate-rejected]
    help: Add the CA that signed the certificate to the server's truststore

  - text: Failed to trust certificate
    since: 3.5.1
    cause: the server rejected a client's certificate
    codes: [certificate-rejected]
    help: Add the CA that signed the certificate to the server's truststore

  - text: Certificate subject for <…> doesn't contain a common name and does not have alternative names
    since: 3.5.5
    cause: the peer's certificate contains no hostname or address
    codes: [certificate-rejected]
    help: Issue certificates whose `subjectAltName` contains the node's address or hostname

  - text: "Could not create SSLContext with specified auth provider: …"
    since: 3.5.1
    cause: "`ssl.authProvider` specifies a scheme that the server has no provider for"
    help: Set `authProvider.SCHEME` to the provider's class, or remove `ssl.authProvider`

  - text: Failed to initialize authentication mechanism using SASL
    since: 3.4.10
    absentIn: [3.5.0, 3.5.1, 3.5.2, 3.5.3]
    cause: the server can't initialize authentication between servers, so it exits
    codes: [login-unusable]
    general: true
    help: The `Caused by` line shows the reason

  - text: SASL authentication with Zookeeper Quorum member failed
    cause: the client failed to authenticate
    codes: [zk-credentials]
    general: true
    help: The exception that follows shows the reason

  - text: "An error: (…) occurred when evaluating Zookeeper Quorum Member's  received SASL token."
    cause: the client can't obtain a Kerberos ticket for the server
    help: >-
      The text in parentheses shows the reason. `Server not found in Kerberos database` means that no `zookeeper/HOST`
      principal exists for the hostname that the client resolves the server's address to

  - text: "Malformed Kerberos name: …"
    cause: a principal isn't of the form `NAME/HOST@REALM`
    help: Correct the principal in the JAAS file

  - text: Non-simple name … after auth_to_local rule …
    cause: a rule in `security.auth_to_local` leaves a `/` or `@` in a client's name
    help: Correct the rule so that only the first component remains

  - text: "next refresh: … is later than expiry …. This may indicate a clock skew problem."
    cause: the clocks of this host and the Kerberos server differ
    help: >-
      Synchronize both clocks with NTP, and restart the application. Until then, its authentication expires with the
      current ticket

  - text: "nextRefresh:… is in the past: exiting refresh thread."
    cause: the clocks of this host and the Kerberos server differ
    help: >-
      Synchronize both clocks with NTP, and restart the application. Until then, its authentication expires with the
      current ticket

  - text: Send worker leaving thread id … my id = …
    inconclusive: true
    cause: the connection to another server in the ensemble was closed, usually because that server is restarting
    help: This is harmless if that server reconnects

  - text: Got zxid … expected …
    inconclusive: true
    cause: a follower received its first transaction from a new leader
    help: This is harmless if `expected` is followed by `0x1`

  - text: JLine support is disabled
    inconclusive: true
    cause: the JLine jars are missing, so `zkCli.sh` has no command history or completion
    help: This is harmless

  - text: Received packet at server of unknown type …
    since: 3.4.6
    cause: a client sent a request that the server's version doesn't support
    help: >-
      Upgrade the servers, or use a ZooKeeper client library that matches their version. Curator 4 supports 3.4 servers
      only with the matching library, and Curator 5 doesn't support them at all

  - text: "Unreasonable buffer length: …"
    since: 3.4.7
    absentIn: [3.5.0]
    inconclusive: true
    cause: >-
      something other than a ZooKeeper server connected to the election port, such as a port scanner or a health check
    help: This is harmless, unless the connection came from one of the servers. In that case, compare their versions

  - text: "Failed to process transaction type: … error: …"
    cause: a transaction in the data directory is inconsistent with the preceding snapshot
    recovery: *resync

  - text: negotiated timeout = …
    cause: >-
      the session expires after this long without a heartbeat. Servers limit the timeout that a client requests to
      between `minSessionTimeout` and `maxSessionTimeout`
    help: If the client requested a longer timeout, raise `maxSessionTimeout`

  - text: "OutOfMemoryError: Java heap space"
    cause: the process needs more memory than the JVM's maximum heap size
    help: Raise the heap size with `jvm { heap = … }`, but keep it below the host's memory

  - text: "kafka.zookeeper.ZooKeeperClientTimeoutException: Timed out waiting for connection while in state: CONNECTING"
    cause: >-
      Kafka couldn't establish a session with any server in `zookeeper.connect`, because the addresses are wrong or
      blocked, the ensemble has no leader, or only one side uses TLS
    help: >-
      Run `mesosc status` to check that the ensemble is healthy, and `mesosc client-config --for kafka` to print the
      broker settings

  - text: >-
      kafka.common.InconsistentClusterIdException: The Cluster ID … doesn't match stored clusterId … in meta.properties.
    cause: >-
      the broker's data belongs to a different Kafka cluster from the one in ZooKeeper, because the path or ensemble in
      `zookeeper.connect` has changed, or ZooKeeper started without its data
    help: >-
      Restore the broker's previous `zookeeper.connect`, including its path if it had one, and ZooKeeper's previous
      `dataDir`. Don't delete `meta.properties`, because the topics are recorded only in ZooKeeper's previous data

  - text: "Invalid cluster.id in: …. Expected …, but read …"
    cause: >-
      the broker's data belongs to a different Kafka cluster from the one in ZooKeeper, because the path or ensemble in
      `zookeeper.connect` has changed, or ZooKeeper started without its data
    help: >-
      Restore the broker's previous `zookeeper.connect`, including its path if it had one, and ZooKeeper's previous
      `dataDir`. Don't delete `meta.properties`, because the topics are recorded only in ZooKeeper's previous data

  - text: "SocketException: Permission denied"
    cause: a port is below 1024, and the service doesn't run as root
    codes: [port-privileged]

  - text: "BindException: Permission denied"
    cause: a port is below 1024, and the service doesn't run as root
    codes: [port-privileged]

  - text: "Unrecognized option: …"
    cause: Java doesn't recognize one of ZooKeeper's JVM options
    help: Remove or correct the option in `jvm { options }`

  - text: KeeperErrorCode = NewConfigNoQuorum
    since: 3.5.0
    cause: >-
      a membership change was refused, because no majority of the new voters is connected to the leader and up to date
    help: >-
      Start the new servers first, and wait until they have synchronized. With mesosc, change the ensemble's nodes in
      the cluster file, and run `mesosc apply` instead of `reconfig`

  - text: KeeperErrorCode = ReconfigInProgress
    since: 3.5.0
    cause: an earlier membership change hasn't been committed yet
    help: Wait until it has finished, and send the request again

  - text: KeeperErrorCode = NoChildrenForEphemerals for …
    cause: the client tried to create a znode below an ephemeral one
    help: Create the parent as a persistent or a container znode

  - text: Clock skew too great
    cause: this host's clock differs from the Kerberos server's by more than its limit, usually five minutes
    help: Synchronize both clocks, for example with chrony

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

  - text: "java.lang.UnsupportedClassVersionError: org/apache/zookeeper/server/…"
    cause: the installed Java is older than this version of the service requires
    help: Install a newer Java, or set `jvm { home = … }` to one. `mesosc preflight` shows the required version

  - text: "java.io.IOException: No space left on device"
    cause: a disk that ZooKeeper writes to is full
    help: *free-space

  - text: "java.io.FileNotFoundException: … (No space left on device)"
    cause: a disk that ZooKeeper writes to is full
    help: *free-space

  - text: "java.nio.file.FileSystemException: …: No space left on device"
    cause: a disk that ZooKeeper writes to is full
    help: *free-space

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
      Run `mesosc certs`, or renew your own certificate, and run
      `mesosc apply --set full_restart=zookeeper --allow downtime`. If the certificate is a client's, only give that
      client the new one. If it shouldn't have expired, correct the host's clock

  - text: "java.security.cert.CertificateNotYetValidException: NotBefore: …"
    cause: a certificate isn't valid yet, because this host's clock is behind, or the issuer's was ahead
    help: >-
      Compare `date -u` on the hosts and on the controller, and correct the wrong clock. If it was the controller's, run
      `mesosc certs --renew` and `mesosc apply`

  - text: "CertPathValidatorException: validity check failed"
    cause: a certificate has expired or isn't valid yet, according to this host's clock
    help: >-
      Check the clock with `date -u`, and the certificates with `mesosc certs --check`. If one has expired, run `mesosc
      certs`, or renew your own certificate, and run `mesosc apply`, with `--set full_restart=zookeeper` if the servers
      reject each other

  - text: "Received fatal alert: certificate_expired"
    cause: the peer considers this side's certificate expired
    help: >-
      Run `mesosc certs`, or renew your own certificate, and run
      `mesosc apply --set full_restart=zookeeper --allow downtime`. If the certificate is a client's, only give that
      client the new one. If it shouldn't have expired, correct the host's clock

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
    general: true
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

  - text: "mesosc: not starting …"
    cause: a guard has refused the start, to protect the data or the ports
    help: The following lines of the log have the remedy
