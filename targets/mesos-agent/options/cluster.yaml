# yaml-language-server: $schema=../../schemas/yaml/options.json
definitions:
  - &fixed-across-restarts
    text: An existing agent refuses to restart with different attributes.
  - &zero-interval
    when: { is: [0ns] }
    why: repeats the allocation without a pause, which keeps a CPU busy

options:
  - name: agent_features
    summary: Capabilities that the agent reports to the master, as JSON
    type: json
    shape: agent-features
    valueSummaries:
      MULTI_ROLE: Runs tasks of frameworks that have several roles
      HIERARCHICAL_ROLE: Supports nested roles, such as `eng/web`
      RESERVATION_REFINEMENT: Lets a reservation be narrowed to a nested role
      RESOURCE_PROVIDER: Supports local resource providers, such as CSI storage
      RESIZE_VOLUME: Lets persistent volumes grow and shrink
      AGENT_OPERATION_FEEDBACK: Reports the status of operations on the agent's own resources
      AGENT_DRAINING: Lets operators drain the agent's tasks
      TASK_RESOURCE_LIMITS: Lets tasks have limits above their resource requests
    since: 1.5.0
    notes:
      - text: The agent reports only the capabilities that are listed.
        sources:
          - "apache/mesos: src/slave/slave.cpp (Slave)"

  - name: agent_subsystems
    summary: Cgroup subsystems to run the agent itself in
    type: list
    since: 1.0.0
    aliases:
      - { name: slave_subsystems, deprecated: true }
    renamedFrom: slave_subsystems

  - name: attributes
    summary: Attributes of the host, which frameworks can use to place tasks
    type: attributes
    formats:
      - { format: one-colon }
      - { since: 0.24.0, format: colons }
      - { since: 1.8.0, format: finite }
    notes:
      - *fixed-across-restarts
      - until: 0.23.1
        text: Values cannot contain colons.
      - since: 0.24.0
        text: The first colon separates the name from the value. Values that look like numbers are read as numbers.
    outside:
      - text: review framework constraints that refer to attributes, such as those of Marathon apps
        sources:
          - https://mesos.apache.org/documentation/latest/attributes-resources/

  - name: checkpoint
    summary: Save the state of the agent, so that tasks survive its restart
    type: boolean
    until: 0.21.2
    default:
      - { value: true }
    deprecated:
      since: 0.21.0
      note: later versions always save the state
    risky:
      - when: { is: ["false"] }
        why: >-
          kills all tasks whenever the agent restarts, and frameworks that use checkpointing receive no offers from the
          agent
        sources:
          - "apache/mesos@0.21.2: src/slave/slave.cpp (registered)"
          - "apache/mesos@0.21.2: src/master/hierarchical_allocator_process.hpp (isFiltered)"

  - name: default_role
    summary: Role of resources that don't specify one
    type: string
    pattern: ^(?!-|\.\.?$)[^\s/]+$
    expects: a role name without whitespace or slashes
    notes:
      - text: An existing agent refuses to restart with a different value.
    default:
      - { value: "*" }
    types:
      - since: 1.4.0
        pattern: ^(?:\*|(?!-|\.\.?(?:/|$)|\*(?:/|$))[^\s/]+(?:/(?!-|\.\.?(?:/|$)|\*(?:/|$))[^\s/]+)*)$
        expects: a role name such as web or eng/web
    compared:
      - of: masters
        option: roles
        must: be-among
        or: ["*"]
        otherwise: no framework can use the agents' resources

  - name: domain_socket_location
    summary: Unix domain socket on which executors connect to the agent
    type: string
    pattern: ^.{1,107}$
    expects: a path shorter than 108 characters
    since: 1.10.0
    ineffective:
      - unless: { option: http_executor_domain_sockets, is: "true" }
        why: it requires `http_executor_domain_sockets = true`
    detours:
      - title: changing the executor socket
        if: http_executor_domain_sockets
        problem: agents kill tasks whose executors use the old socket, such as tasks in Marathon pods
        first: keep the old value, or allow the change so that the rollout drains and replaces the agents
        drains: true
        sources:
          - "apache/mesos: src/executor/executor.cpp (MESOS_DOMAIN_SOCKET)"
          - "apache/mesos: src/slave/slave.cpp (reregisterExecutorTimeout)"

  - name: frameworks_home
    summary: Directory that relative executor paths are resolved against
    type: path
    default:
      - { value: "" }
    outside:
      - text: move the files that tasks fetch by a relative path to the new directory
        sources:
          - "apache/mesos: src/slave/containerizer/fetcher.cpp (uriToLocalPath)"

  - name: gc_delay
    summary: Maximum time to keep sandboxes of finished executors
    type: duration
    unit: mesos
    zero: deletes immediately
    default:
      - { value: 1weeks }
    notes:
      - text: >-
          The delay decreases as the disk fills up: with the default `gc_disk_headroom`, it is 40% of this value at 50%
          disk usage.
        sources:
          - "apache/mesos: src/slave/slave.cpp (age)"

  - name: hooks
    summary: Hook modules to load
    type: list
    values: []
    modules: true
    unique: true
    since: 0.22.0

  - name: http_heartbeat_interval
    summary: Time between heartbeats on persistent HTTP connections
    type: duration
    unit: mesos
    since: 1.2.0
    default:
      - { value: 30secs }
    ineffective:
      - unless: { option: containerizers, is: mesos }
        why: it requires `mesos` in `containerizers`
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/io/switchboard.cpp"
    risky:
      - when: { is: [0ns] }
        why: sends heartbeats continuously to clients that are attached to a container
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/io/switchboard.cpp (heartbeatLoop)"

  - name: modules
    summary: Modules to load, as JSON
    type: json
    shape: modules
    since: 0.21.0

  - name: modules_dir
    summary: Directory of JSON files that list modules to load
    type: path
    input: true
    since: 1.0.0
    conflicts:
      - { option: modules }

  - name: oversubscribed_resources_interval
    summary: Time between reports of oversubscribable resources to the master
    type: duration
    unit: mesos
    since: 0.23.0
    default:
      - { value: 15secs }
    ineffective:
      - unless: { option: resource_estimator }
        why: it requires a `resource_estimator`
    risky: [*zero-interval]

  - name: provisioners
    summary: Image formats that containers can use
    type: string
    since: 0.24.0
    until: 0.24.2
    renamedTo: image_providers

  - name: qos_controller
    summary: QoS controller module, which protects regular tasks from revocable ones
    type: string
    values: []
    modules: true
    since: 0.23.0

  - name: qos_correction_interval_min
    summary: Minimum time between corrections by the QoS controller
    type: duration
    unit: mesos
    zero: means no minimum
    since: 0.23.0
    default:
      - { value: 0ns }
    ineffective:
      - unless: { option: qos_controller }
        why: it requires a `qos_controller`

  - name: reconfiguration_policy
    summary: Configuration changes allowed across restarts without losing running tasks
    type: string
    values: [additive, equal]
    valueSummaries:
      additive: Lets the agent restart with more resources, more attributes, or a first domain
      equal: Lets the agent restart only with the same resources, attributes and domain
    since: 1.5.0
    default:
      - { value: equal }
    notes:
      - text: "`additive` accepts new attributes and resources, increased resources, and a `domain` if there was none."
        sources:
          - "apache/mesos: src/slave/compatibility.cpp (additive)"
      - text: After such a change, the agent exits if the masters are older than 1.5.0.
        sources:
          - "apache/mesos: src/slave/slave.cpp (detected)"

  - name: registration_backoff_factor
    summary: Maximum delay before the first attempt to register with the master
    type: duration
    unit: mesos
    maximum: 1mins
    default:
      - { value: 1secs }
    risky:
      - when: { is: [0ns] }
        why: makes the agent send requests to the master continuously until it is registered
        sources:
          - "apache/mesos: src/slave/slave.cpp (doReliableRegistration)"

  - name: resource_estimator
    summary: Module that estimates how many resources can be oversubscribed
    type: string
    values: []
    modules: true
    since: 0.23.0

  - name: resource_monitoring_interval
    summary: Time between measurements of executors' resource usage
    type: duration
    unit: mesos
    until: 0.25.1
    default:
      - { value: 1secs }
    risky:
      - <<: *zero-interval
        until: 0.22.2
    ineffective:
      - since: 0.23.0
        why: these agents measure usage only on request
        sources:
          - "apache/mesos@0.25.1: src/slave/monitor.cpp"

  - name: resource_provider_config_dir
    summary: Directory of configuration files for resource providers
    type: path
    input: true
    since: 1.4.0
    notes:
      - text: The agent fails to start if the directory doesn't exist.
        sources:
          - "apache/mesos: src/resource_provider/daemon.cpp (create)"

  - name: resources
    summary: Resources that the agent offers
    type: resources
    namesRoles: true
    shape: resources
    notes:
      - text: cpus, mem, disk and ports are detected if they are not specified.
      - *fixed-across-restarts
    formats:
      - { format: text }
      - { since: 0.26.0, format: json }
    compared:
      - of: masters
        option: roles
        must: be-among
        or: ["*"]
        otherwise: no framework can use these resources
    risky:
      - since: 1.0.0
        when: { like: '(?:^|;)gpus(?:\([^)]*\))?:0*[1-9]', stated: true }
        unless:
          - { option: isolation, is: gpu/nvidia }
          - { option: containerizers, is: docker }
        why: "with GPUs requires `gpu/nvidia` in `isolation`: otherwise, Mesos doesn't assign the GPUs to tasks"
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/isolators/gpu/allocator.cpp (enumerateGpuResources)"
  - name: revocable_cpu_low_priority
    summary: Run containers with revocable CPUs at low priority
    type: boolean
    since: 0.23.0
    default:
      - { value: true }
    ineffective:
      - unless:
          - { option: isolation, is: cgroups/cpu }
          - { option: isolation, is: cgroups }
          - { option: isolation, is: cgroups/all }
        why: it requires `cgroups/cpu` in `isolation`
        sources:
          - "apache/mesos: src/slave/containerizer/mesos/isolators/cgroups/subsystems/cpu.cpp"

  - name: slave_subsystems
    summary: Cgroup subsystems to run the agent itself in
    type: list
    until: 0.28.3
    renamedTo: agent_subsystems

  - name: strict
    summary: Refuse to start if any state from the previous run cannot be recovered
    type: boolean
    default:
      - { value: true }
    notes:
      - text: With `false`, the agent starts without the tasks whose state it can't read.
        sources:
          - "apache/mesos: src/slave/state.cpp (recover)"

  - name: switch_user
    summary: Run tasks as the user specified by the framework or task
    type: boolean
    default:
      - { value: true }
    notes:
      - text: With `false`, all tasks run as the agent's user, which is usually root.
        sources:
          - "apache/mesos: src/slave/slave.cpp (addExecutor)"
    outside:
      - text: "check the permissions of files that new tasks share with earlier ones: new tasks run as a different user"
        sources:
          - "apache/mesos: src/slave/slave.cpp (addExecutor)"
