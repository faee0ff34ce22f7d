# The declarations, sections and settings of the cluster file language. After a change, run `npm run generate`.
definitions:
  - &every-block [cluster, node, ensemble, masters, agents, framework]

declarations:
  include:
    form: include "PATH"
    summary: Includes other files. Takes a path or a glob relative to this file; each file is included once.
    snippet: include "$0"
  amend:
    form: amend DECLARATION
    summary: "Changes a declaration of an included file, such as production's in staging: `amend ensemble main { tickTime = 3000 }`. Addresses, a selector, a value, a node pattern and the cluster's name replace the included ones. Blocks are merged, and `drop KEY` removes a setting or section."
    snippet: amend $0
  drop:
    form: drop KEYWORD NAME
    summary: "Removes a declaration of an included file: `drop framework chronos`. In the block of an `amend`, `drop KEY` removes a setting or section, and `drop on SELECTOR` removes an override."
    snippet: drop $0
  let:
    form: let NAME = VALUE
    summary: "Defines a variable: `$NAME`, or `${NAME}` inside a string. `-D NAME=VALUE` overrides it."
    snippet: let ${1:name} = $0
  cluster:
    form: cluster NAME { … }
    summary: "Names the cluster. Its settings apply to all nodes: operating system, versions, packaging."
    snippet: "cluster ${1:name} {\n  $0\n}"
  group:
    form: group NAME = SELECTOR
    summary: Defines a name for a set of nodes, for use in selectors.
    snippet: group ${1:name} = $0
  node:
    form: node PATTERN at ADDRESSES { … }
    summary: Declares one or more hosts with their addresses. A pattern such as `m[1..3]` declares several, and `node * from json("PATH")` reads them from a file.
    snippet: node ${1:name[1..3]} at $0
  ensemble:
    form: ensemble NAME on SELECTOR { … }
    summary: Declares a ZooKeeper ensemble. Its settings are the keys of `zoo.cfg`.
    snippet: ensemble ${1:main} on $0
  masters:
    form: masters on SELECTOR { … }
    summary: Declares the Mesos masters. mesosc derives the quorum and the ZooKeeper URL.
    snippet: masters on $0
  agents:
    form: agents NAME on SELECTOR { … }
    summary: Declares Mesos agents. Use several named blocks for different kinds of agents.
    snippet: agents on $0
  framework:
    form: framework KIND as NAME on SELECTOR { … }
    summary: Declares a framework, such as Marathon. Name it with `as` to run it more than once.
    snippet: framework ${1:marathon} on $0
  client:
    form: client PRODUCT as NAME at ADDRESSES { … }
    summary: >-
      Declares a consumer that mesosc doesn't manage, such as Kafka, a load balancer or your operators, at addresses,
      patterns or networks.
    snippet: client ${1:kafka} at $0

# The other keywords, the functions and the built-in words, for `mesosc explain` and editors.
words:
  "on":
    kind: keyword
    form: on SELECTOR
    summary: >-
      Selects the nodes that a role runs on: names, patterns, wildcards, groups and labels such as `rack = a`, separated
      by commas. Inside a role, `on SELECTOR { … }` overrides settings for some of its nodes.
  at:
    kind: keyword
    form: at ADDRESSES
    summary: >-
      Lists one address for each node, in the order of their names. A variable or `json(…)` can supply a list or a
      map. A client also takes networks, nodes and groups.
  from:
    kind: keyword
    form: node PATTERN from json("PATH#/KEY")
    summary: >-
      Declares a node for each entry of a map that matches the pattern. An entry is an address, or an object with labels
      and the field `address`, `ip` or `ansible_host`.
  as:
    kind: keyword
    form: as NAME
    summary: Names a framework or a client, so that you can declare the same product more than once.
  except:
    kind: keyword
    form: SELECTOR except SELECTOR
    summary: Excludes nodes from a selector.
  secret:
    kind: function
    form: secret("env:NAME")
    summary: >-
      Reads a secret from an environment variable, or from a file with `secret("file:PATH")`. It never appears in
      messages or in world-readable files.
    snippet: secret("${1:env:NAME}")$0
  file:
    kind: function
    form: file("PATH")
    summary: The content of a file, relative to this one.
    snippet: file("$1")$0
  json:
    kind: function
    form: json("PATH#/KEY")
    summary: >-
      A value from a JSON file, such as Terraform's output. The path is relative to this file, and the keys after `#`
      select a part of it.
    snippet: json("$1")$0
  unset:
    kind: value
    form: KEY = unset
    summary: >-
      Omits an option or an environment variable that mesosc would otherwise set, so that the daemon uses its own
      default. For other keys, and in quotes, it is an ordinary string. To remove an inherited setting, use `drop KEY`.
  "true":
    kind: value
    form: KEY = true
    summary: Enables an option. Booleans are written in lowercase and without quotes.
  "false":
    kind: value
    form: KEY = false
    summary: Disables an option. Booleans are written in lowercase and without quotes.
  tasks:
    kind: value
    form: uses = [tasks]
    summary: In a client, the task ports of all agents. `ROLE/tasks` selects one `agents` block.
  node.name:
    kind: value
    form: '"${node.name}"'
    summary: The name of each node that the setting applies to. `${node.KEY}` is any other setting of the node.
  node.address:
    kind: value
    form: '"${node.address}"'
    summary: The address of each node that the setting applies to, as written after `at`.
  node.os:
    kind: value
    form: '"${node.os}"'
    summary: The operating system of each node that the setting applies to.
  cluster.name:
    kind: value
    form: '"${cluster.name}"'
    summary: The name of the cluster, after any `amend cluster`.
  allow:
    kind: keyword
    form: "# mesosc: allow CODE reason"
    summary: Suppresses one diagnostic on this line or the next. A reason is required.

otherWords:
  override: amend
  extend: amend
  remove: drop
  delete: drop
  slave: agents
  slaves: agents
  zookeeper: ensemble
  host: node
  hosts: node
  machine: node
  machines: node
  consumer: client
  var: let
  const: let
  vars: let
  variable: let
  locals: let
  export: let
  import: include
  source: include

settings:
  - facts:
      name: os
      type: string
      summary: The operating system of the nodes, which determines their init system, paths and packages. Required.
    places: [cluster, node]
    narrowing: refused
  - facts:
      name: cgroups
      type: string
      values: [v1, hybrid, v2]
      summary: The cgroup version that the nodes boot with, if it differs from the default of their operating system.
    places: [cluster, node]
    narrowing: refused
  - facts:
      name: firewall
      type: string
      values: [nftables, none]
      summary: "Who may connect: `nftables` admits only the cluster's nodes and its declared clients, and `none` leaves the ports to something else. It has no default."
    places: [cluster, node]
    narrowing: refused
  - facts:
      name: install
      type: boolean
      summary: "Lets a rollout install what the hosts lack: the daemons, Java, the service users, and the tools that mesosc needs."
      default:
        - { value: false }
    places: [cluster]
    narrowing: refused
  - facts:
      name: source_addresses
      type: list
      summary: Additional addresses or networks that a node connects from. In firewall rules, they replace its DNS name.
    takes: IP addresses and networks
    places: [cluster, node]
    narrowing: refused
  - facts:
      name: init
      type: string
      summary: The init system, if the operating system supports more than one.
    places: *every-block
  - facts:
      name: packaging
      type: string
      summary: How the daemon is installed and reads its configuration.
    places: *every-block
  - facts:
      name: prefix
      type: path
      summary: The directory where the tarball was unpacked. Defaults to a directory in `/opt`.
    places: *every-block
  - facts:
      name: version
      type: string
      summary: The version of the daemon. Required, unless the operating system's package determines it.
    takes: a version such as 1.11.0
    places: *every-block
  - facts:
      name: user
      type: string
      summary: The user that runs the service.
    places: *every-block
  - facts:
      name: zk
      type: zk
      summary: >-
        Where the daemon stores its state: an ensemble's path, or a ZooKeeper URL. Both can have credentials, as in
        `"mesos:${password}@main/mesos"`.
    places: [masters, framework]
  - facts:
      name: master
      type: master
      summary: "Where to discover the masters: an ensemble's path, or a ZooKeeper URL. Both can have credentials."
    places: [agents, framework]
  - facts:
      name: ids
      type: json
      summary: Server IDs by node, or from a label. The default is a node's position in the selector or, if JSON data decides which nodes are servers, the number at the end of its name.
    takes: 'server IDs, normally between 1 and 255, such as { m1: 1, m3: 9 } or "${node.zoo_id}"'
    places: [ensemble]
    narrowing: refused
  - facts:
      name: observers
      type: list
      summary: Nodes that serve clients but do not vote.
    takes: nodes such as zk4, zk[4..5], [zk4, zk5] or site = backup
    places: [ensemble]
    narrowing: refused
  - facts:
      name: servers
      type: list
      summary: Servers of an external ensemble, as host:port.
    takes: a list of addresses with the client port, such as ["zk1:2181", "zk2:2181"]
    places: [ensemble]
    narrowing: refused
  - facts:
      name: alias_of
      type: string
      summary: The ensemble that this external ensemble is an alias of, with the same servers at different addresses.
    takes: the name of another ensemble
    places: [ensemble]
    narrowing: refused
  - facts:
      name: metrics
      type: boolean
      summary: Enables ZooKeeper's Prometheus endpoint, on port 7000 by default.
      default:
        - { value: false }
    places: [ensemble]
    feature: true
  - facts:
      name: tls
      type: boolean
      summary: Encrypts the role's connections, with certificates that `mesosc certs` issues.
      default:
        - { value: false }
    places: [ensemble, masters, agents, framework]
    feature: true
  - facts:
      name: peerPort
      type: port
      summary: The port on which followers connect to the leader.
      default:
        - { value: 2888 }
    places: [ensemble]
  - facts:
      name: electionPort
      type: port
      summary: The port for leader elections.
      default:
        - { value: 3888 }
    places: [ensemble]
  - facts:
      name: advertiseClientPort
      type: boolean
      summary: Appends the client port to the server lines (`;2181`), for clients that read the list from the ensemble.
      default:
        - { value: false }
    places: [ensemble]
  - facts:
      name: otherPeerAddresses
      type: list
      pattern: ^(([\w.-]+|\[[\da-fA-F:.]+\])(:\d{1,5}:\d{1,5})?|[\da-fA-F]*(:[\da-fA-F]*){3,7}|[\da-fA-F]*::[\da-fA-F]*)$
      expects: a host, or HOST:PEER_PORT:ELECTION_PORT
      unique: true
      summary: Additional addresses at which the other servers reach a server.
    places: [ensemble]

sections:
  versions: "The software versions: `versions { mesos = 1.11.0 }`."
  certificates: "Where and how `mesosc certs` issues the certificates for `tls = true`. All settings are optional."
  ssh: >-
    How commands and the Ansible inventory connect to the hosts. Flags override these settings, and changing them
    restarts nothing.
  service: "How the init system runs the service: restarts, limits, hardening, and systemd directives such as `MemoryMax`."
  environment: Environment variables of the service.
  jvm: "The Java virtual machine: the Java installation, heap size and JVM options."
  backup: >-
    Scheduled backups of each ZooKeeper server's data. Upgrades, data moves and membership changes also begin with a
    backup.
  software: "Where `install = true` gets a role's daemon: from packages, a command, or for ZooKeeper, a tarball."
  resources: "Resources that the agent offers: `cpus = 8  mem = 30GB  ports = [31000..32000]`."
  users: >-
    Users who can authenticate, and their passwords: `kafka = secret("env:KAFKA_PASSWORD")`. All other clients are
    rejected. The ports between servers also need `peer_users`, TLS or the firewall. `users` authenticates clients but
    doesn't authorize them: any user can change a znode unless its ACL forbids that. `mesosc client-config --acls` prints
    the commands that confine each client to its path.
  peer_users: >-
    The credentials with which ZooKeeper servers authenticate to each other: `quorum = secret("env:QUORUM_PASSWORD")`.
    Servers authenticate as the first user, and accept all of them. To change the password without downtime, use three
    rollouts: add a second user, move it to the first position, and remove the old user.
  kerberos: >-
    Kerberos authentication for clients and between ZooKeeper servers. Each node needs a DNS name, a principal with that
    name, and a keytab. Like `users`, it authenticates clients but doesn't authorize them.
  attributes: Attributes that frameworks can use for placement.

service:
  - name: restart
    type: string
    values: [always, on-failure, "no"]
    summary: When the init system restarts the service.
    default:
      - { value: always }
  - name: restart_delay
    type: duration
    unit: s
    typical: 20
    summary: The delay before a restart, in whole seconds. For the built-in frameworks, the default is 5s.
    default:
      - { value: 20s }
  - name: open_files
    type: integer
    minimum: 64
    maximum: 1048576
    summary: The maximum number of open files.
    default:
      - { value: 16384 }
  - name: stop_timeout
    type: duration
    unit: s
    typical: 30
    minimum: 1
    summary: How long the service can take to stop before it is killed.
    default:
      - { value: 30s }
  - name: hardening
    type: boolean
    summary: >-
      Runs ZooKeeper in a systemd sandbox, without privileges, and with write access only to its own directories and /tmp.
    default:
      - { value: false }
  - name: executable
    type: path
    pattern: ^/[^\s'"\\$%{}]*[^\s'"\\$%{}/]$
    expects: the absolute path of a file, without spaces, quotes or any of `\` `$` `%` `{` `}`
    summary: "With `packaging = custom`: the executable of a Mesos master or agent."
  - name: working_directory
    type: path
    pattern: ^/
    expects: an absolute path
    summary: "With `packaging = custom`: the existing directory in which Java starts."
    default:
      - { value: / }
  - name: config_file
    type: path
    pattern: ^(?:/[\w.@+-]+){3,}$
    expects: a file in a directory of its own, such as /opt/zk/conf/zoo.cfg
    summary: "With `packaging = custom`: where mesosc writes ZooKeeper's configuration file."
    default:
      - { value: null, words: /etc/mesosc/zookeeper/conf/zoo.cfg }

jvm:
  - name: heap
    type: size
    unit: MB
    typical: 4096
    minimum: 1
    summary: The maximum heap size of the JVM.
    default:
      - { value: null, words: chosen by the daemon's start script or by Java }
  - name: options
    type: list
    separator: " "
    separateItems: true
    pattern: ^(?:\S+|[^\s=]+=(?!.*\s-[DX]).*)$
    expects: a list with one JVM option in each item
    summary: Additional JVM options.
  - name: classpath
    type: list
    separator: ":"
    summary: "With `packaging = custom`: the class path. `DIRECTORY/*` stands for all JAR files in a directory."
  - name: main_class
    type: string
    pattern: ^[A-Za-z_$][\w$]*(?:\.[A-Za-z_$][\w$]*)*$
    expects: a class name such as org.example.Main
    summary: "With `packaging = custom`: the class that starts the daemon."
    default:
      - { value: null, words: the daemon's own main class }
  - name: jar
    type: path
    pattern: ^/
    expects: an absolute path
    summary: "With `packaging = custom`: an executable JAR file, instead of `classpath` and `main_class`."
  - name: home
    type: path
    pattern: ^(?!.*/bin(/java)?/?$)/[^\s:]+$
    expects: a directory such as /usr/lib/jvm/java-8 (without /bin/java, spaces or colons)
    summary: "The Java installation that runs the service: the directory that contains `bin/java`."
    default:
      - { value: null, words: the host's `java` command }
  - name: version
    type: integer
    minimum: 5
    maximum: 99
    summary: >-
      The major version of the Java runtime, such as 8 or 17. This doesn't select a Java installation; `home` does.
    default:
      - { value: null, words: "the version in the name of `home`; without `home`, the operating system's default" }

kerberos:
  - name: principal
    type: string
    pattern: ^[\w.-]+/[\w.:-]+@[\w.-]+$
    expects: a principal such as "zookeeper/_HOST@EXAMPLE.COM"
    summary: The principal of each server. Required. mesosc replaces `_HOST` with the node's DNS name.
  - name: keytab
    type: path
    pattern: ^/[^"\\$\n\r]+$
    expects: a path on the server without quotes, backslashes or `$`, such as /etc/zookeeper/zookeeper.keytab
    summary: The path of the keytab on each server. Required. mesosc doesn't copy the keytab, but preflight checks it.
  - name: clients
    type: boolean
    summary: Whether clients authenticate with Kerberos. Set it to false to use `users` instead.
    default:
      - { value: true }
  - name: peers
    type: boolean
    summary: Whether servers authenticate to each other with Kerberos. Set it to false to use `peer_users` instead.
    default:
      - { value: true }

backup:
  - name: to
    type: path
    pattern: ^/
    expects: a directory on the server, such as /backup/zookeeper
    summary: The directory for the archives, on each server. Required. Prefer a separate disk.
  - name: every
    type: duration
    expects: a duration such as 15m, 1h or 1d
    summary: >-
      The interval between backups: a number of minutes that divides an hour, a number of hours that divides a day, 1d
      or 7d.
    default:
      - { value: 1h }
  - name: keep
    type: integer
    minimum: 1
    maximum: 100000
    summary: The number of scheduled backups that each server keeps. Older ones are deleted after a new one is verified.
    default:
      - { value: 48 }
  - name: after
    type: string
    expects: a shell command
    summary: >-
      A shell command that runs as root after each scheduled backup, for example to copy the archive off the host. The
      archive's path is `$1`. It can contain secrets.
    default:
      - { value: null, words: none }

software:
  - name: packages
    type: list
    pattern: ^[A-Za-z0-9][\w.+:~=*-]*[\w+*](?:/[a-z][a-z-]*)?$
    expects: package names (NAME, NAME=VERSION or NAME/SUITE for apt, NAME-VERSION for dnf and yum)
    summary: Packages from the hosts' own repositories. An upgrade installs them only if one is pinned to the new version.
  - name: command
    type: string
    expects: a shell command
    summary: >-
      A shell command that runs as root if the daemon or one of its `packages` is missing, and for an upgrade. It runs
      before `packages`, so it can add their repository.
  - name: mirror
    type: string
    pattern: ^https?://[\w.:\[\]-]+(/[\w.~%+/-]*)?$
    expects: a URL without credentials, such as https://dlcdn.apache.org/zookeeper
    summary: The site from which the controller downloads the tarball. It has the same directories as Apache's.
    default:
      - { value: null, words: Apache's archive }
  - name: tarball
    type: string
    expects: a path, relative to the cluster file
    summary: A tarball on the controller, or a directory that has it under its original name. Nothing is downloaded.
  - name: sha512
    type: string
    pattern: ^[0-9a-fA-F]{128}$
    expects: 128 hexadecimal digits
    summary: The SHA-512 checksum of the tarball.
    default:
      - { value: null, words: the .sha512 file next to the tarball }

certificates:
  - name: directory
    type: string
    expects: a directory, relative to the cluster file
    summary: The directory for the CA and the certificates. If it is set, it also has their keys, instead of secrets/.
    default:
      - { value: null, words: certs/CLUSTER next to the main cluster file }
  - name: validity
    type: duration
    expects: a duration such as 90d
    minimum: 1s
    maximum: 36500d
    summary: How long a new certificate is valid.
    default:
      - { value: 365d }
  - name: renew_before
    type: duration
    expects: a duration such as 30d
    summary: How long before its expiry `mesosc certs` renews a certificate.
    default:
      - { value: 30d, words: "30d, or a third of `validity` if that is shorter" }
  - name: issuer
    type: string
    values: [mesosc, external]
    summary: Who signs the certificates. With `external`, `mesosc certs` writes signing requests for your own CA.
    default:
      - { value: mesosc }
  - name: names
    type: list
    expects: DNS names and IP addresses
    summary: Additional names in each node's certificate, such as `"${node.name}.example.com"` or a load balancer.
    default:
      - { value: null, words: none }

ssh:
  - name: user
    type: string
    expects: a user name such as admin
    summary: The user who logs in to the hosts.
    default:
      - { value: null, words: from your SSH configuration }
  - name: sudo
    type: boolean
    summary: Runs commands as root through sudo. mesosc prompts for a password, or reads `MESOSC_SUDO_PASSWORD`.
    default:
      - { value: false }
  - name: jump
    type: string
    expects: a host such as bastion or "admin@bastion:2222"
    summary: The jump host, or several with commas between them. `user` and `port` don't apply to it.
    default:
      - { value: null, words: from your SSH configuration }
  - name: port
    type: port
    minimum: 1
    summary: The port of the hosts' SSH servers.
    default:
      - { value: null, words: from your SSH configuration }

client:
  - name: zk
    type: string
    expects: an ensemble's path such as main/solr
    summary: The ensemble that the client opens a session with, and the client's path in it. `main/` is the root.
    default:
      - { value: null, words: "for a known product, its usual path in the only ensemble" }
  - name: uses
    type: list
    expects: names of roles, `tasks` or `metrics`
    summary: >-
      The roles that the client connects to, apart from its session. `tasks` is the agents' task ports, and `metrics` is
      the metrics of every role. `ROLE/tasks` and `ROLE/metrics` select one role.
    default:
      - { value: null, words: "none; for `client prometheus`, [metrics]" }
  - name: version
    type: string
    pattern: ^\d{1,9}(\.\d{1,9}){0,4}$
    expects: a version such as 9.8
    summary: The version of the client's product, which determines the features that it supports.
    default:
      - { value: null, words: the newest version that uses ZooKeeper }
  - name: user
    type: string
    expects: one of the ensemble's users
    summary: The user that the client authenticates as, from the ensemble's `users`.
    default:
      - { value: null, words: "the only user, or the one that is named after the client or its product" }
  - name: tls
    type: boolean
    summary: Whether the client connects to the ensemble's TLS port.
    default:
      - { value: null, words: "if the ensemble requires TLS, or has `tls = true` and the product supports it" }
  - name: session_timeout
    type: duration
    unit: ms
    minimum: 1
    maximum: 2147483647
    summary: The session timeout that the client requests.
    default:
      - { value: null, words: the product's default }
  - name: max_buffer
    type: size
    unit: B
    minimum: 1
    maximum: 2147483647
    summary: The size of the largest packet that the client handles (`jute.maxbuffer`).
    default:
      - { value: null, words: the ensemble's limit }

resources:
  cpus: CPUs, for example 8
  mem: memory, for example 30GB
  disk: disk space, for example 200GB
  ports: ports, for example [31000..32000]
  gpus: GPUs, for example 4
