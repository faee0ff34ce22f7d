# yaml-language-server: $schema=../../schemas/yaml/options.json
options:
  - name: advertise_ip
    summary: IP address to advertise, if it differs from the one to listen on
    type: ip
    since: 0.24.0
    notes:
      - text: Agents, frameworks and the other masters connect to this address.
        sources:
          - "apache/mesos: 3rdparty/libprocess/src/process.cpp (initialize)"

  - name: advertise_port
    summary: Port to advertise, if it differs from the one to listen on
    type: port
    since: 0.24.0
    notes:
      - text: The master doesn't listen on this port, so forward it to `port`.
        sources:
          - "apache/mesos: 3rdparty/libprocess/src/process.cpp (Flags)"

  - name: cluster
    summary: Name of the cluster, shown in the web interface
    type: string

  - name: domain
    summary: Region and zone of the master, as JSON
    type: json
    shape: domain
    since: 1.4.0
    detours:
      - title: changing the masters' region
        part: '"region":\{[^}]*\}'
        replaces: true
        stops: true
        sources:
          - "apache/mesos: src/master/master.cpp (detected)"
      - title: removing the domain from agents
        to: ""
        with: mesos-agent.domain
        rounds:
          - settings: {}
            keeps: [domain]
            result: agents can register without a domain
            until: others
        sources:
          - "apache/mesos: src/master/master.cpp (_registerSlave)"

  - name: help
    summary: Print all options and exit
    type: boolean
    default:
      - { value: false }
    managed:
      why: the daemon would print its options and exit

  - name: hostname
    summary: Hostname to advertise
    type: host
    notes:
      - text: If unset, the master resolves it from the advertised IP address, and exits if the lookup fails.
    outside:
      - text: >-
          make sure that users of the web interface can resolve and reach the new `hostname`: the other masters redirect
          browsers to it
        sources:
          - "apache/mesos: src/master/http.cpp (redirect)"

  - name: hostname_lookup
    summary: Look up the hostname if it isn't set, instead of advertising the IP address
    type: boolean
    since: 0.25.0
    default:
      - { value: true }
    ineffective:
      - when: { option: hostname }
        why: "`hostname` is set"
        sources:
          - "apache/mesos: src/master/master.cpp (Master)"

  - name: ip
    summary: IP address to listen on
    type: ipv4
    notes:
      - text: Must be an IPv4 address of the node, not a hostname.

  - name: ip_discovery_command
    summary: Command that prints the IP address to listen on
    type: string
    executable: true
    since: 0.24.0
    conflicts:
      - { option: ip }

  - name: master_contender
    summary: Module for participating in leader election
    type: string
    values: []
    modules: true
    since: 1.0.0
    conflicts:
      - { option: zk }
    requires:
      - { option: master_detector }

  - name: master_detector
    summary: Module for detecting the leading master
    type: string
    values: []
    modules: true
    since: 1.0.0
    conflicts:
      - { option: zk }
    requires:
      - { option: master_contender }

  - name: port
    summary: Port to listen on
    type: port
    default:
      - { value: 5050 }
    notes:
      - text: Overrides the environment variable LIBPROCESS_PORT.

  - name: quorum
    summary: Number of masters that must agree on each change to the registry
    type: integer
    requiredIf:
      - when: [{ option: registry, is: replicated_log }, { option: zk }]
    minimum: 1
    storedAs: int32
    notes:
      - text: Counts masters, not ZooKeeper servers.
      - text: >-
          If it is too small, the registry can silently split in two. If it is too large, the replicated log is never
          initialized, and every leader exits after a minute.

  - name: version
    summary: Print the version and exit
    type: boolean
    default:
      - { value: false }
    managed:
      why: the daemon would print its version and exit
      instead: version = VERSION

  - name: webui_dir
    summary: Directory of the web interface's files
    type: path
    input: true
    default:
      - { value: null, words: set at build time }

  - name: work_dir
    summary: Directory for persistent state
    type: path
    requiredIf:
      - when: { option: registry, is: replicated_log }
    risky:
      - when: { below: /tmp }
        why: "risks losing the replicated log: systems clean `/tmp` at boot or after a few days"
    notes:
      - text: Contains the replicated log. Two masters must not share it.

  - name: zk
    summary: ZooKeeper URL for leader election
    type: zk
    requiredIf:
      - when: { members: 2 }
        unless: { option: master_contender }
    notes:
      - text: mesosc always writes the ports, because Mesos never connects to a server without one.
      - text: The path must not be `/`.
      - text: >-
          To protect the masters' znodes, add credentials, as in `"mesos:${password}@main/mesos"`. Agents and frameworks
          get them too, but only to locate the masters.

  - name: zk_session_timeout
    summary: ZooKeeper session timeout
    type: duration
    unit: mesos
    default:
      - { value: 10secs }
    above: 0secs
    notes:
      - text: If the leader's host fails, it takes this long to elect another master.
        sources:
          - "apache/mesos: src/master/contender/zookeeper.cpp"
