# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &needs-ports-isolator-build
    why: >-
      requires Mesos built with `--enable-network-ports-isolator`, which the packages are not, so the agent fails to
      start
  - &needs-network-isolator-build
    why: requires Mesos built with `--with-network-isolator`, which the packages are not, so the agent fails to start
  - &needs-mesos-containerizer
    unless: { option: containerizers, is: mesos }
    why: only the `mesos` containerizer uses it
  - &needs-cni-config
    unless: { option: network_cni_config_dir }
    why: it requires `network_cni_config_dir`
    sources:
      - "apache/mesos: src/slave/containerizer/mesos/isolators/network/cni/cni.cpp (create)"

options:
  - name: check_agent_port_range_only
    summary: Only restrict the ports that are part of the agent's own resources
    type: boolean
    since: 1.5.0
    default:
      - { value: false }
    risky: [*needs-ports-isolator-build]

  - name: container_ports_isolated_range
    summary: Range of ports that containers may only use if the ports are assigned to them
    type: ranges
    since: 1.8.0
    conflicts:
      - { option: check_agent_port_range_only, has: "true" }
    risky: [*needs-ports-isolator-build]

  - name: container_ports_watch_interval
    summary: Time between checks of the ports that containers listen on
    type: duration
    unit: mesos
    since: 1.5.0
    default:
      - { value: 30secs }
    risky:
      - *needs-ports-isolator-build
      - when: { is: [0ns] }
        why: repeats the allocation without a pause, which keeps a CPU busy

  - name: egress_burst
    summary: Amount of each container's outgoing traffic that may exceed its limit, up to `egress_ceil_limit`
    type: size
    unit: mesos
    since: 1.11.0-0.5.1
    risky: [*needs-network-isolator-build]

  - name: egress_ceil_limit
    summary: Limit for bursts of each container's outgoing traffic, in bytes per second
    type: size
    unit: mesos
    since: 1.11.0-0.5.1
    risky: [*needs-network-isolator-build]

  - name: egress_flow_classifier_parent
    summary: Parent of the flow classifier for outgoing packets in the qdisc hierarchy
    type: string
    since: 0.27.0
    default:
      - { value: root }
    risky: [*needs-network-isolator-build]

  - name: egress_rate_limit_per_container
    summary: Limit for each container's outgoing traffic, in bytes per second
    type: size
    unit: mesos
    since: 0.21.0
    risky: [*needs-network-isolator-build]

  - name: egress_rate_per_cpu
    summary: Limit for each container's outgoing traffic, in bytes per second per CPU, or `auto`
    type: string
    pattern: ^(?:auto|\d+(?:B|KB|MB|GB|TB))$
    expects: a size such as 10MB, or auto
    since: 1.11.0-0.5.1
    risky: [*needs-network-isolator-build]

  - name: egress_unique_flow_per_container
    summary: Assign each container's outgoing packets to a separate flow
    type: boolean
    since: 0.23.0
    default:
      - { value: false }
    risky: [*needs-network-isolator-build]

  - name: enforce_container_ports
    summary: Kill containers that listen on ports not assigned to them
    type: boolean
    since: 1.7.0
    default:
      - { value: false }
    risky: [*needs-ports-isolator-build]

  - name: ephemeral_ports_per_container
    summary: Number of ephemeral ports for each container
    type: integer
    storedAs: uint16
    pattern: ^(?:1|2|4|8|16|32|64|128|256|512|1024|2048|4096|8192|16384|32768)$
    expects: a power of two
    minimum: 0
    since: 0.20.0
    default:
      - { value: 1024 }
    risky:
      - unless: { powerOfTwo: true }
        why: is rounded down unless it is a power of two
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/isolators/network/port_mapping.cpp"
      - *needs-network-isolator-build

  - name: eth0_name
    summary: Name of the public network interface; detected if unset
    type: string
    since: 0.20.0
    risky: [*needs-network-isolator-build]

  - name: ingress_burst
    summary: Amount of each container's incoming traffic that may exceed its limit, up to `ingress_ceil_limit`
    type: size
    unit: mesos
    since: 1.11.0-0.5.1
    risky: [*needs-network-isolator-build]

  - name: ingress_ceil_limit
    summary: Limit for bursts of each container's incoming traffic, in bytes per second
    type: size
    unit: mesos
    since: 1.11.0-0.5.1
    risky: [*needs-network-isolator-build]

  - name: ingress_isolate_existing_containers
    summary: Also limit the incoming traffic of containers that are already running
    type: boolean
    since: 1.11.0-0.5.1
    default:
      - { value: true }
    risky: [*needs-network-isolator-build]

  - name: ingress_rate_limit_per_container
    summary: Limit for each container's incoming traffic, in bytes per second
    type: size
    unit: mesos
    since: 1.11.0-0.5.1
    risky: [*needs-network-isolator-build]

  - name: ingress_rate_per_cpu
    summary: Limit for each container's incoming traffic, in bytes per second per CPU, or `auto`
    type: string
    pattern: ^(?:auto|\d+(?:B|KB|MB|GB|TB))$
    expects: a size such as 10MB, or auto
    since: 1.11.0-0.5.1
    risky: [*needs-network-isolator-build]

  - name: lo_name
    summary: Name of the loopback interface; detected if unset
    type: string
    since: 0.20.0
    risky: [*needs-network-isolator-build]

  - name: maximum_egress_rate_limit
    summary: Upper bound for a container's limit from `egress_rate_per_cpu`, in bytes per second
    type: size
    unit: mesos
    since: 1.11.0-0.5.1
    risky: [*needs-network-isolator-build]

  - name: maximum_ingress_rate_limit
    summary: Upper bound for a container's limit from `ingress_rate_per_cpu`, in bytes per second
    type: size
    unit: mesos
    since: 1.11.0-0.5.1
    risky: [*needs-network-isolator-build]

  - name: minimum_egress_rate_limit
    summary: Lower bound for a container's limit from `egress_rate_per_cpu`, in bytes per second
    type: size
    unit: mesos
    since: 1.11.0-0.5.1
    risky: [*needs-network-isolator-build]

  - name: minimum_ingress_rate_limit
    summary: Lower bound for a container's limit from `ingress_rate_per_cpu`, in bytes per second
    type: size
    unit: mesos
    since: 1.11.0-0.5.1
    risky: [*needs-network-isolator-build]

  - name: network_cni_config_dir
    summary: Directory of CNI network configurations
    type: path
    input: true
    since: 1.0.0
    requires:
      - { option: network_cni_plugins_dir }
    ineffective: [*needs-mesos-containerizer]
    notes:
      - text: The agent fails to start if the directory doesn't exist.
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/isolators/network/cni/cni.cpp (create)"

  - name: network_cni_metrics
    summary: Report metrics of CNI networks
    type: boolean
    since: 1.7.0
    default:
      - { value: true }
    ineffective: [*needs-cni-config]

  - name: network_cni_plugins_dir
    summary: Directory of CNI plugins
    type: path
    since: 1.0.0
    requires:
      - { option: network_cni_config_dir }
    ineffective: [*needs-mesos-containerizer]

  - name: network_cni_root_dir_persist
    summary: Keep the state of CNI networks across reboots
    type: boolean
    since: 1.4.3
    absentIn: [1.5.0, 1.5.1, 1.6.0, 1.6.1, 1.7.0]
    default:
      - { value: false }
    ineffective: [*needs-cni-config]
    detours:
      - title: changing the state directory of CNI networks
        problem: agents never release the addresses of containers that are already running
        first: keep the old value, or allow the change so that the rollout drains and replaces the agents
        drains: true
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/isolators/network/cni/paths.cpp (getCniRootDir)"
          - "apache/mesos: src/slave/containerizer/mesos/isolators/network/cni/cni.cpp (recover)"

  - name: network_enable_rate_statistics
    summary: Collect statistics about the traffic rates of each container
    type: boolean
    since: 1.11.0-0.5.1
    default:
      - { value: false }
    risky: [*needs-network-isolator-build]

  - name: network_enable_snmp_statistics
    summary: Collect SNMP statistics for each container
    type: boolean
    since: 0.28.0
    default:
      - { value: false }
    risky: [*needs-network-isolator-build]

  - name: network_enable_socket_statistics
    summary: Collect socket statistics for each container
    type: boolean
    since: 0.21.1
    until: 0.21.2
    default:
      - { value: false }
    renamedTo: network_enable_socket_statistics_summary
    risky: [*needs-network-isolator-build]

  - name: network_enable_socket_statistics_details
    summary: Collect statistics for each socket of each container
    type: boolean
    since: 0.22.0
    default:
      - { value: false }
    risky: [*needs-network-isolator-build]

  - name: network_enable_socket_statistics_summary
    summary: Collect summarized socket statistics for each container
    type: boolean
    since: 0.22.0
    default:
      - { value: false }
    renamedFrom: network_enable_socket_statistics
    risky: [*needs-network-isolator-build]

  - name: network_link_speed
    summary: Speed of the network link in bytes per second, for limits that are `auto`; detected if unset
    type: size
    unit: mesos
    since: 1.11.0-0.5.1
    risky: [*needs-network-isolator-build]

  - name: network_rate_statistics_interval
    summary: Time between samples of the traffic rates
    type: duration
    unit: mesos
    since: 1.11.0-0.5.1
    risky: [*needs-network-isolator-build]

  - name: network_rate_statistics_window
    summary: Time window of the traffic rate statistics
    type: duration
    unit: mesos
    since: 1.11.0-0.5.1
    risky: [*needs-network-isolator-build]

  - name: systemd_enable_support
    summary: Start executors outside the agent's systemd unit, so that they survive its restart
    type: boolean
    since: 0.27.1
    default:
      - { value: true }
