# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &fixed-across-restarts
    text: An existing agent refuses to restart with a different value.

options:
  - name: advertise_ip
    summary: IP address to advertise, if it differs from the one to listen on
    type: ip
    since: 0.27.0
    outside:
      - text: >-
          make sure that the advertised address is also reachable from the agent's own host: executors connect to it
        sources:
          - "apache/mesos: src/slave/slave.cpp (executorEnvironment: MESOS_SLAVE_PID)"

  - name: advertise_port
    summary: Port to advertise, if it differs from the one to listen on
    type: port
    since: 0.27.0
    outside:
      - text: "also forward the advertised port for connections from the agent's own host: executors connect to it"
        sources:
          - "apache/mesos: src/slave/slave.cpp (executorEnvironment: MESOS_SLAVE_PID)"

  - name: domain
    summary: Region and zone of the agent, as JSON
    type: json
    shape: domain
    since: 1.4.0
    notes:
      - *fixed-across-restarts
      - text: >-
          Frameworks without the `REGION_AWARE` capability receive no offers from agents outside the masters' region.
        sources:
          - "apache/mesos: src/master/allocator/mesos/hierarchical.cpp"

  - name: help
    summary: Print all options and exit
    type: boolean
    default:
      - { value: false }
    managed:
      why: the daemon would print its options and exit

  - name: hostname
    summary: Hostname to advertise to frameworks and in the web interface
    type: host
    notes:
      - text: If unset, the agent resolves it from the advertised IP address, and exits if the lookup fails.
      - text: >-
          An existing agent refuses to restart with a different hostname. To keep its tasks, set the name that it
          registered with.
    outside:
      - text: make sure that users who browse sandboxes in the web interface can resolve the new name
        sources:
          - "apache/mesos: src/webui (agentURLPrefix)"

  - name: hostname_lookup
    summary: Look up the hostname if it isn't set, instead of advertising the IP address
    type: boolean
    since: 0.25.0
    default:
      - { value: true }
    ineffective:
      - when: { option: hostname }
        why: it applies only if `hostname` is not set
        sources:
          - "apache/mesos: src/slave/slave.cpp (initialize)"

  - name: ip
    summary: IP address to listen on, also reported to frameworks
    type: ipv4
    notes:
      - text: Must be an IPv4 address of the node, not a hostname.

  - name: ip6
    summary: IPv6 address to advertise for containers on the host network
    type: ipv6
    since: 1.4.0
    notes:
      - text: >-
          The agent doesn't listen on this address. It only reports it as the address of containers on the host network.
        sources:
          - "apache/mesos: src/slave/flags.cpp"

  - name: ip6_discovery_command
    summary: Command that prints the IPv6 address to advertise
    type: string
    executable: true
    since: 1.4.0
    conflicts:
      - { option: ip6 }

  - name: ip_discovery_command
    summary: Command that prints the IP address to listen on
    type: string
    executable: true
    since: 0.24.0
    conflicts:
      - { option: ip }

  - name: master
    summary: ZooKeeper URL of the masters, or the address of a single master
    type: master
    required: { until: 0.28.3 }
    requiredIf:
      - unless: { option: master_detector }
    notes:
      - text: >-
          An address must include a port. It always refers to the same master, even if another one becomes the leader.
    detours:
      - title: downgrade of agents from 1.2.0
        changes: release
        before: { since: 1.2.0, until: 1.2.0 }
        until: 1.1.3
        problem: version 1.2.0 agents crash when version {after} masters assign them a task (MESOS-7478)
        first: roll out mesos 1.2.1 first, and then this change
        sources:
          - "apache/mesos@1.2.1: CHANGELOG (1.2.1)"

  - name: master_detector
    summary: Module for detecting the leading master
    type: string
    values: []
    modules: true
    since: 1.0.0
    conflicts:
      - { option: master }

  - name: port
    summary: Port to listen on
    type: port
    default:
      - { value: 5051 }
    notes:
      - <<: *fixed-across-restarts
        since: 0.23.0
      - text: Overrides the environment variable LIBPROCESS_PORT.
    outside:
      - text: update monitoring and firewalls with the new port, which browsers also use to display sandboxes
        sources:
          - "apache/mesos: src/webui (agentURLPrefix)"

  - name: version
    summary: Print the version and exit
    type: boolean
    default:
      - { value: false }
    managed:
      why: the daemon would print its version and exit
      instead: version = VERSION

  - name: work_dir
    summary: Directory for sandboxes and checkpointed state
    type: path
    risky:
      - when: { below: /tmp }
        why: "risks losing the agent's state and its tasks: systems clean `/tmp` at boot or after a few days"
    default:
      - { value: /tmp/mesos }
      - { since: 1.0.0, value: null }
    required: { since: 1.0.0 }
    notes:
      - text: Contains everything the agent needs to recover its executors after a restart.
      - since: 1.0.0
        text: The agent does not start without it.
    outside:
      - text: point tools that read sandboxes on the host to the new directory
        sources:
          - "apache/mesos: src/slave/paths.hpp"

  - name: zk_session_timeout
    summary: ZooKeeper session timeout
    type: duration
    unit: mesos
    since: 1.5.0
    default:
      - { value: 10secs }
    above: 0secs
